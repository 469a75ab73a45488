/**
 * Launcher benchmark. Measures the overhead of the `lightcone` launcher when `lib/` is up to date,
 * as ratios of elapsed times.
 */
import { execFileSync } from 'node:child_process';
import { ROOT } from '../tools/command.ts';
import type { Figures } from './measure/figure.ts';
import { pickSize } from './measure/workload.ts';

const ROUNDS = pickSize(7, 1);

export async function* benchLauncher(): AsyncIterable<Figures> {
  timeNode(['scripts/prepare.js']);
  const run = ['run', 'store/counter'];
  yield { 'cli.launcher.ofBuilt': compare(['lightcone', ...run], ['lib/command.js', ...run]) };
  yield { 'cli.help.ofEmptyNode': compare(['lightcone', 'help'], ['--eval', '0']) };
}

/**
 * Returns the ratio of a command's time to the baseline's. The two alternate, and the fastest round
 * of each counts.
 */
function compare(args: readonly string[], baseline: readonly string[]): number {
  const rounds = Array.from(
    { length: ROUNDS },
    () => [timeNode(args), timeNode(baseline)] as const,
  );
  return Math.min(...rounds.map(([time]) => time)) / Math.min(...rounds.map(([, time]) => time));
}

function timeNode(args: readonly string[]): number {
  const started = performance.now();
  execFileSync(process.execPath, args, { cwd: ROOT });
  return performance.now() - started;
}
