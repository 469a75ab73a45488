import { expect, it } from 'vitest';
import { findStateMethod, getEventKinds } from './deprecated-fields.ts';

it('reads event kinds under the current and the former name', () => {
  expect(getEventKinds({ eventKinds: ['begin'] })).toEqual(['begin']);
  expect(getEventKinds({ looksAt: ['end'] })).toEqual(['end']);
});

it('finds the state method under the current and the former name', () => {
  expect(findStateMethod({ state: () => 1 })()).toBe(1);
  expect(findStateMethod({ kept: () => 2 })()).toBe(2);
});

it('does not mistake a data field for the state method', () => {
  const monitor = {
    state: 'idle',
    kept() {
      return this.state;
    },
  };
  expect(findStateMethod(monitor)()).toBe('idle');
  expect(findStateMethod({ state: 'idle', kept: [1] })).toBe(null);
});
