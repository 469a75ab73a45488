/** A second computation of each lesson's measures, from what their titles promise. */
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { RAFT_REFERENCES } from './raft-references.ts';
import { RING_REFERENCES } from './ring-references.ts';
import {
  countDistinct,
  findAfter,
  findBefore,
  listCalls,
  longest,
  NOTHING,
  read,
  select,
  stillOpen,
  total,
  untilAll,
  type References,
  type Transcript,
} from './transcript.ts';

export const REFERENCES: References = {
  ...RAFT_REFERENCES,
  ...RING_REFERENCES,
  'store/client-order': { 'until-all-written': computeWritingTime },
  'store/counter': {
    attempts: (run) => listCalls(run).filter(({ begin }) => begin.text.includes('content')).length,
  },
  'store/two-entries': {
    readings: (run) => select(run, 'fact', { node: 'B', part: 'program' }).length,
  },
  'store/update-delay': {
    'age-at-use': computePriceAge,
    looks: (run) => listCalls(run, { node: 'A', type: 'get' }).length,
  },
  'store/split-ring': { 'wait-for-put': (run) => longest(run, listCalls(run, { type: 'put' })) },
  'kvs/global-notification': {
    messages: (run) => select(run, 'send').length,
    'until-the-last-knew': (run) => {
      const ranks = select(run, 'start').filter(({ node }) => node.startsWith('rank'));
      const learned = ranks.map(({ node }) => select(run, 'fact', { node, type: 'believes' })[0]);
      return untilAll(run, select(run, 'begin', { node: 'operator' })[0], learned);
    },
  },
  'kvs/slow-handler': {
    'longest-wait': (run) => longest(run, listCalls(run, { node: 'B' })),
    'longest-silence': (run) => {
      const beats = select(run, 'fact', { part: 'jobs', type: 'observed' }).map(({ at }) => at);
      return longest(
        run,
        [0, ...beats].map((from, n) => ({ from, until: beats[n] ?? null })),
      );
    },
  },
  'rpc/one-at-a-time': { 'longest-wait': (run) => longest(run, listCalls(run, { node: 'B' })) },
  'rpc/retry-storm': {
    'times-worked': (run) => select(run, 'fact', { node: 'S', type: 'executed' }).length,
    'longest-wait': (run) => longest(run, listCalls(run)),
  },
  'rpc/should-you-use-this': {
    'never-answered': (run) => listCalls(run).filter(({ end }) => end?.why !== 'ok').length,
    'never-done': (run) => listExecutions(run).filter(({ length }) => length === 0).length,
    'done-twice': countDoneTwice,
    'longest-wait': (run) =>
      run.variant === 'raft-with-sessions' ? 'not compared' : longest(run, listCalls(run)),
  },
  'pubsub/slow-subscriber': {
    'publishing-took': (run) => {
      const calls = listCalls(run, { node: 'P' });
      const last = calls.find(({ begin, end }) => {
        return read(begin, 'data.args.value') === 20 && end?.why === 'ok';
      });
      return untilAll(run, calls[0]?.begin, [last?.end]);
    },
    'longest-queue': computeLongestQueue,
  },
  'queries/run-it-again': {
    'database-seconds': (run) =>
      total(run, listCalls(run, { node: 'FlowDB' }), 'a query never ends'),
  },
  'proxy/master-worker': {
    'until-the-last-reply': computeLastReply,
    packings: (run) => select(run, 'call', { node: 'master', part: 'proxy', type: 'send' }).length,
  },
  'proxy/distributed-worker': { 'until-it-is-handled': computeHandlerWait },
};

function computeWritingTime(run: Transcript): number | string {
  const prices = [501, 502, 503, ...(run.variant === 'concurrent' ? [601, 602, 603] : [])];
  const writes = listCalls(run, { type: 'update' });
  const replies = prices.map((price) => {
    const own = writes.filter(({ begin }) => begin.text.includes(`"${price}"`));
    return own.find(({ end }) => end?.why === 'ok')?.end;
  });
  return untilAll(run, writes[0]?.begin, replies, 'not all got a reply');
}

/** Follows A's last purchase back to the reply that gave it the price, and to that reply's read. */
function computePriceAge(run: Transcript): number | string {
  const commits = select(run, 'fact', { type: 'committed' });
  const sale = commits.findLast(({ text }) => text.includes('sold at'));
  if (!sale) return NOTHING;
  const order = findBefore(select(run, 'begin', { request: sale.request }), sale);
  if (!order || order.type === 'compare_and_swap') return 0;
  const reply = findBefore(select(run, 'end', { node: 'A', type: 'get', why: 'ok' }), order);
  const reads = select(run, 'fact', { type: 'read', request: reply?.request ?? '' });
  return sale.at - (findBefore(reads, reply ?? order)?.at ?? NaN);
}

/** Lists the executions of each request. A restarted client repeats its request, with its id. */
function listExecutions(run: Transcript): TraceEvent[][] {
  const executions = select(run, 'fact', { type: 'executed' });
  const requests = new Set(select(run, 'begin').map(({ request }) => request));
  return [...requests].map((id) => executions.filter((one) => read(one, 'data.request') === id));
}

/** Each Raft server executes every request, and does so again when it replays its log. */
function countDoneTwice(run: Transcript): number {
  const getExecutor = (event: TraceEvent): string => {
    if (run.variant !== 'raft-with-sessions') return 'anyone';
    const { node } = event;
    return `${node} ${findBefore(select(run, 'restart', { node }), event)?.index}`;
  };
  return listExecutions(run).filter((all) => countDistinct(all.map(getExecutor)) < all.length)
    .length;
}

/** Gives each message the events between which it waits, and counts the overlaps. */
function computeLongestQueue(run: Transcript): number | string {
  if (select(run, 'begin', { type: 'publish' }).length === 0) return NOTHING;
  const lengths = ['A', 'B'].flatMap((node) => {
    const stays = [...listSentStays(run, node), ...listUnsentStays(run, node)];
    return stays.map(([start]) => stays.filter(([from, to]) => from <= start && start < to).length);
  });
  return Math.max(0, ...lengths);
}

type Stay = readonly [from: number, until: number];

/** A subscriber reads its messages in the order of their arrival. A crash ends every stay. */
function listSentStays(run: Transcript, node: string): Stay[] {
  const crashes = select(run, 'crash', { node });
  const reads = new Set(select(run, 'end', { node, type: 'receive', why: 'ok' }));
  const copies = select(run, 'duplicate', { node, type: 'news' });
  const fates = run.events.filter(({ kind }) => kind === 'deliver' || kind === 'lose');
  const exits = new Map<TraceEvent, number>();
  for (const arrival of select(run, 'deliver', { node, type: 'news' })) {
    const reading = findAfter([...reads], arrival);
    const exit = Math.min(
      reading?.index ?? Infinity,
      findAfter(crashes, arrival)?.index ?? Infinity,
    );
    if (reading?.index === exit) reads.delete(reading);
    exits.set(arrival, exit);
  }
  return [...select(run, 'send', { peer: node, type: 'news' }), ...copies].map(
    ({ index, n, copy }) => {
      const fate = fates.find((one) => {
        return one.node === node && one.type === 'news' && one.n === n && one.copy === copy;
      });
      return [index, fate ? (exits.get(fate) ?? fate.index) : Infinity];
    },
  );
}

/**
 * With credit, a published number waits at the publisher until it is sent. It waits again if the
 * publisher goes back to an earlier number for a restarted subscriber.
 */
function listUnsentStays(run: Transcript, peer: string): Stay[] {
  if (run.variant !== 'credit') return [];
  const sends = select(run, 'send', { peer, type: 'news' });
  const getNumber = (send: TraceEvent | undefined) => Number(read(send, 'data.body'));
  const rewinds = sends.filter((send, n) => getNumber(send) <= getNumber(sends[n - 1]));
  return listCalls(run, { type: 'publish' }).flatMap(({ begin, end }): Stay[] => {
    if (end?.why !== 'ok') return [];
    const number = Number(read(begin, 'data.args.value'));
    const crash = findAfter(select(run, 'crash', { node: 'P' }), begin)?.index ?? Infinity;
    const own = sends.filter((send) => getNumber(send) === number);
    const findExit = (from: TraceEvent) => Math.min(crash, findAfter(own, from)?.index ?? Infinity);
    const returns = rewinds.filter((one) => one.index > end.index && getNumber(one) < number);
    const starts = new Map([begin, ...returns].toReversed().map((from) => [findExit(from), from]));
    return [...starts].map(([exit, from]) => [Math.max(from.index, end.index), exit]);
  });
}

/** A master that restarts has lost the replies, and needs all three again. */
function computeLastReply(run: Transcript): number | string {
  const calls = listCalls(run, { node: 'master', part: 'proxy' });
  const last = calls.find(({ begin, end }) => {
    const isLastCall = begin.type !== 'send' || begin.text.includes('worker_3');
    return isLastCall && end?.why === 'ok';
  });
  const [first] = select(run, 'call', { node: 'master', part: 'proxy', type: 'send' });
  return untilAll(run, first, [last?.end]);
}

/** Pairs each arrival with the handler call for its message, unless a crash comes first. */
function computeHandlerWait(run: Transcript): number | string {
  const sent = select(run, 'call', { node: 'master', part: 'proxy', type: 'send' }).filter(
    (call) => read(call, 'data.as') === 'rollout',
  );
  if (sent.length === 0) return NOTHING;
  const unpaired = new Set(select(run, 'begin', { type: 'on_rollout' }));
  const waits = select(run, 'deliver', { type: 'rollout' }).flatMap((arrival) => {
    const id = read(arrival, 'data.body.message_id');
    const own = [...unpaired].filter((call) => read(call, 'data.args.messages.0.id') === id);
    const handler = findAfter(own, arrival);
    const crash = findAfter(select(run, 'crash', { node: 'worker_1' }), arrival);
    if (crash && crash.index < (handler?.index ?? Infinity)) return [];
    if (handler) unpaired.delete(handler);
    return [{ length: (handler?.at ?? run.ends) - arrival.at, handler }];
  });
  const most = Math.max(0, ...waits.map(({ length }) => length));
  const handled = waits.filter(({ handler }) => handler);
  return handled.length >= sent.length ? most : stillOpen(run, most);
}
