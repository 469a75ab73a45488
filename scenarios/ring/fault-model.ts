/** Fault models of the original ring, which handles no failure, and of the repaired ring. */
import { ms } from '../../sim-core/base/time.ts';
import { anyOf, findNodeFault } from '../../sim-core/lesson/evidence/faulty-run.ts';
import { findMissingMajority } from '../../sim-core/lesson/evidence/quorum.ts';
import { OURS, type Assumption, type FaultModel } from '../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES } from '../shared/tcp-assumption.ts';
import { DOCUMENT } from '../shared/ring-document.ts';
import {
  findCrashedRunner,
  findLiveDrop,
  findNoListedMember,
  findNoMemberLeft,
  findPauseInJob,
  findSlowRenewal,
  findUnansweredChecks,
  findUnrecordedJob,
  hasWorkingCore,
} from './evidence.ts';

const MASTER_SERVER = `${DOCUMENT}, MasterServer`;

const MEMBERS = ['A', 'B', 'C', 'D'];
const RAFT_SERVERS = ['R1', 'R2', 'R3'];

/** The variants that run the document's protocol. All others run the repaired ring. */
const ORIGINAL = [
  'ring/resize as-written',
  'ring/resize the-advice',
  'ring/resize what-moves',
  'ring/jobs at-the-most',
  'ring/jobs with-a-key',
  'ring/slow-joiner',
  'ring/job-under-lock',
];
const WITH_STANDBY = ['ring/master-dies'];
const ON_RAFT = [...WITH_STANDBY, 'ring/jobs on-raft'];
const FENCING_ONLY = 'ring/false-suspicion refuse-results';
const EPOCHS_ONLY = 'ring/stale-ack two-rounds';
const WITHOUT_LEASE = [...ORIGINAL, FENCING_ONLY, EPOCHS_ONLY, 'ring/lost-release', 'ring/jobs'];

/** The claims that need a dropped member to stop, and those that need its last result. */
const STOPS_IN_TIME = ['two-member-lists-at-work', 'stopped-before-phase-2'];
const RUNS_ONCE = ['executed-twice', 'sync_to-below-done'];
const WITHOUT_RUNS_ONCE = [
  ...ORIGINAL,
  FENCING_ONLY,
  'ring/lost-release',
  'ring/member-dies',
  'ring/jobs',
];

const ORIGINAL_RING: readonly Assumption[] = [
  {
    sentence: 'The original ring keeps its state in memory, so it assumes that no server restarts.',
    source: MASTER_SERVER,
    neededFor: 'safety',
    faults: ['restart'],
    nodes: ['Master', ...MEMBERS],
    lesson: 'ring/member-dies',
  },
  {
    sentence: 'The original ring has no failure detector, so it assumes that no server crashes.',
    source: MASTER_SERVER,
    neededFor: 'progress',
    faults: ['crash'],
    nodes: ['Master', ...MEMBERS],
    lesson: 'ring/member-dies',
  },
  {
    sentence: 'The original ring never resends a SYNC, so it assumes that no connection breaks.',
    source: MASTER_SERVER,
    neededFor: 'progress',
    faults: ['loss'],
    nodes: MEMBERS,
    lesson: 'ring/lost-release',
  },
  TCP_NEVER_DUPLICATES,
];

export const LEASE_IS_RENEWED: Omit<Assumption, 'source'> = {
  sentence: 'A member works only while it has a lease, so a lease must outlast its renewal.',
  neededFor: 'progress',
  faults: ['delay'],
  isLasting: true,
  findEvidence: findSlowRenewal,
  lesson: 'locks/lease',
};

/** The repaired ring is our design, and so are its assumptions. */
const REPAIRED_RING: readonly Omit<Assumption, 'source'>[] = [
  {
    sentence: 'The repaired ring assumes that a node keeps its disk when it restarts.',
    neededFor: 'safety',
    faults: ['disk-loss'],
    lesson: 'raft/forgotten-vote',
    except: ORIGINAL,
  },
  {
    sentence: 'A lease assumes that clocks keep time, and that a member does not pause in a job.',
    neededFor: 'safety',
    claims: [...STOPS_IN_TIME, ...RUNS_ONCE],
    faults: ['pause', 'clock'],
    nodes: MEMBERS,
    findEvidence: anyOf(findPauseInJob, findNodeFault('clock')),
    lesson: 'locks/lease',
    except: WITHOUT_LEASE,
  },
  { ...LEASE_IS_RENEWED, except: WITHOUT_LEASE },
  {
    sentence: 'The Master assumes that its clock keeps time while it waits for a silent member.',
    neededFor: 'safety',
    claims: [...STOPS_IN_TIME, ...RUNS_ONCE, 'living-member-dropped'],
    faults: ['clock'],
    nodes: ['Master', 'Deputy'],
    findEvidence: findLiveDrop,
    lesson: 'raft/stale-read',
    except: [...ORIGINAL, FENCING_ONLY, 'ring/lost-release', 'ring/jobs'],
  },
  {
    sentence: 'Fencing protects only the results: any fault can leave a dropped member working.',
    neededFor: 'safety',
    claims: ['two-member-lists-at-work'],
    faults: ['loss', 'delay', 'partition', 'pause', 'restart', 'crash', 'clock'],
    findEvidence: findLiveDrop,
    lesson: 'ring/false-suspicion',
    only: [FENCING_ONLY],
  },
  {
    sentence: 'This variant has no lease, so it assumes that the Master never drops a live member.',
    neededFor: 'safety',
    claims: [...STOPS_IN_TIME, ...RUNS_ONCE],
    faults: ['delay', 'partition', 'pause'],
    nodes: MEMBERS,
    longerThan: ms(400),
    findEvidence: findLiveDrop,
    lesson: 'ring/false-suspicion',
    only: [EPOCHS_ONLY],
  },
  {
    sentence: 'Running each job only once assumes that no member crashes.',
    neededFor: 'safety',
    claims: RUNS_ONCE,
    faults: ['restart', 'crash'],
    nodes: MEMBERS,
    findEvidence: findCrashedRunner,
    lesson: 'ring/jobs',
    except: WITHOUT_RUNS_ONCE,
  },
  {
    sentence: 'Running a job only once assumes that it is recorded before its member is dropped.',
    neededFor: 'safety',
    claims: RUNS_ONCE,
    faults: ['loss', 'delay', 'partition', 'pause', 'restart', 'crash'],
    nodes: ['Record', ...RAFT_SERVERS],
    findEvidence: findUnrecordedJob,
    lesson: 'ring/jobs',
    except: WITHOUT_RUNS_ONCE,
  },
  {
    sentence: 'Running a job only once assumes that no slow disk holds up its report.',
    neededFor: 'safety',
    claims: RUNS_ONCE,
    faults: ['delay'],
    nodes: MEMBERS,
    links: [],
    findEvidence: findUnrecordedJob,
    lesson: 'ring/jobs',
    except: WITHOUT_RUNS_ONCE,
  },
  {
    sentence: 'The failure detector assumes that a live member answers its health checks in time.',
    neededFor: 'safety',
    claims: ['living-member-dropped'],
    faults: ['loss', 'delay', 'partition', 'pause', 'restart'],
    nodes: MEMBERS,
    findEvidence: findUnansweredChecks,
    lesson: 'ring/false-suspicion',
    only: ['ring/member-dies'],
  },
  {
    sentence: 'A ring without a standby assumes that the Master restarts after a crash.',
    neededFor: 'progress',
    faults: ['crash'],
    nodes: ['Master'],
    lesson: 'ring/master-dies',
    except: [...ORIGINAL, ...WITH_STANDBY],
  },
  {
    sentence: 'The record has one server, so the ring assumes that Record restarts after a crash.',
    neededFor: 'progress',
    faults: ['crash'],
    nodes: ['Record'],
    lesson: 'ring/master-dies',
    except: [...ORIGINAL, ...ON_RAFT],
  },
  {
    sentence: 'Failover assumes that Deputy is running once the Master has crashed.',
    neededFor: 'progress',
    faults: ['crash'],
    nodes: ['Deputy'],
    lesson: 'ring/master-dies',
    only: ['ring/master-dies on-raft'],
  },
  {
    sentence: 'Failover assumes that the Master or Deputy is running.',
    neededFor: 'progress',
    faults: ['crash'],
    nodes: ['Master', 'Deputy'],
    upTo: 1,
    lesson: 'ring/master-dies',
    only: ['ring/master-dies on-raft-behind-a-wall'],
  },
  {
    sentence: 'The record assumes that two of its three Raft servers are running.',
    neededFor: 'progress',
    faults: ['crash'],
    nodes: RAFT_SERVERS,
    upTo: 1,
    findEvidence: (run) => findMissingMajority(run, RAFT_SERVERS),
    lesson: 'raft/leader-in-the-minority',
    only: ON_RAFT,
  },
  {
    sentence: 'The ring assumes that a member of its new list is left to run the jobs.',
    neededFor: 'progress',
    faults: ['crash'],
    nodes: MEMBERS,
    findEvidence: anyOf(findNoListedMember, findNoMemberLeft),
    lesson: 'ring/member-dies',
    except: ORIGINAL,
  },
];

export const FAULT_MODEL: FaultModel = {
  assumptions: [
    ...ORIGINAL_RING.map((assumption) => ({ ...assumption, only: ORIGINAL })),
    ...REPAIRED_RING.map((assumption) => ({ ...assumption, source: OURS })),
  ],
  isAvailable: hasWorkingCore,
  mainClaims: ['result-recorded-twice', 'job-never-run'],
  progressClaims: [
    'member-stands-for-ever',
    'master-believes-all-is-well',
    'ring-stopped-for-ever',
    'job-never-run',
  ],
};
