/** Calls of the protocol's own functions, of the language's and of the API's. */
import type { AnyNode, CallExpression, NewExpression } from 'acorn';
import { getProperty, unwrap } from '../tree.ts';
import { negate, round } from './arithmetic.ts';
import { COLLECTION_METHODS, createList, store, type MethodCall } from './collections.ts';
import type { Flow } from './flow.ts';
import { readMember, readName } from './members.ts';
import type { Scope } from './scope.ts';
import { asKind, createRange, HOST, isUnbounded, iterate, listClosures } from './value.ts';
import { listOwn, moves, OPAQUE, open, UNKNOWN, wrap, type Value } from './value.ts';

type Model = (call: MethodCall & { readonly first: AnyNode | undefined }) => Value;

/** Their code decides nothing about the course of a run, or about its end. */
const OBSERVERS = /^(?:always|everyStep|forAllPairs|constraint|possible|question|lesson)$/;

const GLOBALS = /^(?:Math|Object|JSON|Array|Number|String|Boolean|Date|\w*Error|console)\b/;

const FUNCTIONS = listModels({
  'Number String BigInt parseInt parseFloat structuredClone Object.freeze': ({ args }) =>
    args[0] ?? [],
  'Object.keys Object.values Object.entries': ({ args: [value = []] }) => [
    ...value,
    ...wrap(asKind('value', listOwn(value, 'key'))),
  ],
  'Set Map': ({ flow, args: [items] }) =>
    items ? [...items, ...asKind('key', listOwn(open(items)))] : createList(flow, [], () => []),
  'Math.floor Math.ceil Math.round Math.trunc': ({ args }) => listOwn(args.flat()).map(round),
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
  choose: ({ args }) => open(args[0] ?? []),
  chance: ({ args }) => (moves(args[0] ?? []) ? [OPAQUE] : []),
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

/** The methods that give the API code to run, or that return a role. */
const DECLARING: ReadonlySet<string> = new Set(
  'role machine on onStart onRestart onTimer run repeat serve command'.split(' '),
);

export function evaluateCall(
  flow: Flow,
  node: CallExpression | NewExpression,
  scope: Scope,
): Value {
  const { callee, nodes } = resolveCallee(node);
  const read = (child: AnyNode) => flow.evaluate(child, scope);
  const member = callee.type === 'MemberExpression' ? callee : null;
  const name = member ? readName(member) : '';
  const self = member ? read(member.object) : [];
  const other = callee.type === 'Super' ? flow.getField('super').value : null;
  const target = member ? readMember(flow, member, self, scope) : (other ?? read(callee));
  const closures = listClosures(target);
  if (OBSERVERS.test(name) && closures.length === 0) return [];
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
  const isOfLanguage = GLOBALS.test(describeCallee(callee)) || isBuiltIn(name);
  // A field of the protocol may share its name with a method of the API, as a machine's `on` does.
  const mayBeApi = self.includes(HOST) || listOwn(self).some(isUnbounded);
  const declares = mayBeApi && DECLARING.has(name);
  if (!isOfLanguage && !declares && !listOwn(target).some(isUnbounded)) return results;
  return [...results, ...callForeign(flow, self, args.flat(), isOfLanguage)];
}

/**
 * Unknown code may test any number that it can reach. A function of the language shows the outcome
 * only in its result or to a callback, but a package may act on it.
 */
function callForeign(flow: Flow, self: Value, given: Value, isOfLanguage: boolean): Value {
  const closures = listClosures(given);
  const state = given.includes(HOST) && !isOfLanguage ? flow.readField('state') : [];
  const isMoving = moves([...given, ...state, ...(self.includes(HOST) ? [] : self)]);
  if (isMoving && (!isOfLanguage || closures.length > 0)) flow.arithmetic.doubt();
  // A method such as `reduce` gives its callback the items, and its own earlier results.
  const results = isOfLanguage
    ? closures.flatMap((one) => flow.call(one, () => [UNKNOWN, ...iterate(self)]))
    : [];
  if (!isOfLanguage) flow.escape(given);
  return [UNKNOWN, ...(isMoving || moves(results) ? [OPAQUE] : []), ...closures];
}

/** A string has a method `repeat`, and in a protocol with a machine also `on`. */
function isBuiltIn(name: string): boolean {
  return !DECLARING.has(name) && [[], '', new Set(), 0].some((value) => name in Object(value));
}

/** A compiler calls an imported function as `(0, a.f)(…)` or as `a.f.call(void 0, …)`. */
function resolveCallee({ callee, arguments: nodes }: CallExpression | NewExpression): {
  readonly callee: AnyNode;
  readonly nodes: readonly AnyNode[];
} {
  const inner = unwrap(callee);
  if (inner.type === 'SequenceExpression')
    return { callee: inner.expressions.at(-1) ?? inner, nodes };
  const isCall = inner.type === 'MemberExpression' && getProperty(inner) === 'call';
  const hasNoSelf = nodes[0]?.type === 'UnaryExpression' || nodes[0]?.type === 'ThisExpression';
  return isCall && hasNoSelf
    ? { callee: inner.object, nodes: nodes.slice(1) }
    : { callee: inner, nodes };
}

function describeCallee(callee: AnyNode): string {
  if (callee.type !== 'MemberExpression') return callee.type === 'Identifier' ? callee.name : '';
  return `${describeCallee(callee.object)}.${getProperty(callee)}`;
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
  return observations.clocks.map((course) => ({ ...UNKNOWN, ...course }));
}

/** @param models each key lists several names */
function listModels(models: Record<string, Model>): ReadonlyMap<string, Model> {
  const entries = Object.entries(models);
  return new Map(entries.flatMap(([names, model]) => names.split(' ').map((one) => [one, model])));
}
