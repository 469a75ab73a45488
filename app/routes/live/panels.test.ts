/** What the panels show of a live view, whatever its window has. */
import { expect, it } from 'vitest';
import { kvs } from '../../../scenarios/kvs/live/system.ts';
import { rpc } from '../../../scenarios/rpc/live/system.ts';
import { toScenario, type LiveSystem } from '../../../scenarios/shared/live/system.ts';
import { unwrap } from '../../../scenarios/shared/live/testing/play.ts';
import { createLiveServer } from '../../../sim-core/run/live/server.ts';
import { applyView } from '../../../sim-core/run/live/view.ts';
import { renderSvg } from '../../panels/share/image/render.ts';
import { createTopologyImage } from '../../panels/share/image/topology-image.ts';
import { computeWatchers } from '../../panels/systems/kvs/watchers.ts';
import { listShownRows } from '../../panels/systems/stored-rows.ts';
import { colorNames } from '../../timeline/testing/color-names.ts';
import { START } from '../../session/player.ts';
import { openView } from '../../session/live/open-view.ts';
import { raft } from '../../../scenarios/raft/live/system.ts';
import { ring } from '../../../scenarios/ring/live/system.ts';
import { listLiveRows } from '../../model/run/row-places.ts';

/** Gives each line, waits for a minute at normal speed, and opens the last view as a link does. */
function openAfter(system: LiveSystem, ...lines: string[]) {
  const server = createLiveServer();
  const scenarios = [toScenario(system)];
  const ask = (more) =>
    unwrap(server(scenarios, { spec, span: 16 * system.pace, needsSetup: true, ...more }));
  const scenario = `live/${system.id}`;
  let spec = { scenario, variant: 'correct', seed: 1, parameters: {}, interventions: [] };
  for (const line of lines) {
    const view = ask({ actions: [line] });
    spec = applyView(spec, { ...view, ends: view.ends + 60 * system.pace });
  }
  const view = ask({});
  const run = openView(view, { spec, setup: view.setup }, null);
  return { run };
}

it('keeps an ended watch, and draws the latest key’s values in an image', () => {
  const { run } = openAfter(kvs, 'A chain; B launch', 'A follow', 'B put cpu 7');
  const watchers = computeWatchers(run.trace, run.trace.length - 1);
  expect(watchers.map(({ key }) => key)).toContain('job.B1.state');
  const options = { width: 1200, title: false, steps: false, legend: false };
  const image = createTopologyImage(run, { ...START, at: run.trace.ends }, options);
  expect(renderSvg(image, colorNames())).toMatch(/Values of cpu.*>7</s);
});

it('lists the values that the lanes show', () => {
  const rows = listShownRows(openAfter(rpc, 'A deposit 10').run);
  expect(rows).toMatchObject([{ node: 'S', name: 'balance', value: 10 }]);
});

it.each([
  ['S3', 'S6', raft, 'write 1'],
  ['S1', 'S6', raft, 'write 1'],
  ['C', 'D', ring, 'submit'],
])('keeps the row of the removed %s until the next action', (node, spare, system, next) => {
  const listRows = (...lines) => {
    const { run } = openAfter(system, ...lines);
    return listLiveRows(run)
      .flat()
      .map((lane) => run.trace.nodes[lane].name);
  };
  const rows = listRows(`remove ${node}`);
  expect(rows).toContain(node);
  expect(rows).not.toContain(spare);
  expect(listRows(`remove ${node}`, next)).not.toContain(node);
});
