/** The captions of a user's claim that is violated more than once. */
import { expect, test } from 'vitest';
import { loadTrustedScenario } from '../../../../sim-core/authoring/source/load-trusted.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { toSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';
import { startLive, unwrap } from '../testing/play.ts';

/** Returns the findings of a run in which the node stores and marks each value. */
function listFindings(claim: string, values: readonly number[]): string[] {
  const source = toSource(`
    const a = sim.role('a', { state: { n: 0 } });
    a.command('set', { n: 0 }, (me, { n }) => {
      me.state.n = n;
      me.mark('sets', n);
    });
    ${claim};`);
  const player = startLive(unwrap(loadTrustedScenario(source)));
  for (const n of values) {
    unwrap(player.act(`set ${n}`));
    unwrap(player.advance(ms(1)));
  }
  const findings = player.view.narration.history.filter(({ kind }) => kind === 'finding');
  return findings.filter(({ isOutcome }) => !isOutcome).map((one) => `${one.text} ${one.reason}`);
}

const matching = (...patterns: RegExp[]) => patterns.map((one) => expect.stringMatching(one));

test('an invariant is told again only if it has been true in between', () => {
  const claim = "sim.always('small', () => a.states.every(({ n }) => n < 5))";
  expect(listFindings(claim, [7, 8, 1, 2])).toEqual(matching(/n = 7/));
  expect(listFindings(claim, [7, 1, 9])).toEqual(matching(/n = 7/, /second time.*n = 9/));
});

test('a claim about pairs is told again for each mark that makes a new offending pair', () => {
  const claim = "sim.forAllPairs('distinct', (x, y) => x.data !== y.data)";
  expect(listFindings(claim, [7, 7, 1, 2])).toEqual(matching(/with 7.*with 7/));
  expect(listFindings(claim, [7, 7, 1, 2, 1])).toEqual(
    matching(/with 7.*with 7/, /second time.*with 1.*with 1/),
  );
});
