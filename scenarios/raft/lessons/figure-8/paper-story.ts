/** Story of the paper's run, with its panels (a) to (e). Panel (e) is the alternative to (d). */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import type { LogStep } from '../../../../sim-core/lesson/lesson.ts';
import { prose, type Beat } from '../../../shared/vocabulary.ts';

export function matchAppend(node: string, index: number, term: number): Pattern {
  return { kind: 'fact', type: 'appended', node, data: { index, term } };
}

export function matchElection(node: string, term: number): Pattern {
  return { kind: 'fact', type: 'leads', node, data: { term } };
}

const OLD_ENTRY_ACK: Pattern = {
  kind: 'deliver',
  type: 'AppendEntriesReply',
  peer: 'S3',
  data: { term: 4, matchIndex: 2 },
};

const partlyCopied: Beat = {
  when: matchAppend('S2', 2, 2),
  text: 'S1 leads term 2, and its entry 2 reaches only S2 before S1 crashes.',
  soFar: 'S1 leads term 2, and a partition lets its entry 2 reach only S2.',
  label: '(a) Two copies',
  looksBeyond: true,
};

const rivalAccepted: Beat = {
  when: matchAppend('S5', 2, 3),
  text: 'S5 wins term 3 with the votes of S3 and S4, accepts another entry 2, and crashes.',
  soFar: 'S5 has won term 3 with the votes of S3 and S4, and accepts another entry 2.',
  label: '(b) Another entry 2',
  messages: matchVotes(3, ['S3', 'S4']),
  looksBeyond: true,
};

const counted: Beat = {
  when: { kind: 'fact', type: 'applied', node: 'S1', data: { index: 2, term: 2 } },
  text: prose`S1 wins term 4 and copies its *old* entry 2 to S3, counts three copies, and commits
    the entry.`,
  label: 'Commits',
  messages: [matchCopy('S3', 4), OLD_ENTRY_ACK],
};

const notCounted: Beat = {
  when: OLD_ENTRY_ACK,
  text: prose`S1 wins term 4 and copies its *old* entry 2 to S3, but three copies do not commit an
    entry of term 2.`,
  label: 'No commit',
  messages: [matchCopy('S3', 4)],
};

const ownAccepted: Beat = {
  when: matchAppend('S1', 3, 4),
  text: 'S1 accepts entry 3, of term 4, which no other server has yet.',
  label: '(c) Entry 3',
  looksBeyond: true,
};

const VOTES = matchVotes(5, ['S2', 'S3', 'S4']);

const violated: Beat = {
  when: { violated: 'committed-entry-overwritten' },
  text: prose`S1 crashes, S5 wins term 5 with the votes of S2, S3 and S4, and {node} deletes the
    *committed* entry 2.`,
  label: 'Committed entry lost',
  messages: VOTES,
};

const overwritten: Beat = {
  when: matchAppend('S1', 2, 3),
  text: 'S1 restarts, and all five logs now have S5’s entry 2, of term 3.',
  label: '(d) Overwritten',
  looksBeyond: true,
};

const safelyOverwritten: Beat = {
  ...overwritten,
  text: prose`S1 crashes, and S5 wins term 5 and overwrites entry 2 everywhere, which is safe
    because that entry was never committed.`,
  messages: [...VOTES, matchCopy('S2', 5), matchCopy('S3', 5)],
};

const ownCommitted: Beat = {
  when: { kind: 'fact', type: 'applied', node: 'S1', data: { index: 3, term: 4 } },
  text: 'Entry 3 reaches S2 and S3 in *its own* term, so S1 commits it, and entry 2 with it.',
  label: '(e) Commits',
  messages: ['S2', 'S3'].map((peer) => ({ ...OLD_ENTRY_ACK, peer, data: { matchIndex: 3 } })),
};

const DENIAL: Pattern = {
  kind: 'deliver',
  type: 'RequestVoteReply',
  data: { term: 5, voteGranted: false },
};

const denied: Beat = {
  when: { ...DENIAL, nth: 2 },
  text: 'S1 crashes, but S5 cannot win, because the logs of S2 and S3 end in a later term.',
  label: 'S5 cannot win',
  messages: [DENIAL],
  looksBeyond: true,
};

export const PAPER_STORIES = {
  oldTerms: [partlyCopied, rivalAccepted, counted, ownAccepted, violated, overwritten],
  ownTerm: [partlyCopied, rivalAccepted, notCounted, ownAccepted, safelyOverwritten],
  replicated: [partlyCopied, rivalAccepted, notCounted, ownAccepted, ownCommitted, denied],
} as const;

export const PAPER_LOG_STEPS: readonly LogStep[] = [
  { step: partlyCopied, caption: '(a) S1, in term 2, copies entry 2 to S2' },
  { step: rivalAccepted, caption: '(b) S5, in term 3, accepts another entry 2' },
  { step: ownAccepted, caption: '(c) Entry 2 is on a majority, and S1 accepts entry 3' },
  { step: overwritten, caption: '(d) S5, in term 5, overwrites entry 2' },
  { step: safelyOverwritten, caption: '(d) S5, in term 5, overwrites entry 2' },
  { step: ownCommitted, caption: '(e) S1 commits entry 3, so S5 cannot win' },
];

function matchVotes(term: number, voters: readonly string[]): Pattern[] {
  return voters.map((node) => ({ kind: 'send', type: 'RequestVoteReply', node, data: { term } }));
}

/** Matches the AppendEntries that brings entry 2, after the follower has reported a mismatch. */
function matchCopy(peer: string, term: number): Pattern {
  return { kind: 'send', type: 'AppendEntries', peer, data: { term, prevLogIndex: 1 } };
}
