/** The model checker tries every value of a small range of `me.random`. */
import { expect, it } from 'vitest';
import { withSteps } from '../../spec/steps.ts';
import {
  getVerdict,
  listEvents,
  loadBody,
  replayLink,
  toLink,
} from '../../testing/authoring/user-protocol.ts';

const load = (step, condition = 'true', rest = '') =>
  loadBody(`const a = sim.role('a', { state: { n: 0 } });
    a.onStart((me) => { ${step}; }); ${rest}
    sim.always('claim', () => ${condition});`);

const flip = (times) => `for (let i = 0; i < ${times}; i++) me.state.n += me.random(0, 1)`;

it('finds the one combination of twelve draws that violates a claim', () => {
  const result = load(flip(12), 'a.state.n < 12').replayCounterexample('claim');
  expect(getVerdict(result, 'claim').outcome).toBe('violated');
  expect(listEvents(result, 'note')[0].data.replace(/, 1/g, '+')).toBe(`draws 1${'+'.repeat(11)}`);
});

const MIXED = `me.state.n =
  [me.random(-3, 3), me.choose([1, 2]), me.random(0, 999), me.random(5, 5)]`;

it('replays a step that mixes small ranges, large ranges and choices', () => {
  const protocol = load(MIXED, '!(a.state.n[0] === -1 && a.state.n[1] === 2)');
  expect(protocol.find('claim').steps[0].choices).toEqual(['#-1', '2', '#5']);
  expect(getVerdict(protocol.replayCounterexample('claim'), 'claim').outcome).toBe('violated');
});

it('draws from the seed in a step that lists only other choices', () => {
  const protocol = load(`${MIXED}; me.note(me.state.n.with(1, 0))`);
  const spec = withSteps(protocol.spec, [{ take: 'start a', choices: ['2'] }], { smallest: true });
  const notes = listEvents(replayLink(toLink(spec)), 'note').map(({ data }) => data);
  expect(notes).toEqual(['chooses 2', protocol.listNotes(spec.seed)[1]]);
});

it('proves a claim, and a random timeout adds no state', () => {
  const search = (time) =>
    load(`me.setTimer('t', ${time})`, 'true', `a.onTimer('t', () => {});`).search();
  const random = search('me.random(1, 10)');
  const chosen = search('me.choose([1, 2])');
  expect(random.findings[1]).toEqual({ claim: 'claim', outcome: 'holds' });
  expect(random.states).toBe(chosen.states);
});

it.each(['me.random(0, 32)', 'me.random(0, 1); me.random(1, 1000)'])(
  'gives the limits for %s',
  (step) => expect(load(step).find('claim').why).toContain('32 values or 4,096 combinations'),
);

it('stops early if many draws lead to few states', () => {
  const again = `a.onTimer('t', (me) => { me.random(1, 32); me.state.n++; me.setTimer('t', 900); });
    sim.explore({ maxTimeouts: 50 });`;
  const [, { search }] = load(`me.setTimer('t', 1)`, 'true', again).check(1, 200);
  expect(search.isComplete).toBe(false);
  expect(search.states).toBeLessThan(10);
});
