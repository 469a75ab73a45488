/** A shortest run in words: its length, where it comes from, and how far the work on it is. */
import { count, grouped } from '../../../sim-core/base/numbers-in-words.ts';
import type { Shortest } from '../../../sim-core/explore/shortest.ts';

/**
 * @param steps null while they are not known
 * @param before the steps of the run that failed
 */
export function lengthsWords(
  subject: string,
  events: number,
  steps: number | null,
  before = Infinity,
): string {
  const whole = `${subject} has ${grouped(events)} events.`;
  if (steps === null) return `${whole} How few steps are enough?`;
  if (steps >= before) return `${whole} None of its ${count(before, 'step')} could be left out.`;
  if (steps === 0) return `${whole} It fails without any step.`;
  if (steps === 1) return `${whole} One step is enough.`;
  return `${whole} ${NUMBERS[steps - 2] ?? steps}\u00a0steps are enough.`;
}

/** From 2 on: figures right after those of the events would be read as one number. */
const NUMBERS = 'Two Three Four Five Six Seven Eight Nine Ten Eleven Twelve'.split(' ');

/** @param own the seed of the run that failed */
export function keptWords({ keptEvents, seed, seedsTried }: Shortest, own: number): string {
  if (keptEvents.length > 0) return 'The steps that were kept are marked.';
  const marked = 'Marked: what shows the failure.';
  if (seed === own) return `${marked} The shortest takes steps of its own.`;
  return `${marked} Of ${seedsTried} failing seeds that were shrunk, seed ${seed} gave the best.`;
}

export function shorterWords({ stage, shorter }: Shortest, isRunning: boolean): string {
  if (stage === 'done') return shorter;
  if (isRunning) return 'Whether there is a shorter one is not known yet.';
  return 'There may be a shorter run: the work was stopped.';
}

/** @param report undefined until the first has come */
export function progressOf(report: Shortest | undefined) {
  if (!report) return { words: 'Leaving steps out.', share: 0 };
  const { search, steps, progress } = report;
  if (!search) {
    return { words: `Leaving steps out: ${count(steps.length, 'step')} so far.`, share: progress };
  }
  const none = `none of up to ${count(search.depth, 'step')}`;
  return {
    words: `Searching for a shorter run: ${none}, in ${grouped(search.states)} states.`,
    share: null,
  };
}
