/**
 * Known-answer tests against MARO's real register table. `testdata/answers.jsonl` has one case per
 * line. `built` is the result of v0.3, and `v01` is present where v0.1 differs. `documented` is the
 * result that the documentation promises, or "built" if that is the same.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  ask,
  clear,
  DOCUMENTED,
  emptyTable,
  push,
  register,
  USUAL_RULES,
} from './register-table.ts';

const CASES = readFileSync(join(import.meta.dirname, 'testdata/answers.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

test('there are 232 cases', () => {
  expect(CASES).toHaveLength(232);
});

test.each(CASES)('v0.3: $case', (one) => {
  expect(answersTo(one, USUAL_RULES)).toEqual(one.built);
});

// v0.1 has no `clear`, so cases that use it cannot be compared.
const V01 = CASES.filter(({ v01 }) => !JSON.stringify(v01 ?? null).includes('"clear"'));

test.each(V01)('v0.1: $case', (one) => {
  const answers = answersTo(one, { ...USUAL_RULES, unknown: 'PeersMissError' });
  expect(answers).toEqual(one.v01 ?? one.built);
});

test.each(CASES.filter(({ documented }) => documented))('as documented: $case', (one) => {
  const { documented, built } = one;
  expect(answersTo(one, DOCUMENTED)).toEqual(documented === 'built' ? built : documented);
});

function answersTo({ peers, events, push: steps, ask: when }, rules) {
  let table = emptyTable(peers, rules);
  for (const [name, event] of Object.entries(events)) {
    const registered = register(table, name, event);
    if (!registered.ok) return failure(registered.error, 'register');
    table = registered.value;
  }
  const answers = [];
  const asked = () => {
    const { table: next, batches, error } = ask(table);
    table = next;
    answers.push(error ? failure(error, 'get') : firedIn(batches));
    return error === null && batches.length > 0;
  };
  for (const step of steps) {
    if (step === 'clear') table = clear(table);
    else table = push(table, { source: step[0], tag: step[1], id: step[2] });
    if (when === 'each' && step !== 'clear') asked();
    if (answers.at(-1)?.error) return answers;
  }
  while (when === 'end' && asked());
  return when === 'end' && !answers.at(-1)?.error ? answers.slice(0, -1) : answers;
}

function failure({ error, code }, at) {
  return { error, at, ...(code === undefined ? {} : { code }) };
}

function firedIn(batches) {
  return Object.fromEntries(
    batches.map(({ name, messages }) => [name, messages.map(({ id }) => id)]),
  );
}
