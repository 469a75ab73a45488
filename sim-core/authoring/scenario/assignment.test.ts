/** `sim.assignment`, and the `explain` option of a claim. */
import { expect, test } from 'vitest';
import { toSeedSpec } from '../../run/steps/example.ts';
import { run } from '../../run/run.ts';
import { loadTrustedScenario } from '../source/load-trusted.ts';

const load = (code) =>
  loadTrustedScenario(`import { protocol } from 'lightcone';
  export default protocol('A', (sim) => {
    const bank = sim.role('bank', { state: { n: 0 } });
    bank.onStart((me) => { me.mark('a'); me.mark('b'); me.setTimer('t', 1); });
    bank.onTimer('t', (me) => void me.state.n++);
    ${code}
  });`);

test('the lesson has the assignment', () => {
  const { lesson } = load(
    "sim.assignment({ role: bank, task: 'Do\\n  it.', forbids: ['peers'] })",
  ).value;
  expect(lesson.assignment).toEqual({
    roles: ['bank'],
    task: 'Do it.',
    source: '',
    sends: null,
    forbids: ['peers'],
  });
});

test.each([
  ["{ task: 'a' }", /needs “role”/],
  ['{ role: bank }', /“task” should be a text/],
  ["{ role: bank, task: 'a', forbids: ['timer'] }", /Did you mean “timers”/],
  ["{ role: bank, task: 'a', sends: [] }", /at least one/],
])('refuses %s', (options, error) => {
  expect(load(`sim.assignment(${options})`)).toMatchObject({
    line: 6,
    error: expect.stringMatching(error),
  });
});

test.each([
  ['always', '() => bank.state.n < 1', '() => `It is ${bank.state.n}`', 'It is 1.'],
  ['atEnd', '() => false', '({ marks }) => `${marks.length} marks.`', '2 marks.'],
  ['everyStep', 'bank, () => false', '(a, b) => `${a.n} to ${b.n}.`', '0 to 1.'],
  ['forAllPairs', '() => false', '(a, b) => a.label + b.label', 'ab.'],
  ['always', '() => bank.state.n < 1', '() => undefined', '“c” is false: bank.n = 1.'],
  ['always', '() => false', '() => 1', expect.stringMatching(/“explain” should return/)],
])('%s takes its sentence from %s, %s', (kind, condition, explain, sentence) => {
  const scenario = load(`sim.${kind}('c', ${condition}, { explain: ${explain} })`).value;
  expect(run(scenario, toSeedSpec(scenario, 'main', 1)).verdicts[1]).toMatchObject({ sentence });
});
