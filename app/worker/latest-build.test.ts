import { expect, it } from 'vitest';
import { withLatestBuild } from './latest-build.ts';

it('builds again only for another scenario, variant, parameter or text', () => {
  const [one, other] = ['one', 'other'].map((id) => ({ build: (...args) => ({ id, args }) }));
  const build = (scenario, ...args) => withLatestBuild(scenario).build(...args);
  expect(withLatestBuild(one)).toBe(withLatestBuild(one));
  for (const [scenario, ...args] of [
    [other, 'a', { n: 1 }, {}],
    [one, 'b', { n: 1 }, {}],
    [one, 'a', { n: 2 }, {}],
    [one, 'a', { n: 1 }, { text: 'x' }],
  ]) {
    expect(build(one, 'a', { n: 1 }, {})).toBe(build(one, 'a', { n: 1 }, {}));
    expect(build(scenario, ...args)).toEqual(scenario.build(...args));
  }
});
