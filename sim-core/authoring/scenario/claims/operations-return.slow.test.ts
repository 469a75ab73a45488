/** An operation that never returns fails `check`, unless a fault or a busy run explains it. */
import { expect, it } from 'vitest';
import { CALLS_RETURN } from '../../../conventions/calls-return.ts';
import { isPerturbed, withSteps } from '../../../spec/steps.ts';
import {
  getVerdict,
  loadBody,
  replayLink,
  toLink,
} from '../../../testing/authoring/user-protocol.ts';

const toBody = (drops, rest = '', claim = `linearizable('register')`) => `
  const c = sim.role('c'), s = sim.role('s'); sim.${claim};
  s.on('m', (me) => { if (!(${drops})) me.reply('r', {}); }); ${rest}
  c.run((me) => { me.invoke(${
    claim === 'serializable()' ? `'commit', { steps: [] }` : `'write', { value: 1 }`
  }); me.call(s, 'm', {}, { reply: 'r' }); me.ok(); });`;

const OFTEN = 'me.chance(0.5)';
const RARELY = 'me.chance(0.00001)';
const CRASH = 'sim.crash(s, { at: 0, for: 50 });';
const getRow = (protocol, ...limits) =>
  protocol.check(...limits).find(({ claim }) => claim === CALLS_RETURN);

it.each([
  `linearizable('register')`,
  `sequentiallyConsistent('register')`,
  `causallyConsistent('register')`,
  'serializable()',
])('fails in seeds alone, with sim.%s', (claim) => {
  const row = getRow(loadBody(toBody(OFTEN, '', claim)), 20, 0);
  expect(row).toMatchObject({ ok: false, example: { code: 'stuck' } });
});

it.each([
  ['is rare', toBody(RARELY, `sim.parameter('n', 3, { min: 1, max: 3, explore: 1 });`)],
  ['is hidden by a crash in every seed', toBody(OFTEN, CRASH)],
])('fails in the search if it %s, and the link replays', (_, body) => {
  const { ok, search, example } = getRow(loadBody(body));
  expect([ok, search.outcome, example.seed]).toEqual([false, 'violated', null]);
  expect(getVerdict(replayLink(example.link), CALLS_RETURN).code).toBe('stuck');
});

it.each([
  ['a crash', toBody('false', CRASH)],
  ['a loss', toBody('false', 'sim.network({ lossRate: 0.5 });')],
  ['a traitor', toBody('false', 'sim.byzantine(s, { lies: { r: [null] } });')],
])('passes if %s explains it', (_, body) => {
  const row = getRow(loadBody(body));
  expect(row).toMatchObject({ ok: true, observation: true, search: { outcome: 'holds' } });
  expect(row.violated).toBeGreaterThan(0);
  expect(row.disagreement).toBeUndefined();
});

it.each([
  [OFTEN, 'not judged', [expect.stringContaining('c’s write stays open for most of a run')]],
  ['false', undefined, undefined],
])('passes in a busy run, with a warning if it stalls: %s', (drops, unchecked, warnings) => {
  const heartbeat = `const beat = (me) => me.setTimer('t', 500); s.onStart(beat);
    s.onTimer('t', beat); sim.explore({ maxTimeouts: 1 });`;
  const rows = loadBody(toBody(drops, heartbeat)).check();
  const row = rows.find(({ claim }) => claim === CALLS_RETURN);
  expect([row.ok, row.observation, row.disagreement]).toEqual([true, true, undefined]);
  expect([row.unchecked, rows[0].warnings]).toEqual([unchecked, warnings]);
});

it.each([
  [0, 'skipped'],
  [1, 'incomplete'],
  [1000, undefined],
])('is checked only by a complete search, with %i states', (states, unchecked) => {
  const row = getRow(loadBody(toBody('false', 'sim.network({ lossRate: 0.5 });')), 20, states);
  expect([row.ok, row.violated > 0, row.unchecked]).toEqual([true, true, unchecked]);
});

it('can be the bug of a variant', () => {
  const bug = `const bug = sim.variant('bug', { breaks: '${CALLS_RETURN}' });`;
  const protocol = loadBody(toBody(`bug && ${RARELY}`, bug), 'bug');
  expect(protocol.check().filter(({ ok }) => !ok)).toEqual([]);
  const { spec } = protocol.runJob('bug', { seeds: 5, states: 100 }).report;
  expect(getVerdict(replayLink(toLink(spec)), CALLS_RETURN).code).toBe('stuck');
});

it.each([0, 1000])('shrinks without a fault, with %i states', (states) => {
  const body = toBody('me.chance(0.1)', 'sim.network({ lossRate: 0.5 });');
  const protocol = loadBody(body.replace(`role('c')`, `role('c', { mayWaitForever: true })`));
  const { seed: _, ...spec } = protocol.spec;
  const { report } = protocol.runJob('shrink', { spec, from: 'any', states, seeds: 3 });
  expect(report.steps.filter(isPerturbed)).toEqual([]);
  expect(getVerdict(replayLink(toLink(report.spec)), CALLS_RETURN).code).toBe('stuck');
});

it('adds no verdict to the link of a run of the model', () => {
  const protocol = loadBody(toBody('true'));
  const spec = withSteps(protocol.spec, protocol.find(CALLS_RETURN).steps, { smallest: true });
  const claims = replayLink(toLink(spec)).verdicts.map(({ claim }) => claim);
  expect(claims).toEqual(['no-errors', 'linearizable']);
});
