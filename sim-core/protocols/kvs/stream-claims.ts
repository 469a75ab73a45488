/**
 * Claims about a key used as a stream of values. A writer reports a `believes` fact when its value
 * is acknowledged, and the watcher reports one for each notification.
 */
import { count } from '../../base/numbers-in-words.ts';
import {
  holds,
  type Claim,
  type ClaimWords,
  type Judgement,
  type RunEnd,
} from '../../checkers/claim.ts';
import { asData, inAnyOrder } from '../../checkers/kept.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import { gatherLostWrites, lostWords, WRITES } from './lost-writes.ts';
import { HISTORY_INFERRED, LATEST_KNOWN, VALUE_NEVER_SEEN } from './stream-claim-words.ts';

export interface Stream {
  readonly key: string;
  readonly watcher: string;
}

interface Told {
  readonly value: string;
  readonly event: number;
}

interface Values {
  readonly written: readonly Told[];
  readonly seen: readonly Told[];
  /** Last line of the key's committed value. */
  readonly latest: Told | null;
  /** True if rank 0 has lost the value. */
  readonly isLost: boolean;
}

/** Two equal values are two events and need two notifications. */
export function valueNeverSeen(stream: Stream): Claim {
  return onMissing(VALUE_NEVER_SEEN, stream, {
    sentence: (left, values) => missedWords(stream.watcher, left, values),
    missing({ written, seen }) {
      const left = seen.map(({ value }) => value);
      return written.filter(({ value }) => {
        const place = left.indexOf(value);
        if (place >= 0) left.splice(place, 1);
        return place < 0;
      });
    },
  });
}

/** Describes the missed values. The watcher may have seen a repeated value only once. */
function missedWords(watcher: string, left: readonly Told[], { written, seen }: Values): string {
  const isHeard = ({ value }: Told) => seen.some((one) => one.value === value);
  const never = left.filter((one) => !isHeard(one));
  const [first] = left;
  if (never.length > 0 || !first) return `${watcher} never saw ${namesOf(never)}.`;
  const times = (all: readonly Told[]) =>
    count(all.filter(({ value }) => value === first.value).length, 'time');
  return `${first.value} was written ${times(written)}, but ${watcher} saw it ${times(seen)}.`;
}

function namesOf(values: readonly Told[]): string {
  return values.map(({ value }) => value).join(' or ');
}

/** @param goesByOne true if the watcher can infer a 4 between 3 and 5 */
export function historyInferred(stream: Stream, goesByOne: boolean): Claim {
  return onMissing(HISTORY_INFERRED, stream, {
    sentence: (left) =>
      `${stream.watcher} cannot infer whether the value was ever ${namesOf(left)}.`,
    missing({ written, seen }) {
      const most = seen.reduce((highest, { value }) => Math.max(highest, Number(value)), 0);
      return written.filter(
        ({ value }) =>
          !seen.some((one) => one.value === value) && !(goesByOne && Number(value) <= most),
      );
    },
  });
}

interface Missing {
  missing(values: Values): readonly Told[];
  sentence(left: readonly Told[], values: Values): string;
}

function onMissing(words: ClaimWords, stream: Stream, { missing, sentence }: Missing): Claim {
  return onStream(words, stream, (values, run) => {
    const premises = values.written.length;
    const left = missing(values);
    if (left.length === 0) {
      return holds(`${count(premises, 'value')}, none missed.`, premises);
    }
    const witness = inOrder(left.map(({ event }) => event));
    return notYet(sentence(left, values), run, { witness, premises });
  });
}

export function latestKnown(stream: Stream): Claim {
  return onStream(LATEST_KNOWN, stream, ({ seen, latest, isLost }, run) => {
    if (isLost) return holds(lostWords(stream.key), 0);
    const last = seen.at(-1);
    if (latest && last?.value === latest.value) {
      const witness = inOrder([latest.event, last.event]);
      return holds(`${stream.watcher} knows that the latest value is ${latest.value}.`, 1, witness);
    }
    return notYet(`${stream.watcher} does not know the latest value.`, run, { premises: 1 });
  });
}

function onStream(
  words: ClaimWords,
  { key, watcher }: Stream,
  verdict: (values: Values, run: RunEnd) => Judgement,
): Claim {
  return {
    ...words,
    memory: { eventKinds: [...WRITES, 'believes'], isAboutTheEnd: true },
    monitor() {
      const [written, heard]: [Told[], Told[]] = [[], []];
      let latest: Told | null = null;
      const lost = gatherLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          const committed = stated(event, 'committed');
          if (committed?.key === key) {
            const lines = String(committed.value).trim().split('\n');
            latest = { value: lines.at(-1) ?? '', event: event.index };
          }
          const belief = stated(event, 'believes');
          if (belief?.about !== key) return;
          const told = { value: String(belief.value), event: event.index };
          (event.node === watcher ? heard : written).push(told);
        },
        state: () => {
          const values = [written, heard].map((all) => inAnyOrder(all.map(({ value }) => value)));
          return asData([values, heard.at(-1)?.value, latest?.value, lost]);
        },
        verdict: (run) =>
          verdict({ written, seen: heard, latest, isLost: lost.key() !== null }, run),
      };
    },
  };
}
