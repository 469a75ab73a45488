/**
 * Model checking benchmark, on one thread. Each search is timed from building its state machines to
 * its report, and shares nothing with the previous one. A wrong result throws.
 */
import { SCENARIOS } from '../../../scenarios/all.ts';
import { MODELS } from '../../../scenarios/models/all.ts';
import { election } from '../../../scenarios/models/election.ts';
import type { Model } from '../../../scenarios/models/define/model.ts';
import { paxos } from '../../../scenarios/models/paxos.ts';
import { twoPhase } from '../../../scenarios/models/two-phase.ts';
import { searchAll, searchStates } from '../../../sim-core/explore/exhaustive/search.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { cpuStopwatch, median, printFigures, type Figures } from '../measure/figure.ts';
import { pickCases, pickSize } from '../measure/workload.ts';

const ROUNDS = pickSize(7, 1);

/** Time limit for finding a minimal counterexample. */
const TIMEOUT_SECONDS = 2;

printFigures(benchModel('election', election, pickSize(3, 2)));
printFigures(benchModel('twoPhase5', twoPhase, 5));
printFigures(benchModel('paxos2x3', paxos, pickSize(3, 2)));
for (const model of pickSize(MODELS, [twoPhase]))
  printFigures(Object.fromEntries(benchCounterexamples(model)));
printFigures(benchLessons());

/** `firstSeconds` is measured with a cold JIT compiler. The other times are medians. */
function benchModel(name: string, model: Model, size: number): Figures {
  let states = 0;
  const round = () => {
    const report = searchAll(model.build(model.variants[0].id, size));
    const isRight = report.reach === 'all' && report.findings[0]?.outcome === 'holds';
    if (!isRight) throw new Error(`${model.id} should hold in all states.`);
    ({ states } = report);
  };
  const first = timeTask(round);
  const seconds = median(Array.from({ length: ROUNDS }, () => timeTask(round)));
  return {
    [`states.${name}.states`]: states,
    [`states.${name}.firstSeconds`]: first,
    [`states.${name}.seconds`]: seconds,
    [`states.${name}.statesPerSecond`]: states / seconds,
  };
}

function benchCounterexamples(model: Model): (readonly [name: string, seconds: number])[] {
  if (model.isSampled) return [];
  const buggy = model.variants.filter(({ violates }) => violates !== undefined);
  return buggy.map(({ id }) => {
    const seconds = timeTask(() => {
      const { reach } = searchAll(model.build(id), { endsAtViolation: true });
      if (reach !== 'violation') throw new Error(`${model.id}, ${id} should be violated.`);
    });
    return [`states.shortest.${model.id.replace('models/', '')}.${id}.seconds`, seconds];
  });
}

/**
 * Searches each lesson's minimal model for every violation that the lesson expects. Counts the
 * searches that find the violation in time, that time out, and that end without finding it. Also
 * reports the slowest successful search.
 */
function benchLessons(): Figures {
  const races = pickCases(SCENARIOS).flatMap(searchViolations);
  const found = races.filter(({ reach }) => reach === 'violation').map(({ seconds }) => seconds);
  return {
    'states.shortest.lessons.found': found.length,
    'states.shortest.lessons.notInTime': races.filter(({ reach }) => reach === 'under way').length,
    'states.shortest.lessons.notThere': races.filter(({ reach }) => reach === 'all').length,
    'states.shortest.lessons.slowestSeconds': Math.max(...found),
  };
}

function searchViolations({ lesson, minimalModel }: Scenario) {
  return lesson.variants.flatMap(({ id, expect }) => {
    const config = minimalModel?.(id);
    if (!config) return [];
    const races = config.claims.filter(({ name }) => (expect[name]?.is ?? 'holds') !== 'holds');
    return races.map(({ name }) => {
      const elapsed = cpuStopwatch();
      const search = searchStates(config, { claims: [name], endsAtViolation: true });
      let hasMore = true;
      while (hasMore && elapsed() < TIMEOUT_SECONDS) hasMore = search.advance(100);
      const { reach, findings } = search.report();
      const isFound = findings[0]?.outcome === 'violated';
      return { reach: isFound ? 'violation' : reach, seconds: elapsed() };
    });
  });
}

function timeTask(task: () => void): number {
  const elapsed = cpuStopwatch();
  task();
  return elapsed();
}
