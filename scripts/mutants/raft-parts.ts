/**
 * A mistake for each rule that Ongaro's thesis adds to Raft, and the tests that notice it: servers
 * driven without a clock (`laws`), the answers that etcd gives, or a story.
 */
import { edit, type Mutant } from './mutant.ts';

const FOLDER = 'sim-core/protocols/raft';
const ELECTIONS = `${FOLDER}/elections.ts`;
const READS = `${FOLDER}/reads.ts`;
const REPLICATION = `${FOLDER}/replication.ts`;
const LOG = `${FOLDER}/log.ts`;
const SNAPSHOTS = `${FOLDER}/snapshots.ts`;
const CONFIGURATION = `${FOLDER}/configuration.ts`;
const MEMBERSHIP = `${FOLDER}/membership.ts`;
const TRANSFER = `${FOLDER}/transfer.ts`;
const SERVER = `${FOLDER}/server.machine.ts`;
const CALLS = `${FOLDER}/remote-calls.ts`;
const LEADER = `${FOLDER}/leader.ts`;
const SESSIONS = `${FOLDER}/sessions.ts`;
const JOBS = `${FOLDER}/jobs/jobs.ts`;

const LAWS = [`${FOLDER}/laws.test.ts`];
const ANSWERS = [`${FOLDER}/known-answers.test.ts`];
const STORIES = [`${FOLDER}/stories.test.ts`];
const PARTS = [`${FOLDER}/parts.test.ts`];
const TABLES = [`${FOLDER}/elections.test.ts`];

export const RAFT_PARTS_MUTANTS: readonly Mutant[] = [
  // Elections that disturb no leader.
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

  // Reads.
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

  // Snapshots.
  {
    name: 'raft: does not know the term at the end of its snapshot',
    edits: [
      edit(
        LOG,
        'snapshot && index === snapshot.lastIndex ? snapshot.lastTerm : UNKNOWN',
        'UNKNOWN',
      ),
    ],
    tests: LAWS,
  },
  {
    name: 'raft: compares what a snapshot stands for',
    edits: [
      edit(`${FOLDER}/rules.ts`, 'if (prevLogIndex < snapshotIndex(server)) return true;', ''),
    ],
    tests: [`${FOLDER}/rules.test.ts`],
  },
  {
    name: 'raft: a snapshot throws away what follows it',
    edits: [edit(SNAPSHOTS, ' || termAt(server, last) === lastTerm', '')],
    tests: ANSWERS,
  },
  {
    name: 'raft: an old snapshot takes a server back',
    edits: [edit(SNAPSHOTS, 'last <= server.commitIndex || ', '')],
    tests: PARTS,
  },
  {
    name: 'raft: forgets the snapshot when it restarts',
    edits: [edit(SERVER, 'snapshot === null ? server : {', 'true ? server : {')],
    tests: LAWS,
  },
  {
    name: 'raft: a snapshot has the newest members, and not those of its last entry',
    edits: [
      edit(
        SNAPSHOTS,
        'configuration: configurationAt(server, lastApplied)',
        'configuration: server.configuration',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: answers for a snapshot that is not on its disk',
    edits: [
      edit(
        CALLS,
        '        update(snapshots.installSnapshot),\n        ...heard,\n        persist(),',
        '        update(snapshots.installSnapshot),\n        ...heard,',
      ),
    ],
    tests: PARTS,
  },

  // Members.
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

  // Handing over.
  {
    name: 'raft: takes commands while it hands over',
    edits: [edit(LEADER, 'return transfers ? [elsewhere] : [];', 'return transfers ? [] : [];')],
    tests: PARTS,
  },
  {
    name: 'raft: hands over to a server that lacks entries',
    edits: [edit(TRANSFER, ' && matchIndex[transfer.to] === lastIndex(server)', '')],
    tests: PARTS,
  },
  {
    name: 'raft: stands because a leader of old wanted it',
    edits: [edit(ELECTIONS, 'return term === currentTerm;', 'return term > 0;')],
    tests: TABLES,
  },
  // Sessions that expire, and jobs.
  {
    name: 'raft: an unknown session is a new one',
    edits: [edit(SESSIONS, 'return timeout === null || isCareless;', 'return true;')],
    tests: [`${FOLDER}/sessions.test.ts`],
  },
  {
    name: 'raft: a session never expires',
    edits: [edit(SESSIONS, 'return now - lastActive <= timeout;', 'return true;')],
    tests: [`${FOLDER}/sessions.test.ts`],
  },
  {
    name: 'raft: the cluster’s time begins anew with each leader',
    edits: [edit(`${FOLDER}/time.ts`, 'log.at(-1)?.clock ?? snapshot?.clock ?? 0', '0')],
    tests: [`${FOLDER}/sessions.test.ts`],
  },
  {
    name: 'raft jobs: what a worker says of an earlier assignment counts',
    edits: [edit(JOBS, '!fences || (job.assignment === assignment &&', '!fences || (true &&')],
    tests: [`${FOLDER}/jobs/jobs.test.ts`],
  },
];
