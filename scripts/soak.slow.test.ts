/** Every mode of `npm run soak`, and a share of its stages, on one lesson and one model. */
import { expect, test } from 'vitest';
import { chooseShare, isDue } from '../sim-core/testing/depth.ts';
import { STAGES, type StageName } from './soak/options.ts';
import { runNpmScript } from './testing/npm-script.ts';

const LESSON = 'store/counter';

const RESULTS: Record<StageName, RegExp> = {
  charts: /Every state machine of every variant was drawn/,
  states: /All 1 published state counts match, with 34 states/,
  seeds: /All [1-9]\d* expectations are met with seeds 1 to 50/,
  answers: /None of [1-9]\d* impossible outcomes occurs with seeds 1 to 50/,
  edits: /No unexplained violation in \d+ runs of 1 variant\. .* hold in 20 of them/,
  orders: /All [1-9][\d,]* interleavings/,
  walks: /The steppers agree on [1-9][\d,]* steps of [1-9]/,
  runs: /No failures in 20 random runs, with [1-9]/,
  protocols: /In 20 random protocols, [1-9]\d* verdicts equal those of the enumeration/,
  live: /No failures in 20 sequences of live\/raft within its fault model\. All [1-9]/,
};

test('the stages of a soak with a fixed count pass', async () => {
  // The timed soak below draws the charts.
  const stages = chooseShare(
    'soak',
    STAGES.filter((stage) => stage !== 'charts'),
  );
  const options = ['--each=50', '--runs=20', '--steps=200', `--only=${stages.join()}`];
  const output = await soak(LESSON, 'models/transaction-commit', 'live/raft', ...options);
  for (const stage of stages) expect(output).toMatch(RESULTS[stage]);
});

test('runs with random faults pass', async () => {
  expect(await soak('raft/election', '--faults=2')).toMatch(/no failures in 2 runs with faults/);
});

if (isDue('timed soak')) {
  test('a timed soak draws the charts, and walks every state machine far enough', async () => {
    const output = await soak(LESSON, '--minutes=0.001', '--seed=1', '--each=50', '--steps=200');
    expect(output).toMatch(RESULTS.charts);
    expect(output).toMatch(/^Passed after .*: [1-9]\d* runs, .* 200\+ steps each/m);
  });
}

async function soak(...args: string[]): Promise<string> {
  const { code, output } = await runNpmScript('soak', ...args);
  expect(code, output).toBe(0);
  return output;
}
