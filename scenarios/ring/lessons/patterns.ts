/** Event patterns and queries shared by the ring's questions and stories. */
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';

/** The Master’s first message of a resize. */
export const RESIZE_STARTS: Pattern = {
  kind: 'send',
  node: 'Master',
  type: 'SYNC',
  data: { phase: 1 },
};

/** A member resumes after a resize. */
export const RESUMES = { kind: 'fact', type: 'believes', data: { value: 'is at work' } } as const;

/** The Master’s SYNC of this phase to each of the members. */
export function syncsTo(members: readonly string[], phase: number, after?: Pattern): Pattern[] {
  const sync = { kind: 'send', node: 'Master', type: 'SYNC', data: { phase } } as const;
  return members.map((peer) => ({ ...sync, peer, ...(after ? { after } : {}) }));
}

/** The Master receives a member’s reply to a SYNC of this phase. */
export function replyArrives(phase: number): Pattern {
  return { kind: 'deliver', node: 'Master', type: 'SYNC', data: { phase } };
}

/** True if the member is still stopped at the end of the run. */
export function isLeftStopped(run: RunHistory, member: string): boolean {
  const about = { about: 'the ring' };
  const last = run.last({ kind: 'fact', node: member, type: 'believes', data: about });
  return last !== null && last !== run.last({ ...RESUMES, node: member });
}
