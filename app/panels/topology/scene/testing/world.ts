/** Test helpers that lay out a moment of a real run, as the topology panel does. */
import type { RunSpec } from '../../../../../sim-core/spec/spec.ts';
import type { OpenRun } from '../../../../model/run/open-run.ts';
import { sampleRun } from '../../../../testing/sample-run.ts';
import { arrangeNodes, planNodes } from '../arrangement.ts';
import { getCommunication } from '../communication.ts';
import type { StageSize } from '../layout.ts';
import { listLooks } from '../looks.ts';
import type { Stage } from '../scene.ts';

const ROOM: StageSize = { width: 600, height: 480 };

export function worldAt(run: Pick<OpenRun, 'trace' | 'spans' | 'momentAt'>, event: number): Stage {
  const { trace, spans } = run;
  const talk = getCommunication(trace, spans);
  const moment = run.momentAt(event);
  const layout = arrangeNodes(run, { shape: null, moved: {} }, ROOM, planNodes(trace, moment));
  return {
    trace,
    spans,
    talk,
    layout,
    moment,
    event,
    looks: listLooks(trace, moment, talk.callers),
  };
}

const runs = new Map<string, OpenRun>();

/** Returns a cached sample run of a lesson. */
export function getRun(scenario: string, variant: string, change: Partial<RunSpec> = {}): OpenRun {
  const key = JSON.stringify([scenario, variant, change]);
  const run = runs.get(key) ?? sampleRun({ scenario, variant, ...change });
  runs.set(key, run);
  return run;
}
