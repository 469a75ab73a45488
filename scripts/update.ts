/**
 * `npm run update`: rewrites everything that is derived from a lesson. Exits with 1 if a search
 * contradicts the lesson, and with 2 on bad input.
 *
 *     npm run update -- locks/lease    one lesson, also a new or a deleted one
 *     npm run update -- locks raft     every lesson of these families
 *     npm run update                   every lesson
 *     npm run update -- --lists        only the lists of lessons
 */
import { nearest } from '../sim-core/base/text/nearest.ts';
import { readFingerprints } from '../scenarios/testing/stored/fingerprints.ts';
import { findFamilies, readText } from '../sim-core/testing/repository.ts';
import { generateDeclarations } from './update/declared.ts';
import { writeFiles } from './update/files.ts';
import { findLessons, generateLessonLists } from './update/lists.ts';
import { getLessonFolder } from '../sim-core/lesson/folder.ts';
import { SYSTEMS } from '../scenarios/systems.ts';

const args = process.argv.slice(2);
// Accept folder paths too, because shell completion turns a lesson's name into its folder path.
const names = args
  .filter((arg) => arg !== '--lists')
  .map((arg) =>
    arg.replaceAll('\\', '/').replaceAll(/^(?:\.\/)?scenarios\/|\/lessons(?=\/|$)|\/$/g, ''),
  );

const families = findFamilies();
const folders = families.flatMap(findLessons);
const stored = [...readFingerprints().keys()].map((name) => name.replace(/ .*/, ''));
const known = [...families, ...folders, ...stored];
stopOn(names.filter((name) => !known.includes(name)).map(describeUnknown));
const unlisted = families.filter((family) => !Object.hasOwn(SYSTEMS, family));
stopOn(unlisted.map((family) => `scenarios/systems.ts does not list “${family}”. Add it there.`));
// A classic's protocol declares its question.
const isClassic = (id: string): boolean => readText(`${getLessonFolder(id)}/protocol.ts`) !== null;
const getQuestionFile = (id: string): string =>
  `${getLessonFolder(id)}/${isClassic(id) ? 'scenario' : 'question'}.ts`;
const required = [
  ...new Set(folders.flatMap((id) => [`${getLessonFolder(id)}/scenario.ts`, getQuestionFile(id)])),
];
const missing = required.filter((path) => readText(path) === null);
stopOn(missing.map((path) => `${path} is missing. Every lesson needs this file.`));

// A question imports its sampled outcomes, so their file must exist before it is generated.
const unsampled = folders
  .filter((id) => readText(getQuestionFile(id))?.includes('./outcomes.json'))
  .map((id) => `${getLessonFolder(id)}/outcomes.json`)
  .filter((path) => readText(path) === null);
writeFiles(new Map(unsampled.map((path) => [path, '{}\n'])));
writeFiles(await generateDeclarations(folders));
writeFiles(await generateLessonLists());
if (!args.includes('--lists')) {
  // `lessons.ts` imports the generated lists, so it must be loaded after they are written.
  const { findMistakes, updateLessons } = await import('./update/lessons.ts');
  stopOn(findMistakes());
  process.exitCode = (await updateLessons(names)) ? 0 : 1;
  // A `searched.json` may have been added or removed.
  writeFiles(await generateLessonLists());
}

function describeUnknown(name: string): string {
  const guess = nearest(name, known);
  const hint = guess ? `Did you mean ${guess}?` : `There is no ${getLessonFolder(name)}/lesson.ts.`;
  return name.startsWith('-')
    ? `Unknown option “${name}”. The only option is --lists.`
    : `Unknown lesson or family “${name}”. ${hint}`;
}

function stopOn(errors: readonly string[]): void {
  if (errors.length === 0) return;
  process.stderr.write(`${errors.join('\n')}\n`);
  process.exit(2);
}
