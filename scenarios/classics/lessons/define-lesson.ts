/**
 * The lesson data of a classic. Its protocol declares the variants, claims, parameters, setting,
 * fix and steps. `npm run update` copies them to `declared.json`, so that listing lessons runs no
 * protocol.
 */
import type { Beat, Lesson, Variant } from '../../../sim-core/lesson/lesson.ts';
import type { LabelTemplates } from '../../../sim-core/trace/guide.ts';

type Declared =
  | 'title'
  | 'concept'
  | 'setting'
  | 'explanation'
  | 'fix'
  | 'seed'
  | 'claims'
  | 'parameters';

/** The content of `declared.json`. */
export interface DeclaredLesson extends Pick<Lesson, Declared> {
  readonly variants: readonly Omit<Variant, 'story'>[];
  /** The steps of all variants. A run shows the steps whose patterns it matches. */
  readonly story: readonly Beat[];
  readonly holds: NonNullable<NonNullable<Lesson['picture']>['holds']>;
}

type Derived = Declared | 'variants' | 'goal' | 'picture' | 'isOurAdvice';

export interface LessonText extends Omit<Lesson, Derived> {
  /** The labels of the messages, by type. */
  readonly labels: LabelTemplates;
  /** Claims that a fixed or correct variant may give up by design. They are then observations. */
  readonly tradeOffs?: readonly string[];
  /** Opens the lesson on true time. */
  readonly axis?: 'physical';
}

const OPERATION_LABELS: LabelTemplates = {
  write: ['write {key} = {value}', 'write {value}', 'write'],
  commit: ['{outcome=fail}aborted', 'commit'],
};

/** @param json the lesson's `declared.json` */
export function defineLesson(json: unknown, text: LessonText): Lesson {
  // The file is written from a value of this type, and a test checks that it is current.
  const { variants, story, holds, ...declared } = json as DeclaredLesson;
  const { labels, axis, tradeOffs = [], ...lesson } = text;
  return {
    ...lesson,
    ...declared,
    goal: null,
    isOurAdvice: true,
    picture: {
      holds,
      labels: { messages: labels, operations: OPERATION_LABELS },
      ...(axis && { axis }),
    },
    variants: variants.map((variant) => {
      const givenUp = variant.kind === 'fixed' || variant.kind === 'correct' ? tradeOffs : [];
      const expect = markObservations(variant.expect, givenUp);
      return { ...variant, expect, story: selectSteps(story, variant) };
    }),
  };
}

/** Leaves out the steps about claims that the variant does not have. */
export function selectSteps(story: readonly Beat[], { expect }: Pick<Variant, 'expect'>): Beat[] {
  return story.filter(({ when }) => !('violated' in when) || expect[when.violated]);
}

function markObservations(expect: Variant['expect'], claims: readonly string[]): Variant['expect'] {
  return Object.fromEntries(
    Object.entries(expect).map(([claim, one]) => [
      claim,
      one.is !== 'holds' && claims.includes(claim) ? { ...one, isObservation: true } : one,
    ]),
  );
}
