/** Claims about queries and their cache. The monitors read only facts and operations. */
import { eachOf } from '../../base/numbers-in-words.ts';
import { timeWords } from '../../base/time.ts';
import { holds, unknown, violated, type Claim, type Judgement } from '../../checkers/claim.ts';
import { firstBreach, type Breach } from '../../checkers/first-breach.ts';
import { asData, byKey, keysOf } from '../../checkers/kept.ts';
import { atEach, type Look } from '../../checkers/look.ts';
import type { Measure } from '../../checkers/measure.ts';
import { eventually } from '../../checkers/progress/eventually.ts';
import { stated } from '../../checkers/stated.ts';
import { deadlockFree } from '../../checkers/waiting/deadlock.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  ANOTHER_ASKS,
  AN_ERROR_FOR_A_RESULT,
  A_RESULT_IS_THERE,
  DATABASE_SECONDS,
  DEADLOCK,
  IS_ACCEPTED,
  PAID_TWICE,
  WAITS_FOR_EVER,
  RETURNED_WITHOUT_RESULT,
} from './claim-words.ts';

export function deadlock(): Claim {
  return deadlockFree(DEADLOCK);
}

function onceEach(times: number): string {
  return `${eachOf(times, 'query', 'computed once')}.`;
}

/** Detects a query that is computed twice, from the database's `executed` facts. */
export function paidTwice(): Claim {
  return firstBreach(PAID_TWICE, onceEach, () => {
    const done = new Map<string, number>();
    return {
      eventKinds: ['executed'],
      state: () => keysOf(done),
      see(event) {
        const request = stated(event, 'executed')?.request;
        if (request === undefined) return null;
        const before = done.get(request);
        done.set(request, event.index);
        if (before === undefined) return 'fine';
        return violated(`${request} was computed again.`, [before, event.index]);
      },
    };
  });
}

/**
 * Returns a user's display name: "C", "T1" or "The colleague". A client with its own node uses the
 * node's name.
 */
function userOf({ node, part }: TraceEvent): string {
  const name = part === 'program' ? node : part;
  return /^[a-z]+$/.test(name) ? `The ${name}` : name;
}

/** The kernel's error for an operation that is still open when the run ends. */
const LEFT_OPEN = 'still open at the end of the run';

/** The kernel's error for an operation whose process crashed. */
const DIED = 'crashed';

/** @param operations the operations that must complete. The run must last long enough for them. */
export function waitsForEver(operations: readonly string[] = ['get']): Claim {
  return {
    ...WAITS_FOR_EVER,
    memory: { eventKinds: ['begin', 'end'], isAboutTheEnd: true },
    monitor() {
      let asked = 0;
      let open: TraceEvent | null = null;
      const begun = new Map<string, TraceEvent>();
      return {
        see(event) {
          const id = `${event.node} ${event.n}`;
          if (event.kind === 'begin' && operations.includes(event.type)) {
            asked++;
            begun.set(id, event);
          }
          if (event.kind !== 'end') return;
          const { error = '' } = event.data as { readonly error?: string };
          if (error === LEFT_OPEN) open ??= begun.get(id) ?? null;
          // A user whose process crashed is no longer waiting.
          if (error === DIED && begun.has(id)) asked--;
        },
        state: () => (open ? 'left open' : asData(keysOf(begun))),
        verdict({ cut }) {
          const all = `${eachOf(asked, 'request', 'completed')}.`;
          if (!open) return holds(asked === 0 ? 'There was no request.' : all, asked);
          const sentence = `${userOf(open)} has waited for a reply since ${timeWords(open.at)}.`;
          return cut ? unknown(sentence, [open.index]) : violated(sentence, [open.index], asked);
        },
      };
    },
  };
}

/** Detects a `get` that ran the query's SQL itself while the table was being created. */
export function returnedWithoutResult(): Claim {
  return firstBreach(RETURNED_WITHOUT_RESULT, 'A user got the result', () => {
    const promised = new Map<string, TraceEvent>();
    const asked = new Map<string, TraceEvent>();
    const storeBefore = (began: TraceEvent) => {
      const store = promised.get(keyOf(began));
      return store && store.index < began.index ? store : undefined;
    };
    return {
      eventKinds: ['begin', 'end'],
      state: () => [
        keysOf(promised),
        byKey(asked, (began) => [keyOf(began), storeBefore(began) !== undefined]),
      ],
      see(event) {
        const { kind, type, node, n, data } = event;
        const { key = '', value } = (data ?? {}) as {
          readonly key?: string;
          readonly value?: string;
        };
        const id = `${node} ${n}`;
        if (kind === 'begin' && type === 'store') promised.set(key, event);
        if (kind === 'begin' && type === 'get') asked.set(id, event);
        const began = asked.get(id);
        if (kind !== 'end' || !began) return null;
        asked.delete(id);
        const [query, store] = [keyOf(began), storeBefore(began)];
        if (value !== 'worked out' || !store) return 'fine';
        const asking = `${userOf(began)} computed ${query}`;
        const sentence = `${asking}, although it had already been submitted.`;
        return violated(sentence, [store.index, began.index, event.index]);
      },
    };
  });
}

function keyOf(begin: TraceEvent): string {
  return (begin.data as { readonly key: string }).key;
}

export function aResultIsThere(): Claim {
  const shown = atEach(['executed'], (event) => {
    const request = stated(event, 'executed')?.request;
    return request === undefined ? null : holds(`${request} was computed.`, 1, [event.index]);
  });
  return eventually(A_RESULT_IS_THERE, shown, 'No query was computed.');
}

export function errorForAResult(): Claim {
  const look = atEach<Breach>(['end'], (event) => {
    const { kind, type, why, index, data } = event;
    if (kind !== 'end' || type !== 'get') return null;
    if (why !== 'fail') return 'fine';
    const { error = '' } = data as { readonly error?: string };
    return violated(`${userOf(event)} got the error “${error.replace(/\.$/, '')}”.`, [index]);
  });
  return firstBreach(AN_ERROR_FOR_A_RESULT, 'A user got the result', look);
}

export function anotherAsks(): Claim {
  const shown = (): Look<Judgement | null> => {
    const asked: number[] = [];
    return {
      eventKinds: ['begin'],
      state: () => asked.length,
      see(event) {
        if (event.kind !== 'begin' || event.type !== 'get') return null;
        asked.push(event.index);
        return asked.length < 2 ? null : holds(`${userOf(event)} asked for it too.`, 1, asked);
      },
    };
  };
  return eventually(ANOTHER_ASKS, shown, 'Only one user asked.');
}

/** @param operation the operation that submits a query */
export function isAccepted(operation = 'store'): Claim {
  const shown = atEach(['end'], (event) => {
    if (event.kind !== 'end' || event.type !== operation || event.why !== 'ok') return null;
    return holds(`${userOf(event)}’s query was accepted.`, 1, [event.index]);
  });
  return eventually(IS_ACCEPTED, shown, 'No query was accepted.');
}

/** Measures the total time that the database spends on queries. @param node the database */
export function databaseSeconds(node: string): Measure {
  return {
    ...DATABASE_SECONDS,
    gauge() {
      const begun = new Map<number, number>();
      let total = 0;
      return {
        see(event) {
          if (event.node !== node) return;
          if (event.kind === 'begin') begun.set(event.n, event.at);
          if (event.kind === 'end') total += event.at - (begun.get(event.n) ?? event.at);
        },
        value: () => total,
      };
    },
  };
}
