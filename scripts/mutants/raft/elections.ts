/** A mistake for each rule of PreVote, of refused votes, and of a leader that steps down. */
import { edit, type Mutant } from '../mutant.ts';
import { ANSWERS, CALLS, ELECTIONS, PARTS, REPLICATION, SERVER, STORIES, TABLES } from './files.ts';

export const ELECTION_MUTANTS: readonly Mutant[] = [
  {
    name: 'raft: says yes to a pre-vote although it hears a leader',
    edits: [edit(ELECTIONS, '!isLed(server) && wouldVoteFor', 'wouldVoteFor')],
    tests: ANSWERS,
  },
  {
    name: 'raft: says yes to a pre-vote for a log that is behind',
    edits: [
      edit(
        ELECTIONS,
        'server.currentTerm < request.nextTerm && isUpToDate(server, request)',
        'server.currentTerm < request.nextTerm',
      ),
    ],
    tests: ANSWERS,
  },
  {
    name: 'raft: a pre-vote is for any term',
    edits: [edit(ELECTIONS, 'reply.nextTerm === currentTerm + 1', 'reply.nextTerm > 0')],
    tests: TABLES,
  },
  {
    name: 'raft: a candidate whose time is over stands again without asking',
    edits: [edit(SERVER, "settings.preVote === null ? again : 'preCandidate'", 'again')],
    tests: PARTS,
  },
  {
    name: 'raft: takes the term of a candidate although it hears a leader',
    edits: [
      edit(
        ELECTIONS,
        'return isLed(server) && leadershipTransfer',
        'return false && leadershipTransfer',
      ),
    ],
    tests: ANSWERS,
  },
  {
    name: 'raft: does not vote for the server that its leader chose',
    edits: [edit(ELECTIONS, 'isLed(server) && leadershipTransfer !== true', 'isLed(server)')],
    tests: STORIES,
  },
  {
    name: 'raft: a learner stands for election',
    edits: [edit(ELECTIONS, 'return isVoter(before, self) &&', 'return')],
    tests: TABLES,
  },
  {
    name: 'raft: a server stands although its removal is committed',
    edits: [
      edit(
        ELECTIONS,
        'return isVoter(before, self) && !isRemoved(server);',
        'return isVoter(before, self);',
      ),
    ],
    tests: STORIES,
  },
  {
    name: 'raft: takes a later term to ask whether it would win',
    edits: [
      edit(
        ELECTIONS,
        'return { votesGranted: [self], leaderId: null };',
        'return { votesGranted: [self], leaderId: null, currentTerm: 9 };',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: says yes to a pre-vote for a term that it has reached',
    edits: [edit(ELECTIONS, 'server.currentTerm < request.nextTerm && ', '')],
    tests: ANSWERS,
  },
  {
    name: 'raft: a leader does not count as having heard one',
    edits: [edit(ELECTIONS, 'led === true || leaderId === self', 'led === true')],
    tests: PARTS,
  },
  {
    name: 'raft: a yes to a pre-vote puts an election off',
    edits: [
      edit(CALLS, '{ actions: reply(answer) }', '{ actions: [awaitElection, reply(answer)] }'),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: does not learn of a newer term by a refused pre-vote',
    edits: [edit(SERVER, '      PreVoteReply: [\n        newerTerm,\n', '      PreVoteReply: [\n')],
    tests: PARTS,
  },
  {
    name: 'raft: does not follow a leader while it asks whether it would win',
    edits: [
      edit(
        SERVER,
        'true },\n      RequestVote: requestVote(settings),\n      AppendEntries:',
        'true },\n      RequestVote: requestVote(settings),\n      TimeoutNow:',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: hears a leader for ever',
    edits: [edit(ELECTIONS, 'return { led: false };', 'return {};')],
    tests: PARTS,
  },
  {
    name: 'raft: takes a vote that it grants for word of a leader',
    edits: [
      edit(
        CALLS,
        '        update(elections.vote),\n',
        '        update(elections.vote),\n        update(elections.hearLeader),\n',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: a leader without a majority leads on',
    edits: [edit(REPLICATION, 'isQuorum(configuration, [self, ...heard])', 'true')],
    tests: STORIES,
  },
  {
    name: 'raft: a leader lives on answers that it has counted before',
    edits: [edit(REPLICATION, '  return { heard: [] };', '  return {};')],
    tests: STORIES,
  },
];
