/** Claims about threads that share a handle and increment one counter. */
import { count } from '../../base/format.ts';
import { holds, violated, type Claim, type Judgement } from '../../checkers/claim.ts';
import { projectMap, stateUntilDecided } from '../../checkers/monitor-state.ts';
import { eventually, onOperationEnd } from '../../checkers/progress/eventually.ts';
import { isFact, getValue, getVersion } from './claims.ts';
import { EVERY_THREAD_ADDS_ONE, INCREMENT_LOST } from './thread-claim-words.ts';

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
    monitor() {
      /** By version. */
      const written = new Map<number, CounterWrite>();
      let writes = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          if (!isFact(event, 'committed')) return;
          writes++;
          const value = Number(getValue(event));
          const version = getVersion(event);
          const last = written.get(version - 1) ?? { value: first, event: -1 };
          // A torn write may have stored the content without its version.
          const torn = written.get(version) ?? last;
          const sentence = `${value} was written when the counter held ${last.value}.`;
          const witness = [last.event, event.index].filter((index) => index >= 0);
          const isNext = value === last.value + 1 || value === torn.value + 1;
          if (!isNext) violation ??= violated(sentence, witness);
          written.set(version, { value, event: event.index });
        },
        state: () =>
          stateUntilDecided(
            violation,
            projectMap(written, ({ value }) => String(value)),
          ),
        verdict: () => violation ?? holds(`${count(writes, 'increment')}, none lost.`, writes),
      };
    },
  };
}

interface CounterWrite {
  readonly value: number;
  readonly event: number;
}

/** @param threads total number of threads in all processes */
export function everyThreadAddsOne(threads: number): Claim {
  const evidence = () => {
    let added = 0;
    const observer = onOperationEnd(({ name, outcome, ended }) => {
      if (name !== 'get' && outcome === 'ok') added++;
      return added < threads ? null : holds(`${count(added, 'thread')} added one.`, added, [ended]);
    })();
    return { ...observer, state: () => [observer.state(), added] };
  };
  return eventually(
    EVERY_THREAD_ADDS_ONE,
    evidence,
    'Not every thread had an increment acknowledged.',
  );
}
