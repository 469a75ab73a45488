/** Liveness claims: something must happen at some point in the run, or by its end. */
import { formatList } from '../../base/text/format.ts';
import type { NodeId } from '../../base/names.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type RunEnd,
} from '../claims/claim.ts';
import { findStateMethod } from '../claims/state-method.ts';
import {
  createHistoryRecorder,
  HISTORY_EVENTS,
  type HistoryOperation,
} from '../histories/history.ts';
import { serializeState, toKeySet, type MonitorState } from '../claims/monitor-state.ts';
import {
  startObserver,
  getObserverMemory,
  type Observer,
  type ObserverFactory,
} from '../claims/observer.ts';
import { toWitness } from '../claims/stated.ts';

/**
 * @param test creates the observer for one run, whose first judgement is final
 * @param otherwise the verdict's sentence if the observer gives no judgement
 */
export function eventually(
  info: ClaimInfo,
  test: ObserverFactory<Judgement | null>,
  otherwise: string,
): Claim {
  return {
    ...info,
    ...getObserverMemory(test),
    monitor() {
      let found: Judgement | null = null;
      const observer = startObserver(test, () => found);
      return {
        ...observer,
        see(event) {
          found ??= observer.see(event);
        },
        verdict: (run) => found ?? judgeMissingEvent(otherwise, run),
      };
    },
  };
}

/** Creates an observer that checks each operation separately when it ends. */
export function onOperationEnd<Result>(
  test: (ended: HistoryOperation) => Result | null,
): () => Observer<Result | null> {
  return () => {
    const history = createHistoryRecorder();
    return {
      eventKinds: ['begin', 'end'],
      state: () => history,
      see(event) {
        const ended = history.see(event);
        return ended === null ? null : test(ended);
      },
    };
  };
}

/** A test that is applied to each operation of a run when it ends. */
export interface OperationTest {
  /** True if the operation satisfies the claim for its client. */
  shows(ended: HistoryOperation): boolean;
  /** Returns the state that the test needs. Omitted if the test is stateless. */
  state?(): MonitorState;
  fine(): string;
  /** @param clientNames the clients with no passing operation, such as "A and B" */
  otherwise(clientNames: string): string;
}

/**
 * Claims that every client has an operation that passes the test. The witness is each client's last
 * passing operation.
 */
export function eachEventually(
  info: ClaimInfo,
  clients: readonly NodeId[],
  test: () => OperationTest,
): Claim {
  return {
    ...info,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const observer = test();
      const history = createHistoryRecorder();
      const done = new Map<NodeId, number>();
      const timedOut = new Set<NodeId>();
      const down = new Set<NodeId>();
      return {
        eventKinds: [...HISTORY_EVENTS, 'crash', 'restart'],
        see(event) {
          if (event.kind === 'crash') down.add(event.node);
          if (event.kind === 'restart') down.delete(event.node);
          const ended = history.see(event);
          if (ended && observer.shows(ended)) done.set(ended.node, event.index);
          if (ended?.error === 'timeout') timedOut.add(ended.node);
        },
        state: () =>
          clients.every((client) => done.has(client))
            ? 'holds'
            : serializeState([history, toKeySet(done), findStateMethod(observer)?.()]),
        verdict(run) {
          const witness = toWitness(done.values());
          const others = clients.filter((client) => !done.has(client));
          if (others.length === 0) return holds(observer.fine(), clients.length, witness);
          // A reply may still have arrived after its timeout.
          const ending = others.some((client) => timedOut.has(client)) ? ' in time.' : '.';
          const sentence = observer.otherwise(formatList(others)).replace(/\.$/, ending);
          const crashed = others.filter((client) => down.has(client));
          const cause = crashed.length > 0 ? ` ${formatList(crashed)} crashed.` : '';
          return judgeMissingEvent(`${sentence}${cause}`, run, { witness, subjects: others });
        },
      };
    },
  };
}

/**
 * Judges a required event that did not happen: violated, or unknown if the run was truncated. The
 * witness shows any partial progress, and defaults to the last event of the run.
 */
export function judgeMissingEvent(
  sentence: string,
  { cut, events }: RunEnd,
  {
    witness = [],
    premises = 1,
    subjects,
  }: Partial<Pick<Judgement, 'witness' | 'premises' | 'subjects'>> = {},
): Judgement {
  const seen = witness.length > 0 || events === 0 ? witness : [events - 1];
  if (cut) return unknown(sentence, seen);
  return { ...violated(sentence, seen, Math.max(1, premises)), ...(subjects && { subjects }) };
}
