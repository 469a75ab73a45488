/** The fault model of the store: what wrpme and the fixes of its clients assume. */
import { ms, seconds } from '../../sim-core/base/time.ts';
import {
  findAbortedCall,
  findEarlyEvent,
  findFailedCall,
  findLateMessage,
  findTimedOutCall,
} from '../../sim-core/lesson/evidence/events.ts';
import { anyOf, findNodeFault } from '../../sim-core/lesson/evidence/faulty-run.ts';
import {
  OURS,
  type Assumption,
  type FaultKind,
  type FaultModel,
} from '../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES } from '../shared/tcp-assumption.ts';
import {
  findCrashWithLock,
  findLostReply,
  findTimedOutRead,
  findUnacknowledgedWrite,
  findUnsyncedWrite,
  findWitnessedFailure,
} from './evidence.ts';

const PROTOCOL = 'wrpme manual, Network protocol';
const DISTRIBUTION = 'wrpme manual, Distribution';

/** The faults that make a reply late. A limit on them leaves 20 ms for the round trip itself. */
const LATE: readonly FaultKind[] = ['delay', 'partition', 'pause', 'clock'];
const LOST: readonly FaultKind[] = ['loss', 'restart', 'crash'];

/** Lessons whose clients make a call once, and wait a minute for its reply. */
const ONE_ATTEMPT = [
  'store/put-versus-update',
  'store/shared-value',
  'store/client-order',
  'store/counter',
  'store/thread-safe',
];
/** Lessons with the same timeout, in which A repeats its get. */
const REREADING = ['store/aba', 'store/update-delay'];
const ATOMIC_TAKE = ['store/take-all get-update', 'store/take-all get-remove'];
const MIGRATING = ['store/ring-lookup', 'store/migration-hole'];
const FAILING_OVER = ['store/one-copy', 'store/replica-read'];
const HIVES = [...MIGRATING, ...FAILING_OVER, 'store/split-ring', 'store/unless-otherwise-noted'];

export const KEEPS_ITS_DISK: Assumption = {
  sentence: 'The store assumes that a server keeps its disk.',
  source: `${DISTRIBUTION}, Fault tolerance`,
  neededFor: 'safety',
  faults: ['disk-loss'],
  nodes: ['server', 'N*'],
  lesson: 'store/one-copy',
  except: ['store/one-copy'],
};

const EVERY_STORE: readonly Assumption[] = [
  TCP_NEVER_DUPLICATES,
  KEEPS_ITS_DISK,
  {
    sentence: 'The clients can finish only if they and the server restart after a crash.',
    source: `${DISTRIBUTION}, Fault tolerance`,
    neededFor: 'progress',
    faults: ['crash'],
    lesson: 'store/one-copy',
    except: HIVES,
  },
];

const NO_RETRY: Assumption = {
  sentence: 'These clients do not repeat a call that a crash or a broken connection interrupts.',
  source: OURS,
  neededFor: 'progress',
  faults: ['loss', 'restart'],
  findEvidence: findAbortedCall,
  lesson: 'store/lost-reply',
  only: ONE_ATTEMPT,
};

const CALLS: readonly Assumption[] = [
  {
    sentence:
      'The client library never resends a request, so a call is executed only if its connection ' +
      'and the server stay up.',
    source: PROTOCOL,
    neededFor: 'safety',
    claims: ['exactly-once'],
    faults: LOST,
    lesson: 'store/lost-reply',
  },
  NO_RETRY,
  { ...NO_RETRY, findEvidence: findTimedOutRead, only: ['store/reply-means-done'] },
  {
    ...NO_RETRY,
    sentence: 'A client that calls only once needs its connection and the server to stay up.',
    only: REREADING,
  },
  {
    sentence: 'A call needs its reply before the timeout of one minute.',
    source: PROTOCOL,
    neededFor: 'progress',
    faults: LATE,
    longerThan: seconds(59),
    findEvidence: findTimedOutCall(seconds(60)),
    lesson: 'store/lost-reply',
    only: [...ONE_ATTEMPT, ...REREADING, 'store/migration-hole'],
  },
  {
    sentence: 'These clients read once, and need the reply before their timeout of 60 ms.',
    source: OURS,
    neededFor: 'progress',
    faults: LATE,
    longerThan: ms(20),
    findEvidence: findTimedOutRead,
    lesson: 'store/lost-reply',
    only: ['store/reply-means-done'],
  },
];

const TECHNIQUES: readonly Assumption[] = [
  {
    sentence:
      'An atomic take assumes that A gets the reply, which has the only copy of the letters.',
    source: PROTOCOL,
    neededFor: 'safety',
    claims: ['letter-lost'],
    faults: LOST,
    nodes: ['A', 'server'],
    links: ['server>A'],
    findEvidence: findAbortedCall,
    lesson: 'store/lost-reply',
    only: ATOMIC_TAKE,
  },
  {
    sentence: 'An atomic take assumes that its reply arrives before A’s timeout of 100 ms.',
    source: PROTOCOL,
    neededFor: 'safety',
    claims: ['letter-lost'],
    faults: LATE,
    nodes: ['A', 'server'],
    links: ['A>server', 'server>A'],
    longerThan: ms(79),
    findEvidence: findTimedOutCall(ms(100)),
    lesson: 'store/lost-reply',
    only: ATOMIC_TAKE,
  },
  {
    sentence: 'A notifies B only once, so B must receive the notification and remember it.',
    source: OURS,
    neededFor: 'progress',
    faults: ['loss', 'restart'],
    nodes: ['A', 'B'],
    links: ['A>B'],
    lesson: 'store/lost-reply',
    only: ['store/two-entries once-told-so'],
  },
  {
    sentence: 'A write cache assumes that the operating system has each write before a crash.',
    source: 'wrpme manual, the daemon’s page',
    neededFor: 'safety',
    faults: ['delay'],
    nodes: ['server'],
    links: [],
    findEvidence: findUnsyncedWrite,
    lesson: 'store/reply-means-done',
    only: ['store/reply-means-done process-dies'],
  },
  {
    sentence: 'A lock without an expiry assumes that no client crashes while it takes or holds it.',
    source: 'Gray and Cheriton, Leases (1989)',
    neededFor: 'safety',
    claims: ['lock-never-free', 'refused-by-own-put'],
    faults: ['restart', 'crash'],
    nodes: ['A', 'B'],
    findEvidence: findCrashWithLock,
    lesson: 'locks/lease',
    only: ['store/put-as-lock'],
  },
  {
    sentence: 'A lock without a token check assumes that no reply is lost.',
    source: PROTOCOL,
    neededFor: 'safety',
    claims: ['two-holders', 'removed-anothers-lock', 'lock-never-free'],
    faults: ['loss', 'restart'],
    nodes: ['server'],
    links: ['server>*'],
    findEvidence: findLostReply,
    lesson: 'store/lost-reply',
    only: ['store/put-as-lock put-and-remove'],
  },
  {
    sentence: 'A lock without a token check assumes that no call reaches its timeout of 50 ms.',
    source: PROTOCOL,
    neededFor: 'safety',
    claims: ['two-holders', 'removed-anothers-lock', 'lock-never-free'],
    faults: LATE,
    longerThan: ms(29),
    findEvidence: anyOf(findUnacknowledgedWrite, findTimedOutCall(ms(50))),
    lesson: 'store/lost-reply',
    only: ['store/put-as-lock put-and-remove'],
  },
];

const RINGS: readonly Assumption[] = [
  {
    sentence:
      'A majority assumes that no node forgets its vote, and these votes are only in memory.',
    source: OURS,
    neededFor: 'safety',
    faults: ['restart'],
    nodes: ['N*'],
    lesson: 'raft/forgotten-vote',
    only: ['store/split-ring votes-in-memory'],
  },
  {
    sentence: 'Failover assumes that a node that misses a neighbour check has crashed.',
    source: `${DISTRIBUTION}, Stabilization and Building a cluster`,
    neededFor: 'safety',
    faults: LATE,
    nodes: ['N*'],
    links: ['N*>N*'],
    longerThan: ms(29),
    findEvidence: anyOf(findLateMessage(ms(20)), findNodeFault('clock', 'pause', 'delay')),
    lesson: 'store/split-ring',
    only: FAILING_OVER,
  },

  {
    sentence: 'Four copies survive three failures. N1 and N2 crash, so N3 or N4 must stay up.',
    source: `${DISTRIBUTION}, Data replication`,
    neededFor: 'safety',
    faults: ['restart', 'crash'],
    nodes: ['N3', 'N4'],
    upTo: 1,
    lesson: 'store/one-copy',
    only: ['store/one-copy four-copies'],
  },
  {
    sentence: 'Two copies survive one failure at a time. N2 crashes, so N1 must stay up.',
    source: `${DISTRIBUTION}, Data replication`,
    neededFor: 'safety',
    faults: ['restart', 'crash'],
    nodes: ['N1'],
    lesson: 'store/one-copy',
    only: ['store/one-copy replica-down', 'store/replica-read'],
  },
  {
    sentence: 'A call is sure to succeed only if the nodes and connections that it needs stay up.',
    source: OURS,
    neededFor: 'progress',
    faults: LOST,
    findEvidence: anyOf(findWitnessedFailure, findAbortedCall, findFailedCall),
    lesson: 'store/lost-reply',
    only: HIVES,
  },
  {
    sentence: 'A client can make its calls only while it is running.',
    source: OURS,
    neededFor: 'progress',
    faults: ['crash'],
    nodes: ['A', 'B', 'C'],
    lesson: 'store/lost-reply',
    only: HIVES,
  },
  {
    sentence: 'A call must succeed before the client library gives up or the lesson ends.',
    source: PROTOCOL,
    neededFor: 'progress',
    faults: LATE,
    longerThan: ms(29),
    findEvidence: anyOf(findFailedCall, findTimedOutCall(ms(100))),
    lesson: 'store/ring-lookup',
    only: HIVES,
    except: ['store/migration-hole', 'store/ring-lookup one-join'],
  },
  {
    sentence: 'Three attempts without a pause are enough only if nothing slows the join down.',
    source: PROTOCOL,
    neededFor: 'progress',
    faults: LATE,
    findEvidence: findFailedCall,
    lesson: 'store/ring-lookup',
    only: ['store/ring-lookup one-join'],
  },
  {
    sentence: 'A writes only once, so nothing may hold its write up until N1 crashes.',
    source: OURS,
    neededFor: 'progress',
    faults: [...LATE, ...LOST],
    findEvidence: findEarlyEvent(
      { kind: 'crash', node: 'N1' },
      { kind: 'end', node: 'A', why: 'ok' },
      'N1 crashed before A had a reply',
    ),
    lesson: 'store/lost-reply',
    only: ['store/one-copy four-copies'],
  },
];

export const FAULT_MODEL: FaultModel = {
  assumptions: [...EVERY_STORE, ...CALLS, ...TECHNIQUES, ...RINGS],
  progressClaims: ['lock-never-free', 'three-strikes', 'writes-do-not-wait'],
  safetyClaims: ['every-change-arrives'],
};
