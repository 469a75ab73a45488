/**
 * The test runner. It prints one line per stage and failures in full, and continues after a
 * failure. The last line counts everything.
 *
 *     npm test                    the quick tier
 *     npm run test:slow           the slow tier
 *     npm test -- long            both tiers
 *     npm test -- types lint      only the stages with one of these words in their names
 *     npm test -- cpu             also the CPU time of each file that takes under a second
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatTimes } from './test/cpu-report.ts';
import { selectTiers } from './test/select.ts';
import { TIERS, type Outcome, type Stage } from './test/stages.ts';
import { add, formatCounts, NONE } from './test/tally.ts';

const args = process.argv.slice(2);
const words = args.filter((word) => word !== 'cpu');
const tiers = selectTiers(words, TIERS);
if (!tiers.ok) {
  process.stderr.write(`${tiers.error}\n`);
  process.exit(2);
}

// From version 22 on, Node keeps compiled code here for the hundreds of commands that tests start.
const cache = mkdtempSync(join(tmpdir(), 'lightcone-compiled-'));
process.env['NODE_COMPILE_CACHE'] = cache;
process.on('exit', () => rmSync(cache, { recursive: true, force: true }));

let total = NONE;
for (const { name, stages } of tiers.value) {
  const started = performance.now();
  const running = new Map(stages.filter((one) => one.isStatic).map((one) => [one, timeStage(one)]));
  for (const stage of stages) {
    process.stdout.write(stage.name.padEnd(22));
    const outcome = await (running.get(stage) ?? timeStage(stage));
    const { tally, sentence, output, elapsed, times = {} } = outcome;
    process.stdout.write(`${formatCounts(tally)} (${elapsed})\n`);
    process.stdout.write(formatTimes(times, args.includes('cpu') ? 0 : 1));
    if (sentence) process.stdout.write(`${sentence}\n`);
    if (tally.failed > 0) process.stdout.write(`\n${output.trimEnd()}\n\n`);
    total = add(total, tally);
  }
  process.stdout.write(`The ${name} tier took ${formatElapsed(started)}.\n`);
}
process.stdout.write(`${formatCounts(total)}\n`);
process.exitCode = total.failed === 0 ? 0 : 1;

async function timeStage(stage: Stage): Promise<Outcome & { readonly elapsed: string }> {
  const started = performance.now();
  return { ...(await stage.run()), elapsed: formatElapsed(started) };
}

function formatElapsed(since: number): string {
  const seconds = Math.round((performance.now() - since) / 1000);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
