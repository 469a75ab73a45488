/**
 * Set model. `add` and `remove` succeed whether or not the element is present. `contains` tests for
 * an element, and `read` returns all elements in any order.
 */
import { canonical, type Json } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import { ByValue } from '../by-value.ts';
import { argument, becomes, isList, returning, same } from './model.ts';
import type { Model, ModelCall, OperationModel } from './model.ts';
import { listed, shown } from './shown.ts';
import type { Supply } from './supply.ts';

type Elements = readonly Json[];

export const set: Model<Elements> = {
  name: 'set',
  source: 'Herlihy and Shavit, The Art of Multiprocessor Programming, chapter 9; Jepsen, set',
  operations: {
    add: changing('added'),
    remove: changing('removed'),
    contains: {
      takes: { element: 'anything' },
      returns: 'boolean',
      reads: true,
      past: 'looked for',
      noun: 'search',
      object: (call) => `${elementOf(call)} (${call.value === true ? 'present' : 'absent'})`,
    },
    read: {
      takes: {},
      returns: 'list',
      reads: true,
      past: 'read',
      object: ({ value }) => braced(value),
    },
  },
  initial: [],
  apply(elements, call) {
    if (call.name === 'read') {
      return returning({ ...call, value: inAnyOrder(call.value) }, elements, elements);
    }
    const element = argument(call, 'element');
    const place = placeOf(elements, element);
    const isThere = place < elements.length && same(elements[place] ?? null, element);
    switch (call.name) {
      case 'add':
        return becomes(isThere ? elements : elements.toSpliced(place, 0, element));
      case 'remove':
        return becomes(isThere ? elements.toSpliced(place, 1) : elements);
      default:
        return returning(call, isThere, elements);
    }
  },
  supply: supplyOf,
  settled,
  normal: inOrder,
  part: (call) => (call.name === 'read' ? null : canonical(argument(call, 'element'))),
  project(whole, about) {
    const element = argument(about, 'element');
    return { name: 'contains', args: { element }, value: seenBy(whole)(element) };
  },
  words(elements, about = null) {
    if (about === null) return `holds ${braced(elements)}`;
    const element = argument(about, 'element');
    const isThere = elements.some((one) => same(one, element));
    return `${isThere ? 'has' : 'does not have'} ${shown(element)}`;
  },
  holds: (value): value is Elements => isList(value) && inOrder(value).every(isOnce),
};

function changing(past: string): OperationModel {
  return { takes: { element: 'anything' }, past, object: elementOf };
}

function elementOf(call: ModelCall): string {
  return shown(argument(call, 'element'));
}

/** A seen element must be present or added. A missed element must be absent or removed. */
function supplyOf(elements: Elements): Supply {
  const there = new ByValue<true>();
  const added = new ByValue<true>();
  const removed = new ByValue<true>();
  for (const element of elements) there.set(element, true);
  const mayBeThere = (element: Json): boolean => there.get(element) ?? added.get(element) ?? false;
  const mayBeGone = (element: Json): boolean =>
    !there.get(element) || removed.get(element) === true;
  return {
    add(call) {
      if (call.name === 'add') added.set(argument(call, 'element'), true);
      if (call.name === 'remove') removed.set(argument(call, 'element'), true);
    },
    allows(call) {
      if (call.outcome !== 'ok') return true;
      const element = argument(call, 'element');
      if (call.name === 'contains') return call.value ? mayBeThere(element) : mayBeGone(element);
      if (call.name !== 'read' || !isList(call.value)) return true;
      if (!call.value.every(mayBeThere)) return false;
      const seen = seenBy(call);
      return elements.every((one) => seen(one) || mayBeGone(one));
    },
  };
}

/** Returns a predicate that is true for the elements that a read returned. */
function seenBy({ value }: ModelCall): (element: Json) => boolean {
  const seen = new ByValue<true>();
  for (const element of isList(value) ? value : []) seen.set(element, true);
  return (element) => seen.get(element) === true;
}

/** Maximum of elements times reads. Beyond it, computing predecessors costs too much. */
const MOST_LOOKS = 4_000_000;

/** An element that is never removed can be added right after all the reads that missed it. */
function settled(calls: readonly ModelCall[]): readonly (readonly number[] | null)[] {
  const missedBy = new ByValue<number[] | null>();
  for (const call of calls) {
    if (call.name === 'add') missedBy.set(argument(call, 'element'), []);
  }
  for (const call of calls) {
    if (call.name === 'remove') missedBy.set(argument(call, 'element'), null);
  }
  const looks = calls.flatMap((call, number) => {
    if (call.name === 'contains' && call.value === false) {
      missedBy.get(argument(call, 'element'))?.push(number);
    }
    return call.name === 'read' && call.outcome === 'ok' ? [{ number, seen: seenBy(call) }] : [];
  });
  const elements = [...missedBy.entries()];
  if (elements.length * looks.length > MOST_LOOKS) return calls.map(() => null);
  for (const [element, missed] of elements) {
    for (const { number, seen } of looks) if (!seen(element)) missed?.push(number);
  }
  return calls.map((call) => {
    return call.name === 'add' ? (missedBy.get(argument(call, 'element')) ?? null) : null;
  });
}

/** Binary search for the element's index or insertion point. */
function placeOf(elements: Elements, element: Json): number {
  const text = canonical(element);
  let [low, high] = [0, elements.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareNames(canonical(elements[middle]), text) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

function isOnce(element: Json, place: number, elements: Elements): boolean {
  return place === 0 || !same(element, elements[place - 1] ?? null);
}

/** Sorts the elements, so that equal sets have the same representation. */
function inOrder(elements: Elements): Elements {
  return elements.toSorted((a, b) => compareNames(canonical(a), canonical(b)));
}

function inAnyOrder(value: Json): Json {
  return isList(value) ? inOrder(value) : value;
}

function braced(value: Json): string {
  return isList(value) ? `{${listed(value)}}` : shown(value);
}
