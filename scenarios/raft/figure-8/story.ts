/**
 * Story of Figure 8. The letters are those of the paper's figure. In the paper, (e) is an
 * alternative to (d). Here it is another moment of the same run.
 */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import type { FieldComparison, LogStep } from '../../../sim-core/lesson/lesson.ts';
import { prose, type Beat } from '../../vocabulary.ts';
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
  text: '(a) Leader {node} can reach only some of the others with its entries. Then it crashes.',
  label: 'Leader {node} crashes',
  messages: [findReplication(ELECTION)],
  looksBeyond: true,
};

const secondCrash: Beat = {
  when: { kind: 'crash', after: SECOND_ELECTION },
  where: THE_LEADER,
  text: prose`(b) A later leader, {node}, crashes too. If it lacked the earlier entry, any entry of
    its own went to the same index.`,
  label: 'Leader {node} crashes',
  messages: [findReplication(SECOND_ELECTION)],
  looksBeyond: true,
};

const counted: Beat = {
  when: APPLIED,
  where: OLDER_TERM,
  // Otherwise a server may only be catching up with an entry that was committed in its own term.
  unless: { kind: 'fact', type: 'applied' },
  text: prose`(c) Entry {index}, of the *older* term {term}, is on a majority. In this variant that
    is enough: the entry counts as committed, and {node} applies it.`,
  label: 'Old entry committed',
  messages: matchFirst(2, OLD_ENTRY_ACK),
};

const replaced: Beat = {
  when: { violated: 'committed-entry-overwritten' },
  text: prose`(d) Entry {index} was applied, but {node} now stores another in its place, from a
    leader that never had it. That leader won because its last entry had a higher term.`,
  label: 'Committed entry overwritten',
  looksBeyond: true,
};

/** With the lesson's seed, copies 4 and 5 correspond to `counted` and `replaced`. */
const copied: Beat = {
  when: { ...APPENDED, nth: 4 },
  where: OLDER_TERM,
  text: prose`(c) {node} gets a copy of entry {index}, of the *older* term {term}. Even on a
    majority, that alone does not commit the entry.`,
  label: 'Old entry copied',
};

const copiedAgain: Beat = {
  when: { ...APPENDED, nth: 5 },
  where: OLDER_TERM,
  text: prose`(d) {node} gets another old entry, of term {term}. It overwrites any entry that
    conflicts with it. That does no harm, because such an entry was never committed.`,
  label: 'Another old entry copied',
};

const settled: Beat = {
  when: APPLIED,
  where: OWN_TERM,
  text: prose`(e) {node} applies entry {index}, which the leader of term {term} replicated on a
    majority in *its own* term. Now no server without it and all earlier ones can be elected.`,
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
  { step: firstCrash, caption: '(a) A leader reaches only some servers, and crashes' },
  { step: secondCrash, caption: '(b) So does a leader of a later term' },
  { step: counted, caption: '(c) An old entry on a majority counts as committed' },
  { step: replaced, caption: '(d) A committed entry is overwritten' },
  { step: copied, caption: '(c) Copying an old entry does not commit it' },
  { step: copiedAgain, caption: '(d) Only uncommitted entries can be overwritten' },
  { step: settled, caption: '(e) Same run: an own-term entry makes the log safe' },
];

/** Matches the first AppendEntries that arrives after this election's winner appends an entry. */
function findReplication(election: Pattern): Pattern {
  return { kind: 'deliver', type: 'AppendEntries', after: { ...APPENDED, after: election } };
}
