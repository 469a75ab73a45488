/** What `sim.lesson`, `sim.question` and `sim.step` have declared. Names are as written. */
import type { Pattern } from '../../kernel/events/pattern.ts';

export const VARIANT_KINDS = ['buggy', 'tempting', 'fixed', 'correct'] as const;

export const MAX_PROSE_LENGTH = 1000;
export const MAX_OUTCOMES = 8;
export const MAX_STORY_STEPS = 50;

/** The longest chain of `after`. */
export const MAX_EVENT_DEPTH = 4;

export type EventDeclaration = Pattern | { readonly violated: string };

export interface LessonDeclaration {
  readonly line: number;
  readonly setting: string;
  readonly concept?: string;
  readonly explanation?: string;
  readonly fix?: FixDeclaration;
  readonly seed?: number;
  readonly variants: readonly VariantText[];
}

export interface FixDeclaration {
  readonly variant?: string;
  readonly text?: string;
  readonly seed?: number;
}

export interface VariantText {
  readonly name: string;
  readonly rule?: string;
  readonly kind?: (typeof VARIANT_KINDS)[number];
  readonly ends?: string;
}

export interface QuestionDeclaration {
  readonly line: number;
  readonly text: string;
  readonly outcomes: readonly OutcomeDeclaration[];
  readonly variants?: readonly string[];
  readonly stop?: Pattern;
  /** A permutation of the outcomes' indexes. */
  readonly order: readonly number[];
}

export interface OutcomeDeclaration {
  readonly text: string;
  readonly hasCondition: boolean;
  readonly usesHistory: boolean;
  readonly event?: EventDeclaration;
  readonly unless?: Pattern;
  readonly violates?: string;
  readonly because?: string;
  readonly why?: string;
  readonly whyNot?: string;
  readonly often?: string;
}

export interface StepDeclaration {
  readonly line: number;
  readonly text: string;
  readonly when: EventDeclaration;
  readonly label?: string;
  readonly earlier?: { readonly [name: string]: Pattern };
  readonly unless?: Pattern;
  readonly looksBeyond?: true;
}

/** True for an outcome that takes the runs without another one. */
export function isCatchAll({ hasCondition, event, violates }: OutcomeDeclaration): boolean {
  return !hasCondition && event === undefined && violates === undefined;
}
