/** Models of global functions, and of the methods of strings, objects and functions. */
import { isPrimitive, NULLISH, PRIMITIVE, UNKNOWN, Use, type Cell, type Value } from './cell.ts';
import { ARRAY_METHODS, collect, copyElements, MAP_METHODS } from './collections.ts';
import type { Flow } from './flow.ts';
import { Accessor, ANY, HeapObject } from './heap-object.ts';
import { watchKey } from './heap.ts';
import { convert, createPair, listModels, type Model, type Site } from './model.ts';
import type { Member } from './patterns.ts';
import { getArgument } from './scope.ts';

export const GLOBAL_FUNCTIONS = listModels({
  'Object.freeze': ({ args }) => getArgument(args, 0).raise(Use.tested),
  'Object.keys Object.getOwnPropertyNames': (site) =>
    listProperties(site, () => site.flow.createCell(PRIMITIVE)),
  'Object.values': (site) => listProperties(site, (object) => site.flow.heap.read(object, ANY)),
  'Object.entries': (site) =>
    listProperties(site, (object) =>
      createPair(site, site.flow.createCell(PRIMITIVE), site.flow.heap.read(object, ANY)),
    ),
  'Object.fromEntries': (site) => collect(site, 'object'),
  'Object.assign': assign,
  'Object.create': ({ flow, node, args }) => {
    const object = flow.heap.create(node, 'object');
    flow.heap.inherit(object, getArgument(args, 0));
    flow.heap
      .escape(getArgument(args, 1))
      .watch((one) => one === NULLISH || flow.heap.escapeValue(object));
    return flow.createCell(object);
  },
  'Object.defineProperty': defineProperty,
  'Object.defineProperties Reflect.defineProperty Reflect.set': (site) => {
    site.flow.calls.escapeArguments(site);
    site.flow.heap.write(getArgument(site.args, 0), ANY, site.flow.createCell(UNKNOWN));
    return site.flow.createCell(UNKNOWN);
  },
  'Object.hasOwn Object.prototype.hasOwnProperty.call': ({ flow, args }) =>
    hasKey(flow, getArgument(args, 0), getArgument(args, 1)),
  'Array.from': copyElements,
  'Array.isArray Boolean Object.isFrozen': ({ flow, args }) => {
    getArgument(args, 0).raise(Use.tested);
    return flow.createCell(PRIMITIVE);
  },
  'String Number parseInt parseFloat encodeURIComponent': (site) => convert(site, PRIMITIVE),
})
  .set('new Map', (site) => collect(site, 'map'))
  .set('structuredClone', ({ flow, args }) => {
    flow.heap.escape(getArgument(args, 1));
    return clone(flow, getArgument(args, 0));
  });

const STRING_METHODS = listModels({
  'trim toLowerCase toUpperCase slice substring replace replaceAll startsWith endsWith': (site) =>
    convert(site, PRIMITIVE),
  split: (site) => convert(site, UNKNOWN),
});

const INHERITED_METHODS = listModels({
  hasOwnProperty: ({ flow, self, args }: Site) => hasKey(flow, self, getArgument(args, 0)),
  call: ({ flow, self, args, caller }) => {
    const shifted = { list: args.list.slice(1), rest: args.rest };
    return flow.calls.call(self, { self: getArgument(args, 0), args: shifted, caller });
  },
  apply: ({ flow, self, args, caller }) => {
    const spread = { list: [], rest: flow.heap.iterate(getArgument(args, 1)) };
    return flow.calls.call(self, { self: getArgument(args, 0), args: spread, caller });
  },
  bind,
});

/** Calls a model with the objects that have one, and the member's value with all others. */
export function callMethod({ object, key, receiver }: Member, site: Site): Cell {
  const { flow } = site;
  const others = flow.createCell().dependOn(object);
  const self = receiver === object ? others : receiver;
  const callee = flow.heap.read(others, key, self);
  const result = flow.calls.call(callee, { ...site, self });
  const receivers = new Map<Model, Cell>();
  object.watch((value) => {
    const model = typeof key === 'string' && receiver === object && findModel(value, key);
    if (!model) return void others.add(value);
    const own = receivers.get(model) ?? flow.createCell().dependOn(object);
    if (!receivers.has(model)) result.take(model({ ...site, self: own }));
    receivers.set(model, own.add(value));
    if (value instanceof HeapObject && INHERITED_METHODS.has(key))
      flow.heap.escapeIfOwn(value, key);
  });
  return result;
}

function findModel(value: Value, key: string): Model | undefined {
  if (isPrimitive(value)) return STRING_METHODS.get(key);
  if (!(value instanceof HeapObject)) return undefined;
  if (value.kind === 'array') return ARRAY_METHODS.get(key);
  if (value.kind === 'map') return MAP_METHODS.get(key);
  return value.closure || key === 'hasOwnProperty' ? INHERITED_METHODS.get(key) : undefined;
}

/** For a deep copy, as in `JSON.parse(JSON.stringify(a))`. The original stands for its copy. */
export function clone(flow: Flow, original: Cell): Cell {
  const isObject = (value: Value): boolean => value instanceof HeapObject;
  const objects = flow.createCell().take(original, isObject);
  objects.take(flow.heap.read(objects, ANY).raise(Use.tested), isObject);
  objects.watch((one) => one instanceof HeapObject && flow.heap.escapeIfOwn(one, 'toJSON'));
  return flow.createCell(NULLISH).take(original);
}

/** Follows `f.bind(receiver)`. With a class or with further arguments, everything escapes. */
function bind({ flow, node, self, args }: Site): Cell {
  const result = flow.createCell();
  const isPlain = 'arguments' in node && node.arguments.length === 1 && args.list.length === 1;
  self.raise(Use.tested).watch((value) => {
    if (!isPlain || !(value instanceof HeapObject) || !value.closure || value.closure.keys) {
      flow.calls.escapeArguments({ self, args });
      return void result.add(UNKNOWN);
    }
    if (value.closure.bound) return void result.add(value);
    if (!value.boundCopy) {
      value.boundCopy = flow.heap.create(node, 'function');
      value.boundCopy.closure = { ...value.closure, bound: flow.createCell() };
      // `new` gives an instance of the original.
      value.boundCopy.getField('prototype').take(value.getField('prototype'));
    }
    value.boundCopy.closure?.bound?.take(getArgument(args, 0));
    result.add(value.boundCopy);
  });
  return result;
}

function hasKey(flow: Flow, object: Cell, key: Cell): Cell {
  flow.heap.findKey(object, flow.heap.escape(key));
  return flow.createCell(PRIMITIVE);
}

function listProperties({ flow, node, args }: Site, getElement: (object: Cell) => Cell): Cell {
  const object = getArgument(args, 0);
  flow.heap.findKey(object, ANY);
  return flow.heap.createArray(node, getElement(object));
}

/** Each member stays, because a write can fail. */
function assign({ flow, node, args }: Site): Cell {
  const target = getArgument(args, 0).raise(Use.tested);
  const merged = flow.heap.create(node, 'object');
  for (const source of [...args.list.slice(1), args.rest]) {
    flow.heap.findKey(source, ANY);
    flow.heap.copy(source, merged);
  }
  // A primitive target gets a wrapper.
  target.watch((value) => isPrimitive(value) && flow.heap.escapeValue(merged));
  merged.watchFields(ANY, (field, key) => flow.heap.write(target, key, field));
  return target;
}

function defineProperty({ flow, args }: Site): Cell {
  const { heap } = flow;
  const target = getArgument(args, 0);
  const key = heap.escape(getArgument(args, 1));
  const descriptor = getArgument(args, 2);
  const read = (name: string): Cell => heap.read(descriptor, name).raise(Use.tested);
  for (const flag of ['enumerable', 'configurable', 'writable']) read(flag);
  heap.write(target, key, heap.read(descriptor, 'value'));
  const accessors = flow.createCell(
    new Accessor('get', read('get')),
    new Accessor('set', read('set')),
  );
  target.watch((one) => {
    if (one === UNKNOWN) heap.escape(accessors);
    if (one instanceof HeapObject) watchKey(key, (name) => one.getField(name).take(accessors));
  });
  return target;
}
