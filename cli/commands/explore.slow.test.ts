import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { getMaxTimeouts } from '../../sim-core/lesson/budgets.ts';
import { explore } from './explore.ts';
import { replayLink } from './replay.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 200, progress: () => undefined };

const typed = (line: string, scenarios = SCENARIOS) =>
  explore(line.split(' '), scenarios, terminal);
const asJson = (line: string) => JSON.parse(typed(`${line} --json`).out);

const BOTH_PUT = 'store/put-versus-update --variant both-put --claim silent-conflict';

/** The lessons without their minimal models. */
const WITHOUT_MODELS = SCENARIOS.map(({ minimalModel: _, ...scenario }) => scenario);

describe('each result states its coverage', () => {
  test('model checking reports the state count and the budgets', () => {
    const { reach, states, widths } = asJson(BOTH_PUT);
    expect(reach).toBe('all');
    expect(widths.reduce((sum, width) => sum + width)).toBe(states);
    const { out, exit } = typed(BOTH_PUT);
    expect(out).toMatch(
      new RegExp(`✓ +silent-conflict +never happens \\(model-checked, ${states} states\\)`),
    );
    expect(out).toMatch(/budgets +no crash, no message loss/);
    expect(exit).toBe(0);
    const crashing = asJson(`${BOTH_PUT} --crashes 1`);
    expect(crashing.budgets.crashes).toBe(1);
    expect(crashing.states).toBeGreaterThan(states);
  });

  test('a depth-bounded search reports its depth', () => {
    const { out, exit } = typed('store/put-versus-update --depth 7 --claim silent-conflict');
    expect(out).toMatch(/… +silent-conflict +not found up to depth 7/);
    expect(out).not.toMatch(/never happens|model-checked/);
    expect(exit).toBe(0);
  });

  test('sampling reports the seeds and the states that they visited', () => {
    const { out, exit } = typed(`${BOTH_PUT} --seeds 20`);
    expect(out).toMatch(/≈ +silent-conflict +never happened \(sampled, 20 seeds\)$/m);
    expect(out).toMatch(/20 runs of the minimal model visited \d+ of the \d+ states/);
    expect(exit).toBe(0);
    expect(typed('store/put-versus-update --seeds 20').exit).toBe(1);
  });

  test('a search that runs out of memory reports its depth and gives advice', () => {
    const { out, exit } = typed('raft/election --depth 99 --memory 2', WITHOUT_MODELS);
    expect(out).toMatch(/in all runs of up to \d+ steps.*memory limit of 2 MB[^]*--seeds/);
    expect(out).not.toContain('model-checked');
    expect(exit).toBe(2);
  });
});

test.each([
  ['store/put-versus-update --claim silent-conflict', SCENARIOS],
  ['store/put-versus-update --claim silent-conflict --depth 8', WITHOUT_MODELS],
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

test('a claim whose premise never occurs is reported as not exercised', () => {
  const idle = 'kvs/two-caches --claim append-stream-is-a-prefix';
  expect(typed(idle).out).toMatch(/– .* not exercised\. .*premise never occurs/);
  expect(typed(`${idle} --seeds 3`).out).toMatch(/not exercised.*occurred in no run/);
});

test('a model has a size and symmetric nodes', () => {
  expect(typed('models').out).toContain('models/two-phase');
  expect(asJson('models/two-phase --size 4 --no-symmetry').states).toBe(1568);
  expect(asJson('models/two-phase --size 4')).toMatchObject({ states: 166, isSymmetric: true });
});

test('a budget for one timer keeps the other budgets', () => {
  const { budgets } = asJson('models/election --timeouts S1/raft/electionTimeout=0');
  expect(budgets.timeouts).toEqual({ 'raft/electionTimeout': 1, 'S1/raft/electionTimeout': 0 });
});

test.each([
  ['0', 0],
  ['raft/heartbeat=0', 0],
  ['S1/raft/heartbeat=2 --timeouts raft/heartbeat=0', 2],
])('--timeouts %s overrides the model’s budget for one node', (flags, limit) => {
  const { budgets } = asJson(`raft/snapshot --depth 1 --timeouts ${flags}`);
  expect(getMaxTimeouts(budgets, 'S1', 'raft/heartbeat')).toBe(limit);
});

test.each([
  ['--json', 'Name a lesson to explore'],
  ['store/countr', 'Did you mean'],
  ['models/two-phas', 'Did you mean models/two-phase,'],
  ['store/counter --variant x', 'store/counter has no variant “x”. Did you mean'],
  ['store/counter --claim x', 'Unknown claim “x”. Did you mean'],
  ['store/counter --crashes many', '--crashes should be a whole number from 0 to 100'],
  ['store/counter --timeouts a/b=1', 'Unknown or disabled timer'],
  ['models/election --timeouts S9/raft/electionTimeout=1', 'Unknown or disabled timer'],
  ['store/counter --size 3', 'has a fixed size'],
  ['store/counter --seeds 5 --depth 3', '--depth cannot be combined with --seeds'],
  ['models/paxos --size 13', '--size should be a whole number from 1 to 12'],
])('%s is rejected with an error message', (line, sentence) => {
  expect(typed(line)).toEqual({ out: '', errors: [expect.stringContaining(sentence)], exit: 2 });
});

test('a lesson without a minimal model suggests --depth and --seeds', () => {
  expect(typed('store/counter', WITHOUT_MODELS).errors[0]).toMatch(
    /no minimal model.*--depth.*--seeds/,
  );
});
