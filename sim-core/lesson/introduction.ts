/**
 * Introductions. "How it works" shows a system's normal case before its first question. It is a run
 * of one of the system's lessons without the lesson's faults, and has a story of its own.
 */
import type { RunSpec } from '../spec/spec.ts';
import type { Beat, DiagramOptions } from './lesson.ts';

export interface IntroductionCard {
  /** The system's name: "Raft". */
  readonly title: string;
  /** The id of the family that it introduces, or of one lesson. */
  readonly scope: string;
}

export interface Introduction extends IntroductionCard {
  /** What the system is for and who each lane is, in one or two sentences. */
  readonly setting: string;
  /** What to remember. It is shown with the overview. */
  readonly summary: string;
  readonly run: Omit<RunSpec, 'interventions'>;
  /** Replaces these fields of the lesson's own `picture`. */
  readonly picture?: DiagramOptions;
  /** Every step occurs in the run. */
  readonly story: readonly Beat[];
}

export function findIntroduction<Card extends IntroductionCard>(
  lesson: string,
  cards: readonly Card[],
): Card | undefined {
  return cards.find(({ scope }) => `${lesson}/`.startsWith(`${scope}/`));
}
