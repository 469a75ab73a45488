/**
 * Set model. `add` and `remove` succeed whether or not the element is present. `contains` tests for
 * an element, and `read` returns all elements in any order.
 */
import { canonical, type Json } from '../../base/json.ts';
import { bisect } from '../../base/lists.ts';
import { compareNames } from '../../base/names.ts';
import { JsonMap } from '../histories/json-map.ts';
import { getArgument, becomes, isList, expectResult, isEqualJson } from './model.ts';
import type { Model, ModelCall, OperationModel } from './model.ts';
import { formatValues, formatValue } from './format-value.ts';
import type { Supply } from './supply.ts';

type Elements = readonly Json[];

export const set: Model<Elements> = {
  name: 'set',
  source: 'Herlihy and Shavit, The Art of Multiprocessor Programming, chapter 9; Jepsen, set',
  operations: {
    add: mutation('added'),
    remove: mutation('removed'),
    contains: {
      takes: { element: 'anything' },
      returns: 'boolean',
      reads: true,
      past: 'looked for',
      noun: 'search',
      object: (call) => `${formatElement(call)} (${call.value === true ? 'present' : 'absent'})`,
    },
    read: {
      takes: {},
      returns: 'list',
      reads: true,
      past: 'read',
      object: ({ value }) => formatSet(value),
    },
  },
  initial: [],
  apply(elements, call) {
    if (call.name === 'read') {
      return expectResult({ ...call, value: sortIfList(call.value) }, elements, elements);
    }
    const element = getArgument(call, 'element');
    const index = findIndex(elements, element);
    const isPresent = index < elements.length && isEqualJson(elements[index] ?? null, element);
    switch (call.name) {
      case 'add':
        return becomes(isPresent ? elements : elements.toSpliced(index, 0, element));
      case 'remove':
        return becomes(isPresent ? elements.toSpliced(index, 1) : elements);
      default:
        return expectResult(call, isPresent, elements);
    }
  },
  supply: createSupply,
  settled,
  normal: sortElements,
  part: (call) => (call.name === 'read' ? null : canonical(getArgument(call, 'element'))),
  project(whole, about) {
    const element = getArgument(about, 'element');
    return { name: 'contains', args: { element }, value: createMembershipTest(whole)(element) };
  },
  words(elements, about = null) {
    if (about === null) return `holds ${formatSet(elements)}`;
    const element = getArgument(about, 'element');
    const isPresent = elements.some((one) => isEqualJson(one, element));
    return `${isPresent ? 'has' : 'does not have'} ${formatValue(element)}`;
  },
  holds: (value): value is Elements => isList(value) && sortElements(value).every(isDistinct),
};

function mutation(past: string): OperationModel {
  return { takes: { element: 'anything' }, past, object: formatElement };
}

function formatElement(call: ModelCall): string {
  return formatValue(getArgument(call, 'element'));
}

/**
 * A read can include only an element that was present or added, and can omit only an element that
 * was absent or removed.
 */
function createSupply(elements: Elements): Supply {
  const present = new JsonMap<true>();
  const added = new JsonMap<true>();
  const removed = new JsonMap<true>();
  for (const element of elements) present.set(element, true);
  const mayBePresent = (element: Json): boolean =>
    present.get(element) ?? added.get(element) ?? false;
  const mayBeAbsent = (element: Json): boolean =>
    !present.get(element) || removed.get(element) === true;
  return {
    add(call) {
      if (call.name === 'add') added.set(getArgument(call, 'element'), true);
      if (call.name === 'remove') removed.set(getArgument(call, 'element'), true);
    },
    allows(call) {
      if (call.outcome !== 'ok') return true;
      const element = getArgument(call, 'element');
      if (call.name === 'contains')
        return call.value ? mayBePresent(element) : mayBeAbsent(element);
      if (call.name !== 'read' || !isList(call.value)) return true;
      if (!call.value.every(mayBePresent)) return false;
      const seen = createMembershipTest(call);
      return elements.every((one) => seen(one) || mayBeAbsent(one));
    },
  };
}

/** Returns a predicate that is true for the elements that a read returned. */
function createMembershipTest({ value }: ModelCall): (element: Json) => boolean {
  const seen = new JsonMap<true>();
  for (const element of isList(value) ? value : []) seen.set(element, true);
  return (element) => seen.get(element) === true;
}

/**
 * Limit on the number of elements times reads. Beyond it, computing predecessors costs too much.
 */
const MAX_LOOKUPS = 4_000_000;

/** An element that is never removed can be added right after all the reads that missed it. */
function settled(calls: readonly ModelCall[]): readonly (readonly number[] | null)[] {
  const missedBy = new JsonMap<number[] | null>();
  for (const call of calls) {
    if (call.name === 'add') missedBy.set(getArgument(call, 'element'), []);
  }
  for (const call of calls) {
    if (call.name === 'remove') missedBy.set(getArgument(call, 'element'), null);
  }
  const reads = calls.flatMap((call, number) => {
    if (call.name === 'contains' && call.value === false) {
      missedBy.get(getArgument(call, 'element'))?.push(number);
    }
    return call.name === 'read' && call.outcome === 'ok'
      ? [{ number, seen: createMembershipTest(call) }]
      : [];
  });
  const elements = [...missedBy.entries()];
  if (elements.length * reads.length > MAX_LOOKUPS) return calls.map(() => null);
  for (const [element, missed] of elements) {
    for (const { number, seen } of reads) if (!seen(element)) missed?.push(number);
  }
  return calls.map((call) => {
    return call.name === 'add' ? (missedBy.get(getArgument(call, 'element')) ?? null) : null;
  });
}

/** Binary search for the element's index or insertion point. */
function findIndex(elements: Elements, element: Json): number {
  const text = canonical(element);
  return bisect(elements.length, (index) => compareNames(canonical(elements[index]), text) < 0);
}

function isDistinct(element: Json, index: number, elements: Elements): boolean {
  return index === 0 || !isEqualJson(element, elements[index - 1] ?? null);
}

/** Sorts the elements, so that equal sets have the same representation. */
function sortElements(elements: Elements): Elements {
  return elements.toSorted((a, b) => compareNames(canonical(a), canonical(b)));
}

function sortIfList(value: Json): Json {
  return isList(value) ? sortElements(value) : value;
}

function formatSet(value: Json): string {
  return isList(value) ? `{${formatValues(value)}}` : formatValue(value);
}
