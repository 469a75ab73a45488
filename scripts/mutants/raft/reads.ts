/** A mistake for each rule of ReadIndex, of reads at followers, and of leases. */
import { edit, type Mutant } from '../mutant.ts';
import {
  LAWS,
  LEADER,
  LEASES,
  OPTIONS,
  PARTS,
  READS,
  REPLICATION,
  RULES,
  SERVER,
  STORIES,
} from './files.ts';

export const READ_MUTANTS: readonly Mutant[] = [
  {
    name: 'raft: answers reads before a majority has answered',
    edits: [edit(READS, 'readIndex !== null && round <= reached', 'readIndex !== null')],
    tests: PARTS,
  },
  {
    name: 'raft: a new leader answers reads before it knows what is committed',
    edits: [edit(READS, 'hasNewReads(server) && knowsCommitted(server)', 'hasNewReads(server)')],
    tests: LAWS,
  },
  {
    name: 'raft: answers of other terms count for a round',
    edits: [edit(REPLICATION, 'return term === currentTerm;', 'return term <= currentTerm;')],
    tests: PARTS,
  },
  {
    name: 'raft: a follower answers before it has applied so much',
    edits: [edit(READS, 'readIndex !== null && readIndex <= lastApplied', 'readIndex !== null')],
    tests: LAWS,
  },
  {
    name: 'raft: a lease lasts after another server was told to stand',
    edits: [edit(READS, 'return !handsOver && ', 'return ')],
    tests: PARTS,
  },
  {
    name: 'raft: a lease does not end',
    edits: [edit(READS, '{ ...reading, ended: round }', 'reading')],
    tests: PARTS,
  },
  {
    name: 'raft: votes right after a restart, whatever lease there is',
    edits: [edit(SERVER, "way === 'lease' && restored !== null ? { led: true } : {}", '{}')],
    tests: PARTS,
  },
  {
    name: 'raft: answers to an earlier round count for a new read',
    edits: [
      edit(
        READS,
        '{ ...read, readIndex: commitIndex, round }',
        '{ ...read, readIndex: commitIndex, round: round - 1 }',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: a refusal does not count for a round',
    edits: [
      edit(
        LEADER,
        'actions: [...hear, update(replication.backUp)',
        'actions: [update(replication.backUp)',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: a read waits for the next heartbeat',
    edits: [
      edit(
        LEADER,
        '        update(reads.placeReads),\n        send(replication.appendEntries),\n',
        '        update(reads.placeReads),\n',
      ),
    ],
    tests: STORIES,
  },
  {
    name: 'raft: a leader that steps down leaves reads without an answer',
    edits: [edit(LEADER, 'send(reads.refuseReads), ', '')],
    tests: STORIES,
  },
  {
    name: 'raft: rounds of an earlier term go on counting',
    edits: [edit(READS, 'return { reading: NO_READS };', 'return {};')],
    tests: PARTS,
  },
  {
    name: 'raft: a follower that is asked again asks under the same id',
    edits: [edit(READS, '`${request}/${n}`', '`${request}/1`')],
    tests: PARTS,
  },
  {
    name: 'raft: a lease runs on a timer that a later round has taken',
    edits: [edit(READS, 'Math.max(ended, round - LEASE_TIMERS)', 'ended')],
    tests: LEASES,
  },
  {
    name: 'raft: votes while it hears a leader that has a lease',
    edits: [edit(OPTIONS, "?? options.reads === 'lease'", '?? false')],
    tests: PARTS,
  },
  {
    name: 'raft: refuses an old term with its round, which then counts in a new one',
    edits: [edit(RULES, 'answer(server, {}, {', 'answer(server, _request, {')],
    tests: PARTS,
  },
];
