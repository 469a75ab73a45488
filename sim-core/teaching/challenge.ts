/**
 * A challenge: something to bring about in a run, to mend, to put in order or to predict. What a
 * page shows of it is plain data; whether an attempt solves it is found by running it.
 */
import type { Result } from '../base/result.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunSpec } from '../run/spec.ts';

export interface Challenge {
  readonly card: ChallengeCard;
  /**
   * Any attempt that does what was asked is right. Takes two seconds at most, and always says the
   * same. An attempt that does not fit the challenge is refused with a sentence.
   */
  grade(attempt: Attempt): Result<Graded>;
}

const KINDS = ['make', 'repair', 'order', 'predict'] as const;
export type ChallengeKind = (typeof KINDS)[number];

/** What is known of it before anybody has tried: no answer is in it. */
export interface ChallengeCard {
  /** `make/lost-booking`: its kind, and a name of its own. */
  readonly id: string;
  readonly kind: ChallengeKind;
  readonly level: 1 | 2 | 3 | 4;
  /** How long it takes, about. */
  readonly minutes: number;
  readonly title: string;
  /** Words in `backquotes` are identifiers, those in *stars* are values. */
  readonly ask: string;
  /** The fewest steps that solve it. */
  readonly par: number;
  readonly play: Play;
}

/** What there is to do. */
export type Play =
  /** Change a run by hand, with some of the tools. */
  | { readonly by: 'hand'; readonly start: string; readonly tools: readonly ToolId[] }
  /** Turn each switch to one of its options. */
  | { readonly by: 'switches'; readonly switches: readonly Switch[] }
  /** Lay some of the tiles, or all, one after the other. */
  | { readonly by: 'tiles'; readonly tiles: readonly Option[] }
  | { readonly by: 'guess'; readonly guesses: readonly Guess[] };

/** What is done to a run by hand: each is one step, however many interventions it takes. */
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
      /** So far from the truth is still near enough; left out: only the number itself is. */
      readonly near?: number;
    }
  /** One of them is right. */
  | { readonly of: 'one'; readonly options: readonly Option[] }
  /** Any number of them may be. */
  | { readonly of: 'some'; readonly options: readonly Option[] }
);

/** What a player hands in. Plain data, and as untrusted as a link. */
export type Attempt = { readonly challenge: string } & (
  | { readonly link: string }
  | { readonly switches: { readonly [id: string]: string } }
  | { readonly tiles: readonly string[] }
  | { readonly guesses: { readonly [id: string]: number | string | readonly string[] } }
);

export interface Graded {
  readonly solved: boolean;
  /**
   * 3 where it is solved, and 2 more with no more steps than par. `gradeAttempt` adds 1 where no
   * hint was asked for.
   */
  readonly points: number;
  /** What came of the attempt. */
  readonly sentence: string;
  /** Where it is not solved: the next step to think about, as a question. */
  readonly hint: string | null;
  /** Where it is solved: what it has shown. */
  readonly idea: string | null;
  /** A run that shows what is wrong with the attempt, the shortest that is known. */
  readonly shownBy: ShownBy | null;
}

/** A run that no link leads to: its scenario is the attempt. */
export interface ShownBy {
  readonly scenario: Scenario;
  readonly spec: RunSpec;
}
