/**
 * Course packs. A pack is one file with a sequence of lessons and a teacher's own texts and
 * questions. Solutions are stored separately, so that the students' copy can omit them.
 *
 * The reader is in `read-pack.ts`, which the page loads only when a pack is opened.
 */
import { isLiveId } from '../lesson/live.ts';
import { isModelId } from '../spec/model-id.ts';
import type { Draw } from '../sketches/generate.ts';
import type { ReadingStamp } from '../sketches/notation/link.ts';
import { writeExploreFields, writeLink, type ExploreFields, type LinkView } from '../spec/link.ts';
import { pickEnd, type PartialSpec } from '../spec/spec.ts';
import { unpackStamp } from '../spec/stamp.ts';

export const PACK_FORMAT = 'lightcone-pack';
/** A new kind of step needs no new version, because a reader skips it with a notice. */
export const PACK_VERSION = 1;

/** Maximum size in characters. */
export const MAX_PACK_SIZE = 2_000_000;
export const MAX_STEPS = 300;
export const MAX_CHOICES = 12;
export const MAX_SET_SIZE = 24;
/** In all steps together. Opening a pack reads or generates each one. */
export const MAX_SKETCHES = 300;

/** Maximum lengths of a pack's texts, in characters. */
export const MAX_LENGTHS = { title: 200, text: 10_000, ask: 2000, choice: 500 } as const;

export interface Pack {
  /** Unique id in lower-case words with hyphens. Answers refer to it. */
  readonly id: string;
  readonly title: string;
  /**
   * Introduction, shown before the steps. Like all text that a teacher writes, it is plain text.
   */
  readonly text?: string;
  readonly steps: readonly Step[];
  /** Solutions by step name. Only the author's copy has the field, even if it is empty. */
  readonly solutions?: Solutions;
}

export type Step =
  | Heading
  | LessonStep
  | ProtocolStep
  | AssignmentStep
  | ChallengeStep
  | SketchStep
  | CustomQuestion;

/** A step with the teacher's own code. The code is untrusted, and has no solution. */
export type CodeStep = ProtocolStep | OwnAssignment;

/** Answers and solutions refer to these steps by a name, which is unique in the pack. */
export type NamedStep = CodeStep | SketchStep | CustomQuestion;

interface StepBase {
  /** The teacher's text for this step. */
  readonly text?: string;
  /** Estimated duration. */
  readonly minutes?: number;
}

/** Answers refer to a built-in lesson or challenge by the id of its step. */
export type BuiltInStep = LessonStep | ChallengeStep;

interface BuiltInStepBase extends StepBase {
  /** Unique in the pack. Read it with `getStepId`, which derives a missing one. */
  readonly id?: string;
}

interface Heading extends StepBase {
  readonly heading: string;
}

/** A run, and a view of it. Omitted fields take the lesson's defaults. */
export interface RunFields extends Partial<Omit<PartialSpec, 'scenario' | 'code'>> {
  readonly view?: LinkView;
  /** If present, the step opens Explore with these fields. */
  readonly explore?: ExploreFields;
  /** Fingerprint of the run that the teacher saw. The page warns if the run has changed since. */
  readonly fingerprint?: string;
  /** The packed stamp of that run (`spec/stamp.ts`). */
  readonly engine?: number;
}

export interface LessonStep extends BuiltInStepBase, RunFields {
  /** A lesson, a model or a live cluster: `store/counter`, `models/paxos`, `live/raft`. */
  readonly lesson: string;
  readonly hide?: readonly HiddenSection[];
}

interface OwnCode extends StepBase {
  readonly title: string;
  /** The students' copy (`students-copy.ts`). */
  readonly source: string;
}

/** A run of the teacher's own protocol. It is a lesson if `view.ask` is set. */
export interface ProtocolStep extends OwnCode, RunFields {
  /** The step's name. */
  readonly protocol: string;
  /** The number before the dot in a link's `code`. Releases up to 0.4.0 wrote none. */
  readonly codeFormat?: number;
  /** The id of each choice of the code's question, once the teacher has replaced the code. */
  readonly ids?: readonly string[];
}

export type AssignmentStep = BuiltInAssignment | OwnAssignment;

interface BuiltInAssignment extends StepBase {
  /** `paxos` */
  readonly assignment: string;
}

interface OwnAssignment extends OwnCode {
  /** The step's name. */
  readonly assignment: string;
}

/**
 * Sections of a lesson that a course can hide, for the teacher to present or the students to find.
 */
export const HIDEABLE = ['text', 'verdicts'] as const;
export type HiddenSection = (typeof HIDEABLE)[number];

export interface ChallengeStep extends BuiltInStepBase {
  /** `make/lost-booking` */
  readonly challenge: string;
}

export type SketchStep = TypedSketchStep | SketchSetStep;

interface SketchStepBase extends StepBase {
  /** The step's name. */
  readonly sketch: string;
  readonly title?: string;
}

export interface TypedSketchStep extends SketchStepBase, ReadingStamp {
  /** The sketch's text. */
  readonly rows: string;
}

export interface SketchSetStep extends SketchStepBase {
  readonly generate: SketchSet;
}

/** Generated sketches with consecutive seeds, from `seed`. */
export interface SketchSet extends Draw {
  readonly count: number;
  /** The generator's output. A pack keeps it, so that a later generator cannot change the set. */
  readonly texts?: readonly string[];
}

/** A question written by the teacher. */
export interface CustomQuestion extends StepBase {
  /** Name within this pack, used by answers and solutions: `why-silent`. */
  readonly question: string;
  readonly ask: string;
  /** Omitted for a free-text question. */
  readonly choices?: readonly string[];
  /** The id of each choice (`choices.ts`). Releases take `choiceIds` for a misspelling. */
  readonly ids?: readonly string[];
}

export interface Solutions {
  readonly [name: string]: Solution;
}

export interface Solution {
  /** Index of the correct choice, for a multiple-choice question. */
  readonly choice?: number;
  /** Explanation of the correct choice, or a model answer to a free-text question. */
  readonly text?: string;
  /** The whole source of a step with code, including its marked solution. */
  readonly source?: string;
}

export function writePack(pack: Pack, solved: 'with solutions' | 'without'): string {
  return `${JSON.stringify(asFile(pack, solved), null, 2)}\n`;
}

/** Writes the pack on one line and without solutions, for packing into a link. */
export function writePackForLink(pack: Pack): string {
  return JSON.stringify(asFile(pack, 'without'));
}

function asFile({ solutions, ...pack }: Pack, solved: 'with solutions' | 'without') {
  const solutionFields = solved === 'without' || !solutions ? {} : { solutions };
  return { format: PACK_FORMAT, version: PACK_VERSION, ...pack, ...solutionFields };
}

export function isNamed(step: Step): step is NamedStep {
  return 'question' in step || 'source' in step || 'sketch' in step;
}

export function getStepName(step: NamedStep): string {
  if ('question' in step) return step.question;
  if ('sketch' in step) return step.sketch;
  return 'protocol' in step ? step.protocol : step.assignment;
}

/**
 * Returns the name by which answers refer to a step. It includes the pack id to be unique, except
 * for a built-in assignment.
 */
export function fullName(pack: Pick<Pack, 'id'>, step: NamedStep | AssignmentStep): string {
  return isNamed(step) ? `${pack.id}/${getStepName(step)}` : step.assignment;
}

/**
 * Lists the steps that a link's `step` counts. A reader that predates sketches skips them, so
 * they have no number, and a new sketch leaves the links to a course's other steps valid.
 */
export function listNumberedSteps({ steps }: Pack): readonly Step[] {
  return steps.filter((step) => !('sketch' in step));
}

export function writeChallengeLink({ challenge }: Pick<ChallengeStep, 'challenge'>): string {
  return `#/challenges?play=${challenge}`;
}

/**
 * True if a step opens at its question, provided that its lesson has one. Without a view, a
 * built-in lesson does so unless the teacher has edited the run.
 */
export function asksQuestion(step: LessonStep | ProtocolStep): boolean {
  if (step.explore) return false;
  if (step.view) return step.view.ask === true || step.view.stage === 'intro';
  if ('protocol' in step || isModelId(step.lesson) || isLiveId(step.lesson)) return false;
  return (step.interventions ?? []).length === 0 && step.ends === undefined && !step.open;
}

/**
 * True for a run that is only shown, and has no answer. A lesson's edited run without a view is not
 * one: the student can still answer the lesson's question.
 */
export function isView(step: Step): boolean {
  if ('protocol' in step) return !asksQuestion(step);
  if (!('lesson' in step)) return false;
  if (isModelId(step.lesson) || isLiveId(step.lesson)) return true;
  return (step.view ?? step.explore) !== undefined && !asksQuestion(step);
}

/** Returns the URL fragment for a lesson step. */
export function writeStepLink(step: LessonStep): string {
  const { variant, seed, fingerprint, parameters = {} } = step;
  const isPlain = [variant, seed, fingerprint, ...Object.values(parameters)].every((one) => {
    return one === undefined;
  });
  const view = !isPlain && asksQuestion(step) ? { ask: true } : {};
  return writeRunFields({ scenario: step.lesson }, { view, ...step });
}

export function writeRunFields(
  subject: Pick<PartialSpec, 'scenario' | 'code'>,
  run: RunFields,
): string {
  const { variant, seed, parameters = {}, interventions = [], fingerprint, engine } = run;
  const { view = {} } = run;
  const link = writeLink({
    spec: {
      ...subject,
      parameters,
      interventions,
      ...pickEnd(run),
      ...(variant === undefined ? {} : { variant }),
      ...(seed === undefined ? {} : { seed }),
    },
    // A question has a view of its own.
    view: view.ask ? { ask: true, ...(view.present && { present: true }) } : view,
    ...(fingerprint === undefined ? {} : { fingerprint }),
    ...unpackStamp(engine),
  });
  if (!run.explore) return link;
  const fields = writeExploreFields(run.explore);
  return `#/explore${link.slice(1)}${link.includes('?') ? fields : fields.replace('&', '?')}`;
}
