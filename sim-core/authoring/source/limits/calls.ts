/** Calls of the protocol's own functions, of the language's and of the API's. */
import type { AnyNode } from 'acorn';
import { negate } from './arithmetic.ts';
import { DECLARING, describeCallee, isOfLanguage, OBSERVERS, resolveCallee } from './callees.ts';
import type { Call } from './callees.ts';
import { COLLECTION_METHODS, createList, store } from './collections.ts';
import type { MethodCall } from './collections.ts';
import type { Flow } from './flow.ts';
import { readMember, readName } from './members.ts';
import type { Scope } from './scope.ts';
import {
  asKind,
  createRange,
  HOST,
  isAmount,
  isUnbounded,
  iterate,
  listClosures,
} from './value.ts';
import { listOwn, moves, OPAQUE, open, UNKNOWN, wrap, type Value } from './value.ts';

type Model = (call: MethodCall & { readonly first: AnyNode | undefined }) => Value;

/** A clock counts microseconds, and the code reads milliseconds. */
const CLOCK_GRAIN = 0.001;

const FUNCTIONS = listModels({
  'Number String BigInt parseInt parseFloat structuredClone Object.freeze': ({ args }) =>
    args[0] ?? [],
  'Object.keys Object.values Object.entries': ({ args: [value = []] }) => [
    ...value,
    ...wrap(asKind('value', listOwn(value, 'key'))),
  ],
  'Set Map': ({ flow, args: [items] }) =>
    items ? [...items, ...asKind('key', listOwn(open(items)))] : createList(flow, [], () => []),
  'Math.floor Math.ceil Math.round Math.trunc': ({ flow, args }) =>
    listOwn(args.flat()).map((one) => flow.arithmetic.round(one)),
  'Math.abs': ({ args }) => listOwn(args.flat()).flatMap((one) => [one, negate(one)]),
  'Math.min Math.max': ({ flow, args }) => {
    const [first = [], ...rest] = args;
    return (rest.length > 0 ? rest : [first]).reduce((a, b) => flow.arithmetic.select(a, b), first);
  },
  'Math.random': ({ flow }) => [flow.observations.draws < Infinity ? OPAQUE : UNKNOWN],
  'Date.now': ({ flow }) => readClocks(flow),
});

const METHODS = listModels(COLLECTION_METHODS);

/** The methods of `sim`, of `me` and of XState's `enqueue`. */
const API_METHODS = listModels({
  'send broadcast reply replyTo sendTo sendParent raise assign cancelTimer sleep sleepUntil':
    callApi(() => []),
  'invoke fail note waitUntil happensBefore precedes log emit spawnChild': callApi(() => []),
  'value flag startSpan endSpan cut clock quorum vertex edge': () => [],
  setTimer: keepArgument(2, 'key'),
  'mark record': keepArgument(1, 'data'),
  ok: keepArgument(0, 'value'),
  'receive call': callApi(({ flow }) => flow.message),
  'gather callMany': callApi(({ flow }) => [...flow.nodes, ...wrap(flow.message)]),
  'now trueTime': ({ flow }) => readClocks(flow),
  choose: ({ flow, first, args: [options = []] }) => {
    // A choice among the nodes is no test.
    if (first?.type === 'ArrayExpression')
      flow.arithmetic.odds.addTest(first.elements.length, 'choice');
    return open(options);
  },
  chance: ({ flow, args: [chance = []] }) => {
    const ends = listOwn(chance).flatMap(({ low, high }) => [low, 1 - high]);
    const rarest = Math.min(...ends.filter((one) => one !== 0));
    flow.arithmetic.odds.addTest(rarest > 0 ? 1 / rarest : Infinity, 'choice');
    return moves(chance) ? [OPAQUE] : [];
  },
  random: ({ args }) => {
    const ends = listOwn(args.flat());
    const range = createRange(
      Math.min(...ends.map(({ low }) => low)),
      Math.max(...ends.map(({ high }) => high)),
    );
    return ends.length === 0 ? [] : [moves(ends) ? OPAQUE : { ...range, isRandom: true }];
  },
  parameter: ({ flow, first }) => {
    const id = first?.type === 'Literal' ? first.value : null;
    const found = flow.declaration.parameters.find((one) => one.id === id || one.title === id);
    return [found ? createRange(found.value) : UNKNOWN];
  },
});

export function evaluateCall(flow: Flow, node: Call, scope: Scope): Value {
  const { callee, nodes } = resolveCallee(node);
  const read = (child: AnyNode) => flow.evaluate(child, scope);
  const member = callee.type === 'MemberExpression' ? callee : null;
  const name = member ? readName(member) : '';
  const self = member ? read(member.object) : [];
  const other = callee.type === 'Super' ? flow.getField('super').value : null;
  const target = member ? readMember(flow, member, self, scope) : (other ?? read(callee));
  const closures = listClosures(target);
  const isObserver = OBSERVERS.test(name) && closures.length === 0;
  if (isObserver && !flow.observations.seeksCrossings) return [];
  const args = nodes.map(read);
  const spread = nodes.findIndex(({ type }) => type === 'SpreadElement');
  const readArgument = (index: number) =>
    spread >= 0 && index >= spread ? args.slice(spread).flat() : (args[index] ?? []);
  const results = closures.flatMap((one) => flow.call(one, readArgument));
  if (/^(?:matches|hasTag)$/.test(name) && !moves(args.flat())) return results;
  const ofApi = self.includes(HOST) ? API_METHODS.get(name) : undefined;
  const model = FUNCTIONS.get(describeCallee(callee)) ?? ofApi ?? METHODS.get(name);
  const add = (value: Value) => void (member && store(flow, member.object, value, scope));
  if (model) return [...results, ...model({ flow, self, args, first: nodes[0], store: add })];
  const isBuiltIn = isOfLanguage(callee);
  // A field of the protocol may share its name with a method of the API, as a machine's `on` does.
  const mayBeApi = self.includes(HOST) || listOwn(self).some(isUnbounded);
  const declares = mayBeApi && DECLARING.has(name);
  if (!isBuiltIn && !declares && !listOwn(target).some(isUnbounded)) return results;
  return [...results, ...callForeign(flow, self, args.flat(), isBuiltIn)];
}

/**
 * Unknown code may test any number that it can reach. A function of the language shows the outcome
 * only in its result or to a callback, but a package may act on it.
 */
function callForeign(flow: Flow, self: Value, given: Value, isBuiltIn: boolean): Value {
  const closures = listClosures(given);
  const state = given.includes(HOST) && !isBuiltIn ? flow.readField('state') : [];
  const isMoving = moves([...given, ...state, ...(self.includes(HOST) ? [] : self)]);
  if (isMoving && (!isBuiltIn || closures.length > 0)) flow.arithmetic.doubt();
  // A method such as `reduce` gives its callback the items, and its own earlier results.
  const results = isBuiltIn
    ? closures.flatMap((one) => flow.call(one, () => [UNKNOWN, ...iterate(self)]))
    : [];
  if (!isBuiltIn) flow.escape(given);
  const isRandom = [...given, ...self, ...results].some((part) => isAmount(part) && part.isRandom);
  const result = { ...UNKNOWN, isRandom };
  return [result, ...(isMoving || moves(results) ? [OPAQUE] : []), ...closures];
}

function callApi(getResult: Model): Model {
  return (call) => {
    call.flow.escape(call.args.flat());
    return getResult(call);
  };
}

/** A later handler or a claim reads this argument from a field. */
function keepArgument(index: number, field: string): Model {
  return ({ flow, args }) => {
    flow.getField(field).add(args[index] ?? []);
    return [];
  };
}

function readClocks({ observations }: Flow): Value {
  return observations.clocks.map((course) => ({
    ...UNKNOWN,
    ...course,
    clock: course.change,
    grain: CLOCK_GRAIN,
  }));
}

/** @param models each key lists several names */
function listModels(models: Record<string, Model>): ReadonlyMap<string, Model> {
  const entries = Object.entries(models);
  return new Map(entries.flatMap(([names, model]) => names.split(' ').map((one) => [one, model])));
}
