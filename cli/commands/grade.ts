/**
 * `lightcone grade files…`: grades students' submissions and prints a class table. Every answer is
 * marked by replaying its run.
 */
import type { Student } from '../../grading/downloads/list-students.ts';
import { readDownload, type Download } from '../../grading/downloads/read-download.ts';
import { decodeFile, MAX_FILE_BYTES, TOO_LARGE } from '../../grading/downloads/read-file.ts';
import type { UnreadableEntry } from '../../grading/downloads/submissions.ts';
import { describeUnreadable, listWarnings } from '../../grading/downloads/warnings.ts';
import { COURSES } from '../../scenarios/courses/all.ts';
import { suggest } from '../../sim-core/base/nearest.ts';
import { printable } from '../../sim-core/base/quoted.ts';
import { getDetails, ok, err, errIn, type Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { StudentAnswer } from '../../sim-core/teaching/answer.ts';
import type { AttemptResult } from '../../sim-core/teaching/challenge.ts';
import { createLessonMarker, markAttempt, markCustom } from '../../sim-core/teaching/mark.ts';
import { fullName, type Pack } from '../../sim-core/teaching/pack.ts';
import { readPack } from '../../sim-core/teaching/read-pack.ts';
import { ENGINE_FORMAT } from '../../sim-core/trace/fingerprint.ts';
import { commandResult, toJson, inputError, type CommandResult } from '../command-result.ts';
import { readArguments, type Arguments } from '../arguments.ts';
import { formatClassTable, computeScore, type GradedClass } from './grade/class-table.ts';
import {
  listQuestions,
  findMisconceptions,
  gradeStudent,
  type Catalogue,
  type GradedStudent,
  type MarkAnswer,
} from './grade/class.ts';
import { writeGradebook } from './grade/gradebook.ts';
import { listDownload } from './grade/list-download.ts';
import { readBytes } from '../input.ts';
import type { Terminal } from '../terminal.ts';

/** The catalogue, with loaders. A lesson is loaded only if a student has answered it. */
export interface GradingLibrary extends Catalogue {
  load(lesson: string): Promise<readonly Scenario[]>;
  /** @param attempt a submitted attempt at a challenge */
  grade(attempt: unknown): Promise<Result<AttemptResult>>;
}

export async function grade(
  args: readonly string[],
  library: GradingLibrary,
  terminal: Terminal,
): Promise<CommandResult> {
  const read = readArguments(args, OPTIONS);
  if (!read.ok) return inputError(read);
  const { names, switches, values } = read.value;
  if (names.length === 0) return inputError('Name the files or links to grade, such as *.json.');
  if (switches.has('json') && switches.has('csv'))
    return inputError('Choose either --json or --csv.');
  const { items, base } = listDownload(names, [values.get('protocol') ?? '']);
  const gathered = selectStudents(await readDownload(items), values);
  const grader = await chooseGrader(read.value, gathered, base, library, terminal);
  if (!grader.ok) return inputError(grader);
  const { unreadable, notices, students } = gathered;
  const broken = unreadable.map(describeUnreadable).map(printable);
  if (students.length === 0) {
    const none = broken.length > 0 ? broken : ['There are no answers in these files.'];
    return { ...getDetails(unreadable.at(-1)), out: '', errors: none, exit: 2 };
  }
  const warnings = new Set<string>();
  const whole = await grader.value(students, warnings);
  const write = (): string => {
    if (switches.has('csv')) return writeGradebook(whole);
    return switches.has('json')
      ? toJson(toJsonReport(whole, unreadable))
      : formatClassTable(whole, terminal);
  };
  const errors = [...broken, ...listWarnings(whole.students), ...notices, ...warnings];
  return { ...commandResult(write(), broken.length > 0 ? 1 : 0), errors: errors.map(printable) };
}

const OPTIONS = {
  switches: ['json', 'csv', 'trust', 'steps'],
  values: ['pack', 'protocol', 'assignment', 'seeds', 'states'],
  lists: ['role'],
};

const NEEDS_PROTOCOL =
  'This is a protocol’s code. To grade it, name your assignment: --protocol ./assignment.ts. ' +
  'For a built-in one, use --assignment.';
const HAS_NO_CODE = 'These are answers, not code. Grade them without --protocol or --assignment.';

/** Keeps the code if there is an assignment, and otherwise the answers. The rest is reported. */
function selectStudents(all: Download, values: Arguments['values']): Download {
  const needsCode = values.has('protocol') || values.has('assignment');
  const fits = ({ hasCode, answers }: Student) =>
    needsCode ? hasCode || answers.length === 0 : !hasCode || answers.length > 0;
  const misfits = all.students
    .filter((one) => !fits(one))
    .flatMap(({ files, name }) => {
      return files.map((from) => ({ from, name, error: needsCode ? HAS_NO_CODE : NEEDS_PROTOCOL }));
    });
  const unreadable = [...all.unreadable, ...misfits];
  return { ...all, students: all.students.filter(fits), unreadable };
}

type Grader = (students: readonly Student[], warnings: Set<string>) => Promise<GradedClass>;

async function chooseGrader(
  args: Arguments,
  gathered: Download,
  base: string,
  library: GradingLibrary,
  terminal: Terminal,
): Promise<Result<Grader>> {
  const { switches, values, lists } = args;
  const [first, second] = ['pack', 'protocol', 'assignment'].filter((one) => values.has(one));
  if (second !== undefined) return err(`Choose either --${first} or --${second}.`);
  if (first === 'protocol' || first === 'assignment') {
    const { gradeAssignment, readAssignment } = await import('./grade/assignment.ts');
    const assignment = await readAssignment(args);
    if (!assignment.ok) return assignment;
    return ok((students) => gradeAssignment(assignment.value, students, base, terminal));
  }
  const given = [...switches, ...values.keys(), ...lists.keys()];
  const stray = given.find((option) => !['json', 'csv', 'pack'].includes(option));
  if (stray !== undefined) return err(`--${stray} needs --protocol.`);
  const chosen = choosePack(values.get('pack'), gathered);
  if (!chosen.ok) return chosen;
  const pack = chosen.value;
  return ok(async (students, warnings) => {
    const mark = createMarker(pack, await loadAnsweredScenarios(students, library), library);
    const asked = listQuestions(pack, students, library);
    const graded: GradedStudent[] = [];
    for (const student of students) {
      terminal.progress(`${graded.length} of ${students.length} students`);
      graded.push(await gradeStudent(student, asked, mark, (warning) => warnings.add(warning)));
    }
    terminal.progress('');
    const commonest = findMisconceptions(graded, asked);
    return { title: pack?.title ?? null, asked, students: graded, commonest };
  });
}

/**
 * Picks the named pack, or else a pack among the files, or else the course that all answers name.
 */
function choosePack(named: string | undefined, { packs, students }: Download): Result<Pack | null> {
  if (named === undefined) {
    const solved = packs.find(({ solutions }) => solutions) ?? packs[0];
    const handed = students.flatMap(({ submissions }) => submissions);
    const theirs = new Set(handed.map(({ pack }) => pack));
    const known = COURSES.find(({ id }) => theirs.size === 1 && theirs.has(id));
    return ok(solved ?? known ?? null);
  }
  const bytes = readBytes(named, MAX_FILE_BYTES, TOO_LARGE);
  const text = bytes.ok ? decodeFile(bytes.value) : bytes;
  const course = COURSES.find(({ id }) => id === named);
  if (!text.ok && course) return ok(course);
  if (!text.ok && /^[\w-]+$/.test(named)) {
    const hint = suggest(
      named,
      COURSES.map(({ id }) => id),
    );
    return err(`In ${printable(named)}: ${text.error} No course has that name either. ${hint}`);
  }
  const read = text.ok ? readPack(text.value) : text;
  return read.ok ? ok(read.value.pack) : errIn(printable(named), read);
}

async function loadAnsweredScenarios(
  students: readonly Student[],
  { lessons, load }: GradingLibrary,
): Promise<ReadonlyMap<string, Scenario>> {
  const answers = students.flatMap((student) => student.answers);
  const named = new Set(answers.flatMap((one) => ('lesson' in one ? [one.lesson] : [])));
  const scenarios = new Map<string, Scenario>();
  for (const id of named) {
    if (!lessons.some((lesson) => lesson.id === id)) continue;
    const found = (await load(id)).find(({ lesson }) => lesson.id === id);
    if (found) scenarios.set(id, found);
  }
  return scenarios;
}

function createMarker(
  pack: Pack | null,
  scenarios: ReadonlyMap<string, Scenario>,
  library: GradingLibrary,
): MarkAnswer {
  const markLesson = createLessonMarker();
  return async (given: StudentAnswer) => {
    if ('lesson' in given) {
      const scenario = scenarios.get(given.lesson);
      return scenario
        ? markLesson(scenario, given)
        : err('The lesson does not exist in this version of Lightcone.');
    }
    if ('challenge' in given) {
      const { hints: _, ...attempt } = given;
      const card = library.challenges.find(({ id }) => id === given.challenge);
      if (!card) return err('The challenge does not exist in this version of Lightcone.');
      const graded = await library.grade(attempt);
      return graded.ok ? ok(markAttempt(card, given, graded.value)) : graded;
    }
    for (const step of pack?.steps ?? []) {
      if (!pack || !('question' in step) || !('question' in given)) continue;
      if (fullName(pack, step) !== given.question) continue;
      return ok(markCustom(step, pack.solutions?.[step.question], given));
    }
    return err('The question belongs to a course pack. Name the pack with --pack.');
  };
}

function toJsonReport(
  { title, asked: questions, students, commonest }: GradedClass,
  unreadable: readonly UnreadableEntry[],
) {
  return {
    title,
    engine: ENGINE_FORMAT,
    questions: questions.map(({ id, variant, title }) => ({ id, variant, title })),
    students: students.map((student) => ({
      name: student.name,
      called: student.called,
      id: student.id,
      email: student.email,
      files: student.files,
      otherEngines: student.otherEngines,
      ...computeScore(student),
      marks: student.marks.map((marked) => marked?.mark ?? null),
      said: student.marks.map((marked) => marked?.said ?? null),
      ...(student.failure !== undefined && { failure: student.failure }),
    })),
    commonest: commonest.map(({ question: { id, variant }, marked, students, sure }) => {
      const { ask, said, right, link } = marked;
      return { id, variant, ask, said, right, link, students, sure };
    }),
    unreadable,
  };
}
