/** Story steps shared by the variants of the resize. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { prose, type Beat } from '../../../shared/vocabulary.ts';
import { replyArrives, RESUMES, syncsTo } from '../patterns.ts';

export const begins: Beat = {
  when: { kind: 'send', node: 'Master', type: 'SYNC', data: { phase: 1 } },
  text: prose`Phase 1: the Master tells the members to stop, and each, having only one thread,
    finishes its current job before it reports its progress.`,
  label: 'Master stops all members',
};

export const cuts: Beat = {
  when: { kind: 'fact', node: 'Master', type: 'believes', data: { about: 'sync_to' } },
  text: prose`Phase 2: all have replied, and the new list applies after job {value}, the fastest
    member’s last, so slower members must catch up first.`,
  label: 'Master sends the new list',
};

export const resumes: Beat = {
  when: { kind: 'fact', node: 'D', type: 'believes', data: { value: 'is at work' } },
  text: 'Phase 3: all members resume, and D gets some of A’s jobs.',
  label: 'D joins; all resume',
  looksBeyond: true,
};

/** Ends the story of a run that could have lost a message. */
export const nothingIsLost: Beat = {
  when: { ...RESUMES, node: 'A' },
  unless: { kind: 'lose', node: 'A', type: 'SYNC' },
  text: 'A has received all three messages, and resumes with the new list.',
  label: 'Nothing lost: A resumes',
  messages: syncsTo(['A'], 2),
  isContext: true,
};

function loss(phase: number): Pattern {
  return { kind: 'lose', node: 'A', type: 'SYNC', data: { phase } };
}

function lost(phase: number, label: string, text: string): Beat {
  return { when: loss(phase), text, label, looksBeyond: true };
}

/** At most one of these occurs, chosen at random. */
export const loses: readonly Beat[] = [
  lost(
    1,
    '“Stop” to A is lost',
    prose`The connection between the Master and A breaks, and *stop* is lost, so A has not learnt
      of the resize.`,
  ),
  lost(
    2,
    'A’s new list is lost',
    prose`The connection between the Master and A breaks, and *new list* is lost, so A still has
      the old list.`,
  ),
  lost(
    3,
    '“Resume” to A is lost',
    prose`The connection between the Master and A breaks, and *resume* is lost, so A has not been
      told to resume.`,
  ),
];

export const resends: readonly Beat[] = [1, 2, 3].map((phase) => ({
  when: {
    kind: 'send',
    node: 'Master',
    peer: 'A',
    type: 'SYNC',
    data: { phase },
    after: loss(phase),
  },
  text: 'A has not replied, so the Master resends the lost message.',
  label: 'Master resends it',
}));

export const staysStopped: Beat = {
  when: { violated: 'member-stands-for-ever' },
  text: prose`{node} has stopped and is never told to resume, because members do not poll and the
    Master does not resend its messages.`,
  label: 'Never told to resume',
  looksBeyond: true,
};

/** For variants in which the Master waits for all four replies in phase 2. */
export const waitsForA: Beat = {
  when: { ...replyArrives(2), nth: 3, after: loss(2) },
  text: 'B, C and D have replied, but the Master waits forever for A’s reply.',
  soFar: 'B, C and D have replied, but the Master still waits for A’s reply.',
  label: 'Waits forever for A’s ack',
  looksBeyond: true,
};

/** Occurs only if the user crashes a member. */
export const dropped: Beat = {
  when: { kind: 'fact', type: 'noticed', after: { kind: 'crash' } },
  text: prose`{value} has not replied for a second, so the Master drops {value} and starts a new
    epoch, in which the others take over its jobs.`,
  label: 'Master drops {value}',
  looksBeyond: true,
};
