/**
 * Counter model. `add` adds an integer and may return the new value. `read` returns the value. Sums
 * beyond 2^53 are not distinguished.
 */
import { getArgument, becomes, hasKind, expectResult } from './model.ts';
import type { Model } from './model.ts';
import { formatValue } from './format-value.ts';
import type { Supply } from './supply.ts';

export const counter: Model<number> = {
  name: 'counter',
  source: 'Jepsen, counter; fetch-and-add of Herlihy, Wait-Free Synchronization (1991)',
  operations: {
    add: {
      takes: { by: 'integer' },
      returns: 'integer or nothing',
      past: 'added',
      object: (call) => formatValue(getArgument(call, 'by')),
    },
    read: {
      takes: {},
      returns: 'integer',
      reads: true,
      past: 'read',
      object: ({ value }) => formatValue(value),
    },
  },
  initial: 0,
  apply(number, call) {
    if (call.name === 'read') return expectResult(call, number, number);
    const sum = number + Number(getArgument(call, 'by'));
    return call.value === null ? becomes(sum) : expectResult(call, sum, sum);
  },
  supply: createSupply,
  words: (number) => `is ${number}`,
  holds: (value): value is number => hasKind('integer', value),
};

/** Allows values between the lowest and the highest sum, in steps of the addends' GCD. */
function createSupply(number: number): Supply {
  let low = number;
  let high = number;
  let step = 0;
  return {
    add(call) {
      if (call.name === 'read') return;
      const by = Number(getArgument(call, 'by'));
      if (by < 0) low += by;
      else high += by;
      step = gcd(Math.abs(by), step);
    },
    allows(call) {
      if (call.outcome !== 'ok' || call.value === null) return true;
      const before =
        Number(call.value) - (call.name === 'add' ? Number(getArgument(call, 'by')) : 0);
      if (![low, high, before].every(Number.isSafeInteger)) return true;
      const distance = before - number;
      return (
        low <= before && before <= high && (step === 0 ? distance === 0 : distance % step === 0)
      );
    },
  };
}

function gcd(a: number, b: number): number {
  while (b !== 0) [a, b] = [b, a % b];
  return a;
}
