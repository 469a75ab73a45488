/** The fixture `scenario` and its matchers, without a browser. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { packInterventions } from '../../sim-core/spec/pack-interventions.ts';
import { run } from '../index.ts';
import { toHold, toViolate } from './matchers.ts';
import { createScenario } from './scenario.ts';

const STARTER = new URL('../../examples/starter.ts', import.meta.url);
const CONFLICT = 'store/put-versus-update?variant=both-update&seed=19';
const TYPO = { do: 'drop', from: 'A', to: 'server', type: 'putt', n: 0, copy: 0 };

async function open(what, options = {}) {
  const shown = [];
  const control = createScenario(async (link) => void shown.push(link));
  await control.scenario.open(what, options);
  return { ...control, shown };
}

test.each([
  ['store/countr', {}, 'Unknown lesson'],
  ['store/counter?variant=nope', {}, 'has no variant “nope”'],
  ['store/put-versus-update?varient=both-put&seed=7', {}, '“varient”'],
  ['store/counter?sead=7', {}, 'has no parameter “sead”'],
  ['store/counter?claim=nope', {}, 'has no claim “nope”'],
  ['store/counter?seed=7&fp=0000000000000000&v=2', {}, 'The run differs'],
  ['store/counter?seed=7&fp=0000000000000000&v=2', { until: '1ms' }, 'The run differs'],
  [`store/put-versus-update?x=${packInterventions([TYPO])}&seed=7`, {}, 'matched nothing'],
  [{ scenario: 'store/counter', varient: 'x' }, {}, 'only the fields'],
  [STARTER, { varient: 'x' }, 'open has no field “varient”'],
  ['./missing.ts', {}, 'does not exist'],
])('open rejects %j with %j', async (what, options, message) => {
  await expect(open(what, options)).rejects.toThrow(message);
});

test('a test acts on a live cluster, and reads its states and results', async () => {
  const { scenario, shown } = await open('live/raft');
  await scenario.command('A', 'write', 7);
  expect(scenario.operations('A')).toMatchObject([{ name: 'write', outcome: 'pending' }]);
  await scenario.advanceUntil(() => scenario.operations('A')[0].outcome === 'ok');
  const { name } = scenario.nodeState('leader');
  const before = scenario.now;
  await scenario.perform('crash leader', 'B read');
  await scenario.finish();
  expect(scenario.nodeState(name).is).toBe('down');
  expect(scenario.nodeState('leader', before)).toMatchObject({ name, is: 'up' });
  expect(scenario.operations('B')).toMatchObject([{ outcome: 'ok', value: '7' }]);
  expect(toHold(scenario).pass).toBe(true);
  expect([shown.length, shown.at(-1)]).toEqual([5, scenario.link]);
  expect((await run(scenario.link)).same).toBe(true);
});

test('a refused call rejects, and changes nothing', async () => {
  const { scenario } = await open('store/counter?seed=7');
  const { link } = scenario;
  await expect(scenario.restart('server')).rejects.toThrow('has not crashed');
  await expect(scenario.perform('crash server', 'heal')).rejects.toThrow('no partition');
  await expect(scenario.drop({ from: 'A', to: 'server', type: 'x' })).rejects.toThrow('no field');
  await expect(scenario.advance(250)).rejects.toThrow('with a unit');
  await expect(scenario.advanceTo('1us')).rejects.toThrow('already at');
  await expect(scenario.advanceUntil(async () => false)).rejects.toThrow('true or false');
  expect(() => scenario.nodeState('srever')).toThrow('Did you mean server');
  expect(() => scenario.nodeState('server', '100s')).toThrow('only at');
  expect(scenario.link).toBe(link);
  await scenario.crash('server');
  expect(scenario.link).toContain('run.open');
  await expect(scenario.advanceUntil(() => false, { within: '20ms' })).rejects.toThrow('false');
});

test('a missing await is noticed by the next call, and at the end', async () => {
  const { scenario, checkEnd } = await open(CONFLICT);
  const call = scenario.crash('server');
  expect(() => toHold(scenario)).toThrow('await');
  expect(checkEnd).toThrow('await');
  expect(() => toHold(call)).toThrow('expect(scenario)');
  await call;
  checkEnd();
});

test('an intervention of a paused run must match before a verdict is read', async () => {
  const spec = { scenario: 'store/put-versus-update', interventions: [TYPO] };
  const { scenario, checkEnd } = await open(spec, { until: '1ms' });
  expect(checkEnd).toThrow('matched nothing');
  expect(() => toHold(scenario)).toThrow('matched nothing');
  await expect(scenario.finish()).rejects.toThrow('matched nothing');
});

test('a step-by-step run opens, and cannot go on', async () => {
  const steps = [{ fault: { type: 'crash', node: 'server' } }];
  const { scenario } = await open({
    scenario: 'store/counter',
    interventions: [{ do: 'steps', steps }],
  });
  expect(scenario.nodeState('server').is).toBe('down');
  await expect(scenario.advance('1ms')).rejects.toThrow('list of steps');
});

describe('the matchers', () => {
  test('report a violation, and throw for a misspelt or missing claim', async () => {
    const { scenario } = await open(CONFLICT);
    expect(toViolate(scenario, 'silent-conflict').pass).toBe(true);
    expect(toHold(scenario, 'silent-conflict').pass).toBe(false);
    expect(toHold(scenario).message()).toContain('“silent-conflict” is violated');
    expect(() => toViolate(scenario, 'silent-conflct')).toThrow('Did you mean silent-conflict');
    expect(() => toHold(scenario, undefined)).toThrow('by its name');
  });

  test('throw for a pending claim until the run is finished', async () => {
    const { scenario } = await open(STARTER, { until: '1us' });
    for (const matcher of [toHold, toViolate])
      expect(() => matcher(scenario, 'the client is answered')).toThrow('scenario.finish()');
    await scenario.finish();
    expect(toHold(scenario, 'the client is answered').pass).toBe(true);
    expect(scenario.nodeState('bank').context).toMatchObject({ balance: 10 });
  });

  test('throw for a claim about the end that holds only so far', async () => {
    const { scenario } = await open('live/store');
    await scenario.perform(...Array(30).fill('get x'));
    await scenario.advance('2s');
    expect(() => toHold(scenario, 'every-command-ends')).toThrow('scenario.finish()');
    await scenario.perform('crash server', ...Array(25).fill('get x'));
    await scenario.finish();
    expect(toHold(scenario, 'every-command-ends').pass).toBe(true);
  });

  test('throw for a claim that was not exercised, unless the test allows it', async () => {
    const { scenario } = await open('live/raft', { until: '1us' });
    const { claim } = scenario.verdicts.find(({ exercised }) => exercised === false);
    expect(() => toHold(scenario, claim)).toThrow('never exercised');
    expect(() => toViolate(scenario, claim)).toThrow('never exercised');
    expect(toHold(scenario, claim, { allowUnexercised: true }).pass).toBe(true);
  });

  test.each([
    ['bank.state.balance <= deposited()', 'bank.state.x.y'],
    ["me.reply('done')", "throw new Error('Oops')"],
  ])('throw if the protocol’s code fails in place of %s', async (code, mistake) => {
    const { scenario } = await open({
      source: readFileSync(STARTER, 'utf8').replace(code, mistake),
    });
    for (const matcher of [toHold, toViolate])
      expect(() => matcher(scenario, 'applied at most once')).toThrow('Fix the protocol');
  });
});
