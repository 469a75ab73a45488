/**
 * Counter model. `add` adds an integer and may return the new value. `read` returns the value. Sums
 * beyond 2^53 are not distinguished.
 */
import { argument, becomes, isA, returning } from './model.ts';
import type { Model } from './model.ts';
import { shown } from './shown.ts';
import type { Supply } from './supply.ts';

export const counter: Model<number> = {
  name: 'counter',
  source: 'Jepsen, counter; fetch-and-add of Herlihy, Wait-Free Synchronization (1991)',
  operations: {
    add: {
      takes: { by: 'integer' },
      returns: 'integer or nothing',
      past: 'added',
      object: (call) => shown(argument(call, 'by')),
    },
    read: {
      takes: {},
      returns: 'integer',
      reads: true,
      past: 'read',
      object: ({ value }) => shown(value),
    },
  },
  initial: 0,
  apply(number, call) {
    if (call.name === 'read') return returning(call, number, number);
    const sum = number + Number(argument(call, 'by'));
    return call.value === null ? becomes(sum) : returning(call, sum, sum);
  },
  supply: sums,
  words: (number) => `is ${number}`,
  holds: (value): value is number => isA('integer', value),
};

/** Allows values between the lowest and the highest sum, in steps of the addends' GCD. */
function sums(number: number): Supply {
  let [low, high, step] = [number, number, 0];
  return {
    add(call) {
      if (call.name === 'read') return;
      const by = Number(argument(call, 'by'));
      if (by < 0) low += by;
      else high += by;
      step = commonDivisor(Math.abs(by), step);
    },
    allows(call) {
      if (call.outcome !== 'ok' || call.value === null) return true;
      const before = Number(call.value) - (call.name === 'add' ? Number(argument(call, 'by')) : 0);
      if (![low, high, before].every(Number.isSafeInteger)) return true;
      const far = before - number;
      return low <= before && before <= high && (step === 0 ? far === 0 : far % step === 0);
    },
  };
}

function commonDivisor(a: number, b: number): number {
  while (b !== 0) [a, b] = [b, a % b];
  return a;
}
