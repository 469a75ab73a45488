/**
 * A course in one file: lessons in order, with a teacher's own texts and questions. The right
 * answers to those stand apart, so that what students get can be written without them. What reads a
 * pack is in `read-pack.ts`, which the page fetches only when one is opened.
 */
import { writeLink } from '../run/link.ts';
import type { LooseSpec } from '../run/schema.ts';

export const PACK_FORMAT = 'lightcone-pack';
export const PACK_VERSION = 1;

/** In characters. */
export const LARGEST_PACK = 200_000;
export const MOST_STEPS = 300;
export const MOST_CHOICES = 12;

/** Texts of a pack, in characters. */
export const LONGEST = { title: 200, text: 10_000, ask: 2000, choice: 500 } as const;

export interface Pack {
  /** Lower-case words with hyphens, of its own: answers name it. */
  readonly id: string;
  readonly title: string;
  /** Before the steps. Plain text, as all of a teacher's own words. */
  readonly text?: string;
  readonly steps: readonly Step[];
  /** By the questions' names. Left out in what students get. */
  readonly solutions?: Solutions;
}

export type Step = Heading | LessonStep | ChallengeStep | OwnQuestion;

interface EachStep {
  /** The teacher's own words about it. */
  readonly text?: string;
  /** How long it takes, about. */
  readonly minutes?: number;
}

interface Heading extends EachStep {
  readonly heading: string;
}

/** A run of a lesson. What is left out is as the lesson has it. */
export interface LessonStep extends EachStep, Partial<Omit<LooseSpec, 'scenario'>> {
  /** `store/counter` */
  readonly lesson: string;
  readonly hide?: readonly Hidden[];
  /** Of the run that the teacher saw, as in a link: the page says if it has changed since. */
  readonly fingerprint?: string;
  readonly engine?: number;
}

/** What a lesson does not show in a course: the teacher says it, or the students are to find it. */
export const HIDDEN = ['text', 'verdicts'] as const;
export type Hidden = (typeof HIDDEN)[number];

export interface ChallengeStep extends EachStep {
  /** `make/lost-booking` */
  readonly challenge: string;
}

/** Of the teacher's own. */
export interface OwnQuestion extends EachStep {
  /** Its name in this pack, by which it is answered and solved: `why-silent`. */
  readonly question: string;
  readonly ask: string;
  /** Left out: it is answered by a text. */
  readonly choices?: readonly string[];
}

export interface Solutions {
  readonly [question: string]: Solution;
}

export interface Solution {
  /** Of a question with choices: the right one, from 0. */
  readonly choice?: number;
  /** Why it is right; of a question that is answered by a text: what a good answer says. */
  readonly text?: string;
}

export function writePack(pack: Pack, solved: 'with solutions' | 'without'): string {
  return `${JSON.stringify(asFile(pack, solved), null, 2)}\n`;
}

/** On one line, to be packed into a link: without the solutions. */
export function writePackForLink(pack: Pack): string {
  return JSON.stringify(asFile(pack, 'without'));
}

function asFile({ solutions, ...pack }: Pack, solved: 'with solutions' | 'without') {
  const apart = solved === 'without' || !solutions ? {} : { solutions };
  return { format: PACK_FORMAT, version: PACK_VERSION, ...pack, ...apart };
}

/** As answers name a question: another pack may have one of the same name. */
export function fullName(pack: Pick<Pack, 'id'>, { question }: OwnQuestion): string {
  return `${pack.id}/${question}`;
}

export function linkOfChallenge({ challenge }: Pick<ChallengeStep, 'challenge'>): string {
  return `#/challenges?play=${challenge}`;
}

/**
 * Where a lesson's step leads, from the `#` on. The lesson asks first, as it does where a link
 * names nothing but it; a run that the teacher has changed by hand is there to be looked at.
 */
export function linkOfStep(step: LessonStep): string {
  const { lesson: scenario, variant, seed, parameters = {}, interventions = [] } = step;
  const { fingerprint, engine } = step;
  const isPlain = variant === undefined && seed === undefined && fingerprint === undefined;
  const asks = !(isPlain && Object.keys(parameters).length === 0) && interventions.length === 0;
  return writeLink({
    spec: {
      scenario,
      parameters,
      interventions,
      ...(variant === undefined ? {} : { variant }),
      ...(seed === undefined ? {} : { seed }),
    },
    view: asks ? { ask: true } : {},
    ...(fingerprint === undefined ? {} : { fingerprint }),
    ...(engine === undefined ? {} : { format: engine }),
  });
}
