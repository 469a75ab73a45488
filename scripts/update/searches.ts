/** Each lesson's `searched.json`: the stored result of model checking its minimal models. */
import { isDeepStrictEqual } from 'node:util';
import { isExpectedToFail, type SearchedLesson } from '../../sim-core/explore/search-lesson.ts';
import { isVacuous, type Coverage } from '../../sim-core/lesson/coverage.ts';
import { computeCoverage } from '../../sim-core/run/display/claim-coverage.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { formatSource, writeFiles } from './files.ts';
import { openSearchPool } from './search-pool.ts';
import { getLessonFolder } from '../../sim-core/lesson/folder.ts';

/**
 * Model checks the lessons and prints how each safety claim was checked. Returns false if a search
 * contradicts its lesson. In `compare` mode, also returns false if a search differs from its stored
 * result.
 */
export async function searchLessons(
  scenarios: readonly Scenario[],
  mode: 'compare' | 'write',
): Promise<boolean> {
  const pool = await openSearchPool();
  const coverages: Coverage[] = [];
  let isConsistent = true;
  let unchallenged = 0;
  const searchOne = async (scenario: Scenario): Promise<void> => {
    const { id } = scenario.lesson;
    const { searched, differences } = await pool.search(scenario);
    const isStale = mode === 'compare' && !isDeepStrictEqual(searched, scenario.searched);
    const stale = `The stored result differs. Run “npm run update -- ${id}”.`;
    const problems = [...differences, ...(isStale ? [stale] : [])];
    coverages.push(...reportSearch({ ...scenario, searched }));
    unchallenged += countUnchallenged(scenario, searched);
    for (const problem of problems) print(`  ✕ ${problem}`);
    if (problems.length > 0) isConsistent = false;
    if (mode === 'write') await writeSearch(id, searched);
  };
  try {
    await Promise.all(largestFirst(scenarios).map(searchOne));
  } finally {
    await pool.close();
  }
  const vacuous = coverages.filter(isVacuous).length;
  const checked = coverages.filter((one) => one.on !== 'seeds' && !isVacuous(one)).length;
  const sampled = coverages.length - checked - vacuous;
  const others = `${vacuous} are not exercised, and ${sampled} are sampled`;
  print(
    `${checked} of ${coverages.length} safety claims that should hold are model-checked; ` +
      `${others}.`,
  );
  print(`${unchallenged} of the unexercised claims have no variant that is meant to violate them.`);
  return isConsistent;
}

function countUnchallenged({ lesson }: Scenario, searched: SearchedLesson['searched']): number {
  const idle = Object.values(searched).flatMap((one) => one.idle ?? []);
  return idle.filter((claim) => !isExpectedToFail(lesson, claim)).length;
}

/**
 * Sorts long searches first, so that the other cores do not sit idle while the last search
 * finishes.
 */
function largestFirst(scenarios: readonly Scenario[]): Scenario[] {
  const countStates = ({ searched = {} }: Scenario): number =>
    Object.values(searched).reduce((sum, { states }) => sum + states, 0);
  return scenarios.toSorted((a, b) => countStates(b) - countStates(a));
}

/** Prints the state counts, and the reason for each claim that was not model-checked. */
function reportSearch(scenario: Scenario): Coverage[] {
  const { lesson, searched = {} } = scenario;
  const states = Object.values(searched).map((one) => one.states);
  print(`${lesson.id}: ${states.length > 0 ? `${states.join(', ')} states` : 'no search'}`);
  const coverages = lesson.variants.flatMap(({ id }) =>
    Object.entries(computeCoverage(scenario, id)),
  );
  const sampled = new Map<string, Set<string>>();
  for (const [claim, coverage] of coverages) {
    if (coverage.on !== 'seeds' && !isVacuous(coverage)) continue;
    const why = coverage.on === 'seeds' ? coverage.why : 'Not exercised.';
    sampled.set(why, (sampled.get(why) ?? new Set<string>()).add(claim));
  }
  for (const [why, claims] of sampled) print(`  – ${[...claims].join(', ')}. ${why}`);
  return coverages.map(([, coverage]) => coverage);
}

/**
 * Writes `searched.json`, with one line per variant where it fits. A lesson without a minimal model
 * has no file.
 */
async function writeSearch(lesson: string, searched: SearchedLesson['searched']): Promise<void> {
  const path = `${getLessonFolder(lesson)}/searched.json`;
  const isEmpty = Object.keys(searched).length === 0;
  const json = JSON.stringify(searched).replace('{', '{\n');
  writeFiles(new Map([[path, isEmpty ? null : await formatSource(path, json)]]));
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
