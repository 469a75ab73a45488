/** Mistakes about what is old: terms that are over, and messages that are late. */
import { edit, type Mutant } from '../mutant.ts';
import {
  ANSWERS,
  CALLS,
  ELECTIONS,
  PARTS,
  REPLICATION,
  RULES,
  RULE_TESTS,
  STORIES,
  TABLES,
} from './files.ts';

export const TERM_MUTANTS: readonly Mutant[] = [
  {
    name: 'raft: takes entries from a leader of an older term',
    edits: [
      edit(CALLS, '    { guard: when(rules.isStale), actions: reply(rules.refuseStale) },\n', ''),
    ],
    tests: STORIES,
  },
  {
    name: 'raft: votes in a term that is over',
    edits: [edit(ELECTIONS, '  if (isStale(server, request)) return false;\n', '')],
    tests: ANSWERS,
  },
  {
    name: 'raft: counts a vote of an earlier election',
    edits: [
      edit(ELECTIONS, 'reply.voteGranted && reply.term === currentTerm;', 'reply.voteGranted;'),
    ],
    tests: TABLES,
  },
  {
    name: 'raft: a late message takes commitIndex back',
    edits: [
      edit(RULES, 'Math.max(server.commitIndex, committedBy(request))', 'committedBy(request)'),
    ],
    tests: RULE_TESTS,
  },
  {
    name: 'raft: takes all that it has sent for acknowledged',
    edits: [edit(REPLICATION, '[from]: matchIndex },', '[from]: lastIndex(server) },')],
    tests: PARTS,
  },
];
