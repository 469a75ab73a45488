/**
 * The test runner. It prints one line per stage and failures in full, and continues after a
 * failure. The last line counts everything.
 *
 *     npm test                    the quick tier
 *     npm run test:slow           the slow tier
 *     npm test -- long            both tiers
 *     npm test -- types lint      only the stages with one of these words in their names
 */
import { selectTiers } from './test/select.ts';
import { TIERS, type Stage } from './test/stages.ts';
import { add, inWords, NONE, type TestCounts } from './test/tally.ts';

const tiers = selectTiers(process.argv.slice(2), TIERS);
if (!tiers.ok) {
  process.stderr.write(`${tiers.error}\n`);
  process.exit(2);
}

let total = NONE;
for (const { name, stages } of tiers.value) {
  const started = performance.now();
  for (const stage of stages) total = add(total, await runStage(stage));
  process.stdout.write(`The ${name} tier took ${formatElapsed(started)}.\n`);
}
process.stdout.write(`${inWords(total)}\n`);
process.exitCode = total.failed === 0 ? 0 : 1;

async function runStage(stage: Stage): Promise<TestCounts> {
  process.stdout.write(stage.name.padEnd(22));
  const started = performance.now();
  const { tally, sentence, output } = await stage.run();
  process.stdout.write(`${inWords(tally)} (${formatElapsed(started)})\n`);
  if (sentence) process.stdout.write(`${sentence}\n`);
  if (tally.failed > 0) process.stdout.write(`\n${output.trimEnd()}\n\n`);
  return tally;
}

function formatElapsed(since: number): string {
  const seconds = Math.round((performance.now() - since) / 1000);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
