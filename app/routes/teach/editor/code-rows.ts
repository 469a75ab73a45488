/** The rows that a teacher's file gives a draft: a lesson or a run, an assignment, or both. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { err, ok, type Result } from '../../../../sim-core/base/result.ts';
import type { Lesson } from '../../../../sim-core/lesson/lesson.ts';
import { resolveSpec } from '../../../../sim-core/lesson/resolve.ts';
import { carryIds } from '../../../../sim-core/teaching/find-choice.ts';
import { asksQuestion, MAX_LENGTHS } from '../../../../sim-core/teaching/pack.ts';
import type { CodeStep, ProtocolStep, RunFields } from '../../../../sim-core/teaching/pack.ts';
import { LAB_STAGE } from '../../../model/run/stage.ts';
import { declaresLesson } from '../../../model/run/students-links.ts';
import { addRow, replaceRow, type Draft, type Row } from './draft.ts';
import { createId } from './new-id.ts';

export interface OfferedCode {
  readonly source: string;
  /** Those of the link that had the code. */
  readonly codeFormat?: number;
  readonly run?: RunFields;
  /** True for the link of an assignment, which has the students' copy. */
  readonly isAssignmentOnly?: true;
  /** The students' copy that this code replaces. */
  readonly replaces?: string | undefined;
}

export interface InspectedCode {
  readonly whole: string;
  readonly codeFormat: number;
  /** The students' copy, which gave `lesson`. */
  readonly copy: string;
  readonly lesson: Lesson;
  /** The choices of the question in the code that this code replaces. */
  readonly formerChoices?: readonly string[] | undefined;
}

export interface DraftChange {
  readonly draft: Draft;
  /** Tells the teacher what happened. */
  readonly sentence: string;
}

const NO_ASSIGNMENT = 'This code does not call sim.assignment.';
const RUNS_DIFFERENTLY =
  'Students get the code without its solution, so their run can differ from yours, and its ' +
  'edits and its moment may not apply. Check it with “See the run”.';
const AGAIN = 'To show the link’s own run too, add the link again.';

/** A file first gives its lesson and its assignment. A later link gives a run. */
export function addCode(
  draft: Draft,
  code: InspectedCode,
  { run, isAssignmentOnly }: Omit<OfferedCode, 'source'>,
): Result<DraftChange> {
  const { lesson } = code;
  if (isAssignmentOnly && !lesson.assignment) return err(NO_ASSIGNMENT);
  const isKnown = draft.rows.some((row) => getSource(row) === code.copy);
  const isPlain = !declaresLesson(lesson) && !lesson.assignment;
  const keepsRun = isPlain || (run !== undefined && (isKnown || isPreparedRun(run)));
  const fields = keepsRun ? (run ?? {}) : findLessonRun(draft, code);
  const step = fields && !isAssignmentOnly ? toProtocolStep(code, fields) : ok(null);
  if (!step.ok) return step;
  const withRun = step.value ? addCodeRow(draft, step.value, code) : draft;
  const next = withAssignment(withRun, code);
  if (next === draft) return err('The course already has this code.');
  const kind = step.value && (opensLesson(step.value) ? 'a lesson' : 'a run');
  const kinds = [...(kind ? [kind] : []), ...(next === withRun ? [] : ['an assignment'])];
  const sentences = [
    `“${lesson.title}” was added as ${formatList(kinds)}.`,
    ...(kind === 'a run' && code.copy !== code.whole ? [RUNS_DIFFERENTLY] : []),
    ...(run && !keepsRun ? [AGAIN] : []),
  ];
  return ok({ draft: next, sentence: sentences.join(' ') });
}

/** Names no variant or seed, so that the step follows the file when the teacher corrects it. */
function findLessonRun({ rows }: Draft, { lesson, copy }: InspectedCode): RunFields | null {
  const isThere = rows.some(({ step }) => {
    return 'protocol' in step && step.source === copy && opensLesson(step);
  });
  return declaresLesson(lesson) && !isThere ? { view: { ask: true } } : null;
}

function opensLesson(step: ProtocolStep): boolean {
  return asksQuestion(step) || step.view?.stage === LAB_STAGE;
}

/** Puts new code into a row, and into the other rows from the same file. Their names stay. */
export function replaceCode(draft: Draft, key: number, code: InspectedCode): Result<DraftChange> {
  const old = getSource(draft.rows.find((row) => row.key === key));
  if (old === null) return err('The step has been removed.');
  const rows = draft.rows.filter((row) => getSource(row) === old);
  let next = draft;
  for (const row of rows) {
    const replaced = replaceInRow(row, code);
    if (!replaced.ok) return replaced;
    next = replaceRow(next, replaced.value);
  }
  const whole = withAssignment(next, code);
  const sentences = [
    rows.length > 1 ? `The code of ${rows.length} steps was replaced.` : 'The code was replaced.',
    ...(whole === next ? [] : ['Its assignment was added as the last step.']),
  ];
  return ok({ draft: whole, sentence: sentences.join(' ') });
}

/** Returns the source as the teacher wrote it, as far as the draft has it. */
export function getWholeSource({ step, solution }: Row): string {
  return solution?.source ?? ('source' in step ? step.source : '');
}

function getSource(row: Row | undefined): string | null {
  return row && 'source' in row.step ? row.step.source : null;
}

function replaceInRow({ key, step }: Row, code: InspectedCode): Result<Row> {
  const fields = toCodeFields(code);
  const solution = toSolution(code);
  if (!('protocol' in step)) {
    if (!code.lesson.assignment) return err(NO_ASSIGNMENT);
    return ok({ key, step: { ...step, ...fields }, solution });
  }
  if (asksQuestion(step) && !code.lesson.hasQuestion)
    return err('This code does not call sim.question.');
  const spec = resolveRun(step, code.lesson);
  if (!spec.ok) return err(`The step’s run does not fit this code. ${spec.error}`);
  const { codeFormat } = code;
  const isSame = step.source === code.copy && step.codeFormat === codeFormat;
  const run = isSame ? step : withoutFingerprint(step);
  return ok({ key, step: { ...run, ...fields, codeFormat, ...toChoiceIds(step, code) }, solution });
}

function toChoiceIds({ ids }: ProtocolStep, { lesson, formerChoices }: InspectedCode) {
  if (!formerChoices || !lesson.choices) return {};
  return { ids: carryIds({ choices: formerChoices, ids }, lesson.choices) };
}

/** A link from the playground always has a moment. Anything more was set up on purpose. */
function isPreparedRun({ view = {}, explore, interventions, ends, open }: RunFields): boolean {
  const usual = ['at', 'time', 'from', 'until', 'axis'];
  const hasView = Object.keys(view).some((field) => !usual.includes(field));
  return hasView || [explore, interventions, ends, open].some((one) => one !== undefined);
}

function toProtocolStep(code: InspectedCode, run: RunFields): Result<ProtocolStep> {
  const spec = resolveRun(run, code.lesson);
  if (!spec.ok) return spec;
  const { ask = false, ...view } = run.view ?? {};
  // `ask` also tells the editor that the code has a question. Any other lesson opens in the lab.
  const question = code.lesson.hasQuestion
    ? view.stage === undefined && { ask }
    : ask && { stage: LAB_STAGE };
  return ok({
    protocol: createName(code.lesson.title, ''),
    ...(code.copy === code.whole ? run : withoutFingerprint(run)),
    view: { ...view, ...question },
    ...toCodeFields(code),
    codeFormat: code.codeFormat,
  });
}

function withAssignment(draft: Draft, code: InspectedCode): Draft {
  const isThere = draft.rows.some(({ step }) => {
    return 'assignment' in step && 'source' in step && step.source === code.copy;
  });
  if (!code.lesson.assignment || isThere) return draft;
  const assignment = createName(code.lesson.title, '-code');
  return addCodeRow(draft, { assignment, ...toCodeFields(code) }, code);
}

function addCodeRow(draft: Draft, step: CodeStep, code: InspectedCode): Draft {
  return replaceRow(addRow(draft, step), { key: draft.next, step, solution: toSolution(code) });
}

function resolveRun({ variant, seed, parameters = {} }: RunFields, lesson: Lesson) {
  const named = { ...(variant !== undefined && { variant }), ...(seed !== undefined && { seed }) };
  return resolveSpec({ scenario: lesson.id, ...named, parameters, interventions: [] }, lesson);
}

function withoutFingerprint<Run extends RunFields>({ fingerprint: _, engine: __, ...run }: Run) {
  return run;
}

function toCodeFields({ lesson, copy }: InspectedCode) {
  return { title: lesson.title.slice(0, MAX_LENGTHS.title), source: copy };
}

function toSolution({ whole, copy }: InspectedCode) {
  return whole === copy ? {} : { source: whole };
}

/** The title makes the name readable. Two files can have one title, so it is not enough. */
function createName(title: string, suffix: string): string {
  const words = title.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().slice(0, 40);
  return `${words.match(/[a-z0-9]+/g)?.join('-') ?? 'protocol'}${suffix}-${createId()}`;
}
