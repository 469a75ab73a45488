/** An exception in a claim never counts as the bug of a variant. */
import { expect, it } from 'vitest';
import {
  getVerdict,
  loadBody,
  replayLink,
  toLink,
} from '../../../testing/authoring/user-protocol.ts';

/** 1 violates the claim, and 2 makes it throw. */
const load = (script, claim = ALWAYS, breaks = `'fine'`) =>
  loadBody(
    `sim.variant('bug', { breaks: ${breaks} }); const a = sim.role('a', { state: { n: 0 } });
    a.run((me) => { me.sleep(1); ${script}; });
    const isZero = ({ n }) => { if (n === 2) throw new Error('oops'); return n === 0; };
    sim.${claim};`,
    'bug',
  );

const ALWAYS = `always('fine', () => isZero(a.state))`;
const CLAIMS = [
  [ALWAYS, `'fine'`],
  [ALWAYS, '{ fine: 0.9 }'],
  [`everyStep('fine', a, (_, after) => isZero(after))`, `'fine'`],
  [`possible('fine', () => !isZero(a.state))`, '[]'],
];
const SOMETIMES = 'me.state.n = me.choose([1, 2], { weights: [9, 1] })';
const RARELY = SOMETIMES.replace('[9, 1]', '[99999, 1]');
const LATER = 'me.state.n = 1; me.sleep(1); me.state.n = 2';
const FAILS = { ok: false, example: { code: 'claim-error', line: 3 } };

it.each(CLAIMS)('fails check with the line, for sim.%s and breaks: %s', (claim, breaks) => {
  for (const [script, states] of [
    [SOMETIMES, 0],
    [RARELY, 100],
    [LATER, 0],
  ]) {
    const [, row] = load(script, claim, breaks).check(40, states);
    expect(row, script).toMatchObject(FAILS);
    expect(getVerdict(replayLink(row.example.link), 'fine').code).toBe('claim-error');
  }
});

it.each(CLAIMS)('is found by the search after a violation, for sim.%s', (claim, breaks) => {
  const error = { message: 'Line 3: Error: oops.' };
  expect(load(LATER, claim, breaks).find('fine')).toMatchObject({ outcome: 'violated', error });
});

it('fails check if only the guided search meets it', () => {
  const script = `me.sleep(1); ${RARELY.replace('[1, 2]', '[0, 2]')}`;
  const { rows } = load(script).runJob('check', { seeds: 1, states: 1, effort: 0.02 });
  expect(rows[1]).toMatchObject(FAILS);
});

const MOSTLY_THROWS =
  'me.state.n = me.choose([2, 0], { weights: [9, 1] }); me.sleep(1); me.state.n ||= 1';
const getCode = ({ spec }) => getVerdict(replayLink(toLink(spec)), 'fine').code;

it.each([0, 100])('is neither shown nor shrunk in place of the bug, with %i states', (states) => {
  const protocol = load(MOSTLY_THROWS);
  const { seed: _, ...spec } = protocol.spec;
  expect(
    getCode(protocol.runJob('bug', { seeds: states ? 1 : 50, states }).report),
  ).toBeUndefined();
  expect(getCode(protocol.runJob('shrink', { spec, from: 'any', states }).report)).toBeUndefined();
  const { seed } = protocol.runJob('bug', { seeds: 50, states: 0 }).report.spec;
  const ofSeed = protocol.runJob('shrink', { spec: { ...spec, seed }, from: 'run', states });
  expect(getCode(ofSeed.report)).toBeUndefined();
});

it('is no bug to show', () => {
  expect(load('me.state.n = 2').runJob('bug', { seeds: 5, states: 100 }).report).toBeNull();
});
