/**
 * Claims about a key used as a stream of values. A writer reports a `believes` fact when its value
 * is acknowledged, and the watcher reports one for each notification.
 */
import { count, formatAlternatives } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type RunEnd,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { serializeState, countValues } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { trackLostWrites, describeLostWrite, WRITE_EVENTS } from './lost-writes.ts';
import { HISTORY_INFERRED, LATEST_KNOWN, VALUE_NEVER_SEEN } from './words/stream-claim-words.ts';

export interface Stream {
  readonly key: string;
  readonly watcher: string;
}

interface ValueReport {
  readonly value: string;
  readonly event: number;
}

interface Values {
  readonly written: readonly ValueReport[];
  readonly seen: readonly ValueReport[];
  /** Last line of the key's committed value. */
  readonly latest: ValueReport | null;
  /** True if rank 0 has lost the value. */
  readonly isLost: boolean;
}

/**
 * Violated if the watcher never sees a written value. A value that is written twice needs two
 * notifications.
 */
export function valueNeverSeen(stream: Stream): Claim {
  return onMissing(VALUE_NEVER_SEEN, stream, {
    fate: 'seen',
    sentence: (left, values) => describeMissed(stream.watcher, left, values),
    missing({ written, seen }) {
      const left = seen.map(({ value }) => value);
      return written.filter(({ value }) => {
        const index = left.indexOf(value);
        if (index >= 0) left.splice(index, 1);
        return index < 0;
      });
    },
  });
}

/** Describes the missed values. The watcher may have seen a repeated value only once. */
function describeMissed(
  watcher: string,
  left: readonly ValueReport[],
  { written, seen }: Values,
): string {
  const isSeen = ({ value }: ValueReport) => seen.some((report) => report.value === value);
  const neverSeen = left.filter((report) => !isSeen(report));
  const [first] = left;
  if (neverSeen.length > 0 || !first) return `${watcher} never saw ${listValues(neverSeen)}.`;
  const times = (reports: readonly ValueReport[]) =>
    count(reports.filter(({ value }) => value === first.value).length, 'time');
  return `${first.value} was written ${times(written)}, but ${watcher} saw it ${times(seen)}.`;
}

function listValues(values: readonly ValueReport[]): string {
  return formatAlternatives([...new Set(values.map(({ value }) => String(value)))]);
}

/** @param incrementsByOne true if the watcher can infer a 4 between 3 and 5 */
export function historyInferred(stream: Stream, incrementsByOne: boolean): Claim {
  return onMissing(HISTORY_INFERRED, stream, {
    fate: 'seen or inferred',
    sentence: (left) =>
      `${stream.watcher} cannot infer whether the value was ever ${listValues(left)}.`,
    missing({ written, seen }) {
      const max = seen.reduce((highest, { value }) => Math.max(highest, Number(value)), 0);
      return written.filter(
        ({ value }) =>
          !seen.some((report) => report.value === value) &&
          !(incrementsByOne && Number(value) <= max),
      );
    },
  });
}

interface MissingCheck {
  /** Describes a value that is not missing. */
  readonly fate: string;
  missing(values: Values): readonly ValueReport[];
  sentence(left: readonly ValueReport[], values: Values): string;
}

function onMissing(
  info: ClaimInfo,
  stream: Stream,
  { fate, missing, sentence }: MissingCheck,
): Claim {
  return onStream(info, stream, (values, run) => {
    const premises = values.written.length;
    const left = missing(values);
    if (left.length === 0) {
      return holds(`${count(premises, 'acknowledged value')}, each ${fate}.`, premises);
    }
    const witness = toWitness(left.map(({ event }) => event));
    return judgeMissingEvent(sentence(left, values), run, { witness, premises });
  });
}

export function latestKnown(stream: Stream): Claim {
  return onStream(LATEST_KNOWN, stream, ({ seen, latest, isLost }, run) => {
    if (isLost) return holds(describeLostWrite(stream.key), 0);
    if (!latest) return holds(`No write of ${stream.key} was committed.`, 0);
    const last = seen.at(-1);
    if (last?.value === latest.value) {
      const witness = toWitness([latest.event, last.event]);
      return holds(`${stream.watcher} knows that the latest value is ${latest.value}.`, 1, witness);
    }
    return judgeMissingEvent(`${stream.watcher} does not know the latest value.`, run, {
      premises: 1,
    });
  });
}

function onStream(
  info: ClaimInfo,
  { key, watcher }: Stream,
  verdict: (values: Values, run: RunEnd) => Judgement,
): Claim {
  return {
    ...info,
    memory: { eventKinds: [...WRITE_EVENTS, 'believes'], isAboutTheEnd: true },
    monitor() {
      const written: ValueReport[] = [];
      const seen: ValueReport[] = [];
      let latest: ValueReport | null = null;
      const lost = trackLostWrites([key]);
      return {
        see(event) {
          lost.see(event);
          const committed = readFact(event, 'committed');
          if (committed?.key === key) {
            const lines = String(committed.value).trim().split('\n');
            latest = { value: lines.at(-1) ?? '', event: event.index };
          }
          const belief = readFact(event, 'believes');
          if (belief?.about !== key) return;
          const report = { value: String(belief.value), event: event.index };
          (event.node === watcher ? seen : written).push(report);
        },
        state: () => {
          const values = [written, seen].map((reports) =>
            countValues(reports.map(({ value }) => value)),
          );
          return serializeState([values, seen.at(-1)?.value, latest?.value, lost]);
        },
        verdict: (run) => verdict({ written, seen, latest, isLost: lost.key() !== null }, run),
      };
    },
  };
}
