/** Raft's fault model. Safety needs only stable storage, and progress needs a working majority. */
import { ms } from '../../sim-core/base/time.ts';
import { findAbortedCall, findLateMessage } from '../../sim-core/lesson/evidence/events.ts';
import { anyOf, findNodeFault } from '../../sim-core/lesson/evidence/faulty-run.ts';
import { OURS, type Assumption, type FaultModel } from '../../sim-core/lesson/fault-model.ts';
import {
  findExcludedServer,
  findMissingVoters,
  findNoLeader,
  findReusedNumber,
  findSlowServer,
  findUnsentCommand,
  findUntimelyServer,
  findWrongRate,
  hasUndisturbedMajority,
} from './evidence.ts';

const PAPER = 'Ongaro and Ousterhout, Raft (extended version, 2014)';
const THESIS = 'Ongaro, Consensus: Bridging Theory and Practice (2014)';

const SERVERS = ['S*'];
const CLIENTS = ['A', 'B', 'C', 'Master', 'W*'];

export const MAJORITY: Assumption = {
  sentence: 'Raft makes progress only while a majority of the servers can communicate.',
  source: `${PAPER}, section 2`,
  neededFor: 'progress',
  faults: ['crash', 'partition', 'delay'],
  nodes: SERVERS,
  links: ['S*>S*'],
  isLasting: true,
  findEvidence: findMissingVoters,
  lesson: 'raft/replication',
};

export const KEEPS_ITS_DISK: Assumption = {
  sentence: 'Raft assumes that a server keeps its term, vote and log on disk.',
  source: `${PAPER}, section 2 and Figure 2`,
  neededFor: 'safety',
  faults: ['disk-loss'],
  nodes: SERVERS,
  lesson: 'raft/recovery',
};

export const UNIQUE_NUMBERS: Assumption = {
  sentence: 'Sessions assume that a client never reuses a sequence number.',
  source: `${PAPER}, section 8`,
  neededFor: 'safety',
  claims: [
    'answered-for-another-command',
    'its-client-was-not-told-ok',
    'refused-by-own-lock',
    'read-older-than-acknowledged',
    'no-job-is-lost',
  ],
  faults: ['disk-loss'],
  nodes: CLIENTS,
  findEvidence: findReusedNumber,
  lesson: 'raft/duplicate-command',
};

const FOR_SAFETY: readonly Assumption[] = [
  KEEPS_ITS_DISK,
  UNIQUE_NUMBERS,
  {
    sentence: 'A lease assumes that the servers’ clocks run at nearly the same rate.',
    source: `${THESIS}, section 6.4.1`,
    neededFor: 'safety',
    claims: ['read-older-than-acknowledged'],
    faults: ['clock'],
    nodes: SERVERS,
    findEvidence: findWrongRate,
    lesson: 'raft/stale-read',
    only: ['raft/stale-read lease-handed-over', 'raft/stale-read lease-restart'],
  },
];

const FOR_PROGRESS: readonly Assumption[] = [
  MAJORITY,
  {
    source: MAJORITY.source,
    neededFor: 'progress',
    nodes: SERVERS,
    sentence:
      'Raft promises progress only if a majority can all reach each other. In this chain, a ' +
      'fault can leave S2 and S3 each beside a longer log, so that neither can win.',
    claims: ['commits-with-broken-connections'],
    faults: ['loss', 'delay', 'partition', 'pause', 'restart', 'clock'],
    links: ['S*>S*'],
    findEvidence: findNoLeader,
    lesson: 'raft/partial-partition',
    only: ['raft/partial-partition'],
  },
  {
    sentence: 'Raft keeps a steady leader only if the servers’ timers fire roughly on time.',
    source: `${PAPER}, sections 2 and 5.6`,
    neededFor: 'progress',
    faults: ['clock'],
    nodes: SERVERS,
    findEvidence: findUntimelyServer,
    lesson: 'raft/election',
  },
  {
    sentence: 'A command is sure to commit only if its client stays up to retry it.',
    source: `${PAPER}, section 8`,
    neededFor: 'progress',
    claims: ['a-command-commits', 'commits-with-broken-connections'],
    faults: ['crash', 'restart'],
    nodes: CLIENTS,
    findEvidence: anyOf(findNodeFault('crash'), findAbortedCall, findUnsentCommand),
    lesson: 'raft/duplicate-command',
  },
];

const FOR_ONE_LESSON: readonly Assumption[] = [
  {
    sentence: 'S1 deletes its entry only if the majority’s leader reaches S1.',
    source: `${PAPER}, section 5.3`,
    neededFor: 'progress',
    claims: ['it-is-forgotten'],
    faults: ['crash', 'partition', 'delay'],
    nodes: ['S1'],
    isLasting: true,
    findEvidence: (run) => findExcludedServer(run, 'S1'),
    lesson: 'raft/leader-in-the-minority',
  },
  {
    sentence: 'A has no timeout here, so it relies on S1 to receive its request and to reply.',
    source: OURS,
    neededFor: 'progress',
    claims: ['its-client-is-told-nothing'],
    faults: ['loss', 'delay', 'partition', 'pause', 'restart', 'crash'],
    nodes: ['A', 'S1'],
    links: ['A>S1', 'S1>A'],
    findEvidence: anyOf(
      findNodeFault('restart', 'crash', 'pause', 'delay'),
      findLateMessage(ms(10)),
    ),
    lesson: 'raft/duplicate-command',
  },
  {
    sentence: 'The cluster avoids an election timeout only if the servers respond promptly.',
    source: `${THESIS}, section 3.10`,
    neededFor: 'progress',
    claims: ['no-leader-for-long'],
    faults: ['loss', 'delay', 'partition', 'pause', 'restart', 'crash'],
    nodes: SERVERS,
    links: ['S*>S*'],
    findEvidence: anyOf(findNodeFault('restart', 'crash', 'pause', 'delay'), findSlowServer),
    lesson: 'raft/handing-over',
  },
  {
    sentence: 'The job of the silent W1 needs the Master to reassign it, and W2 to take it over.',
    source: OURS,
    neededFor: 'progress',
    claims: ['no-job-is-lost'],
    faults: ['crash'],
    nodes: ['Master', 'W2'],
    lesson: 'ring/master-dies',
  },
];

export const FAULT_MODEL: FaultModel = {
  assumptions: [...FOR_SAFETY, ...FOR_PROGRESS, ...FOR_ONE_LESSON],
  isAvailable: hasUndisturbedMajority,
  mainClaims: ['its-client-was-not-told-ok'],
  progressClaims: [
    'healthy-leader-deposed',
    'its-client-is-told-nothing',
    'leads-for-ever-without-a-majority',
    'no-leader',
    'no-leader-for-long',
    'no-leader-lasts',
    'nothing-commits-meanwhile',
    'split-vote',
  ],
};
