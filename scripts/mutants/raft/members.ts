/** A mistake for each rule of changing members, and of learners. */
import { edit, type Mutant } from '../mutant.ts';
import {
  ANSWERS,
  CALLS,
  CHANGES,
  CONFIGURATION,
  ELECTIONS,
  LEADER,
  LOG,
  MEMBERSHIP,
  PARTS,
  REPLICATION,
  STORIES,
  TABLES,
} from './files.ts';

export const MEMBER_MUTANTS: readonly Mutant[] = [
  {
    name: 'raft: one majority is enough in joint consensus',
    edits: [
      edit(
        CONFIGURATION,
        'outgoing.length === 0 ? reached : Math.min',
        'true ? reached : Math.min',
      ),
    ],
    tests: ANSWERS,
  },
  {
    name: 'raft: changes more than one voter at a time',
    edits: [edit(CONFIGURATION, 'differing.length > 1', 'differing.length > 9')],
    tests: ANSWERS,
  },
  {
    name: 'raft: begins a change while the last one is not committed',
    edits: [
      edit(MEMBERSHIP, 'if (server.commitIndex < configurationIndex(server)) return false;', ''),
    ],
    tests: ANSWERS,
  },
  {
    name: 'raft: begins a change without an entry of its own term',
    edits: [
      edit(MEMBERSHIP, "return rule !== 'repaired' || knowsCommitted(server);", 'return true;'),
    ],
    tests: ANSWERS,
  },
  {
    name: 'raft: leaves joint consensus before it is committed',
    edits: [
      edit(
        MEMBERSHIP,
        'isJoint(server.configuration) && configurationIndex(server) <= server.commitIndex',
        'isJoint(server.configuration)',
      ),
    ],
    tests: STORIES,
  },
  {
    name: 'raft: followers go by the first members for ever',
    edits: [edit(CALLS, 'settings.changes === null ? [] : [update(recallConfiguration)]', '[]')],
    tests: STORIES,
  },
  {
    name: 'raft: a new voter is not brought up to date',
    edits: [edit(LEADER, '...(settings.catchesUp ? [catchUp] : []),', '')],
    tests: STORIES,
  },
  {
    name: 'raft: a leader leads on after it was removed',
    edits: [edit(LEADER, 'guard: when(membership.isRemoved)', 'guard: when(() => false)')],
    tests: STORIES,
  },
  {
    name: 'raft: learners count in a majority',
    edits: [
      edit(
        CONFIGURATION,
        'const reached = majorityPlace(voters, placeOf);',
        'const reached = majorityPlace([...voters, ...learners], placeOf);',
      ),
      edit(
        CONFIGURATION,
        '{ voters, outgoing }: Configuration,\n  placeOf',
        '{ voters, outgoing, learners }: Configuration,\n  placeOf',
      ),
    ],
    tests: TABLES,
  },
  {
    name: 'raft: a configuration counts at its leader only later',
    edits: [
      edit(
        MEMBERSHIP,
        '{ command, configuration }), configuration }',
        '{ command, configuration }) }',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: keeps a configuration that was cut off its log',
    edits: [
      edit(
        LOG,
        'return configuration === server.configuration ? {}',
        'return configurationIndex(server) === 0 ? {}',
      ),
    ],
    tests: CHANGES,
  },
  {
    name: 'raft: a leader that removes itself counts itself',
    edits: [
      edit(
        REPLICATION,
        'quorumIndex(server.configuration,',
        'quorumIndex(server.first ?? server.configuration,',
      ),
    ],
    tests: STORIES,
  },
  {
    name: 'raft: a leader that removes itself steps down at once',
    edits: [edit(MEMBERSHIP, ' && configurationIndex(server) <= commitIndex;', ';')],
    tests: TABLES,
  },
  {
    name: 'raft: a server does not stand while its removal is not committed',
    edits: [
      edit(ELECTIONS, 'return isVoter(before, self) && !isRemoved(server);', 'return false;'),
    ],
    tests: TABLES,
  },
  {
    name: 'raft: does not count again when the quorum is smaller',
    edits: [
      edit(
        LEADER,
        'replication.appendNew),\n    ...commit(settings),\n',
        'replication.appendNew),\n',
      ),
    ],
    tests: CHANGES,
  },
  {
    name: 'raft: a leader steps down because a new voter has not answered yet',
    edits: [edit(MEMBERSHIP, '...server.heard, ...newVotersOf(server)', '...server.heard')],
    tests: CHANGES,
  },
  {
    name: 'raft: waits for ever for a new server that does not answer',
    edits: [edit(MEMBERSHIP, 'slowestOf(server, catchUp.servers) <= catchUp.matched', 'false')],
    tests: CHANGES,
  },
  {
    name: 'raft: adds a server whose last round was slow',
    edits: [edit(MEMBERSHIP, 'isSlow: isLast && isSlow', 'isSlow: false')],
    tests: CHANGES,
  },
  {
    name: 'raft: asks only the new voters in joint consensus',
    edits: [
      edit(CONFIGURATION, 'outgoing.length === 0 ? voters : union(voters, outgoing)', 'voters'),
    ],
    tests: STORIES,
  },
  {
    name: 'raft: begins a change in joint consensus',
    edits: [
      edit(
        CONFIGURATION,
        "  if (isJoint(before)) return refused('already-joint');\n  if (before.voters",
        '  if (before.voters',
      ),
    ],
    tests: ANSWERS,
  },
  {
    name: 'raft: a voter is a learner before it has left joint consensus',
    edits: [
      edit(CONFIGURATION, "outgoing.includes(server) ? 'learnersNext' : 'learners'", "'learners'"),
    ],
    tests: ANSWERS,
  },
  {
    name: 'raft: a new leader does not leave joint consensus',
    edits: [
      edit(
        MEMBERSHIP,
        'return isJoint(server.configuration) && ',
        'return server.changing !== undefined && isJoint(server.configuration) && ',
      ),
    ],
    tests: CHANGES,
  },
  {
    name: 'raft: learners get no entries',
    edits: [edit(CONFIGURATION, 'learners.length === 0 ? votersOf', 'true ? votersOf')],
    tests: CHANGES,
  },
  {
    name: 'raft: a learner does not vote',
    edits: [
      edit(
        ELECTIONS,
        '  return isFree && ',
        '  return isVoter(server.configuration, server.self) && isFree && ',
      ),
    ],
    tests: CHANGES,
  },
  {
    name: 'raft: a server that is added again is taken to have its old log',
    edits: [edit(MEMBERSHIP, 'known.includes(one) || !servers.includes(one)', 'true')],
    tests: CHANGES,
  },
  {
    name: 'raft: a learner stands because it is told to',
    edits: [edit(ELECTIONS, ' && mayStand(server);', ';')],
    tests: CHANGES,
  },
];
