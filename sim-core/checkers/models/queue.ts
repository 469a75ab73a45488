/**
 * FIFO queue model. `enqueue` appends a value. `dequeue` removes the first value, or fails with
 * `empty` if there is none.
 */
import type { Json } from '../../base/json.ts';
import { ByValue } from '../by-value.ts';
import { argument, becomes, isList, refusing, returning, same } from './model.ts';
import type { Model } from './model.ts';
import { listed, shown } from './shown.ts';
import type { Supply } from './supply.ts';

type Values = readonly Json[];

export const queue: Model<Values> = {
  name: 'queue',
  source: 'Herlihy and Wing, Linearizability (1990), section 2: the FIFO queue',
  operations: {
    enqueue: {
      takes: { value: 'anything' },
      past: 'enqueued',
      object: (call) => shown(argument(call, 'value')),
    },
    dequeue: {
      takes: {},
      returns: 'anything',
      refusals: ['empty'],
      past: 'dequeued',
      object: ({ value }) => shown(value),
    },
  },
  initial: [],
  apply(values, call) {
    if (call.name === 'enqueue') return becomes([...values, argument(call, 'value')]);
    const [first] = values;
    if (first === undefined) return refusing(call, 'empty', values);
    if (call.outcome === 'fail' || returning(call, first, values) === null) return null;
    return becomes(values.slice(1));
  },
  words: (values) => (values.length === 0 ? 'is empty' : `holds ${listed(values)}`),
  plain(call) {
    if (call.name === 'enqueue') return { is: 'enqueue', value: argument(call, 'value') };
    return { is: call.outcome === 'fail' ? 'empty' : 'dequeue', value: call.value };
  },
  supply: supplyOf,
  holds: isList,
};

/** A dequeued value must be present or enqueued, and every value ahead of it must be dequeued. */
function supplyOf(values: Values): Supply {
  const put = new ByValue<true>();
  const taken = new ByValue<true>();
  // A dequeue with an unknown outcome may have removed any value.
  let isAnyTaken = false;
  return {
    add(call) {
      if (call.name === 'enqueue') put.set(argument(call, 'value'), true);
      else if (call.outcome === 'info') isAnyTaken = true;
      else if (call.outcome === 'ok') taken.set(call.value, true);
    },
    allows(call) {
      if (call.name === 'enqueue' || call.outcome === 'info') return true;
      const isWanted = (value: Json): boolean => call.outcome === 'ok' && same(value, call.value);
      for (const value of values) {
        if (isWanted(value)) return true;
        if (!isAnyTaken && !taken.get(value)) return false;
      }
      return call.outcome === 'fail' || put.get(call.value) === true;
    },
  };
}
