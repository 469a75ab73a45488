/** Heading and pagination for a linearization order. */
import type { Judgement } from '../../../sim-core/checkers/claims/claim.ts';

/** "Longest valid order: car". */
export function formatOrderHeading(outcome: Judgement['outcome'], key: string): string {
  const about = key === '' ? '' : `: ${key}`;
  switch (outcome) {
    case 'holds':
      return 'An order that explains every response';
    case 'violated':
      return `Longest valid order${about}`;
    default:
      return `Longest order found so far${about}`;
  }
}

/** Number of steps listed initially. */
const INITIAL_STEPS = 12;
/** Number of steps that each request for more adds. */
const PAGE_SIZE = 100;

/**
 * Returns the index of the first listed step after the user has asked for more `extraPages` times.
 */
export function getFirstListed(steps: number, extraPages: number): number {
  const first = steps - INITIAL_STEPS - extraPages * PAGE_SIZE;
  // Never hide a single step behind a button.
  return first <= 1 ? 0 : first;
}
