/** The library's API. `installed.slow.test.ts` runs the documented example. */
import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { CATALOGUE } from '../scenarios/catalogue.ts';
import { run as runInTerminal } from '../cli/commands/run.ts';
import { catalogue, check, InputError, judge, run, trace } from './index.ts';

const scenario = 'store/counter';
const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 100, progress: () => undefined };

test('the catalogue has every lesson, as plain data', async () => {
  const lessons = await catalogue();
  expect(lessons.map(({ id }) => id)).toEqual(CATALOGUE.map(({ id }) => id));
  expect(structuredClone(lessons)).toEqual(lessons);
  expect(lessons.find(({ id }) => id === 'store/counter')).toMatchObject({
    concept: 'Lost update',
    setting: expect.stringContaining('key-value store'),
  });
});

test('run returns what the CLI prints with --json', async () => {
  const { out } = runInTerminal([scenario, '--seed', '9', '--json'], SCENARIOS, terminal);
  expect(await run({ scenario, seed: 9, variant: undefined })).toMatchObject(JSON.parse(out));
});

test('a link gives the same run, and reports whether it matches', async () => {
  const result = await run({ scenario, parameters: { think: 10 } });
  expect(await run(`https://example.org/lab/${result.link}`)).toEqual({ ...result, same: true });
  expect((await run(result.link.replace(/fp=\w{4}/, 'fp=0000'))).same).toBe(false);
});

test('an intervention is applied, or is listed in notApplied', async () => {
  const drop = { do: 'drop', from: 'A', to: 'server', type: 'get', n: 0, copy: 0 } as const;
  const late = { ...drop, n: 99 };
  const { run: result, events } = await trace({ scenario, interventions: [drop, late] });
  expect(result.notApplied).toEqual([late]);
  expect(events.filter(({ kind, why }) => kind === 'lose' && why === 'you')).toHaveLength(1);
});

test('a trace has every event, the state after each step, and a history', async () => {
  const { run: result, nodes, events, history } = await trace({ scenario, seed: 7 });
  expect(events).toHaveLength(result.events);
  expect(nodes.map(({ name }) => name)).toEqual(['A', 'server', 'B']);
  const states = events.map(({ kind, state }) => [kind === 'step', state !== null]);
  expect(states.filter(([isStep, hasState]) => isStep !== hasState)).toEqual([]);
  expect(structuredClone(events)).toEqual(events);
  const claimed = result.verdicts.find(({ claim }) => claim === 'store-is-linearizable');
  expect(judge(history).sentence).toBe(claimed?.sentence);
});

test('checking one variant gives the same rows as checking all', async () => {
  const rows = await check(scenario, { seeds: 5 });
  const variant = 'compare-and-swap';
  expect(await check(scenario, { seeds: 5, variant })).toEqual(
    rows.filter((row) => row.variant === variant),
  );
});

describe("invalid input throws the CLI's error message", () => {
  const invoke = { process: 'A', type: 'invoke', operation: 'wrte' } as const;
  const rejections: readonly (readonly [sentence: string, ask: () => unknown])[] = [
    ['Unknown lesson “store/countr”. Did you mean store/counter,', () => run('store/countr')],
    ['“think” (', () => run({ scenario, parameters: { think: 100_000 } })],
    [
      'store/counter has no variant “best”. Did you mean',
      () => check(scenario, { variant: 'best' }),
    ],
    ['seeds should be a whole number from 1 to ', () => check(scenario, { seeds: 0 })],
    ['Unknown model “regster”. ', () => judge({ events: [] }, { model: 'regster' })],
    ['Event 0: the model register has', () => judge({ model: 'register', events: [invoke] })],
    ['Line 1, column 2: ', () => judge('{')],
  ];
  test.each(rejections)('%s', async (sentence, ask) => {
    const thrown = await (async () => ask())().catch((error: unknown) => error);
    expect(thrown).toBeInstanceOf(InputError);
    expect((thrown as InputError).message).toContain(sentence);
  });
});
