/** Each lesson's `searched.json`: the stored result of model checking its minimal models. */
import { isDeepStrictEqual } from 'node:util';
import { isToFail, type SearchedLesson } from '../../sim-core/explore/search-lesson.ts';
import { isVacuous, type Footing } from '../../sim-core/run/footing.ts';
import { footingsOf } from '../../sim-core/run/footings.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import { formatSource, writeFiles } from './files.ts';
import { openSearchPool } from './search-pool.ts';

/**
 * Searches the lessons and prints how each safety claim was checked. Returns false if a search
 * contradicts its lesson, or if it differs from a stored result that is only compared.
 */
export async function searchLessons(
  scenarios: readonly Scenario[],
  mode: 'compare' | 'write',
): Promise<boolean> {
  const pool = await openSearchPool();
  const footings: Footing[] = [];
  let isConsistent = true;
  let unchallenged = 0;
  const searchOne = async (scenario: Scenario): Promise<void> => {
    const { id } = scenario.lesson;
    const { searched, differences } = await pool.search(id);
    const isStale = mode === 'compare' && !isDeepStrictEqual(searched, scenario.searched);
    const stale = `The stored result differs. Run “npm run update -- ${id}”.`;
    const problems = [...differences, ...(isStale ? [stale] : [])];
    footings.push(...reportSearch({ ...scenario, searched }));
    unchallenged += countUnchallenged(scenario, searched);
    for (const problem of problems) say(`  ✕ ${problem}`);
    if (problems.length > 0) isConsistent = false;
    if (mode === 'write') await writeSearch(id, searched);
  };
  try {
    await Promise.all(largestFirst(scenarios).map(searchOne));
  } finally {
    await pool.close();
  }
  const vacuous = footings.filter(isVacuous).length;
  const checked = footings.filter((one) => one.on !== 'seeds' && !isVacuous(one)).length;
  const sampled = footings.length - checked - vacuous;
  const others = `${vacuous} are not exercised, and ${sampled} are sampled`;
  say(
    `${checked} of ${footings.length} safety claims that should hold are model-checked; ${others}.`,
  );
  say(`${unchallenged} of the unexercised claims have no variant that is meant to violate them.`);
  return isConsistent;
}

function countUnchallenged({ lesson }: Scenario, searched: SearchedLesson['searched']): number {
  const idle = Object.values(searched).flatMap((one) => one.idle ?? []);
  return idle.filter((claim) => !isToFail(lesson, claim)).length;
}

/** Long searches start first, so that no core is left alone with one at the end. */
export function largestFirst(scenarios: readonly Scenario[]): Scenario[] {
  const countStates = ({ searched = {} }: Scenario): number =>
    Object.values(searched).reduce((sum, { states }) => sum + states, 0);
  return scenarios.toSorted((a, b) => countStates(b) - countStates(a));
}

/** Prints the state counts, and the reason for each claim that was not model-checked. */
function reportSearch(scenario: Scenario): Footing[] {
  const { lesson, searched = {} } = scenario;
  const states = Object.values(searched).map((one) => one.states);
  say(`${lesson.id}: ${states.length > 0 ? `${states.join(', ')} states` : 'no search'}`);
  const footings = lesson.variants.flatMap(({ id }) => Object.entries(footingsOf(scenario, id)));
  const sampled = new Map<string, Set<string>>();
  for (const [claim, footing] of footings) {
    if (footing.on !== 'seeds' && !isVacuous(footing)) continue;
    const why = footing.on === 'seeds' ? footing.why : 'Not exercised.';
    sampled.set(why, (sampled.get(why) ?? new Set<string>()).add(claim));
  }
  for (const [why, claims] of sampled) say(`  – ${[...claims].join(', ')}. ${why}`);
  return footings.map(([, footing]) => footing);
}

/** One line per variant where it fits. A lesson without a minimal model has no file. */
async function writeSearch(lesson: string, searched: SearchedLesson['searched']): Promise<void> {
  const path = `scenarios/${lesson}/searched.json`;
  const isEmpty = Object.keys(searched).length === 0;
  const json = JSON.stringify(searched).replace('{', '{\n');
  writeFiles(new Map([[path, isEmpty ? null : await formatSource(path, json)]]));
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}
