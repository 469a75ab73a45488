/** Event patterns and queries shared by the ring questions. */
import type { Pattern } from '../../sim-core/kernel/pattern.ts';
import { MASTER } from '../../sim-core/protocols/ring/index.ts';
import type { Played } from '../../sim-core/run/played.ts';

/** The Master’s first message of a resize. */
export const BEGINS: Pattern = { kind: 'send', node: MASTER, type: 'SYNC', data: { phase: 1 } };

/** A member resumes after a resize. */
export const GOES_ON = { kind: 'fact', type: 'believes', data: { value: 'is at work' } } as const;

/** True if the member is still stopped at the end of the run. */
export function standsStill(run: Played, member: string): boolean {
  const about = { about: 'the ring' };
  const last = run.last({ kind: 'fact', node: member, type: 'believes', data: about });
  return last !== null && last !== run.last({ ...GOES_ON, node: member });
}
