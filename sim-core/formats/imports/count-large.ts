/** Counts for the summaries of imported files. */
import { count, formatNumber } from '../../base/format.ts';

/** "1 span", "40,000 spans". */
export function countLarge(number: number, noun: string): string {
  return count(number, noun).replace(String(number), formatNumber(number));
}
