/** Claims about threads that share a handle and increment one counter. */
import { count } from '../../base/numbers-in-words.ts';
import { holds, violated, type Claim, type Judgement } from '../../checkers/claim.ts';
import { byKey, keptUntil } from '../../checkers/kept.ts';
import { eventually, onOperationEnd } from '../../checkers/progress/eventually.ts';
import { isFact, valueOf, versionOf } from './claims.ts';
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
      const written = new Map<number, Written>();
      let writes = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          if (!isFact(event, 'committed')) return;
          writes++;
          const value = Number(valueOf(event));
          const version = versionOf(event);
          const last = written.get(version - 1) ?? { value: first, event: -1 };
          // A torn write may have stored the content without its version.
          const torn = written.get(version) ?? last;
          const sentence = `${value} was written when the counter held ${last.value}.`;
          const witness = [last.event, event.index].filter((index) => index >= 0);
          const isNext = value === last.value + 1 || value === torn.value + 1;
          if (!isNext) broken ??= violated(sentence, witness);
          written.set(version, { value, event: event.index });
        },
        state: () =>
          keptUntil(
            broken,
            byKey(written, ({ value }) => String(value)),
          ),
        verdict: () => broken ?? holds(`${count(writes, 'increment')}, none lost.`, writes),
      };
    },
  };
}

interface Written {
  readonly value: number;
  readonly event: number;
}

/** @param threads total number of threads in all processes */
export function everyThreadAddsOne(threads: number): Claim {
  const shown = () => {
    let added = 0;
    const look = onOperationEnd(({ name, outcome, ended }) => {
      if (name !== 'get' && outcome === 'ok') added++;
      return added < threads ? null : holds(`${count(added, 'thread')} added one.`, added, [ended]);
    })();
    return { ...look, state: () => [look.state(), added] };
  };
  return eventually(
    EVERY_THREAD_ADDS_ONE,
    shown,
    'Not every thread had an increment acknowledged.',
  );
}
