/** Sizes, lookups and the methods of arrays, sets and maps. */
import type { AnyNode } from 'acorn';
import { unwrap } from '../../syntax/tree.ts';
import type { Flow } from './flow.ts';
import type { Scope } from './scope.ts';
import { asKind, createRange, isAmount, isUnbounded, iterate, listClosures } from './value.ts';
import { listOwn, moves, OPAQUE, open, UNKNOWN, wrap, type Amount, type Value } from './value.ts';

export interface MethodCall {
  readonly flow: Flow;
  readonly self: Value;
  readonly args: readonly Value[];
  /** Adds to the collection. */
  store(value: Value): void;
}

export const COLLECTION_METHODS: Record<string, (call: MethodCall) => Value> = {
  'push unshift': ({ self, args, store: add }) => {
    add(wrap(args.flat()));
    return asKind('value', listOwn(self, 'size'));
  },
  'add set': ({ flow, self, args, store: add }) => {
    lookUp(flow, self, args[0] ?? []);
    add([...asKind('key', listOwn(args[0] ?? [])), ...wrap(args.at(-1) ?? [])]);
    return self;
  },
  'get at': ({ flow, self, args }) => lookUp(flow, self, args[0] ?? []),
  'has delete': ({ flow, self, args }) => {
    lookUp(flow, self, args[0] ?? []);
    return [];
  },
  'includes indexOf lastIndexOf': ({ flow, self, args }) => {
    flow.arithmetic.compare(open(self), args[0] ?? []);
    return countSome(self, 'value');
  },
  'pop shift': ({ self }) => open(self),
  'keys values entries reverse toReversed flat clear': ({ self }) => [
    ...self,
    ...wrap(asKind('value', listOwn(self, 'key'))),
  ],
  fill: ({ self, args, store: add }) => {
    add(wrap(args[0] ?? []));
    return [...self, ...wrap(args[0] ?? [])];
  },
  'slice splice': ({ flow, self, args, store: add }) => {
    if (args.length > 2) add(wrap(args.slice(2).flat()));
    for (const index of args.slice(0, 2))
      flow.arithmetic.compare(index, asKind('value', listOwn(self, 'size')));
    return [...withoutSize(self), ...countSome(self, 'size')];
  },
  forEach: (call) => test(call, []),
  'some every': (call) => {
    call.flow.arithmetic.odds.repeat(findGreatestSize(call.self), () => test(call, []));
    return [];
  },
  'find findLast': (call) => test(call, open(call.self)),
  'findIndex findLastIndex': (call) => test(call, countSome(call.self, 'value')),
  filter: (call) => test(call, [...withoutSize(call.self), ...countSome(call.self, 'size')]),
  'sort toSorted': (call) => {
    call.flow.arithmetic.test(visit(call, open(call.self)));
    return call.self;
  },
  map: (call) => [...listOwn(call.self, 'size'), ...wrap(visit(call))],
};

export function isGrowing(value: Value): boolean {
  return listOwn(value, 'size').some(({ change, reach }) => change !== 0 || reach === 1);
}

export function findGreatestSize(collection: Value): number {
  return Math.max(1, ...listOwn(collection, 'size').map(({ high }) => high));
}

export function readSize(flow: Flow, owner: Value, name: string): Value {
  const digits = listOwn(owner).flatMap((one) => {
    return one.change !== 0 ? OPAQUE : isUnbounded(one) ? one : [];
  });
  const own = flow.defined.has(name) || flow.observations.fields.has(name);
  return [
    ...asKind('value', listOwn(owner, 'size')),
    ...digits,
    ...(own ? flow.readField(name) : []),
  ];
}

/** A lookup compares its key with each key or index that the collection has, or will have. */
export function lookUp(flow: Flow, collection: Value, key: Value): Value {
  const keys = [
    ...listOwn(collection, 'key'),
    ...listOwn(collection, 'size').map((one) => ({ ...one, isLoose: false })),
  ];
  const unknown = listOwn(collection).filter(isUnbounded);
  flow.arithmetic.compare(key, [...asKind('value', keys), ...unknown]);
  return open(collection);
}

export function createList(
  flow: Flow,
  items: readonly (AnyNode | null)[],
  read: (node: AnyNode | null) => Value,
): Value {
  // Any code that gets an empty collection may fill it.
  if (items.length === 0)
    return [{ ...createRange(0, 0, 'size'), reach: flow.reach }, ...flow.stored.value];
  const spread = items.flatMap((item) => (item?.type === 'SpreadElement' ? item.argument : []));
  let size: Value = [createRange(items.length - spread.length)];
  for (const one of spread)
    size = flow.arithmetic.compute('+', size, readSize(flow, read(one), 'length'));
  return [...asKind('size', listOwn(size)), ...wrap(items.flatMap(read))];
}

/** Adds keys and items to the collection that an expression names. */
export function store(flow: Flow, collection: AnyNode, added: Value, scope: Scope): void {
  const target = unwrap(collection);
  const isGiven = target.type === 'Identifier' && scope.isParameter(target.name);
  if (isGiven || !/^(?:Identifier|MemberExpression)$/.test(target.type)) flow.stored.add(added);
  flow.assign(target, [...added, { ...createRange(0, 0, 'size'), reach: flow.reach }], scope);
}

/** Calls the callback with each item, and returns its results. */
function visit({ flow, self, args }: MethodCall, other?: Value): Value {
  const second = other ?? [...countSome(self, 'value'), ...iterateKeys(self)];
  const given = [iterate(self), second, self];
  const { isRepeated } = flow;
  flow.isRepeated ||= isGrowing(self);
  const results = listClosures(args[0] ?? []).flatMap((one) =>
    flow.call(one, (index) => given[index] ?? []),
  );
  flow.isRepeated = isRepeated;
  // A function of the language, such as `Number`, passes the item on.
  return listOwn(args[0] ?? []).length > 0 ? [UNKNOWN, ...(moves(self) ? [OPAQUE] : [])] : results;
}

function iterateKeys(value: Value): Value {
  return asKind('value', listOwn(value, 'key'));
}

/** Tests each item with the callback. */
function test(call: MethodCall, result: Value): Value {
  call.flow.arithmetic.test(visit(call));
  return result;
}

function withoutSize(value: Value): Value {
  return value.filter((part) => !isAmount(part) || part.isInside || part.kind !== 'size');
}

/** Counts some of the items. Of a growing collection, the run has shown only whether any match. */
function countSome(collection: Value, kind: Amount['kind']): Amount[] {
  const sizes = [...listOwn(collection, 'size'), ...listOwn(collection).filter(isUnbounded)];
  return sizes.map((size) =>
    size.change === 0 ? { ...size, kind, low: 0 } : { ...createRange(0, 0, kind), reach: 1 },
  );
}
