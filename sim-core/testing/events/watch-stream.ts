/** Builders and generators for watch facts: store histories, correct watch streams and noise. */
import * as fc from 'fast-check';
import type { Json } from '../../base/json.ts';
import type { Fact } from '../../kernel/parts/facts.ts';
import { event, type EventBuilder } from './event-builder.ts';

/** Converts facts to events, numbered by their index. */
export function toFactEvents(facts: readonly Fact[]): EventBuilder[] {
  return facts.map(({ fact, ...data }) => event('fact', { type: fact, data: data as Json }));
}

type Named<Name extends Fact['fact']> = Extract<Fact, { readonly fact: Name }>;
export type Committed = Named<'committed'>;
export type Watches = Named<'watches'>;
export type Observed = Named<'observed'>;
export type Bookmarked = Named<'bookmarked'>;

/** A store write: "4 car=sedan", or "4 car=" for a removal. */
export function commits(text: string): Committed {
  return { fact: 'committed', store: 'store', ...parseChange(text) };
}

/** W watches a key, or a prefix if `keys` ends in "*". */
export function watches(
  keys: string,
  after: number,
  more: Partial<Pick<Watches, 'without' | 'watcher'>> = {},
): Watches {
  const filter = keys.endsWith('*') ? { prefix: keys.slice(0, -1) } : { key: keys };
  return { fact: 'watches', watcher: 'W', store: 'store', keys: filter, after, ...more };
}

/** W receives a change, such as "4 car=sedan". By default, each version is one response. */
export function sees(
  text: string,
  more: Partial<Pick<Observed, 'previous' | 'creates' | 'response' | 'watcher'>> = {},
): Observed {
  const change = parseChange(text);
  return { fact: 'observed', watcher: 'W', response: change.version, ...change, ...more };
}

export function bookmark(version: number): Bookmarked {
  return { fact: 'bookmarked', watcher: 'W', version };
}

function parseChange(text: string): { key: string; version: number; value: Json } {
  const [, version, key = '', value = ''] = /^(\d+) (\w+)=(\w*)$/.exec(text) ?? [];
  return { key, version: Number(version), value: value === '' ? null : value };
}

const KEYS = ['car', 'cab', 'bus'] as const;

/** Random transactions, which never remove an absent key. */
const anyHistory: fc.Arbitrary<readonly Committed[]> = fc
  .array(
    fc.array(fc.tuple(fc.constantFrom(...KEYS), fc.constantFrom('a', 'b', '')), {
      minLength: 1,
      maxLength: 3,
    }),
    { maxLength: 10 },
  )
  .map((transactions) => {
    const held = new Set<string>();
    return transactions.flatMap((writes, index) => {
      const last = [...new Map(writes)].filter(([key, value]) => value !== '' || held.has(key));
      for (const [key, value] of last) {
        if (value === '') held.delete(key);
        else held.add(key);
      }
      return last.map(([key, value]) => commits(`${2 * index + 2} ${key}=${value}`));
    });
  });

const anyFilter: fc.Arbitrary<Pick<Watches, 'keys' | 'without'>> = fc
  .tuple(
    fc.constantFrom<Watches['keys']>({ key: 'car' }, { prefix: 'ca' }, { prefix: '' }),
    fc.constantFrom(undefined, 'puts' as const, 'removals' as const, undefined),
  )
  .map(([keys, without]) => (without ? { keys, without } : { keys }));

/** The shape of one watch: its start, its end and its division into responses. */
interface WatchShape {
  readonly after: number;
  readonly until: number;
  /**
   * For each version, `cuts` is true if the response ends after it, and `bookmarks` is true if a
   * bookmark follows it.
   */
  readonly cuts: readonly boolean[];
  readonly bookmarks: readonly boolean[];
}

const anyWatchShape: fc.Arbitrary<WatchShape> = fc.record({
  after: fc.nat(20),
  until: fc.nat(24),
  cuts: fc.array(fc.boolean(), { minLength: 12, maxLength: 12 }),
  bookmarks: fc.array(fc.boolean(), { minLength: 12, maxLength: 12 }),
});

/** A store history and a watcher that receives the correct events, over one or more watches. */
export const anyCorrectWatch: fc.Arbitrary<readonly Fact[]> = fc
  .record({
    history: anyHistory,
    asked: anyFilter,
    tells: fc.boolean(),
    stretches: fc.array(anyWatchShape, { minLength: 1, maxLength: 3 }),
    late: fc.boolean(),
  })
  .map(({ history, asked: filter, tells, stretches, late }) => {
    const received = stretches.flatMap((shape) => buildCorrectWatch(history, filter, shape, tells));
    return late ? [...received, ...history] : [...history, ...received];
  });

/** @param tells true if every change includes its previous value and its create flag */
function buildCorrectWatch(
  history: readonly Committed[],
  filter: Pick<Watches, 'keys' | 'without'>,
  { after, until, cuts, bookmarks }: WatchShape,
  tells: boolean,
): Fact[] {
  const opened: Watches = { fact: 'watches', watcher: 'W', store: 'store', after, ...filter };
  const due = history.filter(
    (change) => matches(filter, change) && after < change.version && change.version <= until,
  );
  let response = 0;
  let count = 0;
  const received = due.flatMap((change, index): Fact[] => {
    const { key, version, value } = change;
    const more = tells ? before(history, change) : {};
    const seen: Observed = {
      fact: 'observed',
      watcher: 'W',
      key,
      version,
      value,
      response,
      ...more,
    };
    if (due[index + 1]?.version === version) return [seen];
    count++;
    const marked = bookmarks[count % 12];
    if (marked || cuts[count % 12]) response++;
    // The next version is at least 2 higher.
    return marked ? [seen, bookmark(version + 1)] : [seen];
  });
  return [opened, ...received];
}

export function matches(
  { keys, without }: Pick<Watches, 'keys' | 'without'>,
  { key, value }: Pick<Observed, 'key' | 'value'>,
): boolean {
  const kind = value === null ? 'removals' : 'puts';
  return kind !== without && ('key' in keys ? key === keys.key : key.startsWith(keys.prefix));
}

export function before(
  history: readonly Committed[],
  { key, version, value }: Pick<Committed, 'key' | 'version' | 'value'>,
): { previous: Json; creates: boolean } {
  const earlier = history.filter((one) => one.key === key && one.version < version);
  const previous = earlier.at(-1)?.value ?? null;
  return { previous, creates: previous === null && value !== null };
}

/** Arbitrary watch events, correct or not. */
export const anyNoise: fc.Arbitrary<readonly Fact[]> = fc
  .tuple(anyHistory, fc.array(anyWatchFact(), { maxLength: 8 }))
  .chain(([history, received]) =>
    fc.record({
      history: fc.constant(history),
      told: fc.constant(received),
      real: fc.array(fc.option(fc.nat(Math.max(0, history.length - 1))), {
        minLength: received.length,
        maxLength: received.length,
      }),
    }),
  )
  .map(({ history, told: received, real }) => [
    ...history,
    ...received.map(
      (one, index) => ({ ...one, ...copyRealChange(one, history[real[index] ?? -1]) }) as Fact,
    ),
  ]);

/**
 * Most noise refers to real changes. Otherwise invented changes would hide all other violations.
 */
function copyRealChange(received: Fact, change: Committed | undefined): Partial<Observed> {
  if (received.fact !== 'observed' || !change) return {};
  const { key, version, value } = change;
  return { key, version, value };
}

function anyWatchFact(): fc.Arbitrary<Fact> {
  const version = fc.nat(22);
  const value = fc.constantFrom('a', 'b', null);
  const opens = fc.tuple(anyFilter, version).map(([filter, after]): Fact => ({
    fact: 'watches',
    watcher: 'W',
    store: 'store',
    after,
    ...filter,
  }));
  const tells = fc.record(
    {
      fact: fc.constant('observed' as const),
      watcher: fc.constant('W'),
      key: fc.constantFrom(...KEYS),
      version,
      value,
      response: fc.nat(3),
      previous: value,
      creates: fc.boolean(),
    },
    { requiredKeys: ['fact', 'watcher', 'key', 'version', 'value', 'response'] },
  );
  return fc.oneof(
    { weight: 1, arbitrary: opens },
    { weight: 5, arbitrary: tells as fc.Arbitrary<Fact> },
    { weight: 1, arbitrary: version.map(bookmark) },
  );
}
