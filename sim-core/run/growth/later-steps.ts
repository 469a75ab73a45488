/**
 * Steps that a node would take much later, if its trends went on. One step far ahead passes any
 * test such as `n >= limit`. A test for equality needs the exact value, so other steps aim at the
 * numbers in the code and in the node's data.
 */
import { getFields, type Fields } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import { readState, withContext, type Input } from '../../kernel/stepper.ts';
import { toData, type NodeHistory, type SampledStep } from './node-history.ts';
import { extrapolate, listNumbers, listSizes, replace } from './trends.ts';

/** What a protocol's text says about the limits that it may test. */
export interface CodeLimits {
  /** The likeliest first. */
  readonly numbers: readonly number[];
  /** True if it has a loop without a guard, which a huge counter could keep busy for years. */
  readonly mayHang: boolean;
  /** False if nothing can depend on the size of a collection in a field with this name. */
  mayReadSize(field: string): boolean;
  /**
   * True if it tests a counter for equality with a value that no later step can aim at.
   * @param fields the names of all numbers in the node's data, including the counters
   */
  hasComputedLimit(counters: ReadonlySet<string>, fields: ReadonlySet<string>): boolean;
}

export interface LaterStep {
  /** True if it does what no sampled step has done. */
  readonly isNew: boolean;
  /** In ordinary steps. */
  readonly cost: number;
}

type Outcome = 'new' | 'routine' | 'error';

/** No number is shifted by more than this, so that it stays exact. */
const FAR = Number.MAX_SAFE_INTEGER / 2;

/** An exact value is tried within this many steps of the run. Code may allocate that much. */
const NEAR = 100_000_000;

/** The longest journal that a script replays, and the entries that cost as much as one step. */
const JOURNAL = { entries: 10_000, perStep: 50 };

/** Returns one queue of steps for each kind of step and each value that grows. */
export function listLaterSteps(
  history: NodeHistory,
  readLimits: () => CodeLimits,
): Iterable<LaterStep>[] {
  return history.kinds.flatMap((samples) => [
    ...(history.trends.size > 0 ? [listLaterNumbers(history, samples, readLimits)] : []),
    ...history.journals.map((path) => listLaterRounds(history, samples, path, readLimits)),
  ]);
}

/** Repeats a sampled step with other data. */
function takeStep(history: NodeHistory, sample: SampledStep, data: Json): Outcome {
  const { stepper, machine, state } = sample;
  const { context = null, input = null } = getFields(data);
  const { $ghost } = readState(state).context;
  const later = withContext(state, { ...getFields(context), $ghost: $ghost ?? null });
  // Only the numbers of the sample's input have changed.
  const result = stepper.step(machine, later, Object.values(getFields(input))[0] as Input);
  if (result.effects.some(({ type }) => type === 'exit')) return 'error';
  return history.isNew(result) ? 'new' : 'routine';
}

function* listLaterNumbers(
  history: NodeHistory,
  samples: readonly SampledStep[],
  readLimits: () => CodeLimits,
): Generator<LaterStep> {
  const sample = samples.at(-1);
  if (!sample) return;
  const data = toData(sample);
  const before = listNumbers(data);
  const after = listNumbers(toData({ ...sample, state: sample.result.state }));
  const counters = [...before].flatMap(([path, value]) => {
    const rate = history.trends.get(path)?.rate;
    return rate ? { value, rate, increment: (after.get(path) ?? value) - value } : [];
  });
  const fastest = Math.max(...counters.map(({ rate }) => Math.abs(rate)));
  const farthest = Math.min(FAR / fastest, readLimits().mayHang ? NEAR : Infinity);
  const tried = new Set<number>();
  let hasFailed = false;
  for (const limit of listLimits(before, readLimits)) {
    for (const { value, rate, increment } of counters) {
      // The code may test the counter before or after it counts, and may count from 0 or from 1.
      for (const target of [limit - increment, limit, limit - increment - 1, limit - 1]) {
        const needed = (target - value) / rate;
        const steps = needed > Math.min(NEAR, farthest) ? farthest : needed;
        if (steps <= 0 || tried.has(steps)) continue;
        tried.add(steps);
        // A guard may have stopped a loop whose length grows with the counter.
        const cost = hasFailed ? 1 + steps / sample.index : 1;
        const outcome = takeStep(history, sample, extrapolate(data, history.trends, steps));
        hasFailed ||= outcome === 'error';
        // Values that do not fit together may cause an error, and no error is a recovery.
        yield { isNew: outcome === 'new', cost };
      }
    }
  }
}

function* listLimits(
  own: ReadonlyMap<string, number>,
  readLimits: () => CodeLimits,
): Generator<number> {
  yield* [Infinity, -Infinity, 0];
  yield* new Set([...own.values(), ...readLimits().numbers]);
}

/**
 * A script's own variables are in no state. It gets them back by replaying its journal, so a later
 * step has a journal in which the entries of the last iteration repeat.
 */
function* listLaterRounds(
  history: NodeHistory,
  samples: readonly SampledStep[],
  path: string,
  readLimits: () => CodeLimits,
): Generator<LaterStep> {
  const [previous, sample] = samples.slice(-2);
  if (!previous || !sample) return;
  const data = toData(sample);
  const length = listSizes(data).get(path) ?? 0;
  const period = length - (listSizes(toData(previous)).get(path) ?? length);
  if (period <= 0) return;
  const most = Math.floor((JOURNAL.entries - length) / period);
  const done = Math.floor(length / period);
  const repeats = readLimits().numbers.flatMap((limit) =>
    [-1, 0, -2].map((offset) => limit - done + offset),
  );
  for (const times of new Set([most, ...repeats])) {
    if (!Number.isInteger(times) || times <= 0 || times > most) continue;
    const later = replace(data, '', (value, at) =>
      `${at}.journal` === path ? repeatTail(getFields(value), period, times) : value,
    );
    const cost = (length + times * period) / JOURNAL.perStep;
    // The replay fails if the script would have left its loop.
    yield { isNew: takeStep(history, sample, later) !== 'routine', cost };
  }
}

function repeatTail(script: Fields, length: number, times: number): Fields {
  const journal = Array.isArray(script['journal']) ? script['journal'] : [];
  const repeats = Array.from({ length: times }, () => journal.slice(-length));
  return { ...script, journal: [...journal, ...repeats.flat()], isMadeUp: true };
}
