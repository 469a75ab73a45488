/** Test helpers that play a live system, and lay its cluster out as the screen does. */
import { SCENARIOS } from '../../../../../scenarios/live-scenarios.ts';
import { unwrap } from '../../../../../scenarios/shared/live/testing/play.ts';
import { createLiveServer } from '../../../../../sim-core/run/live/server.ts';
import { applyView, type LiveSetup, type LiveView } from '../../../../../sim-core/run/live/view.ts';
import type { RunSpec } from '../../../../../sim-core/spec/spec.ts';
import { WINDOW_SECONDS } from '../../../../model/axis/window.ts';
import { openView } from '../../../../session/live/open-view.ts';
import type { StageSize } from '../../../topology/scene/layout.ts';
import { computeGround, computeTraffic } from '../../../topology/scene/scene.ts';
import { listClientButtons } from '../buttons.ts';
import { layOutCluster } from '../layout.ts';
import { planCluster, readPresent } from '../plan.ts';
import { createLiveStage } from '../stage.ts';

/** A console line, or a wait in milliseconds. */
type Step = string | number;

export function startCluster(system: string, parameters: RunSpec['parameters'] = {}) {
  const server = createLiveServer();
  const scenario = `live/${system}`;
  let spec: RunSpec = { scenario, variant: 'correct', seed: 1, parameters, interventions: [] };
  let view = unwrap(server(SCENARIOS, { spec, needsSetup: true }));
  const setup = view.setup!;
  const span = WINDOW_SECONDS * setup.pace;
  spec = applyView(spec, view);
  const play = (...steps: Step[]) => {
    for (const step of steps) {
      if (typeof step === 'number') spec = { ...spec, ends: view.ends + 1000 * step };
      view = unwrap(
        server(SCENARIOS, { spec, span, ...(typeof step === 'string' && { actions: [step] }) }),
      );
      spec = applyView(spec, view);
    }
    return draw({ width: 470, height: 583 });
  };
  const draw = (room: StageSize) => drawCluster(view, { spec, setup }, room);
  return { play, draw };
}

export function drawCluster(
  view: LiveView,
  { spec, setup }: { readonly spec: RunSpec; readonly setup: LiveSetup },
  room: StageSize,
) {
  const present = readPresent(openView(view, { spec, setup }, null));
  const clients = listClientButtons(view.status, setup, []);
  const plan = planCluster(
    present,
    room.height,
    clients.map(({ lane }) => lane),
  );
  const stage = createLiveStage(present, layOutCluster(plan, room, {}));
  const ground = computeGround(stage);
  const texts = ground.notes.flatMap(({ lines }) => lines.map(({ text }) => text));
  const traffic = computeTraffic(stage, view.at);
  return { ...plan, ...ground, run: present.run, spec, view, clients, stage, texts, traffic };
}

export type ClusterScene = ReturnType<typeof drawCluster>;
