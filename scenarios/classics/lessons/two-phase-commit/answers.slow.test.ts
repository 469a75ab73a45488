/** Known answers about two-phase commit. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');

it.each([
  ['coordinator-stays-down', 'violated'],
  ['log-and-resend', 'holds'],
])('a crash never splits the outcome of %s, and “all decide” is: %s', (variant, outcome) => {
  const protocol = loadSource(source, variant);
  expect(protocol.find('all-decide-alike').outcome).toBe('holds');
  expect(protocol.find('all-decide').outcome).toBe(outcome);
});
