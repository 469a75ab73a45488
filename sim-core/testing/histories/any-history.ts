/**
 * Random histories for any model. Clients make concurrent calls, and a reference object executes
 * each call at some moment within its interval. Some results are then replaced with wrong ones.
 */
import * as fc from 'fast-check';
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../../checkers/histories/history.ts';
import type { AnyModel } from '../../checkers/models/all.ts';
import { assignEventIndexes, createOperation, type TimedOperation } from './drawing.ts';
import { REFERENCE_OBJECTS, type ReferenceObject } from './plain-objects.ts';

export interface HistoryStyle {
  readonly operations: { readonly min: number; readonly max: number };
  readonly clients: number;
  readonly keys: number;
  /** Percentage of operations whose result comes from a different execution order. */
  readonly wrongResults: number;
  /** Percentage of operations with an unknown outcome. The failure rate is half of this. */
  readonly losses: number;
  /** Either every written value is unique, or values come from a small set. */
  readonly values: 'unique' | 'few';
  /** Execution points are absent, correct or wrong. */
  readonly points: 'none' | 'right' | 'wrong';
  /** True if the key x may have an initial value. With unique values, a call may write it again. */
  readonly hasInitial: boolean;
}

export interface GeneratedHistory {
  readonly history: readonly HistoryOperation[];
  /** Initial states, by key. */
  readonly initial: { readonly [key: string]: Json };
}

/** Few enough operations for brute force. */
export const SMALL: HistoryStyle = {
  operations: { min: 4, max: 6 },
  clients: 3,
  keys: 1,
  wrongResults: 90,
  losses: 10,
  values: 'few',
  points: 'none',
  hasInitial: true,
};

/** Many operations by many clients, all with correct results. */
export const LARGE: HistoryStyle = {
  ...SMALL,
  operations: { min: 200, max: 200 },
  clients: 8,
  wrongResults: 0,
  losses: 0,
  hasInitial: false,
};

export function anyHistory(model: AnyModel, style: HistoryStyle): fc.Arbitrary<GeneratedHistory> {
  const { min, max } = style.operations;
  const choices = fc.array(choice, { minLength: min, maxLength: max, size: 'max' });
  // With fast-check's bias, most choices would be the first client, operation and value.
  return fc
    .noBias(fc.record({ choices, hasInitial: fc.boolean() }))
    .map(({ choices, hasInitial }) =>
      buildHistory(model, style, choices, hasInitial && style.hasInitial),
    );
}

/** The random choices for one operation of any model. */
interface Choice {
  readonly client: number;
  readonly key: number;
  readonly name: number;
  readonly fresh: number;
  readonly known: number;
  readonly gap: number;
  readonly length: number;
  /** The moment at which the operation takes effect, as a percentage of its interval. */
  readonly fraction: number;
  /**
   * The operation's position in the alternative execution order, which yields the wrong results.
   */
  readonly stray: number;
  readonly lie: number;
  readonly loss: number;
}

const hundred = fc.nat(99);

const choice: fc.Arbitrary<Choice> = fc.record({
  client: hundred,
  key: hundred,
  name: hundred,
  fresh: hundred,
  known: hundred,
  gap: fc.nat(20),
  length: fc.nat(20),
  fraction: hundred,
  stray: hundred,
  lie: hundred,
  loss: hundred,
});

/** Builds the history for these choices, deterministically. */
function buildHistory(
  model: AnyModel,
  style: HistoryStyle,
  choices: readonly Choice[],
  begins = false,
): GeneratedHistory {
  const initial = begins ? { x: INITIAL_STATES[model.name] ?? null } : {};
  const calls = buildCalls(model, style, choices);
  const truth = computeResults(model, initial, calls, ({ at }) => at);
  const alternative = computeResults(model, initial, calls, ({ choice: { stray } }) => stray);
  const timed = calls.map((call): TimedOperation => {
    const { operation, from, until } = call;
    const answer = (call.choice.lie < style.wrongResults ? alternative : truth).get(call);
    const answered = operation.outcome === 'ok' ? { ...operation, ...answer } : operation;
    return { operation: answered, from, until, at: call.happens ? call.at : null };
  });
  return { history: withPoints(assignEventIndexes(timed), style), initial };
}

interface Call {
  readonly choice: Choice;
  readonly operation: HistoryOperation;
  readonly from: number;
  readonly until: number;
  readonly at: number;
  readonly happens: boolean;
}

const NODES = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';
const KEYS = 'xyz';

/** Each client makes sequential calls, with gaps between them. */
function buildCalls(model: AnyModel, style: HistoryStyle, choices: readonly Choice[]): Call[] {
  const clients = Array.from({ length: style.clients }, () => ({ free: 0, process: 0 }));
  const names = Object.keys(model.operations);
  return choices.map((choice, index) => {
    const number = choice.client % style.clients;
    const client = clients[number] ?? { free: 0, process: 0 };
    const from = client.free + 1 + choice.gap;
    const until = from + 1 + choice.length;
    const name = names[choice.name % names.length] ?? '';
    const operation = createOperation({
      node: NODES.charAt(number),
      process: client.process,
      name,
      key: KEYS.charAt(choice.key % style.keys),
      args: buildArgs(model, name, { ...choice, index, count: choices.length }, style),
      ...chooseFailure(choice, style),
    });
    client.free = until;
    if (operation.outcome === 'info') client.process++;
    const at = from + (choice.length * choice.fraction) / 100;
    const { outcome } = operation;
    const happens = outcome === 'ok' || (outcome === 'info' && choice.lie % 2 === 0);
    return { choice, operation, from, until, at, happens };
  });
}

function chooseFailure({ loss }: Choice, { losses }: HistoryStyle): Partial<HistoryOperation> {
  if (loss < losses) return { outcome: 'info' };
  return loss < 1.5 * losses ? { outcome: 'fail', error: 'unreachable' } : {};
}

/** Returns the results of executing the calls in order of `when`. */
function computeResults(
  model: AnyModel,
  initial: GeneratedHistory['initial'],
  calls: readonly Call[],
  when: (call: Call) => number,
): ReadonlyMap<Call, Partial<HistoryOperation>> {
  const objects = new Map<string, ReferenceObject>();
  const inOrder = calls.filter(({ happens }) => happens).toSorted((a, b) => when(a) - when(b));
  const answers = inOrder.map((call) => {
    const { name, key, args } = call.operation;
    const begins = initial[key];
    const object =
      objects.get(key) ??
      createReferenceObject(model, begins === undefined ? model.initial : begins);
    objects.set(key, object);
    const answer = object(name, args);
    return [call, { ...answer, value: reportValue(model, call, answer.value) }] as const;
  });
  return new Map(answers);
}

export function createReferenceObject(model: AnyModel, begins: Json): ReferenceObject {
  const begin = REFERENCE_OBJECTS[model.name];
  if (!begin) throw new Error(`There is no reference object for ${model.name}.`);
  return begin(begins);
}

/** Omits a meaningless result, and sometimes omits an optional one. */
function reportValue(model: AnyModel, { operation, choice }: Call, value: Json): Json {
  const kind = model.operations[operation.name]?.returns;
  const isOmitted = kind === 'integer or nothing' && choice.known % 2 === 0;
  return kind === undefined || isOmitted ? null : value;
}

interface IndexedChoice extends Choice {
  readonly index: number;
  readonly count: number;
}

function buildArgs(
  model: AnyModel,
  name: string,
  draws: IndexedChoice,
  { values }: HistoryStyle,
): HistoryOperation['args'] {
  const takes = Object.entries(model.operations[name]?.takes ?? {});
  const fields = takes.flatMap(([declared, kind]) => {
    const field = declared.replace(/\?$/, '');
    if (field !== declared && draws.fresh % 3 === 0) return [];
    if (field === 'owner') return [[field, pickSmallValue(draws.known)]];
    const isFresh = FRESH.has(field) || name === 'add';
    const smallDraw = isFresh ? draws.fresh : draws.known;
    const unique = isFresh ? draws.index : draws.known % draws.count;
    if (kind === 'integer')
      return [[field, values === 'unique' ? unique + 1 : 1 - (smallDraw % 3)]];
    if (values === 'unique') return [[field, `v${unique}`]];
    return [[field, kind === 'anything' ? pickAnyValue(smallDraw) : pickSmallValue(smallDraw)]];
  });
  return Object.fromEntries(fields) as HistoryOperation['args'];
}

/** Fields that write a value. Other fields refer to a value that may exist. */
const FRESH: ReadonlySet<string> = new Set(['value', 'to', 'content']);

function pickSmallValue(number: number): string {
  return number % 2 === 0 ? 'a' : 'b';
}

/** Usually returns one of two strings, and occasionally null or a composite value. */
function pickAnyValue(number: number): Json {
  if (number < 90) return pickSmallValue(number);
  return number % 2 === 0 ? null : { parts: ['a'] };
}

/** An initial state for each model. With unique values, a call may write the same value again. */
const INITIAL_STATES: { readonly [model: string]: Json } = {
  register: 'a',
  'cas-register': 'v1',
  'entry-store': 'a',
  'key-value': 'v1',
  set: ['a'],
  queue: ['a', 'v1'],
  mutex: { owner: 'a' },
  counter: 2,
};

/** Sets execution points according to the style. A wrong point is the previous operation's. */
function withPoints(history: HistoryOperation[], { points }: HistoryStyle): HistoryOperation[] {
  if (points === 'right') return history;
  return history.map((one, index) => ({
    ...one,
    point: points === 'none' ? -1 : (history.at(index - 1)?.point ?? -1),
  }));
}
