/**
 * Claims about two related entries. Readers record which pairs they accept and which they discard.
 * Each round writes the same value to both halves, and every round uses a different value.
 */
import { holds, violated, type Claim, type Judgement } from '../../checkers/claim.ts';
import { gatherHistory } from '../../checkers/history.ts';
import { asData, keptUntil, keysOf } from '../../checkers/kept.ts';
import { atEach } from '../../checkers/look.ts';
import { howMany, type Measure } from '../../checkers/measure.ts';
import { eventually, notYet } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import { count } from '../../base/numbers-in-words.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  MISMATCH_NOTICED,
  READER_GETS_A_PAIR,
  READINGS,
  TORN_PAIR_ACCEPTED,
} from './pair-claim-words.ts';
import type { Pair } from './programs/pairs.ts';
import { THE_PAIR } from './programs/read-pair.ts';

export function tornPairAccepted(): Claim {
  return {
    ...TORN_PAIR_ACCEPTED,
    memory: { eventKinds: ['believes'] },
    monitor() {
      const history = gatherHistory();
      /** The event at which each client last read each value. */
      const read = new Map<string, number>();
      let pairs = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const get = history.see(event);
          if (get) read.set(`${get.node} ${String(get.value)}`, event.index);
          const pair = pairTaken(event);
          if (!pair) return;
          pairs++;
          const [car, motorbike] = pair;
          if (car === motorbike) return;
          const halves = pair.flatMap((half) => read.get(`${event.node} ${half}`) ?? []);
          const sentence = `${event.node} accepted a ${car} and a ${motorbike} as a pair.`;
          broken ??= violated(sentence, inOrder([...halves, event.index]));
        },
        state: () => keptUntil(broken, null),
        verdict() {
          if (broken) return { ...broken, premises: pairs };
          const sentence = `${count(pairs, 'pair')} accepted, none torn.`;
          return holds(pairs === 0 ? 'No client accepted a pair.' : sentence, pairs);
        },
      };
    },
  };
}

export function mismatchNoticed(): Claim {
  const shown = atEach(['noticed'], (event) => {
    if (!isDoubted(event)) return null;
    return holds(`${event.node} saw a possible mismatch and read again.`, 1, [event.index]);
  });
  return eventually(MISMATCH_NOTICED, shown, 'Every reader accepted its first read.');
}

/** @param readers the clients that must accept a pair */
export function readerGetsAPair(readers: readonly string[]): Claim {
  return {
    ...READER_GETS_A_PAIR,
    memory: { eventKinds: ['believes'] },
    monitor() {
      const taken = new Map<string, number>();
      return {
        see(event) {
          if (pairTaken(event)) taken.set(event.node, event.index);
        },
        state: () => asData(keysOf(taken)),
        verdict(run) {
          const witness = inOrder(taken.values());
          const others = readers.filter((reader) => !taken.has(reader));
          if (others.length === 0) return holds('Every reader got a pair.', taken.size, witness);
          return notYet(`${others.join(' and ')} never got a pair.`, run, { witness });
        },
      };
    },
  };
}

/** Counts discarded reads too. */
export function readings(): Measure {
  return howMany(READINGS, (event) => pairTaken(event) !== null || isDoubted(event));
}

function isDoubted(event: TraceEvent): boolean {
  return stated(event, 'noticed')?.about === THE_PAIR;
}

function pairTaken(event: TraceEvent): Pair | null {
  const believes = stated(event, 'believes');
  return believes?.about === THE_PAIR ? (believes.value as unknown as Pair) : null;
}
