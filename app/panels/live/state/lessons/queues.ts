/** The queues and subscriptions of ZeroMQ's sockets, and MARO's peers, caches and conditions. */
import { getOwn } from '../../../../../sim-core/base/text/fields.ts';
import { count } from '../../../../../sim-core/base/text/format.ts';
import {
  computeNeed,
  countQueued,
} from '../../../../../scenarios/proxy/conditions/register-table.ts';
import type { ZmqSocket } from '../../../../../scenarios/shared/zeromq/shown-data.ts';
import type { RpcServer } from '../../../../../scenarios/rpc/protocol/shown-data.ts';
import type { MaroProxy } from '../../../../../scenarios/proxy/protocol/shown-data.ts';
import { MAX_HISTORY } from '../../../../../sim-core/run/live/standing.ts';
import { read, type Shape } from '../../../../model/shapes/shape.ts';
import { getDrops } from '../../../../model/trace-index/drops.ts';
import { readTable, type Condition } from '../../../systems/proxy/table-state.ts';
import type { StateCell } from '../sheet.ts';
import { MINOR, readFields, toListCell, WAITING, type NodeSource } from './source.ts';

const SOCKET = {
  type: 'string',
  pipes: [
    {
      peer: 'string',
      topics: ['string'],
      out: [{ as: 'string' }],
      inbox: [{ as: 'string', body: 'json' }],
    },
  ],
} satisfies Shape<ZmqSocket>;

function listSockets({ node }: NodeSource) {
  return (node.state?.parts ?? [])
    .filter(({ context }) => 'pipes' in context)
    .map(({ context }) => read(SOCKET, context));
}

function getNode(address: string): string {
  return address.replace(/\/.*/, '');
}

export function listQueues(source: NodeSource): StateCell[] {
  if (source.node.down) return [];
  const { trace } = source.run;
  const toName = ({ as }: { readonly as: string }): string =>
    getOwn(trace.data.guide?.words?.messages ?? {}, as) || as;
  const pipes = listSockets(source).flatMap((socket) => socket.pipes);
  const inbox = pipes.flatMap((pipe) => pipe.inbox);
  const numbers = inbox.flatMap(({ as, body }) => (as === 'news' ? Number(body) : []));
  return [
    ...toListCell('unread:', numbers.length > 0 ? toRanges(numbers) : inbox.map(toName), WAITING),
    ...toListCell(
      'queued for',
      pipes.flatMap(({ out, peer }) => out.map(() => getNode(peer))),
      WAITING,
    ),
    ...listDrops(source),
  ];
}

/** Counts the drops of the whole run by receiver: `dropped 14 for A, 8 for B`. */
function listDrops({ run: { trace }, lane }: NodeSource): StateCell[] {
  const own = getDrops(trace).filter(({ event }) => trace.lane(event) === lane);
  // MARO caches a message that no call waits for.
  const drops = own.filter(({ why }) => why !== 'no call');
  const receivers = Map.groupBy(
    drops,
    ({ to }) => trace.nodes.find(({ name }) => name === getNode(to))?.name,
  );
  // A window may have left out the earlier drops.
  const label = own.length < MAX_HISTORY ? 'dropped' : 'lately dropped';
  const counts = [...receivers]
    .toSorted(([a = ''], [b = '']) => a.localeCompare(b))
    .map(([name, { length }]) => (name ? `${length} for ${name}` : `${length}`));
  return toListCell(label, counts, { color: 'bad' });
}

/** Says whether a subscriber's subscription has reached a publisher. */
export function listSubscription(source: NodeSource): StateCell[] {
  const { run, node } = source;
  if (node.down || !listSockets(source).some(({ type }) => type === 'SUB')) return [];
  const isKnown = run
    .momentAt(run.trace.length - 1)
    .nodes.flatMap((other) => listSockets({ ...source, node: other }))
    .flatMap(({ type, pipes }) => (type.endsWith('PUB') ? pipes : []))
    .some(({ peer, topics }) => getNode(peer) === node.name && topics.length > 0);
  return [isKnown ? { text: 'subscribed', ...MINOR } : { text: 'not subscribed', ...WAITING }];
}

/** Lists the peers whose subscription has reached a publisher. */
export function listSubscribers(source: NodeSource): StateCell[] {
  const publishers = listSockets(source).filter(({ type }) => type.endsWith('PUB'));
  const peers = publishers
    .flatMap(({ pipes }) => pipes)
    .filter(({ topics }) => topics.length > 0)
    .map(({ peer }) => getNode(peer));
  if (peers.length > 0) return toListCell('subscribers:', peers.sort());
  return publishers.length > 0 ? [{ text: 'no subscribers', ...MINOR }] : [];
}

/** Lists the numbers of the messages that a subscriber has received: `got 1–6, 9`. */
export function listReceived(source: NodeSource): StateCell[] {
  if (!source.node.state?.parts.some(({ name }) => name === 'subscriber')) return [];
  const calls = source.run.spans.operations.filter(({ lane }) => lane === source.lane);
  const numbers = calls
    .slice(-MAX_HISTORY)
    .flatMap(({ value }) => (typeof value === 'number' ? value : []));
  const label = calls.length < MAX_HISTORY ? 'got' : 'lately got';
  if (numbers.length === 0 && label === 'got') return [{ text: 'got nothing', ...MINOR }];
  return toListCell(label, toRanges(numbers), { color: 'ok' });
}

function toRanges(numbers: readonly number[]): string[] {
  const starts = numbers.filter((number, index) => numbers[index - 1] !== number - 1);
  const ends = numbers.filter((number, index) => numbers[index + 1] !== number + 1);
  return starts.map((start, index) =>
    start === ends[index] ? `${start}` : `${start}–${ends[index]}`,
  );
}

const SERVER = { job: { client: 'string' }, effects: 'number?' } satisfies Shape<RpcServer>;

export function listServerWork(source: NodeSource): StateCell[] {
  const { job, effects } = read(SERVER, readFields(source, 'server'));
  const isBusy = source.node.state?.parts.some(
    ({ name, value }) => name === 'server' && value === 'busy',
  );
  return [
    ...toListCell(isBusy ? 'works for' : 'last served', job.client ? [job.client] : []),
    ...toListCell('jobs done =', effects === null ? [] : [`${effects}`]),
  ];
}

const PROXY = {
  peers: { '*': [{ name: 'string' }] },
  cache: { '*': [{ tag: 'string' }] },
  kept: { '*': ['json'] },
  away: ['string'],
} satisfies Shape<MaroProxy>;

export function listCaches(source: NodeSource): StateCell[] {
  const { cache, kept, away } = read(PROXY, readFields(source, 'proxy'));
  return [
    ...toListCell(
      'cached:',
      Object.values(cache)
        .flat()
        .map(({ tag }) => tag),
    ),
    ...toListCell(
      'kept for',
      Object.entries(kept).flatMap(([peer, messages]) => messages.map(() => peer)),
      WAITING,
    ),
    ...toListCell('away:', away, { color: 'bad' }),
  ];
}

export function listPeers(source: NodeSource): StateCell[] {
  const fields = readFields(source, 'proxy');
  if (!('peers' in fields)) return [];
  const names = Object.values(read(PROXY, fields).peers)
    .flat()
    .map(({ name }) => name);
  return [
    { text: `peers: ${names.join(', ') || 'none'}`, brief: count(names.length, 'peer'), ...MINOR },
  ];
}

/** Lists each unit of the register table with the messages that it has and needs. */
export function listConditions(source: NodeSource, part: string): StateCell[] {
  const table = readTable(readFields(source, part));
  return table.events
    .flatMap(({ condition, queues }) => {
      const describe = (one: Condition): StateCell[] => {
        if ('parts' in one) return one.parts.flatMap(describe);
        const need = computeNeed(table, one);
        if (!need.ok) return [{ text: `${one.unit} fails`, color: 'bad' }];
        const queued = countQueued(queues[one.unit] ?? [], table.rules.counts);
        return [{ text: `${one.unit} has ${queued} of ${need.value}` }];
      };
      return describe(condition);
    })
    .sort((a, b) => Number(b.color === 'bad') - Number(a.color === 'bad'));
}
