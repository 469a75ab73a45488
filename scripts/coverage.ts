/**
 * Coverage report (`npm run coverage`). Model checks every lesson, compares the results with the
 * stored ones, and prints how each safety claim was checked. `-- raft` or `-- raft/jobs` selects
 * lessons, and `--update` stores the results. Exits with 1 on a difference.
 */
import { SCENARIOS } from '../scenarios/all.ts';
import { CATALOGUE } from '../scenarios/catalogue.ts';
import { selectLessons } from '../sim-core/lesson/select-lessons.ts';
import { writeFiles } from './update/files.ts';
import { generateLessonLists } from './update/lists.ts';
import { searchLessons } from './update/searches.ts';

const args = process.argv.slice(2);
const mode = args.includes('--update') ? 'write' : 'compare';
const names = args.filter((arg) => arg !== '--update');
const lessons = selectLessons(names, CATALOGUE);
if (!lessons.ok) {
  process.stderr.write(`${lessons.error}\n`);
  process.exit(2);
}

const scenarios = SCENARIOS.filter(({ lesson }) => lessons.value.includes(lesson));
process.exitCode = (await searchLessons(scenarios, mode)) ? 0 : 1;
if (mode === 'write') writeFiles(await generateLessonLists());
