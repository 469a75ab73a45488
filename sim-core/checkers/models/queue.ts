/**
 * FIFO queue model. `enqueue` appends a value. `dequeue` removes the first value, or fails with
 * `empty` if there is none.
 */
import type { Json } from '../../base/json.ts';
import { JsonMap } from '../histories/json-map.ts';
import {
  getArgument,
  becomes,
  isList,
  expectRejection,
  expectResult,
  isEqualJson,
} from './model.ts';
import type { Model } from './model.ts';
import { formatValues, formatValue } from './format-value.ts';
import type { Supply } from './supply.ts';

type Values = readonly Json[];

export const queue: Model<Values> = {
  name: 'queue',
  source: 'Herlihy and Wing, Linearizability (1990), section 2: the FIFO queue',
  operations: {
    enqueue: {
      takes: { value: 'anything' },
      past: 'enqueued',
      object: (call) => formatValue(getArgument(call, 'value')),
    },
    dequeue: {
      takes: {},
      returns: 'anything',
      refusals: ['empty'],
      past: 'dequeued',
      object: ({ value }) => formatValue(value),
    },
  },
  initial: [],
  apply(values, call) {
    if (call.name === 'enqueue') return becomes([...values, getArgument(call, 'value')]);
    const [first] = values;
    if (first === undefined) return expectRejection(call, 'empty', values);
    if (call.outcome === 'fail' || expectResult(call, first, values) === null) return null;
    return becomes(values.slice(1));
  },
  words: (values) => (values.length === 0 ? 'is empty' : `holds ${formatValues(values)}`),
  plain(call) {
    if (call.name === 'enqueue') return { is: 'enqueue', value: getArgument(call, 'value') };
    return { is: call.outcome === 'fail' ? 'empty' : 'dequeue', value: call.value };
  },
  supply: createSupply,
  holds: isList,
};

/** A dequeued value must be present or enqueued, and every value ahead of it must be dequeued. */
function createSupply(values: Values): Supply {
  const enqueued = new JsonMap<true>();
  const dequeued = new JsonMap<true>();
  // A dequeue with an unknown outcome may have removed any value.
  let isAnyTaken = false;
  return {
    add(call) {
      if (call.name === 'enqueue') enqueued.set(getArgument(call, 'value'), true);
      else if (call.outcome === 'info') isAnyTaken = true;
      else if (call.outcome === 'ok') dequeued.set(call.value, true);
    },
    allows(call) {
      if (call.name === 'enqueue' || call.outcome === 'info') return true;
      const isWanted = (value: Json): boolean =>
        call.outcome === 'ok' && isEqualJson(value, call.value);
      for (const value of values) {
        if (isWanted(value)) return true;
        if (!isAnyTaken && !dequeued.get(value)) return false;
      }
      return call.outcome === 'fail' || enqueued.get(call.value) === true;
    },
  };
}
