/** The sentences of the commentators of the lease and of pub/sub, with their checks. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { FlatEvent } from './run-past.ts';
import {
  FAULT_SENTENCES,
  findOpenCall,
  forAll,
  getStatus,
  listNames,
  says,
  states,
  type LessonPast,
  type Sentence,
} from './sentence-checks.ts';

function listWrites(past: LessonPast, client?: string, value?: string): FlatEvent[] {
  const filter = { ...(client && { client }), ...(value && { value: Number(value) }) };
  return past.all('committed', { key: 'file', ...filter });
}

function listGrants(past: LessonPast, value?: string): FlatEvent[] {
  return past.all('committed', { key: 'lock', value });
}

/** An add counts with its first write. */
function hasCount(past: LessonPast, [value, adds]: string[]): boolean {
  const writes = listWrites(past);
  const begins = writes.map(({ client, index }) => {
    return past.all('read', { client: String(client) }).findLast((one) => one.index < index);
  });
  return (writes.at(-1)?.['value'] ?? 0) === Number(value) && new Set(begins).size === Number(adds);
}

function hasOverwritten(past: LessonPast, [node, other, old, value]: string[]): boolean {
  const writes = listWrites(past);
  return listWrites(past, node, value).some((write) => {
    const last = writes[writes.indexOf(write) - 1];
    return last && listWrites(past, other, old).includes(last) && Number(value) <= Number(old);
  });
}

function hasExpired(past: LessonPast, node?: string): boolean {
  const changes = past.all('committed', { key: 'lock' });
  return listGrants(past, node).some((grant) => {
    const next = changes[changes.indexOf(grant) + 1];
    // The user can fire Redis's timer early.
    const isForced = next && past.has('timerFired', { node: 'Redis', at: next.at });
    return isForced || (next && next.at - grant.at >= 100_000);
  });
}

function hasToken(past: LessonPast, node?: string, token?: string): boolean {
  return past.has('believes', { node, value: Number(token) });
}

function isOwner(past: LessonPast, node?: string): boolean {
  const lock = getFields(
    getFields(past.readContext('Redis', 'redis')['db'] ?? null)['lock'] ?? null,
  );
  return past.variant === 'no-lease' && lock['value'] === node;
}

function isFault(past: LessonPast, clause: string): boolean {
  return FAULT_SENTENCES.some(([pattern, isTrue]) => {
    const words = pattern.exec(clause)?.slice(1);
    return words && isTrue(past, words);
  });
}

const COUNT = 'the count is # after # adds?';

export const LEASE_SENTENCES: readonly Sentence[] = [
  ...states(
    'Redis notifies nobody',
    'an add reads the count, and writes one more',
    'each new holder of the lock must get a higher token',
    '[AB] had not noticed',
  ),
  says('Redis deletes a lock after 100 ms', (past) => past.variant !== 'no-lease'),
  says('it has no lease', (past) => past.variant === 'no-lease'),
  says('@ got the lock(?: with token #)?', (past, [node, token]) => {
    return past.has('holds', { node }) && (!token || hasToken(past, node, token));
  }),
  says('Redis refused @ the lock', (past, [peer]) => past.has('send', { peer, value: null })),
  says('it had given the lock to @', (past, [node]) => listGrants(past, node).length > 0),
  says('@ (?:read the count #|had read # before [AB] wrote)', (past, [peer, value, stale]) => {
    return past.has('send', { node: 'file', peer, value: Number(value ?? stale) });
  }),
  says('@ wrote the count #', (past, [node, value]) => listWrites(past, node, value).length > 0),
  says('@ wrote # after @, which got the lock later', (past, [node, value]) => {
    return listWrites(past, node, value).length > 0;
  }),
  says('(?:an update was lost: )?@ (?:then )?overwrote @’s # with #', hasOverwritten),
  says('@’s lease expired(?: while (.*))?', (past, [node, cause]) => {
    const isStall =
      cause === `${node} stalled before its write` &&
      past.has('command', { node, name: 'slow-add' });
    return hasExpired(past, node) && (!cause || isStall || isFault(past, cause));
  }),
  says('Redis (?:had )?lost (?:[AB]’s lock|its counter) in a crash', (past) => {
    return past.has('crash', { node: 'Redis' });
  }),
  says('@ fetched its token in a second command', (past, [node]) => {
    return past.has('send', { node, type: 'INCR' });
  }),
  says('@ got token #, but @’s earlier lock has token #', (past, [node, token, other, earlier]) => {
    const areReal = hasToken(past, node, token) && hasToken(past, other, earlier);
    return areReal && Number(token) <= Number(earlier);
  }),
  says('the file rejected @’s % with the stale token #', (past, [peer, type, token]) => {
    const requests = past.all('deliver', { peer, type, lock: Number(token) });
    return requests.some(({ request }) => past.has('send', { request, error: 'number too low' }));
  }),
  says('it had already seen token #', (past, [token]) => {
    return past.has('deliver', { node: 'file', lock: Number(token) });
  }),
  says('the count is still 0', (past) => listWrites(past).length === 0),
  says(`${COUNT}, so no update was lost`, (past, words) => {
    return hasCount(past, words) && words[0] === words[1];
  }),
  says(
    `${COUNT}: (?:an|#) updates? (?:was|were) lost`,
    (past, [value = '', adds = '', lost = 1]) => {
      return hasCount(past, [value, adds]) && Number(adds) - Number(value) === Number(lost);
    },
  ),
  says('each add read the count that the previous one wrote', (past) => {
    const values = [...new Set(listWrites(past).map((one) => one['value']))];
    return values.every((value, index) => value === index + 1);
  }),
  says(
    `(?:@’s add is|both adds are) stuck, and (?:${COUNT}|the count is still 0)`,
    (past, words) => {
      const [nodes = 'A, B', value = '0', adds = '0'] = words;
      return (
        listNames(nodes).every((one) => findOpenCall(past, one)) && hasCount(past, [value, adds])
      );
    },
  ),
  says('@ (?:is|are) still adding', forAll(findOpenCall)),
  says('@ crashed during its add', (past, [node]) => past.has('end', { node, error: 'crashed' })),
  says('@ (has|crashed with) the lock, which never expires', (past, [node, verb]) => {
    return isOwner(past, node) && (verb === 'has' || past.has('crash', { node }));
  }),
];

function listReceived(past: LessonPast, node?: string): number[] {
  const values = past.all('end', { node, type: 'receive' }).map((one) => one['value']);
  return [...new Set(values.filter((value) => typeof value === 'number'))];
}

/** Lists the `begin` of each publish that has returned. */
function listPublished(past: LessonPast): FlatEvent[] {
  const begins = past
    .all('begin', { type: 'publish' })
    .filter((one) => typeof one['value'] === 'number');
  const ends = new Set(past.all('end', { type: 'publish', why: 'ok' }).map(({ n }) => n));
  return begins.filter(({ n }) => ends.has(n));
}

function countPublished(past: LessonPast): number {
  return new Set(listPublished(past).map((one) => one['value'])).size;
}

function countDrops(past: LessonPast, node?: string): number {
  return past.all('dropped').filter(({ data }) => {
    const { why, to } = getFields(data);
    return why === 'full' && to === `${node}/news`;
  }).length;
}

/** A restarted publisher publishes a number again, and the captions count it once. */
function isCount(past: LessonPast, said: string | undefined, events: number): boolean {
  return past.has('restart', { node: 'P' }) ? Number(said) <= events : Number(said) === events;
}

function countUnsent(past: LessonPast, peer?: string): number {
  const sends = past.all('send', { type: 'news', peer }).length;
  return listPublished(past).length - sends - countDrops(past, peer);
}

function countWaits(past: LessonPast): number {
  const ends = past.all('end', { type: 'publish', why: 'ok' });
  return ends.filter(({ n, at }) => !past.has('begin', { node: 'P', n, at })).length;
}

function readTimes(times = ''): number {
  return ['once', 'twice'].indexOf(times) + 1 || parseInt(times);
}

function hasStopped(past: LessonPast): boolean {
  return past.has('send', { type: 'stopped' });
}

function isVariant(...variants: readonly string[]): Sentence[1] {
  return (past) => variants.includes(past.variant);
}

const SHARE = '(?:(none|\\d+) of the # messages|(the first) message|no message)';
const FULL = '(?:[AB]’s queue|both queues)';

export const STREAM_SENTENCES: readonly Sentence[] = [
  ...states(
    'P sends a message only to the subscribers that it knows at that moment',
    'it says that it is ready',
    'P keeps nothing for a subscriber that it does not know',
    'neither of them gets an error',
    'P starts only when all subscribers are ready',
    'M waits 500 ms for the reply',
  ),
  says('P drops nothing, so all subscribers wait for the slowest', isVariant('block')),
  says(`${FULL} (?:was|were) full`, isVariant('block')),
  says('P kept each message until they asked for it', isVariant('credit')),
  says('terminating the ZeroMQ context ended B’s blocked receive', isVariant('term')),
  says('B’s receive has a timeout, so B soon saw the request', isVariant('poll')),
  says(
    'a message had ended B’s receive, so B could see the request',
    isVariant('main-loop', 'thread'),
  ),
  says('@’s (subscription|request) reached P', (past, [peer, what]) => {
    return past.has('deliver', { peer, type: what === 'request' ? 'ready' : 'zmtp.subscribe' });
  }),
  says(
    'P has published nothing(?: yet|, because it waits for .*)',
    (past) => countPublished(past) === 0,
  ),
  says('P has published # of its # messages', (past, [number, all]) => {
    return countPublished(past) === Number(number) && Number(number) < Number(all);
  }),
  says('P has no more', (past) => countPublished(past) === 3),
  says(`@ (?:has|have each) received ${SHARE}(?:, and @ has #)?`, (past, words) => {
    const [nodes, share, all = 1, first, other, second] = words;
    const has = (node?: string, size?: unknown) =>
      listReceived(past, node).length === (Number(size) || 0);
    const isOwnTrue = listNames(nodes).every((node) => has(node, first ? 1 : share));
    return isOwnTrue && countPublished(past) === Number(all) && (!other || has(other, second));
  }),
  says('a broken connection lost messages for @', (past, [node]) => {
    return past.has('lose', { node, type: 'news' });
  }),
  says('B crashed, and has not answered M’s request to stop', (past) => {
    return getStatus(past, 'B') === 'down' && past.has('begin', { type: 'stop' });
  }),
  says('P published all at once', isVariant('burst')),
  says('both subscriptions had reached P before it published the first', (past) => {
    const first = listPublished(past)[0]?.index ?? -1;
    return ['A', 'B'].every((peer) => {
      return past
        .all('deliver', { peer, type: 'zmtp.subscribe' })
        .some(({ index }) => index < first);
    });
  }),
  says('P published # without a subscription from @', (past, [, nodes]) => {
    return listNames(nodes).every((node) => countUnsent(past, node) > 0);
  }),
  says('P published # messages? without @’s subscription', (past, [number, node]) => {
    return past.isOld
      ? Number(number) <= countUnsent(past, node)
      : isCount(past, number, countUnsent(past, node));
  }),
  says(
    'P dropped # for @(?: and # for @)?, whose queues? (?:was|were) full',
    (past, [first, a, second, b]) => {
      return (
        isCount(past, first, countDrops(past, a)) &&
        (!b || isCount(past, second, countDrops(past, b)))
      );
    },
  ),
  says('P dropped message \\d+ for @, because [AB]’s queue was full', forAll(countDrops)),
  says('@(?:’s queue had been full| did not keep up with P)', forAll(countDrops)),
  says('@ received #, and missed #(?: (?:and|to) #)?', (past, [node, value, from, to = from]) => {
    const received = listReceived(past, node);
    const earlier = received.slice(0, received.indexOf(Number(value)));
    return (
      received.includes(Number(value)) &&
      Math.max(0, ...earlier) === Number(from) - 1 &&
      Number(to) === Number(value) - 1
    );
  }),
  says('@(?:’s crash lost messages for [AB]| crashed earlier)', (past, [node]) =>
    past.has('crash', { node }),
  ),
  says(
    'P is blocked at message #, because (?:both its queues are|its queue for [AB] is) full',
    (past, [number]) => {
      return findOpenCall(past, 'P')?.['value'] === Number(number);
    },
  ),
  says('P had to wait before it could publish \\d+', (past) => countWaits(past) > 0),
  says(
    'P had (?:now waited|to wait) (once|twice|\\d+)(?: times)?(?: for a full queue)?',
    (past, [times]) => {
      return past.isOld
        ? readTimes(times) <= countWaits(past)
        : readTimes(times) === countWaits(past);
    },
  ),
  says('M (?:had )?declared B dead(?: earlier)?(, although B was alive)?', (past, [isAlive]) => {
    return past
      .all('believes')
      .some(({ at }) => !isAlive || getStatus(past.rewind(at), 'B') !== 'down');
  }),
  says('M’s heartbeat timeout had fired', (past) => past.has('timerFired', { type: 'patience' })),
  says('B’s only thread was blocked in receive, so it sent no heartbeat', (past) => {
    return past.variant === 'main-loop' && past.violated.includes('heartbeat-not-sent');
  }),
  says('(?:M took B for alive again|a heartbeat had arrived)', (past) => past.has('noticed')),
  says('M asked B to stop', (past) => past.has('begin', { type: 'stop' })),
  says('B stopped(?: at M’s request)?', hasStopped),
  says('M gave up waiting for B to stop', (past) => past.has('end', { type: 'stop', why: 'fail' })),
  says('B stopped, but M had no reply in time', (past) => {
    return hasStopped(past) && past.has('end', { type: 'stop', why: 'fail' });
  }),
  says('B has not stopped(?: yet)?, although M asked it to', (past) => {
    const restart = past.all('restart', { node: 'B' }).at(-1)?.index ?? -1;
    const stops = past.all('send', { type: 'stopped' }).filter(({ index }) => index > restart);
    return past.has('begin', { type: 'stop' }) && stops.length === 0;
  }),
  says('B waits in receive, and checks for the request only after a message', (past) => {
    return findOpenCall(past, 'B') && isVariant('main-loop', 'thread')(past, []);
  }),
  says('B crashed and restarted, and knows nothing of the request', (past) =>
    past.has('restart', { node: 'B' }),
  ),
  says('nobody watches B, and B has not been asked to stop', (past) => {
    return getStatus(past, 'M') !== 'up' && !past.has('begin', { type: 'stop' });
  }),
];
