/** The end of an edited run. A lesson's end follows from its edits, and a live run has its own. */
import type { RunSpec } from '../spec/spec.ts';
import { isLiveId } from './live.ts';

/** True if the spec has an end only because a late edit made its run go on. */
export function isExtended({ scenario, ends, open, interventions }: RunSpec): boolean {
  const isLive = open || isLiveId(scenario) || interventions.some((one) => one.do === 'command');
  return ends !== undefined && interventions.length > 0 && !isLive;
}

/** Returns the spec with the end that its lesson gives it. */
export function withoutExtension(spec: RunSpec): RunSpec {
  const { ends: _ends, ...own } = spec;
  return isExtended(spec) ? own : spec;
}
