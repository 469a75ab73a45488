/** A deep search has no skew or drift, which matters only to a run that reads a clock. */
import { expect, it } from 'vitest';
import { isDue } from '../../testing/depth.ts';
import { loadBody } from '../../testing/authoring/user-protocol.ts';

it.each([
  ['sim.drift(a, 0.05)', '1', 1],
  ['sim.skew(a, [5, 10])', '1', 1],
  // The search for a run within the declared times takes a minute to fail.
  ...(isDue('skewed reading') ? [['sim.skew(a, [5, 10])', 'me.now() < 5 ? 1 : 0', 0]] : []),
])('with %s, a step that adds %s has %i violations', (clocks, added, violations) => {
  const protocol = loadBody(`
    const a = sim.role('a', { state: { n: 0 } });
    a.onStart((me) => { me.state.n += ${added}; me.setTimer('tick', 10); });
    a.onTimer('tick', (me) => { me.state.n *= 2; me.setTimer('tick', 10); });
    ${clocks};
    sim.always('small', () => a.state.n < 8);`);
  expect(protocol.runJob('guided', { effort: 0.002 }).report.violations).toHaveLength(violations);
});
