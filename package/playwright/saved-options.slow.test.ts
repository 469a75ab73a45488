/** A saved test passes in a strict fixture, and has an option only if a matcher needs it. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { SCENARIOS as LIVE } from '../../scenarios/live-scenarios.ts';
import { extendRun } from '../../sim-core/run/display/extend-run.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { chooseLessons, chooseShare, isDue } from '../../sim-core/testing/depth.ts';
import { unwrap } from '../input-error.ts';
import { replay, save } from './testing/saved.ts';
import { openStrict, toProtocol } from './testing/strict.ts';

/** Runs the test as it is, and then without each option. An unfinished run always has `soFar`. */
async function checkOptions(text, isOpen = false) {
  await replay(text);
  const options = isOpen ? /allowUnexercised(?=: true)/g : /(allowUnexercised|soFar)(?=: true)/g;
  for (const { 0: name, index } of text.matchAll(options)) {
    const without = text.slice(0, index) + text.slice(index).replace('true', 'false');
    await expect(replay(without), text.slice(index - 50, index + 20)).rejects.toThrow(name);
  }
  return text;
}

/** Saves the run at its end, before its end, and after a fault that follows its end. */
async function checkRuns(input) {
  const saveNow = (scenario) => save(scenario.link, { trust: true });
  const whole = await openStrict(input);
  await whole.finish();
  await checkOptions(await saveNow(whole));
  await whole.crash(whole.nodes.find((node) => whole.nodeState(node).is === 'up'));
  await checkOptions(await saveNow(whole), true);
  await whole.finish();
  await checkOptions(await saveNow(whole));
  const early = await openStrict(input, { until: '1ms' });
  await checkOptions(await saveNow(early), true);
  await early.finish('1ms');
  await checkOptions(await saveNow(early));
}

const listIds = (scenarios) => scenarios.map(({ lesson }) => lesson.id);

test.each(listIds(chooseLessons(SCENARIOS, ({ lesson }) => lesson.id)))('the lesson %s', checkRuns);

test.each(chooseShare('systems', listIds(LIVE)))('the system %s', checkRuns);

const EXAMPLES = new URL('../../examples/', import.meta.url);
const examples = readdirSync(EXAMPLES).filter((name) => /^[\w-]+\.ts$/.test(name));

test.each(chooseShare('examples', examples))('the protocol %s', (name) =>
  checkRuns({ source: readFileSync(new URL(name, EXAMPLES), 'utf8') }),
);

const COUNTER = `
  const a = sim.role('a', { state: { n: 0 } });
  a.repeat((me) => { me.sleep(900); me.state.n++; });
  sim.always('positive', () => a.state.n >= 0);`;
const FEW = `sim.always('few', () => a.state.n < 3);`;
const MANY = `sim.possible('many', () => a.state.n > 3);`;
const IDLE = `const b = sim.role('b', { state: { n: 0 } });`;

describe.each([
  ['a late violation', FEW, "toViolate('few')"],
  ['a violation after its own end', `${FEW} sim.duration(2000);`, "toHold('few');"],
  ['a late event', MANY, ").toHappen('many')"],
  ['an event after its own end', `${MANY} sim.duration(2000);`, "not.toHappen('many')"],
  [
    'an idle node',
    `${IDLE} sim.always('zero', () => b.state.n === 0);`,
    "toHold('zero', { allowUnexercised: true })",
  ],
  [
    'an event that needs an idle node',
    `${IDLE} sim.possible('one', () => b.state.n === 1);`,
    "not.toHappen('one', { allowUnexercised: true })",
  ],
  [
    'an idle node at the end',
    `${IDLE} sim.atEnd('zero', () => b.state.n === 0);`,
    "toHold('zero', { allowUnexercised: true })",
  ],
  [
    'a handler that fails',
    `sim.role('b').run((me) => { me.sleep(1500); throw new Error('Oops'); });`,
    "verdict('positive')",
  ],
])('a protocol with %s', (name, more, assertion) => {
  const protocol = toProtocol(COUNTER + more);

  test('has the assertion that fits', async () => {
    expect(await checkOptions(await save(protocol))).toContain(assertion);
  });

  if (isDue(name)) test('passes wherever it is saved', () => checkRuns(protocol));
});

test('a protocol that does nothing is saved as unexercised', async () => {
  const text = await checkOptions(await save(toProtocol(IDLE)));
  expect(text).toContain("toHold('no-errors', { allowUnexercised: true })");
});

test('a run that is cut off at a limit is saved with soFar', async () => {
  const flood = `
    const b = sim.role('b');
    b.onStart((me) => me.send('b', 'ping'));
    b.on('ping', (me) => { me.send('b', 'ping'); me.send('b', 'ping'); });`;
  const text = await checkOptions(await save(toProtocol(COUNTER + flood)));
  expect(text).toContain("toViolate('run-is-bounded')");
  expect(text).toMatch(/if the run went on.\n.*toHold\('positive', {.* soFar: true }\)/);
});

describe('an end without a unit, as 0.4.0 saved it', () => {
  const withoutUnit = (text, ends) => {
    expect(text).toMatch(/ends: '/);
    return text.replace(/ends: '.*?'/, `ends: ${ends}`);
  };

  test('passes if the page has added time after a late edit', async () => {
    const scenario = 'raft/forgotten-vote';
    const { now } = await openStrict(scenario);
    const fault = { type: 'clockStep', node: 'S1', by: 5 };
    const interventions = [{ do: 'fault', at: now - 1, fault }];
    const edited = unwrap(prepareRun(SCENARIOS, { scenario, parameters: {}, interventions }));
    const spec = extendRun(edited.cluster, edited.spec);
    expect(spec.ends).toBeGreaterThan(now);
    await replay(withoutUnit(await save(spec), spec.ends));
  });

  test('passes if it is the run’s own end', async () => {
    const { now: ends } = await openStrict('store/counter');
    await replay(withoutUnit(await save({ scenario: 'store/counter', ends }), ends));
  });

  test.each(['store/counter', 'live/raft'])('otherwise names the edit, in %s', async (scenario) => {
    const old = withoutUnit(await save({ scenario, ends: 5000 }), 5000);
    await expect(replay(old)).rejects.toThrow(`write “ends: '5000us'”`);
    await replay(old.replace('ends: 5000', "ends: '5000us'"));
  });
});
