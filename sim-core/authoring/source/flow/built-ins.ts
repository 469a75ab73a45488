/** What the language's common functions do with values. Any other one makes its arguments escape. */
import type { AnyNode } from 'acorn';
import type { Call } from './calls.ts';
import { isPrimitive, NULLISH, PRIMITIVE, UNKNOWN, Use, type Cell, type Value } from './cell.ts';
import type { Flow } from './flow.ts';
import { Accessor, ANY, HeapObject } from './heap-object.ts';
import { watchKey } from './heap.ts';
import type { Member } from './patterns.ts';
import { getArgument } from './scope.ts';

interface Site extends Call {
  readonly flow: Flow;
  readonly node: AnyNode;
}

/** Returns the result of the call. */
type Model = (site: Site) => Cell;

export const GLOBAL_FUNCTIONS = listModels({
  'Object.freeze': ({ args }) => getArgument(args, 0).raise(Use.tested),
  'Object.keys': (site) => listProperties(site, () => site.flow.createCell(PRIMITIVE)),
  'Object.values': (site) => listProperties(site, (object) => site.flow.heap.read(object, ANY)),
  'Object.entries': (site) => listProperties(site, (object) => createEntry(site, object)),
  'Object.assign': assign,
  'Object.defineProperty': defineProperty,
  'Object.defineProperties Reflect.defineProperty Reflect.set': (site) => {
    site.flow.calls.escapeArguments(site);
    site.flow.heap.write(getArgument(site.args, 0), ANY, site.flow.createCell(UNKNOWN));
    return site.flow.createCell(UNKNOWN);
  },
  'Object.hasOwn Object.prototype.hasOwnProperty.call': ({ flow, args }) => {
    flow.heap.findKey(getArgument(args, 0), flow.heap.escape(getArgument(args, 1)));
    return flow.createCell(PRIMITIVE);
  },
  'Array.isArray Boolean': ({ flow, args }) => {
    getArgument(args, 0).raise(Use.tested);
    return flow.createCell(PRIMITIVE);
  },
  'String Number parseInt parseFloat encodeURIComponent': (site) => convert(site, PRIMITIVE),
}).set('new Map', createMap);

const METHODS = {
  primitive: listModels({
    'trim toLowerCase toUpperCase slice substring replace replaceAll startsWith endsWith': (site) =>
      convert(site, PRIMITIVE),
    split: (site) => convert(site, UNKNOWN),
  }),
  array: listModels({
    forEach: (site) => (visit(site), site.flow.createCell(NULLISH)),
    map: (site) => site.flow.heap.createArray(site.node, visit(site)),
    filter: (site) => site.flow.heap.createArray(site.node, select(site)),
    'find findLast': select,
    'findIndex findLastIndex some every': (site) => (select(site), site.flow.createCell(PRIMITIVE)),
    reduce,
    slice: (site) => site.flow.heap.createArray(site.node, pick(site)),
    'at pop': pick,
    push: ({ flow, self, args }) => {
      for (const one of [...args.list, args.rest]) flow.heap.write(self, ANY, one);
      return flow.createCell(PRIMITIVE);
    },
    join: (site) => convert({ ...site, self: site.flow.heap.iterate(site.self) }, PRIMITIVE),
  }),
  map: listModels({
    get: ({ flow, self, args }) => {
      const result = flow.createCell(NULLISH);
      watchKey(flow.heap.escape(getArgument(args, 0)), (key) =>
        self.watch((map) => map instanceof HeapObject && flow.heap.readOwn(map, key, result, self)),
      );
      return result;
    },
    set: ({ flow, self, args }) => {
      flow.heap.write(self, flow.heap.escape(getArgument(args, 0)), getArgument(args, 1));
      return self;
    },
    'has delete': ({ flow, args }) => {
      flow.heap.escape(getArgument(args, 0));
      return flow.createCell(PRIMITIVE);
    },
  }),
};

/** Calls a model with the objects that have one, and the member's value with all others. */
export function callMethod({ object, key, receiver }: Member, site: Site): Cell {
  const { flow } = site;
  const others = flow.createCell().dependOn(object);
  const self = receiver === object ? others : receiver;
  const result = flow.calls.call(flow.heap.read(others, key, self), { ...site, self });
  const receivers = new Map<Model, Cell>();
  object.watch((value) => {
    const model = typeof key === 'string' && findModel(value, key);
    if (!model) return void others.add(value);
    const own = receivers.get(model) ?? flow.createCell().dependOn(object);
    if (!receivers.has(model)) result.take(model({ ...site, self: own }));
    receivers.set(model, own.add(value));
  });
  return result;
}

function findModel(value: Value, key: string): Model | undefined {
  if (isPrimitive(value)) return METHODS.primitive.get(key);
  const kind = value instanceof HeapObject && value.kind;
  return kind === 'array' || kind === 'map' ? METHODS[kind].get(key) : undefined;
}

/** @param models have their names separated by spaces */
function listModels(models: Readonly<Record<string, Model>>): Map<string, Model> {
  const entries = Object.entries(models);
  return new Map(entries.flatMap(([names, model]) => names.split(' ').map((one) => [one, model])));
}

/** For a function that works for all strings alike, and has no effect unless it gets an object. */
function convert({ flow, self, args }: Site, type: Value): Cell {
  const result = flow.createCell(type);
  for (const operand of [self, ...args.list, args.rest]) {
    result.deriveFrom(operand);
    operand.watch((value) => {
      if (!isPrimitive(value) && value !== NULLISH) flow.calls.escapeArguments({ self, args });
    });
  }
  return result;
}

function listProperties({ flow, node, args }: Site, getElement: (object: Cell) => Cell): Cell {
  const object = getArgument(args, 0);
  flow.heap.findKey(object, ANY);
  return flow.heap.createArray(node, getElement(object));
}

function createEntry({ flow, node }: Site, object: Cell): Cell {
  const entry = flow.heap.create(node, 'array');
  entry.getField('0').add(PRIMITIVE);
  entry.getField('1').take(flow.heap.read(object, ANY));
  return flow.createCell(entry);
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
  const [target, key] = [getArgument(args, 0), heap.escape(getArgument(args, 1))];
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

function createMap({ flow, node, args }: Site): Cell {
  const { heap } = flow;
  const map = flow.createCell(heap.create(node, 'map'));
  const entries = heap.iterate(getArgument(args, 0)).raise(Use.tested);
  entries.watch((value) => {
    const entry = flow.createCell(value).dependOn(entries);
    heap.write(map, heap.escape(heap.read(entry, '0')), heap.read(entry, '1'));
  });
  return map;
}

/** Calls the first argument with each element of the array. Returns its results. */
function visit({ flow, self, args, caller }: Site, ...before: Cell[]): Cell {
  const list = [...before, flow.heap.iterate(self), flow.createCell(PRIMITIVE), self];
  const rest = flow.createCell(NULLISH);
  const call = { self: before.length > 0 ? rest : getArgument(args, 1), args: { list, rest } };
  return flow.calls.call(getArgument(args, 0), { ...call, caller });
}

function select(site: Site): Cell {
  visit(site).raise(Use.tested);
  return site.flow.heap.iterate(site.self);
}

/** For a method whose arguments are positions. */
function pick({ flow, self, args }: Site): Cell {
  for (const position of [...args.list, args.rest]) flow.heap.escape(position);
  return flow.heap.iterate(self);
}

function reduce(site: Site): Cell {
  const { flow, self, args } = site;
  const total = flow.createCell().take(getArgument(args, 1));
  if (args.list.length < 2) total.take(flow.heap.iterate(self));
  return total.take(visit(site, total));
}
