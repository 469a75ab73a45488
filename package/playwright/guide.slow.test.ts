/** The manual's table of bugs: each check passes on the correct system, and fails with its bug. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openStrict } from './testing/strict.ts';

const page = readFileSync(new URL('../../docs/reference/playwright.md', import.meta.url), 'utf8');
const ROW = /^\| `(live\/\w+)` +\|([^|]+)\|[^|]+\| `(to\w+)\('(.+)'\)`/gm;
const rows = [...page.matchAll(ROW)].flatMap(([, system, variants, matcher, claim]) =>
  variants.match(/[\w-]+/g).map((variant) => ({ system, variant, matcher, claim })),
);

const answer = (scenario) =>
  scenario.advanceUntil(() => scenario.operations().every(({ outcome }) => outcome === 'ok'));
const drop = (from, to) => async (scenario) =>
  scenario.drop(await scenario.waitForMessage({ from, to }));
const reply = (scenario) => scenario.waitForMessage({ message: 'reply' });
const LOSE_PUT = ['put k 1', answer, 'crash server; restart server; get k'];

const STEPS = {
  'local-reads': ['A write 1', answer, 'partition leader A; B write 2', answer, 'A read'],
  'early-ack': ['partition leader A; A write 1'],
  'no-sessions': ['A write 1', drop('leader', 'A')],
  'no-disk': LOSE_PUT,
  'write-cache': LOSE_PUT,
  'blind-retry': ['update k 1', drop('server', 'A')],
  'no-sync': ['put k 1', answer, 'crash rank0; restart rank0', (one) => one.advance('1s'), 'get k'],
  'keys-in-memory': ['deposit 5', reply, 'crash S; restart S'],
  'late-reply': ['audit; balance'],
  'no-keys': ['submit', drop('Record', 'X')],
};

test('the table has these bugs', () => {
  expect(rows.map(({ variant }) => variant)).toEqual(Object.keys(STEPS));
});

test.each(rows)('$system with $variant', async ({ system, variant, matcher, claim }) => {
  const play = async (options) => {
    const scenario = await openStrict(system, options);
    for (const step of STEPS[variant])
      await (typeof step === 'string' ? scenario.perform(step) : step(scenario));
    await scenario.finish();
    return scenario;
  };
  const correct = await play({});
  expect(correct)[matcher](claim);
  expect(correct.describe()).toContain(`${matcher}('${claim}')`);
  expect(await play({ variant })).not[matcher](claim);
});
