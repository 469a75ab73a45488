/** The quantities of the questions about the store and the KVS. */
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  all,
  arrivals,
  between,
  combine,
  facts,
  relate,
  relateFirsts,
  skip,
  type Quantities,
} from './quantities.ts';
import { findAfter, findBefore, listCalls, read, select, type Transcript } from './transcript.ts';

const commits = facts('committed');
const WATCH = 'kvs-watch.lookup';

export const STORE_QUANTITIES: Quantities = {
  'store/put-versus-update': relateOwnRead,
  'store/shared-value': relateOwnRead,
  'store/client-order': (run) => {
    const writes = listRequests(run, 'A', 'update');
    const newest = writes.filter(({ text }) => text.includes('503'));
    return relate(
      newest[0],
      writes.findLast((write) => !newest.includes(write)),
    );
  },
  'store/counter': (run) => relateOtherRead(run, 0),
  'store/one-writer': (run) => relateOtherRead(run, 0),
  'store/last-seat': (run) => relateOtherRead(run, -1),
  'store/thread-safe': relateFirsts(skip(1, arrivals('server', { type: 'get' })), commits),
  'store/take-all': (run) => {
    const [look] = listRequests(run, 'A', 'get');
    const letters = commits(run).filter(({ request }) => !request.startsWith('A'));
    return relate(look && findAfter(letters, look), listRequests(run, 'A', 'update')[0]);
  },
  'store/aba': (run) => {
    const [swap] = listRequests(run, 'A', 'compare_and_swap');
    const look = swap && findBefore(listRequests(run, 'A', 'get'), swap);
    return swap ? between(commits(run), look, swap).length : null;
  },
  'store/two-entries': (run) => {
    const writes = listRequests(run, 'A', 'update');
    const reads = listRequests(run, 'B', 'get');
    const measureInside = (inner: TraceEvent[], outer: TraceEvent[]) =>
      combine(Math.min, [relate(inner[0], outer[0]), relate(outer[1], inner[1])]);
    return combine(Math.max, [measureInside(reads, writes), measureInside(writes, reads)]);
  },
  'store/streaming': (run) => {
    const [cut] = commits(run);
    return cut ? between(listRequests(run, 'A', 'get_stream'), undefined, cut).length : null;
  },
  'store/update-delay': (run) => {
    const order = arrivals('server', { peer: 'A' })(run).find(({ type }) => type !== 'get');
    const findLast = (peer: string, type: string) =>
      between(listRequests(run, peer, type), undefined, order).at(-1);
    return relate(findLast('B', 'update'), findLast('A', 'get'));
  },
  'store/reply-means-done': (run) => {
    const [failure] = select(run, 'crash', { node: 'server' });
    const puts = arrivals('server', { type: 'put' })(run).filter(({ request }) => {
      return select(run, 'end', { request, why: 'ok' }).length > 0;
    });
    return relate(failure, failure && findBefore(puts, failure));
  },
  'store/migration-hole': (run) => {
    const [reply] = select(run, 'end', { node: 'B', type: 'put' });
    const put = reply && findBefore(select(run, 'deliver', { peer: 'B', type: 'put' }), reply);
    const car = arrivals('N3')(run).find(({ type, peer, text }) => {
      const isWritten = type === 'update' && peer === 'A' && reply?.why !== 'ok';
      return isWritten || (type === 'migrant' && text.includes('"car"'));
    });
    return put?.node === 'N3' ? relate(put, car) : null;
  },
  'store/replica-read': (run) => {
    const [restart] = select(run, 'restart', { node: 'N2' });
    const changes = arrivals('N2', { type: 'replicate' })(run).filter(({ text }) =>
      text.includes('sedan'),
    );
    return relate(
      arrivals('N2', { peer: 'B', type: 'get' })(run)[0],
      restart && findAfter(changes, restart),
    );
  },
};

export const KVS_QUANTITIES: Quantities = {
  'kvs/watch-chaining': (run) => {
    const state = run.variant === 'chained' ? 'reserved' : 'starting';
    const [, request] = arrivals('rank0', { peer: 'JSC', type: WATCH })(run);
    return relate(request, facts('committed', { 'data.value': state })(run)[0]);
  },
  'kvs/replacement-updates': (run) => {
    const [, , third] = arrivals('rank0', { type: 'kvs.commit' })(run);
    if (run.variant === 'merged') return relate(third, commits(run)[0]);
    const crashes = select(run, 'crash', { node: 'scheduler' });
    const restarts = select(run, 'restart', { node: 'scheduler' });
    return crashes.flatMap((crash) => between(commits(run), crash, findAfter(restarts, crash)))
      .length;
  },
  'kvs/centralised-triggers': (run) =>
    relate(
      arrivals('rank1', { peer: 'A', type: WATCH })(run).at(-1),
      adoptions('rank1', 2)(run)[0],
    ),
  'kvs/notify-and-persist': (run) => {
    const isEvent = run.variant === 'event';
    const times = Object.entries({ A: 'rank1', B: 'rank2' }).map(([peer, rank]) => {
      const requests = arrivals(rank, { peer, type: isEvent ? 'event.subscribe' : WATCH });
      const news = isEvent ? arrivals(rank, { type: 'maintenance' }) : adoptions(rank, 1);
      return relateFirsts(requests, news)(run);
    });
    return combine(isEvent ? Math.max : Math.min, times);
  },
  'kvs/stale-follower': relateFirsts(arrivals('rank2', { peer: 'B' }), adoptions('rank2', 1)),
  'kvs/out-of-band-trigger': relateFirsts(
    arrivals('rank2', { peer: 'B', type: 'kvs.lookup' }),
    adoptions('rank2', 1),
  ),
  'kvs/out-of-order-lookups': (run) => {
    const [first, second] = arrivals('rank1', { type: 'kvs.lookup' })(run);
    const fetches = arrivals('rank1', { type: 'kvs.load response' })(run);
    return relate(second, first && findAfter(fetches, first));
  },
  'kvs/unheard-write': (run) => {
    const watchers = [
      'WATCH',
      'WATCH_UNIQ',
      ...(run.variant === 'made-again' ? ['WATCH_FULL'] : []),
    ];
    const start = arrivals('rank0')(run).find(({ peer }) => watchers.includes(peer));
    return relate(start, commits(run).at(-1));
  },
  'kvs/request-response': (run) => {
    const response = commits(run).find((one) =>
      String(read(one, 'data.key')).endsWith('.response'),
    );
    return relate(response, select(run, 'crash', { node: 'clerk' })[0]);
  },
  'kvs/broker-dies': countBrokersReached,
  'kvs/slow-handler': (run) => {
    const [longest] = listCalls(run, { node: 'B' }).toSorted((a, b) => {
      return (b.until ?? run.ends) - b.from - ((a.until ?? run.ends) - a.from);
    });
    return relate(longest?.begin, arrivals('rank1', { type: 'jobs.report' })(run)[0]);
  },
  'kvs/blocked-reactor': computeClosestCall,
  'kvs/two-caches': relateFirsts(
    arrivals('rank0', { peer: 'A', type: WATCH }),
    all('timerFired', { node: 'rank0', type: 'behind' }),
  ),
};

function listRequests(run: Transcript, peer: string, type: string): TraceEvent[] {
  return arrivals('server', { peer, type })(run);
}

function adoptions(node: string, version: number) {
  return facts('adopted', { node, 'data.version': version });
}

/** Relates the read of the client that wrote first to the other client's write. */
function relateOwnRead(run: Transcript): number | null {
  const requests = arrivals('server')(run);
  const writes = requests.filter(({ type }) => type !== 'get');
  const first = writes[0]?.peer ?? '';
  return relate(
    listRequests(run, first, 'get')[0],
    writes.find(({ peer }) => peer !== first),
  );
}

/** Relates a read of the client that did not write first to that first write. */
function relateOtherRead(run: Transcript, position: number): number | null {
  const [write] = commits(run);
  const other = write?.request.startsWith('A') ? 'B' : 'A';
  return relate(listRequests(run, other, 'get').at(position), write);
}

/** The page is that of A's commit which the crash interrupts. */
function countBrokersReached(run: Transcript): number | null {
  const call = listCalls(run, { node: 'A' }).find(({ end }) => end?.text.includes('ECONNRESET'));
  if (!call) return null;
  const during = between(run.events, call.begin, call.end);
  const carriers = during.filter(({ kind, type, request }) => {
    return kind === 'deliver' && type.endsWith('commit') && request === call.begin.request;
  });
  return new Set(carriers.map(({ node }) => node)).size;
}

/** The least time from the arrival of a service's request to the other's next call. */
function computeClosestCall(run: Transcript): number | null {
  const sides = [
    { node: 'rank1', calls: 'nodes.free', serves: 'jobs.running', other: 'rank2' },
    { node: 'rank2', calls: 'jobs.running', serves: 'nodes.free', other: 'rank1' },
  ];
  const gaps = sides.flatMap(({ node, calls, serves, other }) => {
    const own = select(run, 'send', { node, peer: 'rank0', type: calls });
    const incoming = arrivals(node, { peer: 'rank0', type: serves })(run);
    return select(run, 'send', { node: other, peer: 'rank0', type: serves }).flatMap((request) => {
      const arrival = findAfter(
        incoming.filter((one) => one.request === request.request),
        request,
      );
      return relate(findAfter(own, request), arrival) ?? [];
    });
  });
  return combine(Math.min, gaps);
}
