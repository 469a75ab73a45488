/**
 * Story of Figure 8. The captions' letters are those of the paper's figure. In the paper, (e) is an
 * alternative to (d). Here it is another moment of the same run. An edited run may keep any step
 * without the others.
 */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import type { FieldComparison, LogStep } from '../../../../sim-core/lesson/lesson.ts';
import { prose, type Beat } from '../../../shared/vocabulary.ts';
import { matchFirst } from '../patterns.ts';

const ELECTION: Pattern = { kind: 'fact', type: 'leads' };
const SECOND_ELECTION: Pattern = { ...ELECTION, nth: 2 };
const THIRD_ELECTION: Pattern = { ...ELECTION, nth: 3 };
const APPLIED: Pattern = { kind: 'fact', type: 'applied', after: THIRD_ELECTION };
const APPENDED: Pattern = { kind: 'fact', type: 'appended', after: THIRD_ELECTION };

/** With the lesson's seed, the leader of term 6 commits entry 1, which is of term 1. */
const OLD_ENTRY_ACK: Pattern = {
  kind: 'deliver',
  type: 'AppendEntriesReply',
  data: { term: 6, matchIndex: 1 },
};

const THE_LEADER: FieldComparison = { field: 'node', is: 'equal', latest: ELECTION };
const OLDER_TERM: FieldComparison = { field: 'term', is: 'lower', latest: ELECTION };
const OWN_TERM: FieldComparison = { ...OLDER_TERM, is: 'equal' };

const firstCrash: Beat = {
  when: { kind: 'crash' },
  where: THE_LEADER,
  text: 'Leader {node} can send its entries to only some of the others, or none, and then crashes.',
  label: 'Leader {node} crashes',
  messages: [findReplication(ELECTION)],
  looksBeyond: true,
};

const secondCrash: Beat = {
  when: { kind: 'crash', after: SECOND_ELECTION },
  where: THE_LEADER,
  text: prose`{node}, a later leader, crashes too, and if it lacked the first leader’s entry, any
    entry of its own went to the same index.`,
  label: 'Leader {node} crashes',
  messages: [findReplication(SECOND_ELECTION)],
  looksBeyond: true,
};

const counted: Beat = {
  when: APPLIED,
  where: OLDER_TERM,
  // Otherwise a server may only be catching up with an entry that was committed in its own term.
  unless: { kind: 'fact', type: 'applied' },
  text: prose`Entry {index}, of the *older* term {term}, is on a majority, so this variant counts it
    as committed and {node} applies it.`,
  label: 'Old entry committed',
  messages: matchFirst(2, OLD_ENTRY_ACK),
};

const replaced: Beat = {
  when: { violated: 'committed-entry-overwritten' },
  text: prose`{node} overwrites entry {index}, which was already applied: a leader that never had
    the entry won because its last entry had a higher term.`,
  label: 'Committed entry overwritten',
  looksBeyond: true,
};

/** With the lesson's seed, copies 4 and 5 correspond to `counted` and `replaced`. */
const copied: Beat = {
  when: { ...APPENDED, nth: 4 },
  where: OLDER_TERM,
  text: prose`{node} gets a copy of entry {index}, of the *older* term {term}, but copies alone do
    not commit such an entry, even on a majority.`,
  label: 'Old entry copied',
};

const copiedAgain: Beat = {
  when: { ...APPENDED, nth: 5 },
  where: OLDER_TERM,
  text: prose`{node} gets an old entry of term {term}, which safely overwrites any conflicting
    entry, because such an entry was never committed.`,
  label: 'Another old entry copied',
};

const settled: Beat = {
  when: APPLIED,
  where: OWN_TERM,
  text: prose`{node} applies entry {index}, which reached a majority in *its own* term, {term}, so
    only a server with it and all earlier entries can now be elected.`,
  label: 'Own-term entry committed',
};

export const OLD_TERMS_STORY: readonly Beat[] = [
  firstCrash,
  secondCrash,
  counted,
  replaced,
  settled,
];
export const OWN_TERM_STORY: readonly Beat[] = [
  firstCrash,
  secondCrash,
  copied,
  copiedAgain,
  settled,
];
export const NO_OP_STORY: readonly Beat[] = [firstCrash, secondCrash, settled];

export const LOG_STEPS: readonly LogStep[] = [
  { step: firstCrash, caption: 'Figure 8(a): a leader crashes' },
  { step: secondCrash, caption: 'Figure 8(b): a later leader crashes too' },
  { step: counted, caption: 'Figure 8(c): copies alone commit an old entry' },
  { step: replaced, caption: 'Figure 8(d): a committed entry is overwritten' },
  { step: copied, caption: 'Figure 8(c): copies do not commit an old entry' },
  { step: copiedAgain, caption: 'Figure 8(d): only uncommitted entries are lost' },
  { step: settled, caption: 'Figure 8(e): an own-term entry makes the log safe' },
];

/** Matches the first AppendEntries that arrives after this election's winner appends an entry. */
function findReplication(election: Pattern): Pattern {
  return { kind: 'deliver', type: 'AppendEntries', after: { ...APPENDED, after: election } };
}
