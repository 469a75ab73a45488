/**
 * The test runner. It shows progress, prints failures in full, continues after a failure, and ends
 * with a summary.
 *
 *     npm test                                 the quick tier
 *     npm run test:slow                        the slow tier
 *     npm run test:slow -- --commit 1a2b3c4    with the long loops that this hash chooses
 *     npm run test:deep                        every long loop in full
 *     npm run test:deep -- raft --shard 1/2    the first half of one family's
 *     npm test -- long                         both tiers
 *     npm test -- types lint                   only the stages with these words in their names
 *     npm test -- e2e/smoke.test.ts            only these test files
 *     npm test -- cpu                          also the CPU time of each file
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatTimes } from './test/cpu-report.ts';
import { startProgress } from './test/progress.ts';
import { describeDepth, selectTests, type Selection } from './test/select.ts';
import type { Stage } from './test/stages.ts';
import { formatFailures, formatStage, formatSummary, type StageResult } from './test/summary.ts';

const selected = selectTests(process.argv.slice(2));
if (!selected.ok) {
  process.stderr.write(`${selected.error}\n`);
  process.exit(2);
}
const selection: Selection = selected.value;
process.env['LIGHTCONE_DEPTH'] = selection.depth;

// From version 22 on, Node keeps compiled code here for the hundreds of commands that tests start.
const cache = mkdtempSync(join(tmpdir(), 'lightcone-compiled-'));
process.env['NODE_COMPILE_CACHE'] = cache;
process.on('exit', () => rmSync(cache, { recursive: true, force: true }));

const results: StageResult[] = [];
for (const { name, stages, command } of selection.tiers) {
  if (name !== 'quick') print(describeDepth(selection.depth));
  const running = new Map(stages.filter((one) => one.isStatic).map((one) => [one, timeStage(one)]));
  for (const stage of stages) {
    const progress = startProgress(stage.name);
    const result = { ...(await (running.get(stage) ?? timeStage(stage, progress.show))), command };
    progress.end();
    results.push(result);
    print(formatStage(result));
    if (selection.showsCpu) process.stdout.write(formatTimes(result.times ?? {}));
    if (result.sentence) print(result.sentence);
    if (result.tally.failed > 0 || result.flaky?.length) print(formatFailures(result));
  }
}
print(formatSummary(results, process.uptime()));
process.exitCode = results.some(({ tally }) => tally.failed > 0) ? 1 : 0;

async function timeStage(
  stage: Stage,
  onOutput?: (text: string) => void,
): Promise<Omit<StageResult, 'command'>> {
  const started = performance.now();
  const outcome = await stage.run({ files: stage.files ?? [], shard: selection.shard, onOutput });
  return { ...outcome, name: stage.name, seconds: (performance.now() - started) / 1000 };
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
