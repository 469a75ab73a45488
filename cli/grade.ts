/**
 * `lightcone grade files…`: grades students' submissions and prints a class table. Every answer is
 * marked by replaying its run.
 */
import { COURSES } from '../scenarios/courses/all.ts';
import { printable } from '../sim-core/base/quoted.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import type { GivenAnswer } from '../sim-core/teaching/answer.ts';
import type { Graded } from '../sim-core/teaching/challenge.ts';
import { lessonMarker, markAttempt, markOwn } from '../sim-core/teaching/mark.ts';
import { fullName, type Pack } from '../sim-core/teaching/pack.ts';
import { readPack } from '../sim-core/teaching/read-pack.ts';
import { ENGINE_FORMAT } from '../sim-core/trace/fingerprint.ts';
import { answer, json, refusal, type Answer } from './answer.ts';
import { readArguments } from './arguments.ts';
import { classTable, sumOf, type Class } from './class-table.ts';
import {
  askedOf,
  commonest,
  gradeStudent,
  studentsOf,
  type Catalogue,
  type GradedStudent,
  type Mark,
  type Student,
} from './class.ts';
import { writeGradebook } from './grade/gradebook.ts';
import { readText } from './grade/read-file.ts';
import { describeUnreadable, listWarnings } from './grade/warnings.ts';
import { gather, type Gathered, type Unreadable } from './handed-in.ts';
import type { Terminal } from './terminal.ts';

/** The catalogue, with loaders. A lesson is loaded only if a student has answered it. */
export interface Library extends Catalogue {
  load(lesson: string): Promise<readonly Scenario[]>;
  /** @param attempt a submitted attempt at a challenge */
  grade(attempt: unknown): Promise<Result<Graded>>;
}

export async function grade(
  args: readonly string[],
  library: Library,
  terminal: Terminal,
): Promise<Answer> {
  const read = readArguments(args, { switches: ['json', 'csv'], values: ['pack'] });
  if (!read.ok) return refusal(read.error);
  const { names, switches, values } = read.value;
  if (names.length === 0) return refusal('Name the files or links to grade, such as *.json.');
  if (switches.has('json') && switches.has('csv')) return refusal('Choose either --json or --csv.');
  const gathered = gather(names);
  const pack = packFor(values.get('pack'), gathered);
  if (!pack.ok) return refusal(pack.error);
  const { unreadable, notices, handed } = gathered;
  const broken = unreadable.map(describeUnreadable).map(printable);
  if (handed.length === 0) {
    const none = broken.length > 0 ? broken : ['There are no answers in these files.'];
    return { out: '', errors: none, exit: 2 };
  }
  const students = studentsOf(handed);
  const complaints = new Set<string>();
  const mark = markerFor(pack.value, await scenariosFor(students, library), library);
  const asked = askedOf(pack.value, students, library);
  const graded: GradedStudent[] = [];
  for (const student of students) {
    terminal.progress(`${graded.length} of ${students.length} students`);
    graded.push(await gradeStudent(student, asked, mark, (told) => complaints.add(told)));
  }
  terminal.progress('');
  const title = pack.value?.title ?? null;
  const whole = { title, asked, students: graded, commonest: commonest(graded, asked) };
  const write = (): string => {
    if (switches.has('csv')) return writeGradebook(whole);
    return switches.has('json') ? json(asJson(whole, unreadable)) : classTable(whole, terminal);
  };
  const errors = [...broken, ...listWarnings(graded), ...notices, ...complaints];
  return { ...answer(write(), broken.length > 0 ? 1 : 0), errors: errors.map(printable) };
}

/**
 * Picks the named pack, or else a pack among the files, or else the course that all answers name.
 */
function packFor(named: string | undefined, { packs, handed }: Gathered): Result<Pack | null> {
  if (named === undefined) {
    const solved = packs.find(({ solutions }) => solutions) ?? packs[0];
    const theirs = new Set(handed.map(({ pack }) => pack));
    const known = COURSES.find(({ id }) => theirs.size === 1 && theirs.has(id));
    return ok(solved ?? known ?? null);
  }
  const text = readText(named);
  const course = COURSES.find(({ id }) => id === named);
  if (!text.ok && course) return ok(course);
  const read = text.ok ? readPack(text.value) : text;
  return read.ok ? ok(read.value.pack) : wrong(`In ${printable(named)}: ${read.error}`);
}

async function scenariosFor(
  students: readonly Student[],
  { lessons, load }: Library,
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

function markerFor(
  pack: Pack | null,
  scenarios: ReadonlyMap<string, Scenario>,
  library: Library,
): Mark {
  const markLesson = lessonMarker();
  return async (given: GivenAnswer) => {
    if ('lesson' in given) {
      const scenario = scenarios.get(given.lesson);
      return scenario
        ? markLesson(scenario, given)
        : wrong('The lesson does not exist in this version of Lightcone.');
    }
    if ('challenge' in given) {
      const { hints: _, ...attempt } = given;
      const card = library.challenges.find(({ id }) => id === given.challenge);
      if (!card) return wrong('The challenge does not exist in this version of Lightcone.');
      const graded = await library.grade(attempt);
      return graded.ok ? ok(markAttempt(card, given, graded.value)) : graded;
    }
    for (const step of pack?.steps ?? []) {
      if (!pack || !('question' in step) || fullName(pack, step) !== given.question) continue;
      return ok(markOwn(step, pack.solutions?.[step.question], given));
    }
    return wrong('The question belongs to a course pack. Name the pack with --pack.');
  };
}

function asJson({ title, asked, students, commonest }: Class, unreadable: readonly Unreadable[]) {
  return {
    title,
    engine: ENGINE_FORMAT,
    questions: asked.map(({ id, variant, title }) => ({ id, variant, title })),
    students: students.map((student) => ({
      name: student.name,
      called: student.called,
      id: student.id,
      email: student.email,
      files: student.files,
      otherEngines: student.otherEngines,
      ...sumOf(student),
      marks: student.marks.map((marked) => marked?.mark ?? null),
      said: student.marks.map((marked) => marked?.said ?? null),
    })),
    commonest: commonest.map(({ asked: { id, variant }, marked, students, sure }) => {
      const { ask, said, right, link } = marked;
      return { id, variant, ask, said, right, link, students, sure };
    }),
    unreadable,
  };
}
