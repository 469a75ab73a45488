/** Fault model of request-reply over ZeroMQ, and of the Pirate patterns. */
import { ms, seconds } from '../../sim-core/base/time.ts';
import { readFact } from '../../sim-core/checkers/claims/stated.ts';
import {
  findAbortedCall,
  findEarlyEvent,
  findEvent,
  findLateMessage,
} from '../../sim-core/lesson/evidence/events.ts';
import { anyOf, findNodeFault, type FaultyRun } from '../../sim-core/lesson/evidence/faulty-run.ts';
import { findMissingMajority, selectNodes } from '../../sim-core/lesson/evidence/quorum.ts';
import { OURS, type Assumption, type FaultModel } from '../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES } from '../shared/tcp-assumption.ts';

const GUIDE = 'ZeroMQ guide, chapter 4';
const STALLS = ['delay', 'partition', 'pause'] as const;
const FAILURES = ['loss', 'restart', 'crash'] as const;

const findRetry = findEvent(
  { kind: 'timerFired', type: 'patience' },
  ({ node }) => `${node}’s call timed out`,
);

const NO_TIMEOUT = {
  source: `${GUIDE}, Designing Reliability`,
  neededFor: 'progress',
  faults: FAILURES,
  lesson: 'rpc/blocked-forever',
} as const;

const WITHOUT_TIMEOUTS: readonly Assumption[] = [
  {
    ...NO_TIMEOUT,
    sentence: 'Only C has a timeout, so D assumes that S and the connection to S stay up.',
    source: OURS,
    nodes: ['S'],
    links: ['D>S', 'S>D'],
    only: ['rpc/blocked-forever'],
  },
  {
    ...NO_TIMEOUT,
    sentence: 'D has no timeout, so it assumes that it calls only after S’s crash.',
    source: OURS,
    faults: ['clock'],
    nodes: ['D'],
    findEvidence: findEarlyEvent(
      { kind: 'begin', node: 'D' },
      { kind: 'restart', node: 'S' },
      'D called before S had restarted',
    ),
    only: ['rpc/blocked-forever'],
  },
  {
    ...NO_TIMEOUT,
    sentence: 'A call without a timeout assumes that both services and their connection stay up.',
    claims: ['waits-for-ever', 'both-ask'],
    only: ['rpc/call-cycle'],
  },
  {
    ...NO_TIMEOUT,
    sentence: 'FlowAPI has no timeout, so it assumes that FlowMachine and the connection stay up.',
    nodes: ['FlowMachine'],
    links: ['FlowAPI>FlowMachine', 'FlowMachine>FlowAPI'],
    only: ['rpc/open-door'],
  },
];

const FEW_ATTEMPTS = {
  source: `${GUIDE}, Client-Side Reliability (Lazy Pirate Pattern)`,
  neededFor: 'progress',
  claims: ['never-executed', 'response-after-reconnect', 'some-are-answered'],
  lesson: 'rpc/blocked-forever',
  only: ['rpc/executed-twice', 'rpc/reconnect'],
} as const;

const RETRIES: readonly Assumption[] = [
  {
    ...FEW_ATTEMPTS,
    sentence: 'C makes only a few attempts, so it assumes that one of them is not cut short.',
    faults: [...FAILURES, 'clock'],
    findEvidence: findAbortedCall,
  },
  {
    ...FEW_ATTEMPTS,
    sentence: 'C makes only a few attempts, so it assumes that one gets through within 2.5 s.',
    faults: STALLS,
    longerThan: seconds(1),
    findEvidence: findAbortedCall,
  },
  {
    sentence: 'Idempotency keys assume that the server keeps its disk.',
    source: `${GUIDE}, Idempotent Services`,
    neededFor: 'safety',
    claims: ['executed-twice'],
    faults: ['disk-loss'],
    nodes: ['S'],
    lesson: 'raft/recovery',
    only: ['rpc/executed-twice'],
  },
  {
    ...FEW_ATTEMPTS,
    sentence: 'The clients assume that the server completes one of their three attempts in time.',
    claims: ['client-gives-up', 'some-are-answered'],
    faults: [...FAILURES, ...STALLS, 'clock'],
    findEvidence: findAbortedCall,
    only: ['rpc/retry-storm'],
  },
  {
    ...FEW_ATTEMPTS,
    sentence:
      'Backoff cancels no request, so it assumes that S catches up before a client gives up.',
    neededFor: 'safety',
    claims: ['done-too-late'],
    faults: ['loss', 'restart', ...STALLS, 'clock'],
    findEvidence: findAbortedCall,
    lesson: 'rpc/reconnect',
    only: ['rpc/retry-storm backoff', 'rpc/retry-storm jitter'],
  },
  {
    sentence: 'A deadline in a request assumes that the client’s and the server’s clocks agree.',
    source: OURS,
    neededFor: 'safety',
    claims: ['done-too-late'],
    faults: ['clock'],
    lesson: 'classics/physical-clocks',
    only: ['rpc/retry-storm deadline'],
  },
  {
    sentence: 'S checks a deadline before the work, so neither S nor its disk may stall.',
    source: OURS,
    neededFor: 'safety',
    claims: ['done-too-late'],
    faults: ['pause', 'delay'],
    nodes: ['S'],
    // A slow disk counts, and a slow link does not.
    links: [],
    lesson: 'locks/lease',
    only: ['rpc/retry-storm deadline'],
  },
];

const STALE_ENTRY = {
  source: `${GUIDE}, Robust Reliable Queuing (Paranoid Pirate Pattern)`,
  neededFor: 'safety',
  claims: ['job-given-to-a-ghost'],
} as const;

const NO_KEYS = {
  source: `${GUIDE}, Idempotent Services`,
  neededFor: 'safety',
  claims: ['executed-twice'],
  lesson: 'rpc/executed-twice',
  only: ['rpc/paranoid-pirate heartbeats-renew'],
} as const;

const QUEUES: readonly Assumption[] = [
  {
    sentence: 'Paranoid Pirate has only one queue, so Q must come back after every crash.',
    source: `${GUIDE}, Basic Reliable Queuing (Simple Pirate Pattern)`,
    neededFor: 'progress',
    claims: ['waits-for-ever'],
    faults: ['crash'],
    nodes: ['Q'],
    lesson: 'ring/master-dies',
    only: ['rpc/paranoid-pirate'],
  },
  {
    sentence:
      'Load balancing assumes that S knows of an idle worker, and that A occupies only one.',
    source: `${GUIDE}, Basic Reliable Queuing (Simple Pirate Pattern)`,
    neededFor: 'progress',
    claims: ['short-requests-wait'],
    faults: [...FAILURES, ...STALLS, 'clock'],
    nodes: ['A', 'S', 'W*'],
    links: ['A>S', 'S>A', 'S>W*', 'W*>S'],
    findEvidence: anyOf(
      findNodeFault('restart', 'crash', 'pause', 'delay', 'clock'),
      findLateMessage(ms(10)),
    ),
    lesson: 'rpc/paranoid-pirate',
    only: ['rpc/one-at-a-time ready-list'],
  },
  {
    ...STALE_ENTRY,
    sentence: 'Q assumes that a worker is still connected for 3 s after its last message.',
    faults: FAILURES,
    nodes: ['W*'],
    lesson: 'proxy/dead-peer',
    only: ['rpc/paranoid-pirate'],
  },
  {
    ...STALE_ENTRY,
    sentence: 'A worker replaces its socket after 3 s of silence, so heartbeats must be on time.',
    faults: [...STALLS, 'restart', 'clock'],
    nodes: ['Q', 'W*'],
    links: ['Q>W*', 'W*>Q'],
    findEvidence: findReplacedSocket,
    lesson: 'ring/false-suspicion',
    only: ['rpc/paranoid-pirate heartbeats-renew', 'rpc/paranoid-pirate keys'],
  },
  {
    ...NO_KEYS,
    sentence:
      'Without idempotency keys, a job runs once only if no failure makes its client retry.',
    faults: FAILURES,
    findEvidence: findRetry,
  },
  {
    ...NO_KEYS,
    sentence: 'Without idempotency keys, a job runs once only if its reply beats the timeout.',
    faults: [...STALLS, 'clock'],
    longerThan: ms(500),
    findEvidence: findRetry,
  },
  {
    sentence: 'Q keeps the idempotency keys in memory, so it must not restart.',
    source: OURS,
    neededFor: 'safety',
    claims: ['executed-twice'],
    faults: ['restart'],
    nodes: ['Q'],
    lesson: 'rpc/executed-twice',
    only: ['rpc/paranoid-pirate keys'],
  },
];

const RAFT_SERVERS = { nodes: ['S*'], only: ['rpc/should-you-use-this'] };
const RAFT_PAPER = 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm';

const RAFT: readonly Assumption[] = [
  {
    ...RAFT_SERVERS,
    sentence: 'Raft assumes that a server keeps its term, its vote and its log on disk.',
    source: `${RAFT_PAPER}, Figure 2`,
    neededFor: 'safety',
    faults: ['disk-loss'],
    lesson: 'raft/recovery',
  },
  {
    ...RAFT_SERVERS,
    sentence: 'Raft replies only while a majority of its servers can communicate.',
    source: `${RAFT_PAPER}, section 2`,
    neededFor: 'progress',
    faults: ['crash', 'partition', 'delay'],
    isLasting: true,
    findEvidence: (run) => findMissingMajority(run, selectNodes(run, 'S*')),
    lesson: 'raft/replication',
  },
];

export const FAULT_MODEL: FaultModel = {
  assumptions: [
    { ...TCP_NEVER_DUPLICATES, except: ['rpc/executed-twice', 'rpc/should-you-use-this'] },
    ...WITHOUT_TIMEOUTS,
    ...RETRIES,
    ...QUEUES,
    ...RAFT,
  ],
  mainClaims: ['executed-twice'],
  progressClaims: ['waits-for-ever', 'never-executed', 'client-gives-up', 'short-requests-wait'],
};

/** Looks only at the worker to which the queue gave the job. */
function findReplacedSocket(run: FaultyRun): string | null {
  const job = run.events[run.violation?.witness[0] ?? -1];
  if (!job) return null;
  const node = readFact(job, 'dropped')?.to ?? job.peer;
  const describe = () => `${node} replaced its socket`;
  return anyOf(
    findEvent({ kind: 'send', type: 'tcp.fin', node }, describe),
    findEvent({ kind: 'timerFired', type: 'sleep', node }, describe),
  )(run);
}
