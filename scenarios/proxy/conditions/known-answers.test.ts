/**
 * Known-answer tests against MARO's real register table. `testdata/answers.jsonl` has one case per
 * line. `built` is the result of v0.3, and `v01` is present where v0.1 differs. `documented` is the
 * result that the documentation promises, or "built" if that is the same.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  poll,
  clear,
  DOCUMENTED,
  emptyTable,
  push,
  register,
  DEFAULT_RULES,
} from './register-table.ts';

const CASES = readFileSync(join(import.meta.dirname, './testdata/answers.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

test('there are 232 cases', () => {
  expect(CASES).toHaveLength(232);
});

test.each(CASES)('v0.3: $case', (testCase) => {
  expect(runCase(testCase, DEFAULT_RULES)).toEqual(testCase.built);
});

// v0.1 has no `clear`, so cases that use it cannot be compared.
const V01 = CASES.filter(({ v01 }) => !JSON.stringify(v01 ?? null).includes('"clear"'));

test.each(V01)('v0.1: $case', (testCase) => {
  const results = runCase(testCase, { ...DEFAULT_RULES, unknown: 'PeersMissError' });
  expect(results).toEqual(testCase.v01 ?? testCase.built);
});

test.each(CASES.filter(({ documented }) => documented))('as documented: $case', (testCase) => {
  const { documented, built } = testCase;
  expect(runCase(testCase, DOCUMENTED)).toEqual(documented === 'built' ? built : documented);
});

function runCase({ peers, events, push: steps, ask: when }, rules) {
  let table = emptyTable(peers, rules);
  for (const [name, event] of Object.entries(events)) {
    const registered = register(table, name, event);
    if (!registered.ok) return toFailure(registered.error, 'register');
    table = registered.value;
  }
  const results = [];
  const request = () => {
    const { table: next, batches, error } = poll(table);
    table = next;
    results.push(error ? toFailure(error, 'get') : toBatchIds(batches));
    return error === null && batches.length > 0;
  };
  for (const step of steps) {
    if (step === 'clear') table = clear(table);
    else table = push(table, { source: step[0], tag: step[1], id: step[2] });
    if (when === 'each' && step !== 'clear') request();
    if (results.at(-1)?.error) return results;
  }
  while (when === 'end' && request());
  return when === 'end' && !results.at(-1)?.error ? results.slice(0, -1) : results;
}

function toFailure({ error, code }, at) {
  return { error, at, ...(code === undefined ? {} : { code }) };
}

function toBatchIds(batches) {
  return Object.fromEntries(
    batches.map(({ name, messages }) => [name, messages.map(({ id }) => id)]),
  );
}
