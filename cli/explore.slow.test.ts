import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { explore } from './explore.ts';
import { replayLink } from './replay.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 200, progress: () => undefined };

const typed = (line: string, scenarios = SCENARIOS) =>
  explore(line.split(' '), scenarios, terminal);
const asJson = (line: string) => JSON.parse(typed(`${line} --json`).out);

const BOTH_PUT = 'store/put-versus-update --variant both-put --claim silent-conflict';

/** As a lesson is before it has been given a smallest configuration. */
const WITHOUT = SCENARIOS.map(({ smallest: _, ...scenario }) => scenario);

describe('three answers, and none for another', () => {
  test('all states, counted, with their budgets', () => {
    const { reach, states, widths } = asJson(BOTH_PUT);
    expect(reach).toBe('all');
    expect(widths.reduce((sum, width) => sum + width)).toBe(states);
    const { out, exit } = typed(BOTH_PUT);
    expect(out).toMatch(new RegExp(`✓ never +silent-conflict +in all ${states} states`));
    expect(out).toMatch(/budgets +no crash, no loss/);
    expect(exit).toBe(0);
    const crashing = asJson(`${BOTH_PUT} --crashes 1`);
    expect(crashing.budgets.crashes).toBe(1);
    expect(crashing.states).toBeGreaterThan(states);
  });

  test('all runs up to a depth', () => {
    const { out, exit } = typed('store/put-versus-update --depth 7 --claim silent-conflict');
    expect(out).toMatch(/… not +silent-conflict +within 7 steps/);
    expect(out).not.toMatch(/never +silent|in all/);
    expect(exit).toBe(0);
  });

  test('so many seeds, and what they have seen', () => {
    const { out, exit } = typed(`${BOTH_PUT} --seeds 20`);
    expect(out).toMatch(/≈ not +silent-conflict +in 20 seeds$/m);
    expect(out).toMatch(/20 runs of its smallest configuration went through \d+ of the \d+ states/);
    expect(exit).toBe(0);
    expect(typed('store/put-versus-update --seeds 20').exit).toBe(1);
  });

  test('at the end of its memory, how far it came and what would help', () => {
    const { out, exit } = typed('raft/election --depth 99 --memory 2', WITHOUT);
    expect(out).toMatch(/with all runs of up to \d+ steps.*2 MB were not enough[^]*--seeds/);
    expect(out).not.toContain('in all');
    expect(exit).toBe(2);
  });
});

test.each([
  ['store/put-versus-update --claim silent-conflict', SCENARIOS],
  ['store/put-versus-update --claim silent-conflict --depth 8', WITHOUT],
  ['raft/forgotten-vote --claim two-leaders-in-a-term', SCENARIOS],
])('%s: eight steps, with a link that violates the claim', (line, scenarios) => {
  const { out, exit } = typed(`${line} --json`, scenarios);
  const [{ claim, steps, run }] = JSON.parse(out).claims;
  expect([exit, steps.length, run.told.length]).toEqual([1, 8, 8]);
  const replayed = JSON.parse(replayLink([run.link, '--json'], SCENARIOS, terminal).out);
  expect(replayed.same).toBe(true);
  const { sentence, witness } = run;
  expect(replayed.verdicts).toContainEqual({ claim, outcome: 'violated', sentence, witness });
});

test('what says little is told with the answer', () => {
  const idle = 'kvs/two-caches --claim append-stream-is-a-prefix';
  expect(typed(idle).out).toMatch(/– not exercised .* Its premise never occurs in these states/);
  expect(typed(`${idle} --seeds 3`).out).toMatch(/not exercised.*occurred in no run/);
});

test('a model has a size, and nodes that are alike', () => {
  expect(typed('models').out).toContain('models/two-phase');
  expect(asJson('models/two-phase --size 4 --no-symmetry').states).toBe(1568);
  expect(asJson('models/two-phase --size 4')).toMatchObject({ states: 166, isSymmetric: true });
});

test('a time-out that is named keeps the other budgets', () => {
  const { budgets } = asJson('models/election --timeouts S1/raft/electionTimeout=0');
  expect(budgets.timeouts).toEqual({ 'raft/electionTimeout': 1, 'S1/raft/electionTimeout': 0 });
});

test.each([
  ['--json', 'What should be explored?'],
  ['store/countr', 'Did you mean'],
  ['models/two-phas', 'Did you mean models/two-phase?'],
  ['store/counter --variant x', 'has no variant'],
  ['store/counter --claim x', 'There is no claim'],
  ['store/counter --crashes many', '--crashes should be a whole number from 0 to 100'],
  ['store/counter --timeouts a/b=1', 'No timer'],
  ['models/election --timeouts S9/raft/electionTimeout=1', 'No timer'],
  ['store/counter --size 3', 'has one size'],
  ['store/counter --seeds 5 --depth 3', '--depth is about states'],
  ['models/paxos --seeds 5', 'A model has states'],
])('%s is refused in a sentence', (line, sentence) => {
  expect(typed(line)).toEqual({ out: '', errors: [expect.stringContaining(sentence)], exit: 2 });
});

test('a lesson without a smallest configuration says what can be asked of it', () => {
  expect(typed('store/counter', WITHOUT).errors[0]).toMatch(/no smallest.*--depth.*--seeds/);
});
