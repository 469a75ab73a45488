/** Wide models of Raft that the model checker searches completely. */
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { Claim } from '../../../sim-core/checkers/claims/claim.ts';
import type { NodeSpec } from '../../../sim-core/kernel/parts/part.ts';
import {
  electionSafety,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from '../../raft/protocol/claims/claims.ts';
import { jobsAreFenced } from '../../raft/protocol/claims/job-table-claims.ts';
import {
  committedOnAQuorum,
  configurationsOverlap,
  leaseIsExclusive,
} from '../../raft/protocol/claims/quorum-claims.ts';
import { readOlderThanAcknowledged } from '../../raft/protocol/claims/read-claims.ts';
import { jobs } from '../../raft/protocol/jobs/index.ts';
import { serverNames } from '../../raft/lessons/cluster.ts';
import { submitsOnce, writesOnce } from '../../raft/lessons/minimal-model.ts';
import { within } from '../../shared/vocabulary.ts';
import type { Model } from '../define/model.ts';
import { buildTermModel, describeTerms, type Term, type TermPlan } from './raft-terms.ts';
import { defineWideModel, type WideVariant } from './wide-model.ts';
import { LABELS as JOB_LABELS } from '../../raft/lessons/jobs/labels.ts';

const PAPER = 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014)';

export const raftLogRepair: Model = defineWideModel(
  {
    id: 'models/raft-log-repair',
    about: 'Raft’s leaders change while logs differ, so followers must reject and repair.',
    source: `${PAPER}, 5.3 and 5.4`,
  },
  {
    'three-leaders': directed('Each server leads once.', {
      servers: 3,
      terms: [term('S1', 'S2', 'S2 S3'), term('S2', 'S3', 'S1 S3'), term('S3', 'S2', 'S1 S2')],
      claims: listLogClaims(3),
    }),
    'first-leader-returns': directed('The first leader campaigns again with an old log.', {
      servers: 3,
      terms: [term('S1', 'S2', 'S3'), term('S2', 'S1 S3', 'S1 S3'), term('S1', 'S3', 'S2 S3')],
      claims: listLogClaims(3),
    }),
    // With three voters, a quorum of the wrong configuration would still be a real one.
    'truncated-change': directed('The removal of S4 is overwritten before it commits.', {
      servers: 4,
      terms: [term('S1', 'S2 S3', 'S2 S3'), term('S2', 'S3 S4', 'S1'), term('S1', 'S2 S3', 'S2')],
      rules: { changes: 'repaired', snapshotAfter: 2 },
      clients: [
        writesOnce('A', 'S1'),
        submitsOnce('Operator', ['S1'], { op: 'RemoveServer', oldServer: 'S4' }),
      ],
      disabled: ['S1>A', 'S1>Operator'],
      eager: ['>:RequestVoteReply', '>:AppendEntriesReply'],
      claims: [committedOnAQuorum(serverNames(4)), configurationsOverlap(serverNames(4))],
    }),
    'late-snapshot': directed('S2 restarts, and then gets old entries and an old snapshot.', {
      servers: 3,
      terms: [term('S1', 'S3', 'S2 S3')],
      rules: { snapshotAfter: 1 },
      clients: [writesOnce('A', 'S1')],
      budgets: { timeouts: { 'raft/heartbeat': 2 }, crashes: 1, mortal: ['S2'] },
      disabled: ['S1>A', '>:InstallSnapshotReply', 'S1>S3:InstallSnapshot'],
      claims: [stateMachineSafety(), committedOnAQuorum(serverNames(3))],
    }),
    'crash-and-duplicate': directed(
      'S2 may crash after it votes or acknowledges, and one message is duplicated.',
      {
        servers: 3,
        terms: [term('S1', 'S3', 'S2'), term('S3', 'S2', 'S2')],
        clients: [writesOnce('A', 'S1')],
        budgets: { crashes: 1, mortal: ['S2'], duplicates: 1 },
        disabled: ['S1>A'],
        claims: [electionSafety(), logMatching(), committedOnAQuorum(serverNames(3))],
      },
    ),
  },
);

export const raftOldReplies: Model = defineWideModel(
  {
    id: 'models/raft-old-replies',
    about: 'A Raft server leads or campaigns again, and gets replies from its earlier term.',
    source: `${PAPER}, 5.1`,
  },
  {
    // With three servers, an entry that a follower acknowledges is already on a majority.
    acknowledgements: directed(
      'S1 leads twice, and S2’s acknowledgement may arrive in between or later.',
      {
        servers: 5,
        terms: [
          term('S1', 'S3 S4', 'S2'),
          term('S3', 'S4 S5', 'S1'),
          term('S1', 'S3 S4', 'S3 S4'),
          term('S3', 'S2 S5', ''),
        ],
        clients: [writesOnce('A', 'S1')],
        disabled: ['S1>A', 'S1>S3:AppendEntriesReply'],
        claims: [leaderCompleteness(), committedOnAQuorum(serverNames(5))],
      },
    ),
    votes: {
      about: 'S1 campaigns twice and S2 once. No AppendEntries arrives.',
      build: () => ({
        ...buildTermModel({ servers: 3, terms: [], claims: [electionSafety()] }),
        budgets: {
          timeouts: { 'S1/raft/electionTimeout': 2, 'S2/raft/electionTimeout': 1, '*': 0 },
        },
        disabled: ['>:AppendEntries'],
        stateConstraint: () => false,
      }),
    },
  },
);

const SUCCESSION = [term('S1', 'S2', 'S2'), term('S2', 'S3', 'S3')];

export const raftReads: Model = defineWideModel(
  {
    id: 'models/raft-reads',
    about: 'Raft serves reads without its log while leaders change. No lease expires.',
    source: 'Ongaro, Consensus: Bridging Theory and Practice (2014), 6.4',
  },
  {
    'at-the-new-leader': readIndex('R reads at S2 after a write at S1.', {
      terms: SUCCESSION,
      clients: [writesOnce('A', 'S1'), reads('R', 'S2')],
    }),
    'at-the-old-leader': readIndex('R reads twice at S1 while S2 takes a write.', {
      terms: SUCCESSION,
      clients: [writesOnce('A', 'S2'), reads('R', 'S1', 2)],
      budgets: { timeouts: { 'client/think': 2 } },
    }),
    'at-a-follower': readIndex('R reads at S3, which may be behind.', {
      terms: [term('S1', 'S2', 'S2 S3')],
      rules: { followersRead: true },
      clients: [writesOnce('A', 'S1'), reads('R', 'S3')],
    }),
    'leader-returns': readIndex('S1 is deposed during a read, and then leads again.', {
      terms: [term('S1', 'S2', 'S2'), term('S2', 'S3', 'S1 S3'), term('S1', 'S3', 'S3')],
      rules: { appendsNoOp: false },
      clients: [writesOnce('A', 'S1'), writesOnce('B', 'S2'), reads('R', 'S1')],
      disabled: ['R>S2', 'R>S3', 'B>S1', 'A>S2', 'S1>S2:AppendEntriesReply'],
      eager: ['S2>S1:RequestVoteReply', 'S2>S3', 'S3>S2'],
    }),
    'old-snapshot': readIndex('S1 restarts and leads again, while its old snapshot is in flight.', {
      terms: [term('S1', 'S2', 'S2 S3'), term('S1', 'S2 S3', 'S2'), term('S2', 'S3', 'S3')],
      rules: { snapshotAfter: 1 },
      clients: [writesOnce('A', 'S2'), reads('Q', 'S1'), reads('R', 'S1')],
      budgets: { crashes: 1, mortal: ['S1'] },
      disabled: [
        'S1>Q',
        'S1>S3:AppendEntries',
        'S3>S1:RequestVoteReply',
        'A>S1',
        'R>S2',
        'S1>S2:InstallSnapshot',
      ],
      eager: ['S1>S2:RequestVote', 'S2>S1:RequestVoteReply', 'S2>S3', 'S3>S2'],
    }),
    lease: directed('S3 campaigns while S1 holds a lease.', {
      servers: 3,
      // S3 hears from no leader, so it may time out during the lease.
      terms: [term('S1', 'S2 S3', 'S2'), term('S3', 'S1 S2', '')],
      rules: { reads: 'lease', appendsNoOp: false },
      budgets: { timeouts: { 'raft/heartbeat': 1 }, crashes: 1, duplicates: 1 },
      claims: [leaseIsExclusive()],
    }),
  },
);

/** In a timed run, the reader waits for the writes. */
function reads(name: NodeId, server: NodeId, times = 1): NodeSpec {
  const commands = Array.from({ length: times }, () => ({ op: 'read' }));
  return submitsOnce(name, [server], null, { commands, queries: true, think: within(300, 700) });
}

function readIndex(about: string, plan: Omit<TermPlan, 'servers' | 'claims'>): WideVariant {
  const rules = { reads: 'readIndex', ...plan.rules } as const;
  return directed(about, { ...plan, servers: 3, rules, claims: [readOlderThanAcknowledged()] });
}

const report = (op: string, assignment: number, value: Json): Json =>
  op === 'finish'
    ? { op, job: 'job', assignment, result: value }
    : { op, job: 'job', assignment, step: value };

export const raftJobs: Model = defineWideModel(
  {
    id: 'models/raft-jobs',
    picture: { labels: JOB_LABELS },
    about: 'The job table in Raft’s log gets the commands of two workers in every order.',
    source: 'Kleppmann, How to do distributed locking (2016)',
  },
  {
    'one-job': {
      about: 'The job is added twice, and its first worker is suspected.',
      build() {
        const add = { op: 'add', job: 'job' };
        const programs: Readonly<Record<NodeId, readonly Json[]>> = {
          Master: [add, { op: 'suspect', worker: 'A' }, add],
          A: [{ op: 'claim', worker: 'A' }, report('progress', 1, 1), report('finish', 1, 'a')],
          B: [{ op: 'claim', worker: 'B' }, report('finish', 2, 'b'), report('finish', 2, 'c')],
        };
        return buildTermModel({
          servers: 1,
          terms: [term('S1', '', '')],
          // A server that takes snapshots reports its state after each entry.
          rules: { machine: jobs(), snapshotAfter: 1 },
          clients: Object.entries(programs).map(([name, commands]) =>
            submitsOnce(name, ['S1'], null, { commands }),
          ),
          budgets: { timeouts: { 'client/think': 3 } },
          claims: [jobsAreFenced()],
        });
      },
    },
  },
);

function directed(about: string, plan: TermPlan): WideVariant {
  return { about: `${about} ${describeTerms(plan.terms)}`, build: () => buildTermModel(plan) };
}

/** The voters and the followers are names with spaces between them. */
function term(candidate: NodeId, voters: string, followers: string): Term {
  const split = (names: string): NodeId[] => names.split(' ').filter(Boolean);
  return { candidate, voters: split(voters), followers: split(followers) };
}

function listLogClaims(servers: number): Claim[] {
  const quorum = committedOnAQuorum(serverNames(servers));
  return [electionSafety(), logMatching(), leaderCompleteness(), stateMachineSafety(), quorum];
}
