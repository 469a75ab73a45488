/** Event patterns and queries shared by the ring questions. */
import type { Pattern } from '../../sim-core/kernel/pattern.ts';
import { MASTER } from '../../sim-core/protocols/ring/index.ts';
import type { RunHistory } from '../../sim-core/lesson/run-history.ts';

/** The Master’s first message of a resize. */
export const RESIZE_STARTS: Pattern = {
  kind: 'send',
  node: MASTER,
  type: 'SYNC',
  data: { phase: 1 },
};

/** A member resumes after a resize. */
export const RESUMES = { kind: 'fact', type: 'believes', data: { value: 'is at work' } } as const;

/** True if the member is still stopped at the end of the run. */
export function isLeftStopped(run: RunHistory, member: string): boolean {
  const about = { about: 'the ring' };
  const last = run.last({ kind: 'fact', node: member, type: 'believes', data: about });
  return last !== null && last !== run.last({ ...RESUMES, node: member });
}
