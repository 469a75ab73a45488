import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { storeReads, begins, crash, ends, storeWrites } from '../../testing/events/session.ts';
import type { EventBuilder } from '../../testing/events/event-builder.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  checkSessions,
  SESSION_GUARANTEES,
  type VersionScope,
  type SessionGuarantee,
} from './check.ts';
import { createSessionRecorder } from './record.ts';

const SCOPES: readonly VersionScope[] = ['each key', 'the store'];

describe('the session guarantees', () => {
  it.each(SCOPES)('agree with their definitions, for %s', async (scope) => {
    await fc.assert(
      fc.property(anyActs, (acts) => {
        const events = toStory(acts).map((item, index) => withNumber(item(index), index));
        const { operations, see } = createSessionRecorder();
        events.forEach(see);
        for (const guarantee of SESSION_GUARANTEES) {
          const { violations } = checkSessions(operations, guarantee, scope);
          const found = violations.map(({ earlier, later }) => {
            return `${later.by.operation.request} ${later.key} ${earlier.version}`;
          });
          expect(found.sort(), guarantee).toEqual(byDefinition(events, guarantee, scope));
        }
      }),
      { numRuns: 250 },
    );
  });

  it('are each violated by some generated histories and satisfied by others', async () => {
    const samples = (await fc.sample(anyActs, 200)).map((acts) => {
      return toStory(acts).map((item, index) => withNumber(item(index), index));
    });
    for (const guarantee of SESSION_GUARANTEES) {
      const violating = samples.filter((events) => {
        return byDefinition(events, guarantee, 'each key').length > 0;
      });
      expect(violating.length).toBeGreaterThan(5);
      expect(violating.length).toBeLessThan(190);
    }
  });

  it('report two operations, of which one ended before the other began', async () => {
    await fc.assert(
      fc.property(anyActs, (acts) => {
        const { operations, see } = createSessionRecorder();
        toStory(acts).forEach((item, index) => see(withNumber(item(index), index)));
        for (const guarantee of SESSION_GUARANTEES) {
          const { violations, premises } = checkSessions(operations, guarantee);
          expect(violations.length).toBeLessThanOrEqual(premises);
          for (const { earlier, later } of violations) {
            expect(earlier.by.session).toBe(later.by.session);
            expect(earlier.key).toBe(later.key);
            expect(earlier.by.operation.ended).toBeLessThan(later.by.operation.begun);
            expect(later.version).toBeLessThan(earlier.version);
          }
        }
      }),
      { numRuns: 100 },
    );
  });

  it('are checked in about one pass', () => {
    const { operations, see } = createSessionRecorder();
    for (let index = 0; index < 9_000; index += 3) {
      const request = `A#${index}`;
      const acts = [begins(request), storeReads(request, `car ${index}`), ends(request)];
      acts.forEach((item, n) => see(withNumber(item(index + n), index)));
    }
    expect(checkSessions(operations, 'monotonic reads')).toEqual({
      violations: [],
      premises: 2_999,
    });
  });
});

// Reference definitions, over all pairs of operations.

interface Operation {
  readonly request: string;
  readonly session: string;
  readonly begun: number;
  readonly ended: number;
  readonly ok: boolean;
  read(key: string): number[];
  wrote(key: string): number[];
}

/** Returns each violating operation and key, with the highest earlier version. */
function byDefinition(
  events: readonly TraceEvent[],
  guarantee: SessionGuarantee,
  scope: VersionScope,
): string[] {
  const operations = extractOperations(events);
  return operations
    .flatMap((later) =>
      KEYS.flatMap((key) => {
        const version = laterVersion(guarantee, later, key);
        const floors = operations
          .filter((one) => one.session === later.session && one.ended < later.begun)
          .flatMap((one) => {
            const keys = scope === 'each key' ? [key] : KEYS;
            return keys.map((other) => earlierVersion(guarantee, one, other));
          });
        const floor = Math.max(...floors);
        return version < floor ? [`${later.request} ${key} ${floor}`] : [];
      }),
    )
    .sort();
}

/** Returns `Infinity` if the operation has no relevant access. */
function laterVersion(guarantee: SessionGuarantee, later: Operation, key: string): number {
  if (guarantee === 'monotonic writes' || guarantee === 'writes follow reads') {
    return Math.min(...later.wrote(key));
  }
  const seen = Number.isFinite(later.ended) ? later.read(key) : [];
  return seen.length === 0 ? Infinity : Math.max(...seen);
}

/** Returns `-Infinity` if the operation has no relevant access. */
function earlierVersion(guarantee: SessionGuarantee, earlier: Operation, key: string): number {
  const own = guarantee === 'read your writes' || guarantee === 'monotonic writes';
  const done = own ? (earlier.ok ? earlier.wrote(key) : []) : earlier.read(key);
  if (done.length === 0) return -Infinity;
  return guarantee === 'monotonic writes' ? Math.max(...done) : Math.min(...done);
}

function extractOperations(events: readonly TraceEvent[]): Operation[] {
  return events.flatMap(({ kind, node, request, index: begun }) => {
    if (kind !== 'begin') return [];
    const ending = events.find((event) => event.kind === 'end' && event.request === request);
    const known = ending && ending.why !== 'info';
    const ended = known ? ending.index : Infinity;
    const lives = events.slice(0, begun).filter((event) => {
      return event.kind === 'crash' && event.node === node;
    });
    const versions = (type: string, key: string, until: number) =>
      events.flatMap(({ index, type: fact, request: asked, data }) => {
        const item = data as { readonly key: string; readonly version: number };
        return fact === type && asked === request && item.key === key && index < until
          ? [item.version]
          : [];
      });
    return {
      request,
      session: `${node} ${lives.length}`,
      begun,
      ended,
      ok: ending?.why === 'ok',
      read: (key) => versions('read', key, ended),
      wrote: (key) => versions('committed', key, Infinity),
    };
  });
}

// Generators of arbitrary client and store behaviour.

const KEYS = ['car', 'bus'];

type Action =
  | { readonly act: 'begin' | 'end' | 'crash'; readonly node: string; readonly why: Outcome }
  | { readonly act: 'made' | 'answered'; readonly what: string; readonly of: number }
  | { readonly act: 'put' | 'get'; readonly what: string; readonly node: string };

type Outcome = 'ok' | 'fail' | 'info';

function anyAct(): fc.Arbitrary<Action> {
  const node = fc.constantFrom('A', 'A', 'B');
  const why = fc.constantFrom<Outcome>('ok', 'ok', 'ok', 'fail', 'info');
  const what = fc
    .tuple(fc.constantFrom(...KEYS), fc.nat(6))
    .map(([key, version]) => `${key} ${version}`);
  const of = fc.nat(2);
  return fc.oneof(
    { weight: 6, arbitrary: fc.record({ act: fc.constantFrom('put', 'get'), what, node }) },
    { weight: 3, arbitrary: fc.record({ act: fc.constant('begin' as const), node, why }) },
    { weight: 3, arbitrary: fc.record({ act: fc.constant('end' as const), node, why }) },
    { weight: 1, arbitrary: fc.record({ act: fc.constant('crash' as const), node, why }) },
    { weight: 3, arbitrary: fc.record({ act: fc.constant('made' as const), what, of }) },
    { weight: 3, arbitrary: fc.record({ act: fc.constant('answered' as const), what, of }) },
  );
}

const anyActs = fc.array(anyAct(), { minLength: 6, maxLength: 24, size: 'max' });

/** A standalone fact belongs to one of the last requests, which may already have ended. */
function toStory(acts: readonly Action[]): EventBuilder[] {
  const requests: string[] = [];
  let open: string[] = [];
  return acts.flatMap((act): EventBuilder[] => {
    if ('of' in act) {
      const request = requests.at(-1 - act.of);
      if (request === undefined) return [];
      return [act.act === 'made' ? storeWrites(request, act.what) : storeReads(request, act.what)];
    }
    const { node } = act;
    if ('what' in act) {
      const request = `${node}#${requests.length}`;
      requests.push(request);
      const does = act.act === 'put' ? storeWrites : storeReads;
      return [begins(request), does(request, act.what), ends(request)];
    }
    const own = open.filter((request) => request.startsWith(node));
    if (act.act === 'begin') {
      const request = `${node}#${requests.length}`;
      requests.push(request);
      open.push(request);
      return [begins(request)];
    }
    const over = act.act === 'crash' ? own : own.slice(0, 1);
    open = open.filter((request) => !over.includes(request));
    const ended = over.map((request) => ends(request, act.act === 'crash' ? 'info' : act.why));
    return act.act === 'crash' ? [crash(node), ...ended] : ended;
  });
}

/** Sets the number that links the end of an operation to its beginning. */
function withNumber(event: TraceEvent, index: number): TraceEvent {
  return { ...event, n: Number(event.request.split('#')[1] ?? index) };
}
