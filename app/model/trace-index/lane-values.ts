/**
 * Lane values: the stored values that a lesson shows on the lanes, and those that a violated claim
 * read. Each lasts from the step that set it to the step that replaced it. Computed once per run.
 */
import type { HeldValue, DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import { isObject } from '../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { CLASS, formatKey, isAtomic } from '../../../sim-core/conventions/packed.ts';
import type { TraceData } from '../../../sim-core/trace/columns.ts';
import { findValueIntervals, formatOwnValue } from '../../../sim-core/trace/value-intervals.ts';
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
   * Short form: `roadster`. If there are several values, it is '' or the one that has just changed,
   * with an ellipsis so that the others do not seem to be gone.
   */
  readonly brief: string;
  /**
   * Style index, in order of first appearance. Equal values have the same style on all lanes,
   * whatever their names. Null if the lane is coloured by term.
   */
  readonly look: number | null;
  /** The values that `text` lists. */
  readonly fields: readonly LaneField[];
  /** The state of a user's machine, which is the first of `fields`. */
  readonly state?: LaneField | undefined;
  /** What `step` changed, the rarest change first: `log = []`, `pod.version = 2`. */
  readonly changes: readonly Difference[];
}

export interface LaneField {
  readonly name: string;
  /** `car = roadster` */
  readonly text: string;
  /** The value without its name. */
  readonly value: string;
  /** The step that set this value. */
  readonly step: number;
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

/** Gives the lanes values that no settings describe, such as those of a live run's latest key. */
export function setLaneValues(traceIndex: TraceIndex, values: LaneValues): void {
  cache.set(traceIndex, new WeakMap([[NO_VALUES, values]]));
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
  const sources = listSources(trace.data, holds);
  const changes = sources.flatMap((source, order) => getChanges(trace.data, source, order));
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
  const toKey = ({ state, fields }: StepInterval): string =>
    state?.text ?? fields.map(({ value }) => value).join('\n');
  for (const key of stays.toSorted((a, b) => a.step - b.step).map(toKey)) {
    if (!styles.has(key)) styles.set(key, styles.size);
  }
  const lanesWithTerm = new Set(states.filter(({ term }) => term !== null).map(({ lane }) => lane));
  const end = (event: number): number => (event < 0 ? trace.ends : trace.at(event));
  const timed = stays.map((stay): ValueInterval => {
    const from = trace.at(stay.step);
    const until = end(stay.endStep);
    const look = lanesWithTerm.has(stay.lane) ? null : (styles.get(toKey(stay)) ?? 0);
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

interface ValueSource extends HeldValue {
  /** True if a violated claim read the value. It is then shown even if it is empty. */
  readonly isRead?: boolean;
}

/** Returns the lesson's values, and then the other values that a violated claim read. */
function listSources(data: TraceData, holds: readonly HeldValue[]): ValueSource[] {
  const sources = new Map<string, ValueSource>(
    holds.map((held, index) => {
      const isField = held.path.length === 1 && !held.fact && !held.nodes;
      return [isField ? `${held.part}/${held.path[0]}/${held.name}` : String(index), held];
    }),
  );
  const { claimReads = [], isStepwise } = data;
  // A claim about one field may stop at the first node. Its peers would seem to lack the value.
  const addsPeers = !isStepwise && new Set(claimReads.map(({ field }) => field)).size === 1;
  for (const { node, part, field, name } of claimReads) {
    // A machine's state has no field, and is always on its lane.
    if (field === '') continue;
    const key = `${part}/${field}/${name}`;
    const known = sources.get(key) ?? { name, part, path: [field], nodes: [] };
    const group = data.nodes.find((one) => one.name === node)?.group;
    const peers = data.nodes.filter((one) => one.group === group).map((one) => one.name);
    sources.set(key, {
      ...known,
      isRead: true,
      ...(known.nodes && { nodes: [...known.nodes, ...(addsPeers ? peers : [node])] }),
    });
  }
  return [...sources.values()];
}

/** A step at which one of a lane's values changes or disappears. */
interface Change extends LaneField {
  readonly lane: number;
  readonly part: string;
  /** Index of the value among the sources. */
  readonly order: number;
  readonly data: Json;
  readonly isState: boolean;
}

const NONE = { text: '', value: '', data: null } as const;

function getChanges(trace: TraceData, source: ValueSource, order: number): Change[] {
  const { name, part, isRead } = source;
  const named = name === '' ? 0 : `${name} = `.length;
  return findValueIntervals(trace, source, isRead).flatMap(({ lane, from, until, text, value }) => {
    const common = { lane, part, order, name, isState: source.path.length === 0 };
    const removal = until < 0 ? [] : [{ ...common, step: until, ...NONE }];
    return [{ ...common, step: from, text, value: text.slice(named), data: value }, ...removal];
  });
}

/** A difference between two successive values. Of a record, each field is one. */
interface Difference {
  readonly step: number;
  readonly name: string;
  readonly text: string;
}

/** Returns the differences that each step made, the rarest first, because those explain most. */
function listDifferences(changes: readonly Change[]): Map<number, Difference[]> {
  const previous = new Map<number, Json>();
  const present = changes.filter(({ text }) => text !== '');
  const all = present.flatMap(({ step, order, name, text, data }): Difference[] => {
    const before = previous.get(order);
    previous.set(order, data);
    if (
      name === '' ||
      !isObject(before) ||
      !isObject(data) ||
      isAtomic(data) ||
      before[CLASS] !== data[CLASS]
    ) {
      return [{ step, name, text }];
    }
    const inner = Object.entries(data)
      .map(([key, value]) => [key, formatOwnValue(value)] as const)
      .filter(([key, value]) => value !== formatOwnValue(before[key] ?? null))
      .map(([key, value]) => [`${name}.${formatKey(key)}`, value] as const)
      .map(([path, value]) => ({ step, name: path, text: `${path} = ${value}` }));
    return inner.length > 0 ? inner : [{ step, name, text }];
  });
  const counts = new Map<string, number>();
  for (const { name } of all) counts.set(name, (counts.get(name) ?? 0) + 1);
  const byStep = new Map<number, Difference[]>();
  for (const one of all.sort((a, b) => counts.get(a.name)! - counts.get(b.name)!)) {
    byStep.set(one.step, [...(byStep.get(one.step) ?? []), one]);
  }
  return byStep;
}

type StepInterval = Omit<ValueInterval, 'from' | 'until' | 'look'>;

/** Combines the values of one lane, and starts a new interval whenever one of them changes. */
function toIntervals(changes: readonly Change[]): StepInterval[] {
  const inOrder = [...changes].sort((a, b) => a.step - b.step || a.text.length - b.text.length);
  const now = new Map<number, Change>();
  const differences = listDifferences(inOrder);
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
    const first = present.find((one) => one.step === step);
    const state = present.find(({ isState }) => isState);
    const changed = first ? `${first.text}${first === state ? '' : ' · …'}` : '';
    const brief = present.length === 1 ? (present[0]?.value ?? '') : changed;
    const details = { fields: present, state, changes: differences.get(step) ?? [] };
    intervals.push({ lane, strand: null, step, endStep, text, brief, ...details });
  });
  return intervals;
}
