/**
 * Course packs. A pack is one file with a sequence of lessons and a teacher's own texts and
 * questions. Solutions are stored separately, so that the students' copy can omit them.
 *
 * The reader is in `read-pack.ts`, which the page loads only when a pack is opened.
 */
import { writeLink } from '../spec/link.ts';
import { pickEnd, type PartialSpec } from '../spec/spec.ts';

export const PACK_FORMAT = 'lightcone-pack';
export const PACK_VERSION = 1;

/** Maximum size in characters. */
export const MAX_PACK_SIZE = 200_000;
export const MAX_STEPS = 300;
export const MAX_CHOICES = 12;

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
  /** Solutions by question name. Omitted from the students' copy. */
  readonly solutions?: Solutions;
}

export type Step = Heading | LessonStep | ChallengeStep | CustomQuestion;

interface StepBase {
  /** The teacher's text for this step. */
  readonly text?: string;
  /** Estimated duration. */
  readonly minutes?: number;
}

interface Heading extends StepBase {
  readonly heading: string;
}

/** A run of a lesson. Omitted fields take the lesson's defaults. */
export interface LessonStep extends StepBase, Partial<Omit<PartialSpec, 'scenario'>> {
  /** `store/counter` */
  readonly lesson: string;
  readonly hide?: readonly HiddenSection[];
  /** Fingerprint of the run that the teacher saw. The page warns if the run has changed since. */
  readonly fingerprint?: string;
  readonly engine?: number;
}

/**
 * Sections of a lesson that a course can hide, for the teacher to present or the students to find.
 */
export const HIDEABLE = ['text', 'verdicts'] as const;
export type HiddenSection = (typeof HIDEABLE)[number];

export interface ChallengeStep extends StepBase {
  /** `make/lost-booking` */
  readonly challenge: string;
}

/** A question written by the teacher. */
export interface CustomQuestion extends StepBase {
  /** Name within this pack, used by answers and solutions: `why-silent`. */
  readonly question: string;
  readonly ask: string;
  /** Omitted for a free-text question. */
  readonly choices?: readonly string[];
}

export interface Solutions {
  readonly [question: string]: Solution;
}

export interface Solution {
  /** Index of the correct choice, for a multiple-choice question. */
  readonly choice?: number;
  /** Explanation of the correct choice, or a model answer to a free-text question. */
  readonly text?: string;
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

/** Returns the name by which answers refer to a question. It includes the pack id to be unique. */
export function fullName(pack: Pick<Pack, 'id'>, { question }: CustomQuestion): string {
  return `${pack.id}/${question}`;
}

export function writeChallengeLink({ challenge }: Pick<ChallengeStep, 'challenge'>): string {
  return `#/challenges?play=${challenge}`;
}

/**
 * Returns the URL fragment for a lesson step. The lesson asks its question first, unless the
 * teacher has edited the run.
 */
export function writeStepLink(step: LessonStep): string {
  const { lesson: scenario, variant, seed, parameters = {}, interventions = [] } = step;
  const { fingerprint, engine } = step;
  const isPlain = variant === undefined && seed === undefined && fingerprint === undefined;
  const isEdited = interventions.length > 0 || step.ends !== undefined || step.open;
  const asks = !(isPlain && Object.keys(parameters).length === 0) && !isEdited;
  return writeLink({
    spec: {
      scenario,
      parameters,
      interventions,
      ...pickEnd(step),
      ...(variant === undefined ? {} : { variant }),
      ...(seed === undefined ? {} : { seed }),
    },
    view: asks ? { ask: true } : {},
    ...(fingerprint === undefined ? {} : { fingerprint }),
    ...(engine === undefined ? {} : { format: engine }),
  });
}
