/**
 * Claims about two related entries. Readers record which pairs they accept and which they discard.
 * Each round writes the same value to both halves, and every round uses a different value.
 */
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { createHistoryRecorder } from '../../../../sim-core/checkers/histories/history.ts';
import {
  serializeState,
  stateUntilDecided,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { statelessObserver } from '../../../../sim-core/checkers/claims/observer.ts';
import { eventCount, type Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import {
  eventually,
  judgeMissingEvent,
} from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  MISMATCH_NOTICED,
  READER_GETS_A_PAIR,
  READINGS,
  TORN_PAIR_ACCEPTED,
} from './words/pair-claim-words.ts';
import type { Pair } from '../programs/pairs.ts';
import { THE_PAIR } from '../programs/read-pair.ts';

export function tornPairAccepted(): Claim {
  return {
    ...TORN_PAIR_ACCEPTED,
    memory: { eventKinds: ['believes'] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      /** The event at which each client last read each value. */
      const read = new Map<string, number>();
      let pairs = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const get = history.see(event);
          if (get) read.set(`${get.node} ${String(get.value)}`, event.index);
          const pair = getAcceptedPair(event);
          if (!pair) return;
          pairs++;
          const [car, motorbike] = pair;
          if (car === motorbike) return;
          const halves = pair.flatMap((half) => read.get(`${event.node} ${half}`) ?? []);
          const sentence = `${event.node} accepted a ${car} and a ${motorbike} as a pair.`;
          violation = keepFirst(
            violation,
            violated(sentence, toWitness([...halves, event.index])),
            onBreach,
          );
        },
        state: () => stateUntilDecided(violation, null),
        verdict() {
          if (violation) return { ...violation, premises: pairs };
          const sentence = `${count(pairs, 'pair')} accepted, none torn.`;
          return holds(pairs === 0 ? 'No client accepted a pair.' : sentence, pairs);
        },
      };
    },
  };
}

export function mismatchNoticed(): Claim {
  const evidence = statelessObserver(['noticed'], (event) => {
    if (!isDiscarded(event)) return null;
    return holds(`${event.node} saw a possible mismatch and read again.`, 1, [event.index]);
  });
  return eventually(MISMATCH_NOTICED, evidence, 'No reader discarded a read.');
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
          if (getAcceptedPair(event)) taken.set(event.node, event.index);
        },
        state: () => serializeState(toKeySet(taken)),
        verdict(run) {
          const witness = toWitness(taken.values());
          const others = readers.filter((reader) => !taken.has(reader));
          if (others.length === 0) return holds('Every reader got a pair.', taken.size, witness);
          return judgeMissingEvent(`${formatList(others)} never accepted a pair.`, run, {
            witness,
          });
        },
      };
    },
  };
}

/** Counts the reads of the pair, whether accepted or discarded. */
export function readings(): Measure {
  return eventCount(READINGS, (event) => getAcceptedPair(event) !== null || isDiscarded(event));
}

function isDiscarded(event: TraceEvent): boolean {
  return readFact(event, 'noticed')?.about === THE_PAIR;
}

function getAcceptedPair(event: TraceEvent): Pair | null {
  const believes = readFact(event, 'believes');
  return believes?.about === THE_PAIR ? (believes.value as unknown as Pair) : null;
}
