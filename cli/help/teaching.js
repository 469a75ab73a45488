/** Entries of the command table: the commands that give a class the page, and grade its work. */
import { COMMON, CORES, flag, list, PORT, value } from './entry.js';

/** @import { Entry } from './entry.js' */

/** @type {Entry} */
export const SERVE = {
  summary: 'Serves the page, with its lessons and playground',
  examples: ['serve'],
  operands: '',
  description: `Serves the page until Ctrl+C. A browser keeps saved work separately for each port.`,
  options: [
    PORT,
    value('host', 'h', 'The address; `0.0.0.0` lets other machines connect', 'loopback'),
  ],
  exits: { 2: 'the page is not built' },
  guide: 'docs/guide/install.md',
};

/** @type {Entry} */
export const SITE = {
  summary: 'Writes the page as a static site, with your course',
  examples: ['site _site --course syllabus'],
  operands: '<folder>',
  description: `Writes the page to a new or empty folder, or replaces its own unchanged output.`,
  options: [
    value('course', 'file', 'A pack, published without solutions, or a built-in course'),
    value('address', 'url', 'The public address, for link previews'),
  ],
  exits: { 2: 'the folder has other content, has an edited file or cannot be written' },
  guide: 'docs/guide/hosting.md',
};

/** @type {Entry} */
export const GRADE = {
  summary: "Grades students' answers and code",
  examples: ['grade submissions --pack syllabus --csv'],
  operands: '<files…>',
  description: `Grades answers files, code, links, folders, and exports that contain links. Prints a
    class table and the three most common wrong answers.`,
  options: [
    value(
      'pack',
      'file',
      'The course: a pack with solutions, ninety-minutes, semester or syllabus',
    ),
    value('assignment', 'id', 'Grades code against a built-in assignment'),
    value('protocol', 'file', 'Grades code against your assignment'),
    list('role', 'r', 'A role under test', 'those without a script, or all'),
    value('seeds', 'n', 'Random runs per student', 'by budget'),
    value('states', 'n', 'Limits the model checker; 0 skips all searches', 'by budget'),
    value('level', 'n', 'Makes a student of the nth name in each path', 'detected'),
    flag('steps', 'Prints the steps of failing runs'),
    flag('csv', 'Prints one row per student'),
    flag('mutants', 'Tests the grader instead, with the solution, its mutants and the starter'),
    CORES,
    ...COMMON,
  ],
  exits: {
    1: 'some input is unreadable, `--level` is needed, or `--mutants` finds a problem',
    2: 'no submission is readable, or grading was interrupted',
  },
  guide: 'docs/guide/grading.md',
  notes: [
    `With \`--mutants\`, the solution must pass, and the starter and each mutant without a written
    reason must fail. JSON has \`solution\`, \`starter\`, \`mutants\` (their number), \`survivors\`,
    \`unusedReasons\` and \`problems\`.`,
  ],
};
