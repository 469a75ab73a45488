/** Fault model of MARO's proxy, which has no acknowledgements, retries or default timeouts. */
import { getFields } from '../../sim-core/base/text/fields.ts';
import { ms, seconds } from '../../sim-core/base/time.ts';
import type { TraceEvent } from '../../sim-core/kernel/events/event.ts';
import {
  citeEvent,
  findEvent,
  mapHandlers,
  selectEvents,
} from '../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun } from '../../sim-core/lesson/evidence/faulty-run.ts';
import { selectNodes } from '../../sim-core/lesson/evidence/quorum.ts';
import { OURS, type Assumption, type FaultModel } from '../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES } from '../shared/tcp-assumption.ts';

const PROXY = 'MARO v0.3, proxy.py';
const STALLS = ['delay', 'partition', 'pause'] as const;

/** The variants in which the master does not need every worker. */
const QUORUMS = ['proxy/sixty-percent rounded-up', 'proxy/straggler'];

const NO_CRASH = {
  source: `${PROXY}, receive_by_id`,
  neededFor: 'progress',
  faults: ['crash'],
  lesson: 'proxy/dead-peer',
} as const;

const DELIVERY: readonly Assumption[] = [
  {
    sentence:
      'MARO assumes that no process restarts, which erases its memory and changes a proxy’s port.',
    source: `${PROXY}, _rejoin`,
    neededFor: 'progress',
    faults: ['restart'],
    lesson: 'proxy/rejoin',
  },
  {
    ...NO_CRASH,
    sentence: 'MARO’s proxy does not detect crashes, so every process must keep running.',
    except: QUORUMS,
  },
  {
    ...NO_CRASH,
    sentence: 'Only the master hands out work, so it must keep running.',
    nodes: ['master'],
    lesson: 'ring/master-dies',
    only: QUORUMS,
  },
  // A crash between two sends also counts as a loss, but the rules above describe it better.
  {
    sentence: 'MARO never resends a message, so it assumes that no connection breaks.',
    source: 'MARO v0.3, zmq_driver.py, send',
    neededFor: 'progress',
    faults: ['loss'],
    lesson: 'rpc/blocked-forever',
  },
  {
    ...NO_CRASH,
    sentence: 'The master needs replies from most of its workers, so at most one may stop.',
    nodes: ['worker_*'],
    upTo: 1,
    only: QUORUMS,
  },
  {
    sentence: 'A broadcast assumes that every worker’s subscription has already arrived.',
    source: `${PROXY}, _join`,
    neededFor: 'progress',
    faults: [...STALLS, 'clock'],
    findEvidence: findLateSubscriber,
    lesson: 'proxy/slow-joiner',
    only: ['proxy/master-worker ibroadcast', 'proxy/notification ibroadcast'],
  },
];

const STALE_LIST = {
  source: OURS,
  neededFor: 'safety',
  lesson: 'ring/false-suspicion',
  only: ['proxy/dead-peer'],
} as const;

const REJOIN = {
  source: `${PROXY}, _rejoin`,
  neededFor: 'progress',
  only: ['proxy/rejoin'],
} as const;

const MEMBERSHIP: readonly Assumption[] = [
  {
    sentence: 'A proxy polls Redis only ten times, so its peers must register within 51 s.',
    source: `${PROXY}, _get_peers_list`,
    neededFor: 'progress',
    faults: STALLS,
    longerThan: seconds(50),
    findEvidence: findEvent(
      { kind: 'end', type: 'Proxy', why: 'fail' },
      ({ node }) => `${node} stopped polling`,
    ),
    lesson: 'proxy/discovery',
    only: ['proxy/discovery', 'proxy/slow-joiner'],
  },
  {
    sentence: 'The master counts its workers and then reads their names, so no entry may vanish.',
    source: `${PROXY}, _get_peers_list`,
    neededFor: 'safety',
    claims: ['starts-with-fewer', 'master-exits'],
    faults: ['loss', 'restart'],
    nodes: ['redis'],
    lesson: 'queries/redis-lost',
    only: ['proxy/discovery'],
  },
  {
    ...STALE_LIST,
    sentence: 'The master reads the list once, so it assumes that the listed workers stay up.',
    claims: ['lists-the-dead'],
    faults: ['crash', 'restart', 'loss'],
    nodes: ['worker_*', 'redis'],
    lesson: 'ring/member-dies',
  },
  {
    ...STALE_LIST,
    sentence: 'An expired entry cannot be renewed, so Redis must get every heartbeat on time.',
    faults: [...STALLS, 'clock'],
    longerThan: ms(500),
    findEvidence: findExpiredEntry,
  },
  {
    ...REJOIN,
    sentence: 'Buffering assumes that the master’s list is up to date whenever it sends a task.',
    faults: [...STALLS, 'clock'],
    longerThan: seconds(1),
    findEvidence: findStaleList,
    lesson: 'proxy/dead-peer',
  },
  {
    ...REJOIN,
    sentence: 'The master must read its first list before the lesson stops worker_1.',
    source: OURS,
    faults: [...STALLS, 'clock'],
    longerThan: seconds(1),
    findEvidence: findMissingWorker,
    lesson: 'proxy/discovery',
  },
  {
    ...REJOIN,
    sentence: 'The master does not record which tasks are done, so it must not restart.',
    source: OURS,
    neededFor: 'safety',
    claims: ['executed-twice'],
    faults: ['restart'],
    nodes: ['master'],
    lesson: 'rpc/executed-twice',
  },
];

export const FAULT_MODEL: FaultModel = {
  assumptions: [TCP_NEVER_DUPLICATES, ...DELIVERY, ...MEMBERSHIP],
  // A task or a broadcast counts as lost if no worker has started it when the run ends.
  progressClaims: [
    'waits-for-ever',
    'waits-for-the-dead',
    'gives-up',
    'task-lost',
    'broadcast-is-missed',
  ],
};

function findLateSubscriber(run: FaultyRun): string | null {
  const broadcast = run.events.find(({ kind, part, type }) => {
    const isPublished = (kind === 'send' && !type.startsWith('zmtp.')) || type === 'dropped';
    return isPublished && part === 'broadcast_sender';
  });
  const handled = [...mapHandlers(run)].filter(([, step]) => step.index < (broadcast?.index ?? 0));
  const subscribers = handled
    .map(([send]) => run.events[send])
    .filter((send) => send?.type === 'zmtp.subscribe' && send.peer === broadcast?.node);
  const late = selectNodes(run, 'worker_*').find(
    (node) => !subscribers.some((one) => one?.node === node),
  );
  return late
    ? citeEvent(broadcast, () => `the master broadcast without ${late}’s subscription`)
    : null;
}

function findMissingWorker(run: FaultyRun): string | null {
  const [start] = selectEvents(run, { kind: 'end', node: 'master', type: 'Proxy', why: 'ok' });
  const listed = getFields(start?.data ?? null)['value'];
  return Array.isArray(listed) && !listed.includes('worker_1')
    ? citeEvent(start, () => 'the master started without worker_1')
    : null;
}

/** Finds an entry that expired although its process had not crashed. */
function findExpiredEntry(run: FaultyRun): string | null {
  const writes = selectEvents(run, { kind: 'fact', type: 'committed' });
  // Only an expiry changes a key without a request.
  for (const expiry of writes.filter(({ request }) => request === '')) {
    const owner = String(getFields(expiry.data)['key']).split(':').at(-1);
    const change = run.events
      .slice(0, expiry.index)
      .findLast(({ kind, node }) => node === owner && (kind === 'crash' || kind === 'restart'));
    if (change?.kind !== 'crash') return citeEvent(expiry, () => `${owner}’s entry expired`);
  }
  return null;
}

/** Finds the master's last task, if it was addressed to a process that has ended. */
function findStaleList(run: FaultyRun): string | null {
  const task = selectEvents(run, { kind: 'fact', type: 'awaits', node: 'master' }).at(-1);
  const node = String(getFields(task?.data ?? null)['of']);
  const hasEnded = selectEvents(run, { kind: 'crash', node }).length > 0;
  const isStuck =
    run.nodes.some((one) => run.end.isPaused(one)) || !run.end.isConnected('master', node);
  if (!task || !hasEnded || isStuck) return null;
  const later = run.events.slice(task.index).filter((event) => event.node === 'master');
  if (!later.some(({ type }) => type === 'resumes'))
    return citeEvent(task, () => `the master sent a task that no process of ${node} answered`);
  // A send that only buffers its task returns without waiting for a reply.
  const before = later.find(isSendEnd);
  const last = later.findLast(isSendEnd);
  return last !== before && last?.why === 'ok'
    ? citeEvent(last, () => `the master buffered its last task, because its list lacked ${node}`)
    : null;
}

function isSendEnd({ kind, type }: TraceEvent): boolean {
  return kind === 'end' && type === 'send';
}
