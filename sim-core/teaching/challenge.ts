/**
 * Challenges. The player has to cause something in a run, fix a rule, order steps or predict an
 * outcome. The card shown on the page is plain data. An attempt is graded by running it.
 */
import type { Result } from '../base/result.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { RunSpec } from '../spec/spec.ts';

export interface Challenge {
  readonly card: ChallengeCard;
  /**
   * Accepts any attempt that reaches the goal. Grading is deterministic and takes at most two
   * seconds. Returns an error for an attempt that does not fit the challenge.
   */
  grade(attempt: Attempt): Result<AttemptResult>;
}

const KINDS = ['make', 'repair', 'order', 'predict'] as const;
export type ChallengeKind = (typeof KINDS)[number];

/** The public description of a challenge. It does not contain the solution. */
export interface ChallengeCard {
  /** The kind and a unique name: `make/lost-booking`. */
  readonly id: string;
  readonly kind: ChallengeKind;
  readonly level: 1 | 2 | 3 | 4;
  /** Estimated duration. */
  readonly minutes: number;
  readonly title: string;
  /** Words in `backquotes` are identifiers, and words in *stars* are values. */
  readonly ask: string;
  /** The minimum number of steps that solve the challenge. */
  readonly par: number;
  readonly play: PlayMode;
}

/** The way in which a challenge is played. */
export type PlayMode =
  /** Edit a run with the given tools. */
  | { readonly by: 'hand'; readonly start: string; readonly tools: readonly ToolId[] }
  /** Set each switch to one of its options. */
  | { readonly by: 'switches'; readonly switches: readonly Switch[] }
  /** Arrange some or all of the tiles in order. */
  | { readonly by: 'tiles'; readonly tiles: readonly Option[] }
  | { readonly by: 'guess'; readonly guesses: readonly Guess[] };

/** An editing tool. Each use counts as one step, even if it takes several interventions. */
export type ToolId =
  | 'drop'
  | 'delay'
  | 'duplicate'
  | 'crash'
  | 'crash for'
  | 'pause for'
  | 'fire'
  | 'collide';

export interface Option {
  readonly id: string;
  readonly text: string;
}

interface Switch {
  readonly id: string;
  readonly title: string;
  readonly options: readonly Option[];
}

export type Guess = { readonly id: string; readonly ask: string } & (
  | {
      readonly of: 'number';
      readonly least: number;
      readonly most: number;
      readonly unit: string;
      /** Tolerance. If omitted, only the exact number is correct. */
      readonly near?: number;
    }
  /** Exactly one option is correct. */
  | { readonly of: 'one'; readonly options: readonly Option[] }
  /** Any number of options may be correct. */
  | { readonly of: 'some'; readonly options: readonly Option[] }
);

/** A player's submission. It is plain data and untrusted. */
export type Attempt = { readonly challenge: string } & (
  | { readonly link: string }
  | { readonly switches: { readonly [id: string]: string } }
  | { readonly tiles: readonly string[] }
  | { readonly guesses: { readonly [id: string]: number | string | readonly string[] } }
);

export interface AttemptResult {
  readonly solved: boolean;
  /**
   * 3 points for solving, plus 2 for using no more steps than par. `gradeAttempt` adds 1 if no hint
   * was used.
   */
  readonly points: number;
  /** The outcome of the attempt. */
  readonly sentence: string;
  /** If unsolved: a question that points to the next step. */
  readonly hint: string | null;
  /** If solved: the idea that the challenge demonstrates. */
  readonly idea: string | null;
  /** The shortest known run in which the attempt fails. */
  readonly shownBy: FailingRun | null;
}

/** A failing run. It has no link, because its scenario is built from the attempt. */
export interface FailingRun {
  readonly scenario: Scenario;
  readonly spec: RunSpec;
}
