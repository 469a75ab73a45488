/** Claims about queries and their cache. The monitors read only facts and operations. */
import { count, formatEach } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach, type EventCheck } from '../../../../sim-core/checkers/claims/first-breach.ts';
import {
  serializeState,
  projectMap,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { statelessObserver, type Observer } from '../../../../sim-core/checkers/claims/observer.ts';
import { describeUnfinished, type Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { eventually } from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { deadlockFree } from '../../../../sim-core/checkers/waiting/deadlock.ts';
import { isLeftOpen, LEFT_OPEN, type TraceEvent } from '../../../../sim-core/trace/event.ts';
import { nameError } from '../../../../sim-core/trace/words/errors.ts';
import {
  COMPUTED,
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
  return deadlockFree(DEADLOCK, { onCrash: 'freed' });
}

function describeComputedOnce(times: number): string {
  return `${formatEach(times, 'query', 'computed once')}.`;
}

/** Detects a query that is computed twice, from the database's `executed` facts. */
export function paidTwice(): Claim {
  return firstBreach(PAID_TWICE, describeComputedOnce, () => {
    const done = new Map<string, number>();
    return {
      eventKinds: ['executed'],
      ignoresOtherEvents: true,
      state: () => toKeySet(done),
      see(event) {
        const request = readFact(event, 'executed')?.request;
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
function getUserName({ node, part }: TraceEvent): string {
  const name = part === 'program' ? node : part;
  return /^[a-z]+$/.test(name) ? `The ${name}` : name;
}

/** The kernel's error for an operation whose process crashed. */
const CRASHED = 'crashed';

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
          if (error === CRASHED && begun.has(id)) asked--;
        },
        state: () => (open ? 'left open' : serializeState(toKeySet(begun))),
        verdict({ cut }) {
          const completedText = `${count(asked, 'request')} completed, and none is still open.`;
          const noneText =
            begun.size === 0 ? 'There was no request.' : 'A crash ended every request.';
          if (!open) return holds(asked === 0 ? noneText : completedText, asked);
          const request = `${getUserName(open)}’s request`;
          const sentence = `${request} has been open since ${formatRoundedTime(open.at)}.`;
          return cut ? unknown(sentence, [open.index]) : violated(sentence, [open.index], asked);
        },
      };
    },
  };
}

/** Violated if a `get` runs the query's SQL itself although the query was already submitted. */
export function returnedWithoutResult(): Claim {
  return firstBreach(RETURNED_WITHOUT_RESULT, 'A user got the result', () => {
    /** The stores that have not failed, by operation. */
    const submitted = new Map<string, TraceEvent>();
    const asked = new Map<string, TraceEvent>();
    const storeBefore = (began: TraceEvent) =>
      [...submitted.values()].find(
        (store) => getKey(store) === getKey(began) && store.index < began.index,
      );
    return {
      eventKinds: ['begin', 'end'],
      state: () => [
        projectMap(submitted, getKey),
        projectMap(asked, (began) => [getKey(began), storeBefore(began) !== undefined]),
      ],
      see(event) {
        const { kind, type, node, n, why, data } = event;
        const { value } = (data ?? {}) as { readonly value?: string };
        const id = `${node} ${n}`;
        if (kind === 'begin' && type === 'store') submitted.set(id, event);
        if (kind === 'end' && why !== 'ok') submitted.delete(id);
        if (kind === 'begin' && type === 'get') asked.set(id, event);
        const began = asked.get(id);
        if (kind !== 'end' || !began) return null;
        asked.delete(id);
        if (why !== 'ok') return null;
        const query = getKey(began);
        const store = storeBefore(began);
        if (value !== COMPUTED || !store) return 'fine';
        const action = `${getUserName(began)} computed ${query}`;
        const sentence = `${action}, although it had already been submitted.`;
        return violated(sentence, [store.index, began.index, event.index]);
      },
    };
  });
}

function getKey(begin: TraceEvent): string {
  return (begin.data as { readonly key: string }).key;
}

export function aResultIsThere(): Claim {
  const observer = statelessObserver(['executed'], (event) => {
    const request = readFact(event, 'executed')?.request;
    return request === undefined ? null : holds(`${request} was computed.`, 1, [event.index]);
  });
  return eventually(A_RESULT_IS_THERE, observer, 'No query’s result was committed.');
}

export function errorForAResult(): Claim {
  const observer = statelessObserver<EventCheck>(['end'], (event) => {
    const { kind, type, why, index, data } = event;
    if (kind !== 'end' || (type !== 'get' && type !== 'run')) return null;
    if (why !== 'fail') return type === 'get' && why === 'ok' ? 'fine' : null;
    const { error = '' } = data as { readonly error?: string };
    const name = nameError(error.replace(/\.$/, ''));
    return violated(`${getUserName(event)} got the error “${name}”.`, [index]);
  });
  return firstBreach(AN_ERROR_FOR_A_RESULT, 'A user got the result', observer);
}

export function anotherAsks(): Claim {
  const observer = (): Observer<Judgement | null> => {
    const asked = new Map<string, number>();
    return {
      eventKinds: ['begin'],
      state: () => toKeySet(asked),
      see(event) {
        if (event.kind !== 'begin' || event.type !== 'get') return null;
        asked.set(`${event.node}/${event.part}`, event.index);
        return asked.size < 2
          ? null
          : holds(`${getUserName(event)} asked for it too.`, 1, [...asked.values()]);
      },
    };
  };
  return eventually(ANOTHER_ASKS, observer, 'Fewer than two users asked for the result.');
}

/** @param operation the operation that submits a query */
export function isAccepted(operation = 'store'): Claim {
  const observer = statelessObserver(['end'], (event) => {
    if (event.kind !== 'end' || event.type !== operation || event.why !== 'ok') return null;
    return holds(`${getUserName(event)}’s query was accepted.`, 1, [event.index]);
  });
  return eventually(IS_ACCEPTED, observer, 'No submission was acknowledged.');
}

/** Adds up the durations of the queries, which may overlap. @param node the database */
export function databaseSeconds(node: string): Measure {
  return {
    ...DATABASE_SECONDS,
    gauge() {
      const running = new Map<number, number>();
      let total = 0;
      return {
        see(event) {
          if (event.node !== node) return;
          if (event.kind === 'begin') running.set(event.n, event.at);
          if (event.kind !== 'end' || isLeftOpen(event)) return;
          total += event.at - (running.get(event.n) ?? event.at);
          running.delete(event.n);
        },
        value(end) {
          if (running.size === 0) return total;
          const soFar = [...running.values()].reduce((sum, since) => sum + end.at - since, total);
          return describeUnfinished(soFar, end);
        },
      };
    },
  };
}
