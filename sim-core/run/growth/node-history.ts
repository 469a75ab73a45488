/** What the sampled steps of one node show: its trends, and what it does routinely. */
import { getFields, isObject } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import type { Part } from '../../kernel/part.ts';
import { readState, type Input, type MachineState } from '../../kernel/stepper.ts';
import type { StepResult, Stepper } from '../../kernel/stepper.ts';
import { getShape } from '../lasso/counters.ts';
import { findTrends, listNumbers, listSizes, visit, type Trend } from './trends.ts';

export interface SampledStep {
  /** Its number among the steps of all nodes. */
  readonly index: number;
  readonly stepper: Stepper;
  readonly machine: Part['machine'];
  readonly state: MachineState;
  readonly input: Input;
  readonly result: StepResult;
}

/** A size has a trend if it has changed this often. A name grows once, from `job-9` to `job-10`. */
const MIN_SIZE_CHANGES = 3;

/** A field with this many values may have any other of the same kind. */
const MANY_VALUES = 5;

const JOURNAL = /\.\$runtime\..*\.journal$/;

/** A made-up step adds a flag to a script's own fields. */
const SCRIPT = /\.\$runtime\.(?:script|requests\.[^.]*)(?:\.isMadeUp)?$/;

/** No code sees the size of a mailbox, and an exact value only repeats a packed one. */
const UNSEEN = /\.\$runtime\b.*\.mailbox$|\.\$exact\b/;

export class NodeHistory {
  /** The samples of each kind of step, the oldest first. */
  readonly kinds: readonly (readonly SampledStep[])[];
  /** By their paths in `toData`. */
  readonly trends: ReadonlyMap<string, Trend>;
  /** The paths of the scripts' journals that grow. */
  readonly journals: readonly string[];
  /** The names of the numbers that have a trend, and of all numbers. */
  readonly counters: ReadonlySet<string>;
  readonly numericFields: ReadonlySet<string>;
  readonly hasShrinkingData: boolean;
  /** The names of the other collections that grow. An item of a list has no name. */
  readonly growingFields: readonly string[];
  private readonly effects = new Set<string>();
  /** The values in the results of steps, by the shapes of their paths. */
  private readonly values = new Map<string, Set<Json>>();
  private readonly changing: ReadonlySet<string>;

  constructor(kinds: readonly (readonly SampledStep[])[]) {
    this.kinds = kinds.filter((steps) => steps.length > 0);
    const steps = kinds.flat().sort((a, b) => a.index - b.index);
    const findAll = (list: (data: Json) => Map<string, number>) =>
      findTrends(steps.map((step) => ({ index: step.index, values: list(toData(step)) })));
    this.trends = findAll(listNumbers);
    const paths = steps.flatMap((step) => [...listNumbers(toData(step)).keys()]);
    this.counters = new Set([...this.trends.keys()].map(getName));
    this.numericFields = new Set(paths.map(getName));
    this.changing = new Set([...this.trends.keys()].map(getShape));
    const sizes = [...findAll(listSizes)].filter(([, one]) => one.changes >= MIN_SIZE_CHANGES);
    const growing = sizes.flatMap(([path, { rate }]) => (rate > 0 ? path : []));
    this.journals = growing.filter((path) => JOURNAL.test(path));
    this.growingFields = growing
      .filter((path) => !JOURNAL.test(path) && !UNSEEN.test(path))
      .map((path) => (/\.\d+(?:\.\$\w+)?$/.test(path) ? '' : getName(path)));
    this.hasShrinkingData = growing.length < sizes.length;
    for (const { result } of steps) {
      this.effects.add(describeEffects(result));
      for (const [path, value] of listValues(result))
        this.values.set(path, (this.values.get(path) ?? new Set()).add(value));
    }
  }

  /** True if no sampled step has had these effects, or has left such a value. */
  isNew(result: StepResult): boolean {
    if (!this.effects.has(describeEffects(result))) return true;
    return listValues(result).some(([path, value]) => {
      const seen = this.values.get(path) ?? new Set();
      if (seen.has(value)) return false;
      const isVaried = this.changing.has(path) || seen.size >= MANY_VALUES;
      return !isVaried || ![...seen].some((one) => getKind(one) === getKind(value));
    });
  }
}

/** Returns all that a step reads. Each kind of input has its own path, and so its own trends. */
export function toData({ state, input }: SampledStep): Json {
  // An input has no field that is undefined.
  return { context: readContext(state), input: { [`${input.type} ${input.from}`]: input as Json } };
}

/** Names each effect with its message or timer, and its receiver. */
export function describeEffects({ effects }: StepResult): string {
  return effects.map(describeEffect).join();
}

/** Returns the last field's name, without the index of an item or the tag of a collection. */
function getName(path: string): string {
  return path.split('.').findLast((key) => !/^[$\d]/.test(key)) ?? '';
}

function describeEffect({ type, params }: StepResult['effects'][number]): string {
  // Every effect is JSON.
  const items = [params as Json].flat().map(getFields);
  return `${type} ${items.map((one) => `${one['type'] ?? one['name']} ${one['to']}`)}`;
}

/** The ghost field records the history for claims, and no step reads it. */
function readContext(state: MachineState): Json {
  return { ...readState(state).context, $ghost: null };
}

function listValues({ state, effects }: StepResult): [path: string, value: Json][] {
  const values: [string, Json][] = [];
  const see = (value: Json, path: string): void => {
    if (!UNSEEN.test(path) && !SCRIPT.test(path)) values.push([getShape(path), summarize(value)]);
  };
  visit({ value: readState(state).value, context: readContext(state) }, '', see);
  // Every effect is JSON.
  for (const effect of effects) visit(effect.params as Json, describeEffect(effect), see);
  return values;
}

/** Keeps of a list whether it is empty, of an object its keys, and of a string all but numbers. */
function summarize(value: Json): Json {
  if (Array.isArray(value)) return value.length > 0;
  if (isObject(value)) return [...new Set(Object.keys(value).map(getShape))].sort().join();
  return typeof value === 'string' ? getShape(value) : value;
}

/** A cursor may end with null, 0, -1 or an empty string. */
function getKind(value: Json): string {
  return typeof value === 'number' ? `${Math.sign(value)}` : `${typeof value} ${Boolean(value)}`;
}
