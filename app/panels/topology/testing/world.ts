/** Test helpers that lay out a moment of a real run, as the topology panel does. */
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { layOutNodes, chooseShape, type StageSize } from '../layout.ts';
import type { Stage } from '../scene.ts';
import { getCommunication } from '../communication.ts';

const ROOM: StageSize = { width: 600, height: 480 };

export function worldAt({ trace, spans, momentAt }: OpenRun, event: number): Stage {
  const talk = getCommunication(trace, spans);
  const layout = layOutNodes(trace.nodes, talk, chooseShape(trace.nodes, talk), ROOM);
  return { trace, spans, talk, layout, moment: momentAt(event), event };
}

const runs = new Map<string, OpenRun>();

/** Returns a cached sample run of a lesson. */
export function getRun(scenario: string, variant: string, change: Partial<RunSpec> = {}): OpenRun {
  const key = JSON.stringify([scenario, variant, change]);
  const run = runs.get(key) ?? sampleRun({ scenario, variant, ...change });
  runs.set(key, run);
  return run;
}
