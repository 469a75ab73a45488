/** `sim.lesson`, `sim.question` and `sim.step`: defaults, mistakes, warnings and the answer key. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { finish } from '../../../base/computation.ts';
import { findQuestion } from '../../../explore/seeds/outcome-rates.ts';
import { runForDisplay } from '../../../run/display/display-run.ts';
import { run } from '../../../run/run.ts';
import { toStudentsCopy } from '../../../teaching/students-copy.ts';
import {
  loadBody,
  loadSource,
  toSource,
  unwrap,
} from '../../../testing/authoring/user-protocol.ts';
import { loadTrustedScenario } from '../../source/load-trusted.ts';

/** One line, so that the lesson starts in line 2. */
function deposit(rest: string, network = 'latency: [1, 20]'): string {
  const protocol = `
    const forgets = sim.variant('forgets', { breaks: 'at most once' });
    const amount = sim.parameter('amount', 10, { min: 1, max: 10, explore: 1 });
    const client = sim.role('client');
    const bank = sim.role('bank', { state: { balance: 0 } });
    const is = (balance) => () => bank.state.balance === balance;
    client.onStart((me) => { me.send(bank, 'deposit'); me.setTimer('retry', 30); });
    client.onTimer('retry', (me) => me.send(bank, 'deposit'));
    client.on('done', (me) => me.cancelTimer('retry'));
    bank.on('deposit', (me) => {
      if (forgets || me.state.balance === 0) me.mark('applied', (me.state.balance += amount));
      me.reply('done');
    });
    sim.network({ ${network} });
    sim.explore({ maxTimeouts: 1 });
    sim.always('at most once', () => bank.state.balance <= amount);`;
  return `${protocol.replaceAll('\n', '')}\n${rest}`;
}

const ask = (outcomes: string): string => `sim.question('What can the balance be?', ${outcomes});`;
const QUESTION = ask('{ 20: is(20), nothing: is(0), 10: is(10) }');
const LESSON = `sim.lesson({ concept: 'Idempotency', setting: 'A bank.', fix: 'main' }); ${QUESTION}
  sim.step('{node} applies the deposit again.', { mark: 'applied', nth: 2 });`;

describe('a lesson', () => {
  const { scenario, spec } = loadBody(deposit(LESSON));

  it('opens on a run that shows the bug, and stops before the first delivery', () => {
    const shown = unwrap(runForDisplay([scenario], spec, { asks: true, isFrozen: true }));
    expect(shown.lesson).toMatchObject({
      hasQuestion: true,
      defaultVariant: 'main',
      fix: { variant: 'main' },
    });
    expect(shown.lesson.variants.map(({ id, kind }) => [id, kind])).toEqual([
      ['forgets', 'buggy'],
      ['main', 'fixed'],
    ]);
    expect(shown.question).toMatchObject({
      text: 'What can the balance be?',
      choices: [{ text: '20' }, { text: 'nothing' }, { text: '10' }],
      answer: { right: 0 },
      stop: 6,
      possibilities: [{ isPossible: true }, { coverage: { on: 'all states' } }, { seed: 1 }],
    });
    expect(shown.beats.map(({ text }) => text)).toContain('bank applies the deposit again.');
    expect(scenario.reviewLesson!('forgets').warnings).toEqual([]);
  });

  it('changes no run and no search', () => {
    const bare = loadBody(deposit(''), 'forgets');
    const [one, other] = [scenario, bare.scenario].map((own) => run(own, spec));
    expect([one!.fingerprint, one!.verdicts]).toEqual([other!.fingerprint, other!.verdicts]);
    expect(loadBody(deposit(LESSON)).search()).toEqual(bare.search());
    expect(bare.scenario.lesson).toMatchObject({ seed: 1, variants: [{ id: 'main' }, {}] });
  });

  it('opens on a run with the bug, even without a question', () => {
    const { lesson } = loadBody(deposit(`sim.lesson({ setting: 'A retry.' });`)).scenario;
    expect(lesson).toMatchObject({ seed: scenario.lesson.seed, fix: { variant: 'main' } });
    expect(lesson.variants[0]?.id).toBe('forgets');
  });

  it('works on the students’ copy of the example', () => {
    const file = readFileSync('examples/lesson.ts', 'utf8');
    const copy = loadSource(unwrap(toStudentsCopy(file)));
    const { possibilities } = findQuestion(copy.scenario, copy.spec)!;
    expect(possibilities!.map(({ isPossible }) => isPossible)).toEqual([false, true, true]);
  });
});

describe('the answer key', () => {
  const findKey = (body: string, parameters = {}) => {
    const protocol = loadBody(body);
    return {
      ...protocol,
      key: finish(protocol.scenario.question!.findKey!('forgets', parameters))!,
    };
  };
  const RARE = 'latency: [1, 15.01]';

  it.each([
    ['a condition', 'is(20)', RARE],
    ['an event', `{ event: { mark: 'applied', data: 20, node: bank } }`, RARE],
    ['a violation', `{ violates: 'at most once' }`, RARE],
    ['a rare loss', 'is(20)', 'latency: 1, lossRate: 0.000001'],
  ])('has an example of %s that no seed shows', (_, outcome, network) => {
    const { scenario, spec, key } = findKey(
      deposit(ask(`{ twice: ${outcome}, once: {} }`), network),
    );
    expect(key[0]).toMatchObject({ isPossible: true, interventions: [{ do: 'steps' }] });
    const { isPossible: __, ...example } = key[0]!;
    const shown = runForDisplay(
      [scenario],
      { ...spec, ...example },
      { asks: false, isFrozen: false },
    );
    expect(unwrap(shown).verdicts[1]).toMatchObject({ claim: 'at-most-once', outcome: 'violated' });
  });

  it.each([
    ['times', '', 'latency: [1, 10]', 20],
    ['parameters', '', undefined, 2],
    ['faults', 'sim.explore({ maxLosses: 2, maxCrashes: 1 });', undefined, 0],
    ['certain crash', 'sim.crash(bank, { at: 200, for: 5 });', undefined, 10],
    ['partition', 'sim.partition(bank, { at: 0 });', undefined, 10],
  ])('has no outcome that the lesson’s %s rule out', (_, more, network, balance) => {
    const { key } = findKey(deposit(more + ask(`{ that: is(${balance}), other: {} }`), network));
    expect(key.map(({ isPossible }) => isPossible)).toEqual([false, true]);
  });

  it('has an outcome that needs more faults than the search’s budget', () => {
    const question = ask('{ thrice: is(30), other: {} }');
    const network = 'latency: 1, duplicationRate: 0.05';
    const { key } = findKey(deposit(`sim.explore({ maxDuplicates: 1 }); ${question}`, network));
    expect(key[0]).toMatchObject({ isPossible: true });
  });

  it('proves nothing if the search ignores the time that a condition reads', () => {
    const { key } = findKey(deposit(ask('{ late: () => sim.now > 500, early: {} }')));
    expect(key[0]).toMatchObject({ coverage: { on: 'seeds' } });
  });

  it('follows the parameters of the run, and is kept', () => {
    const { scenario, key } = findKey(deposit(ask('{ 2: is(2), 10: is(10), 1: {} }')), {
      amount: 1,
    });
    expect(key.map(({ isPossible }) => isPossible)).toEqual([true, false, true]);
    expect(scenario.question!.findKey!('forgets', { amount: 1 }).next().value).toBe(key);
  });
});

it.each([
  [`sim.step('x', { mark: true, node: 'bnak' });`, 'There is no node “bnak”. Did you mean “bank”?'],
  [`sim.step('x', { send: 'deposite' });`, 'There is no message “deposite”.'],
  [`sim.step('x', { mark: true, after: { timer: 'tick' } });`, 'There is no timer “tick”.'],
  [`sim.step('x', { violated: 'at most one' });`, 'There is no claim “at most one”.'],
  [`sim.step('x', { send: true, mark: true });`, 'A step should name one event'],
  [`sim.step('x', { mark: true, nht: 2 });`, 'sim.step has no option “nht”.'],
  [`sim.lesson({ setting: 'x', fix: 'mian' });`, 'There is no variant “mian”.'],
  [`sim.lesson({ setting: 'x', variants: { other: {} } });`, 'There is no variant “other”.'],
  [`sim.lesson({ concept: 'x' });`, 'The lesson’s “setting” should be a text'],
  [ask('{ 10: is(10) }'), 'A question needs 2 to 8 outcomes, not 1.'],
  [ask('{ a: {}, b: is(10) }'), 'The outcome “a” needs “when”, “event” or “violates”.'],
  [ask('{ a: is(0), b: {} }, { order: [0, 0] }'), '“order” should list each number'],
  [ask(`{ a: is(0), b: {} }, { variants: ['x'] }`), 'There is no variant “x”.'],
  [ask('{ a: () => bank.state.balanse === 1, b: {} }'), 'The state has no field “balanse”.'],
  [ask('{ a: () => bank.state.balance, b: {} }'), 'The outcome “a” should return true or false'],
])('%s is an error with its line', (line, error) => {
  const loaded = loadTrustedScenario(toSource(deposit(line)));
  expect(loaded).toMatchObject({ ok: false, line: 2, error: expect.stringContaining(error) });
});

it.each([
  [`sim.step('x', { mark: 'aplied' }); ${QUESTION}`, 'step in line 2. Its event never occurred.'],
  [`sim.step('{sum}', { mark: true }); ${QUESTION}`, 'Its event lacks a value'],
  [ask('{ 0: is(0), 20: is(20) }'), 'seed 1, no outcome of the question in line 2 is true'],
  [ask('{ 10: is(10), some: () => true }'), '“10” and “some” of the question in line 2 are both'],
  [ask(`{ 20: is(20), 10: {} }, { stop: { lose: true } }`), 'the “stop” of the question'],
  [`sim.lesson({ setting: 'x', fix: 'forgets' }); ${QUESTION}`, 'that the question is about'],
  [
    `sim.always('x', is(10)); sim.variant('b', { breaks: 'x' });
    sim.question('?', { a: is(10), b: {} }, { variants: ['b'] });`,
    '“main”, still has the bug',
  ],
])('%s gets a warning', (line, warning) => {
  const { scenario, spec } = loadBody(deposit(line));
  const { warnings } = scenario.reviewLesson!(spec.variant);
  expect(warnings).toEqual([expect.stringContaining(warning)]);
});
