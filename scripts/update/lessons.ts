/** Rewrites a lesson's generated files: goldens, fingerprints, outcomes and searches. */
import { SCENARIOS } from '../../scenarios/all.ts';
import { FAMILIES } from '../../scenarios/families.ts';
import { validateFamily } from '../../sim-core/run/validate-family.ts';
import { isNamed } from '../../sim-core/lesson/select-lessons.ts';
import {
  computeFingerprints,
  describeChanges,
  printFingerprints,
  readFingerprints,
} from '../../scenarios/testing/stored/fingerprints.ts';
import { claimWordingPath, printClaimWording } from './claim-wording.ts';
import { writeFiles } from './files.ts';
import { goldenPath, printGolden } from './golden.ts';
import { findLessons } from './lists.ts';
import { sampleQuestion } from '../../scenarios/testing/stored/outcomes.ts';
import { outcomesPath, printOutcomes } from './outcomes.ts';
import { searchLessons } from './searches.ts';
import { getLessonFolder } from '../../sim-core/lesson/folder.ts';
import { SYSTEMS } from '../../scenarios/systems.ts';

/** Mistakes in manifests and lessons, each with its file. */
export function findMistakes(): string[] {
  return FAMILIES.flatMap((family, index) => {
    const folder = Object.keys(SYSTEMS)[index];
    if (family.id !== folder)
      return [`scenarios/${folder}/family.ts: its id should be “${folder}”.`];
    const misnamed = findLessons(family.id).flatMap((id, position) => {
      const actual = family.lessons[position]?.id;
      return actual === id ? [] : [`${getLessonFolder(id)}/lesson.ts: its id should be “${id}”.`];
    });
    const repeated = family.lessons
      .filter(({ title }, at, all) => all.findIndex((other) => other.title === title) < at)
      .map(({ id }) => `${getLessonFolder(id)}/lesson.ts: another lesson has the same title.`);
    if (misnamed.length > 0) return misnamed;
    if (repeated.length > 0) return repeated;
    const familyScenarios = SCENARIOS.filter((scenario) => scenario.family === family);
    return validateFamily(family, familyScenarios, FAMILIES.slice(0, index));
  });
}

/**
 * Returns false if a search contradicts its lesson.
 * @param names lessons or families; none means all
 */
export async function updateLessons(names: readonly string[]): Promise<boolean> {
  const isChosen = (id: string): boolean =>
    names.length === 0 || names.some((name) => isNamed(name)({ id }));
  const scenarios = SCENARIOS.filter(({ lesson }) => isChosen(lesson.id));
  const families = FAMILIES.filter(({ id }) => {
    return names.length === 0 || names.some((name) => name.split('/')[0] === id);
  });
  writeFiles(new Map(scenarios.map((scenario) => [goldenPath(scenario), printGolden(scenario)])));
  writeFiles(new Map(families.map((one) => [claimWordingPath(one), printClaimWording(one)])));
  for (const scenario of scenarios.filter(({ question }) => question?.sampled)) {
    const { outcomes } = sampleQuestion(scenario);
    writeFiles(new Map([[outcomesPath(scenario), await printOutcomes(scenario, outcomes)]]));
  }

  const before = readFingerprints();
  const others = [...before].filter(([name]) => !isChosen(name.replace(/ .*/, '')));
  const after = new Map([...others, ...scenarios.flatMap((one) => [...computeFingerprints(one)])]);
  writeFiles(printFingerprints(after));
  for (const change of describeChanges(before, after)) process.stdout.write(`  ${change}\n`);

  return scenarios.length === 0 || searchLessons(scenarios, 'write');
}
