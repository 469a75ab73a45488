/** The lessons and the examples that take commands. */
import { assert } from '../../sim-core/base/assert.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { SCENARIOS as CLASSICS } from '../classics/scenarios.ts';
import { SCENARIOS as LOCKS } from '../locks/scenarios.ts';
import { loadExample } from './example-protocols.ts';

export const COMMANDED: readonly string[] = [
  'classics/paxos',
  'classics/two-phase-commit',
  'classics/quorums',
  'classics/crdts',
  'locks/lease',
  'starter.ts',
  'lease-lock.ts',
  'paxos.ts',
  'two-phase-commit.ts',
];

/** Arguments that resemble a script's values, its separators, or JavaScript's own names. */
export const ODD_WORDS = [
  '0',
  '1',
  'x',
  'eggs',
  'milk#0',
  '9:a b',
  'a,b',
  '__proto__',
  'é'.repeat(64),
];
export const ODD_INTEGERS = ['0', '1', '-10', '999999999'];

export function loadCommanded(name: string): Scenario {
  if (name.endsWith('.ts')) return loadExample(name);
  const scenario = [...CLASSICS, ...LOCKS].find(({ lesson }) => lesson.id === name);
  assert(scenario !== undefined, `${name} is a lesson`);
  return scenario;
}
