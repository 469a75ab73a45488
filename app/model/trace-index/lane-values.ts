/**
 * Lane values: the stored values that a lesson shows on the lanes. Each lasts from the step that
 * set it to the step that replaced it. Computed once per run.
 */
import type { HeldValue, DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import { findValueIntervals } from '../../../sim-core/trace/value-intervals.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { indexIntervals, type Intervals } from '../axis/intervals.ts';
import { isShown } from '../axis/steps.ts';
import { findStrand, getStrands } from './strands.ts';
import type { TraceIndex } from './trace-index.ts';

export interface LaneValues {
  readonly stays: readonly ValueInterval[];
  readonly intervals: Intervals;
  /** Lanes that have a value at any time. */
  readonly lanes: ReadonlySet<number>;
}

export interface ValueInterval {
  readonly lane: number;
  /** The strand, or null for the whole node. */
  readonly strand: string | null;
  /** In microseconds. */
  readonly from: number;
  readonly until: number;
  /** The step that set the value. */
  readonly step: number;
  /** The step that replaced the value, or -1. */
  readonly endStep: number;
  /** `car = roadster`. Lists all values if there are several. */
  readonly text: string;
  /**
   * Short form: `roadster`. If there are several values, only the one that has just changed, or ''.
   */
  readonly brief: string;
  /**
   * Style index, in order of first appearance. Equal values have the same style on all lanes. Null
   * if the lane is coloured by term.
   */
  readonly look: number | null;
}

const cache = new WeakMap<TraceIndex, WeakMap<readonly HeldValue[], LaneValues>>();

const NO_VALUES: readonly HeldValue[] = [];

export function getLaneValues(traceIndex: TraceIndex, settings: DiagramOptions | null): LaneValues {
  const { holds = NO_VALUES } = settings ?? {};
  const runCache = memoize(
    cache,
    traceIndex,
    () => new WeakMap<readonly HeldValue[], LaneValues>(),
  );
  return memoize(runCache, holds, () => computeLaneValues(traceIndex, holds));
}

/** Returns a suffix for the event's description, such as `; now car = sedan`, or ''. */
export function describeValueChange(
  traceIndex: TraceIndex,
  settings: DiagramOptions | null,
  event: number,
): string {
  const values = getLaneValues(traceIndex, settings);
  const words = memoize(textCache, values, () => {
    const whole = values.stays.filter(({ strand }) => strand === null);
    return new Map(whole.map(({ step, text }) => [findVisibleCause(traceIndex.trace, step), text]));
  }).get(event);
  return words === undefined ? '' : `; now ${words}`;
}

const textCache = new WeakMap<LaneValues, ReadonlyMap<number, string>>();

/** Returns the input that caused a step. Unlike the step, the input has a mark and a table row. */
function findVisibleCause(trace: Trace, step: number): number {
  let event = step;
  while (event >= 0 && !isShown(trace.kind(event), false)) event = trace.cause(event);
  return event < 0 ? step : event;
}

function computeLaneValues({ trace, states }: TraceIndex, holds: readonly HeldValue[]): LaneValues {
  const changes = holds.flatMap((source, order) => getChanges(trace.data, source, order));
  const stays = trace.nodes.flatMap((node, lane): StepInterval[] => {
    const laneChanges = changes.filter((change) => change.lane === lane);
    const strands = getStrands(node).flatMap((strand) =>
      toIntervals(laneChanges.filter(({ part }) => findStrand(node, part) === strand)).map(
        (interval) => {
          return { ...interval, strand };
        },
      ),
    );
    return [...toIntervals(laneChanges), ...strands];
  });
  const styles = new Map<string, number>();
  for (const { text } of [...stays].sort((a, b) => a.step - b.step)) {
    if (!styles.has(text)) styles.set(text, styles.size);
  }
  const lanesWithTerm = new Set(states.filter(({ term }) => term !== null).map(({ lane }) => lane));
  const end = (event: number): number => (event < 0 ? trace.ends : trace.at(event));
  const timed = stays.map((stay): ValueInterval => {
    const [from, until] = [trace.at(stay.step), end(stay.endStep)];
    const look = lanesWithTerm.has(stay.lane) ? null : (styles.get(stay.text) ?? 0);
    // A small number without its name would be mistaken for a term, an index or a step.
    const brief = /^\d\d?$/.test(stay.brief) ? stay.text.replace(' = ', '=') : stay.brief;
    return { ...stay, from, until, look, brief };
  });
  return {
    stays: timed,
    intervals: indexIntervals(
      Float64Array.from(timed, ({ from }) => from),
      Float64Array.from(timed, ({ until }) => until),
    ),
    lanes: new Set(timed.map(({ lane }) => lane)),
  };
}

/** A step at which one of a lane's values changes or disappears. */
interface Change {
  readonly lane: number;
  readonly part: string;
  readonly step: number;
  /** Index of the value in the lesson's list. */
  readonly order: number;
  readonly text: string;
  /** The value without its name. */
  readonly value: string;
}

const NONE = { text: '', value: '' } as const;

function getChanges(data: TraceIndex['trace']['data'], source: HeldValue, order: number): Change[] {
  const { name, part } = source;
  const named = name === '' ? 0 : `${name} = `.length;
  return findValueIntervals(data, source).flatMap(({ lane, from, until, text }) => {
    const value = text.slice(named);
    const removal = until < 0 ? [] : [{ lane, part, order, step: until, ...NONE }];
    return [{ lane, part, order, step: from, text, value }, ...removal];
  });
}

type StepInterval = Omit<ValueInterval, 'from' | 'until' | 'look'>;

/** Combines the values of one lane, and starts a new interval whenever one of them changes. */
function toIntervals(changes: readonly Change[]): StepInterval[] {
  const inOrder = [...changes].sort((a, b) => a.step - b.step || a.text.length - b.text.length);
  const now = new Map<number, Change>();
  const intervals: StepInterval[] = [];
  inOrder.forEach((change, source) => {
    const { lane, step } = change;
    now.set(change.order, change);
    const endStep = inOrder[source + 1]?.step ?? -1;
    if (endStep === step) return;
    const present = [...now.values()].filter(({ text }) => text !== '');
    if (present.length === 0) return;
    const text = present
      .sort((a, b) => a.order - b.order)
      .map((one) => one.text)
      .join(' · ');
    // With several values, the short form keeps the name to tell them apart.
    const changed = present.find((one) => one.step === step)?.text ?? '';
    const brief = present.length === 1 ? (present[0]?.value ?? '') : changed;
    intervals.push({ lane, strand: null, step, endStep, text, brief });
  });
  return intervals;
}
