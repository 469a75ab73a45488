/**
 * Task runner. It reads one task per line of standard input, and prints each result. The results
 * are compared with those of an earlier commit's runner, so their format must not change.
 */
import { createHash } from 'node:crypto';
import { writeSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { listBatches } from '../../../sim-core/explore/seeds/lesson-rows.ts';
import { serializeTally } from '../../../sim-core/explore/seeds/serialized-tally.ts';
import { searchAll } from '../../../sim-core/explore/exhaustive/search.ts';
import { tallyRuns } from '../../../sim-core/explore/seeds/tally.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { getBuffers, type TraceData } from '../../../sim-core/trace/columns.ts';
import { recordFingerprint } from '../../../sim-core/trace/recorder/fingerprint.ts';
import { cpuStopwatch } from '../measure/figure.ts';
import { createRaftRunner, recordRaftTrace } from './raft.ts';
import type { FaultSearch, Task, TaskResult } from '../measure/tasks.ts';

const SEEDS_PER_ROUND = 5;
/** As in `splitSeeds` of `sim-core/jobs/job.ts`. */
const SEEDS_PER_JOB = 25;

const runRaft = createRaftRunner();

for await (const line of createInterface(process.stdin)) {
  writeSync(1, `${JSON.stringify(runTask(JSON.parse(line) as Task))}\n`);
}

function runTask(task: Task): TaskResult {
  if (task.do === 'raft') return timeRaft(task);
  return task.do === 'check' ? timeCheck(task) : timeSearch(task);
}

function timeRaft({ mode, round }: Extract<Task, { do: 'raft' }>): TaskResult {
  const outcomes: string[] = [];
  let cpuSeconds = 0;
  let work = 0;
  for (let n = 1; n <= SEEDS_PER_ROUND; n++) {
    const elapsed = cpuStopwatch();
    const recorder = mode === 'recorded' ? recordRaftTrace() : recordFingerprint();
    const { happened, at } = runRaft(round * SEEDS_PER_ROUND + n, recorder);
    const result = 'digest' in recorder ? recorder.digest() : recorder.finish(at, []);
    cpuSeconds += elapsed();
    work += happened;
    outcomes.push(typeof result === 'string' ? result : hashTrace(result));
  }
  return { cpuSeconds, work, outcome: outcomes.join(' ') };
}

function hashTrace(trace: TraceData): string {
  const { places, types, states } = trace;
  const hash = createHash('sha256').update(JSON.stringify([places, types, states.fields]));
  for (const buffer of getBuffers(trace)) hash.update(new Uint8Array(buffer));
  return hash.digest('hex');
}

function timeCheck(task: Extract<Task, { do: 'check' }>): TaskResult {
  const scenario = getScenario(task.scenario);
  const elapsed = cpuStopwatch();
  const batches = listBatches(scenario.lesson, [task.variant]);
  const tallies = batches.flatMap((batch) =>
    Array.from({ length: task.seeds / SEEDS_PER_JOB }, (_, job) => {
      const first = job * SEEDS_PER_JOB + 1;
      return tallyRuns(scenario, batch, { first, last: first + SEEDS_PER_JOB - 1 });
    }),
  );
  const cpuSeconds = elapsed();
  const work = tallies.reduce((sum, { runs }) => sum + runs, 0);
  return { cpuSeconds, work, outcome: JSON.stringify(tallies.map(serializeTally)) };
}

function timeSearch({ scenario, variant, budgets, depth }: FaultSearch): TaskResult {
  const elapsed = cpuStopwatch();
  const model = getScenario(scenario).minimalModel?.(variant);
  if (!model) throw new Error(`${scenario}, ${variant} has no minimal model.`);
  const options = depth === undefined ? { budgets } : { budgets, depth };
  const { reach, states, widths, findings } = searchAll(model, options);
  const cpuSeconds = elapsed();
  const verdicts = findings.map((finding) => {
    const steps = finding.outcome === 'violated' ? finding.steps.length : null;
    return [finding.claim, finding.outcome, steps];
  });
  return { cpuSeconds, work: states, outcome: JSON.stringify({ reach, states, widths, verdicts }) };
}

function getScenario(id: string): Scenario {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id);
  if (!scenario) throw new Error(`There is no lesson ${id}.`);
  return scenario;
}
