/** Fault model of the live ring: the assumptions of the repaired ring, for any size. */
import { anyOf, findNodeFault } from '../../../sim-core/lesson/evidence/faulty-run.ts';
import { OURS, type Assumption, type FaultModel } from '../../../sim-core/lesson/fault-model.ts';
import {
  findLiveDrop,
  findNoMemberLeft,
  findPauseInJob,
  findUnrecordedJob,
  hasWorkingCore,
} from '../evidence.ts';
import { LEASE_IS_RENEWED } from '../fault-model.ts';
import { MASTERS, MEMBERS } from './cluster/nodes.ts';

/** The claims that need a dropped member to stop in time. */
const STOPS_IN_TIME = ['two-member-lists-at-work', 'executed-twice'];

const ASSUMPTIONS: readonly Omit<Assumption, 'source'>[] = [
  {
    sentence: 'The repaired ring assumes that a node keeps its disk when it restarts.',
    neededFor: 'safety',
    faults: ['disk-loss'],
    lesson: 'raft/forgotten-vote',
  },
  {
    sentence: 'A lease assumes that clocks keep time, and that a member does not pause in a job.',
    neededFor: 'safety',
    claims: STOPS_IN_TIME,
    faults: ['pause', 'clock'],
    nodes: MEMBERS,
    findEvidence: anyOf(findPauseInJob, findNodeFault('clock')),
    lesson: 'locks/lease',
  },
  LEASE_IS_RENEWED,
  {
    sentence: 'The Master assumes that its clock keeps time while it waits for a silent member.',
    neededFor: 'safety',
    claims: STOPS_IN_TIME,
    faults: ['clock'],
    nodes: MASTERS,
    findEvidence: findLiveDrop,
    lesson: 'raft/stale-read',
  },
  {
    sentence: 'Running a job only once assumes that it is recorded before its member is dropped.',
    neededFor: 'safety',
    claims: ['executed-twice'],
    faults: ['loss', 'delay', 'partition', 'pause', 'restart', 'crash'],
    nodes: ['Record', ...MEMBERS],
    links: MEMBERS.map((member) => `${member}>Record`),
    findEvidence: findUnrecordedJob,
    lesson: 'ring/jobs',
  },
  {
    sentence: 'The record has one server, so the ring assumes that Record restarts after a crash.',
    neededFor: 'progress',
    faults: ['crash'],
    nodes: ['Record'],
    lesson: 'ring/master-dies',
  },
  {
    sentence: 'Failover assumes that the Master or Deputy is running.',
    neededFor: 'progress',
    faults: ['crash'],
    nodes: MASTERS,
    upTo: 1,
    lesson: 'ring/master-dies',
  },
  {
    sentence: 'The ring assumes that a wanted member is left to run the jobs.',
    neededFor: 'progress',
    faults: ['crash'],
    nodes: MEMBERS,
    findEvidence: findNoMemberLeft,
    lesson: 'ring/member-dies',
  },
];

export const FAULT_MODEL: FaultModel = {
  assumptions: ASSUMPTIONS.map((assumption) => ({ ...assumption, source: OURS })),
  isAvailable: hasWorkingCore,
  mainClaims: ['result-recorded-twice'],
};
