/** A model says what a built-in function does with values. Without one, its arguments escape. */
import type { AnyNode } from 'acorn';
import type { Call } from './calls.ts';
import { isPrimitive, NULLISH, type Cell, type Value } from './cell.ts';
import type { Flow } from './flow.ts';

export interface Site extends Call {
  readonly flow: Flow;
  readonly node: AnyNode;
}

/** Returns the result of the call. */
export type Model = (site: Site) => Cell;

/** @param models have their names separated by spaces */
export function listModels(models: Readonly<Record<string, Model>>): Map<string, Model> {
  const entries = Object.entries(models);
  return new Map(entries.flatMap(([names, model]) => names.split(' ').map((one) => [one, model])));
}

/** For a function that works for all strings alike, and has no effect unless it gets an object. */
export function convert({ flow, self, args }: Site, type: Value): Cell {
  const result = flow.createCell(type);
  for (const operand of [self, ...args.list, args.rest]) {
    result.deriveFrom(operand);
    operand.watch((value) => {
      if (!isPrimitive(value) && value !== NULLISH) flow.calls.escapeArguments({ self, args });
    });
  }
  return result;
}

/** Returns an array of these two values, as `Object.entries` has. */
export function createPair({ flow, node }: Site, first: Cell, second: Cell): Cell {
  const pair = flow.heap.create(node, 'array');
  pair.getField('0').take(first);
  pair.getField('1').take(second);
  return flow.createCell(pair);
}
