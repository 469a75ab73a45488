/** Claims about threads that share a handle and increment one counter. */
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import { sum } from '../../../../sim-core/base/lists.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { createHistoryRecorder } from '../../../../sim-core/checkers/histories/history.ts';
import {
  projectMap,
  stateUntilDecided,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { getSession } from './authors.ts';
import { isFact, getValue, getVersion } from './claims.ts';
import { EVERY_THREAD_ADDS_ONE, INCREMENT_LOST } from './words/thread-claim-words.ts';

/**
 * Checks in the store's facts that each write is one more than the previous write, meaning the one
 * with the previous version. A write that a crash lost before it reached the disk does not count,
 * and its version is used again.
 * @param first the counter's initial value
 */
export function incrementLost(first: number): Claim {
  return {
    ...INCREMENT_LOST,
    memory: { eventKinds: ['committed'] },
    monitor(onBreach) {
      /** By version. */
      const written = new Map<number, CounterWrite>();
      let writes = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          if (!isFact(event, 'committed')) return;
          const value = Number(getValue(event));
          const version = getVersion(event);
          const last = written.get(version - 1) ?? { value: first, event: -1, request: '' };
          const { request } = event;
          const isDuplicate = request === last.request && value === last.value;
          if (!isDuplicate) writes++;
          // A torn write may have stored the content without its version.
          const torn = written.get(version) ?? last;
          const sentence = `${value} was written when the counter held ${last.value}.`;
          const witness = [last.event, event.index].filter((index) => index >= 0);
          const isNext = value === last.value + 1 || value === torn.value + 1;
          if (!isNext && !isDuplicate)
            violation = keepFirst(violation, violated(sentence, witness), onBreach);
          written.set(version, { value, event: event.index, request });
        },
        state: () =>
          stateUntilDecided(
            violation,
            projectMap(written, ({ value, request }) => `${value} ${request}`),
          ),
        verdict: () => violation ?? holds(`${count(writes, 'increment')}, none lost.`, writes),
      };
    },
  };
}

interface CounterWrite {
  readonly value: number;
  readonly event: number;
  readonly request: string;
}

/**
 * @param threads the number of threads in all processes
 * @param processes the nodes among which the threads are divided equally
 */
export function everyThreadAddsOne(threads: number, processes: readonly string[] = []): Claim {
  return {
    ...EVERY_THREAD_ADDS_ONE,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const history = createHistoryRecorder();
      /** The increments of each process. After a restart, the same threads count again. */
      const counts = new Map<string, { session: string; increments: number }>();
      const isBehind = (node: string) =>
        (counts.get(node)?.increments ?? 0) * processes.length < threads;
      let found: Judgement | null = null;
      return {
        see(event) {
          const call = history.see(event);
          if (call?.outcome !== 'ok' || call.name === 'get') return;
          const session = getSession(call);
          const last = counts.get(call.node);
          const increments = last?.session === session ? last.increments + 1 : 1;
          counts.set(call.node, { session, increments });
          const added = sum([...counts.values()].map((one) => one.increments));
          if (added >= threads)
            found ??= holds(`${count(added, 'thread')} added one.`, added, [call.ended]);
        },
        state: () => stateUntilDecided(found, [history, counts]),
        verdict(run) {
          const subjects = processes.filter(isBehind);
          const where = subjects.length > 0 ? ` of ${formatList(subjects)}` : '';
          const sentence = `Not every thread${where} had an increment acknowledged.`;
          return found ?? judgeMissingEvent(sentence, run, subjects.length > 0 ? { subjects } : {});
        },
      };
    },
  };
}
