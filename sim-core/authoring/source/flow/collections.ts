/** Models of the methods of arrays and maps. An array stands for an iterator too. */
import { NULLISH, PRIMITIVE, UNKNOWN, Use, type Cell, type Value } from './cell.ts';
import { ANY, HeapObject } from './heap-object.ts';
import { watchKey } from './heap.ts';
import { convert, createPair, listModels, type Model, type Site } from './model.ts';
import { getArgument } from './scope.ts';

export const ARRAY_METHODS = listModels({
  forEach: returning(NULLISH, visit),
  map: (site) => toArray(site, visit(site)),
  flatMap: (site) => toArray(site, flatten(site, visit(site))),
  flat: (site) => {
    const elements = site.flow.createCell().take(pick(site));
    // Arrays stay among the elements, because the depth is not known.
    return toArray(site, elements.take(flatten(site, elements)));
  },
  filter: (site) => toArray(site, select(site)),
  'find findLast': select,
  'findIndex findLastIndex some every': returning(PRIMITIVE, select),
  reduce,
  'at pop': pick,
  'slice toReversed values': (site) => toArray(site, pick(site)),
  entries: (site) => toArray(site, createPair(site, site.flow.createCell(PRIMITIVE), pick(site))),
  concat: (site) => toArray(site, flatten(site, merge(site).take(site.self))),
  'includes indexOf': returning(PRIMITIVE, (site) => {
    site.flow.heap.escape(getArgument(site.args, 1));
    return merge(site).take(listElements(site)).raise(Use.read);
  }),
  join: (site) => convert({ ...site, self: listElements(site) }, PRIMITIVE),
  push: returning(PRIMITIVE, (site) => store(site, merge(site))),
  unshift: returning(PRIMITIVE, (site) => store(site, merge(site).take(listElements(site)))),
  shift: (site) => listElements({ ...site, self: store(site, listElements(site)) }),
  splice: (site) => {
    const { flow, args } = site;
    for (const position of [0, 1]) flow.heap.escape(getArgument(args, position));
    store(site, merge(site).take(listElements(site)));
    return toArray(site, listElements(site));
  },
  reverse: (site) => store(site, listElements(site)),
  sort: (site) => store(site, compare(site)),
  toSorted: (site) => toArray(site, compare(site)),
});

export const MAP_METHODS = listModels({
  get: (site) => readEntry(site, escapeKey(site)),
  set: (site) => {
    site.flow.heap.write(site.self, escapeKey(site), getArgument(site.args, 1));
    return site.self;
  },
  forEach: returning(NULLISH, (site) =>
    callBack(site, 0, [readEntry(site, ANY), site.flow.createCell(UNKNOWN), site.self]),
  ),
  'has delete': returning(PRIMITIVE, escapeKey),
  keys: (site) => toArray(site, site.flow.createCell(UNKNOWN)),
  values: (site) => toArray(site, readEntry(site, ANY)),
  entries: (site) => toArray(site, listElements(site)),
});

/** Makes a map or an object of pairs. */
export function collect({ flow, node, args }: Site, kind: 'map' | 'object'): Cell {
  const { heap } = flow;
  const result = flow.createCell(heap.create(node, kind));
  const entries = heap.iterate(getArgument(args, 0)).raise(Use.tested);
  entries.watch((value) => {
    const entry = flow.createCell(value).dependOn(entries);
    heap.write(result, heap.escape(heap.read(entry, '0')), heap.read(entry, '1'));
  });
  return result;
}

/** For `Array.from`. */
export function copyElements(site: Site): Cell {
  const { flow, args } = site;
  const elements = flow.heap.iterate(getArgument(args, 0));
  const results = callBack(site, 1, [elements, flow.createCell(PRIMITIVE)]);
  getArgument(args, 1).watch((one) => one instanceof HeapObject || results.take(elements));
  return toArray(site, results);
}

function readEntry({ flow, self }: Site, key: Cell | string): Cell {
  const result = flow.createCell(NULLISH);
  watchKey(key, (name) =>
    self.watch((map) => map instanceof HeapObject && flow.heap.readOwn(map, name, result, self)),
  );
  return result;
}

function escapeKey({ flow, args }: Site): Cell {
  return flow.heap.escape(getArgument(args, 0));
}

/** Gives the model another result. */
function returning(result: Value, model: Model): Model {
  return (site) => {
    model(site);
    return site.flow.createCell(result);
  };
}

function toArray({ flow, node }: Site, elements: Cell): Cell {
  return flow.heap.createArray(node, elements);
}

function listElements({ flow, self }: Site): Cell {
  return flow.heap.iterate(self);
}

/** Returns the values of all arguments. */
function merge({ flow, args }: Site): Cell {
  return args.list.reduce((all, one) => all.take(one), flow.createCell().take(args.rest));
}

/** Puts the values at any position of the array, and returns the array. */
function store({ flow, self }: Site, values: Cell): Cell {
  flow.heap.write(self, ANY, values);
  return self;
}

/** Replaces each array among the values by its elements. */
function flatten({ flow }: Site, values: Cell): Cell {
  const isArray = (one: Value): boolean => one instanceof HeapObject && one.kind === 'array';
  const elements = flow.heap.iterate(flow.createCell().take(values, isArray));
  return elements.take(values, (one) => !isArray(one));
}

/** Calls the first argument with each element of the array. Returns its results. */
function visit(site: Site, ...before: Cell[]): Cell {
  const list = [...before, listElements(site), site.flow.createCell(PRIMITIVE), site.self];
  // The argument after the function of `reduce` is not its `this`.
  const args = { list: [getArgument(site.args, 0)], rest: site.flow.createCell(NULLISH) };
  return callBack(before.length > 0 ? { ...site, args } : site, 0, list);
}

/** Calls the argument at this position, with the next one as its `this`. */
function callBack({ flow, args, caller }: Site, position: number, list: Cell[]): Cell {
  const call = { self: getArgument(args, position + 1), caller };
  const rest = flow.createCell(NULLISH);
  return flow.calls.call(getArgument(args, position), { ...call, args: { list, rest } });
}

function select(site: Site): Cell {
  const { flow, node } = site;
  const [test] = 'arguments' in node ? node.arguments : [];
  if (test && flow.project.getPlace(node).file.getGlobalName(test) === 'Boolean') {
    getArgument(site.args, 0).raise(Use.tested);
    return listElements(site).raise(Use.tested);
  }
  visit(site).raise(Use.tested);
  return listElements(site);
}

/** For a method whose arguments are positions. */
function pick(site: Site): Cell {
  site.flow.heap.escape(merge(site));
  return listElements(site);
}

function reduce(site: Site): Cell {
  const { flow, args } = site;
  const total = flow.createCell().take(getArgument(args, 1));
  if (args.list.length < 2) total.take(listElements(site));
  return total.take(visit(site, total));
}

/** Without a comparator, the elements are converted to strings. Returns them. */
function compare(site: Site): Cell {
  const { flow, args, caller } = site;
  const elements = listElements(site).raise(Use.tested);
  const comparator = getArgument(args, 0);
  const nothing = flow.createCell(NULLISH);
  const call = { self: nothing, args: { list: [elements, elements], rest: nothing }, caller };
  flow.heap.escape(flow.calls.call(comparator, call));
  comparator.watch((one) => {
    if (one !== NULLISH) return;
    elements.raise(Use.read).watch((element) => {
      const isPlain = element instanceof HeapObject && element.kind === 'object';
      if (isPlain) flow.heap.escapeIfOwn(element, 'toString');
      else flow.heap.escapeValue(element);
    });
  });
  return elements;
}
