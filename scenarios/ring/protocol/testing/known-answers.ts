/**
 * Known answers: the outcome of a resize by fault, change and protocol, taken from an independent
 * model of the same rules. Every protocol is listed, so no change in behaviour goes unnoticed.
 *
 *     written, advice, one   waits in phases 1 to 3, in 1 and 2, in 1 only
 *     any                    counts every reply, of any phase, including duplicates
 *     gives-up               resumes all members after a second and retries, without epochs
 *     repaired               with the rules in `repaired.ts`
 *
 * `never` and `twice` list jobs, and `stopped` lists members that should be working. `early 2` is
 * phase 2 before all members have stopped, and `early 3` is phase 3 before all are synchronised.
 * `low cut` is a cut below a completed job, and `two lists` means that both lists were in use.
 */
import type { Change } from './outcome.ts';

export interface KnownAnswers {
  readonly fault: string;
  readonly change: Change;
  readonly answers: readonly { readonly protocol: string; readonly ends: string }[];
}

/**
 * Parses a table of faults, each followed by its outcomes: `3 to 4  written advice: normal, ...`
 */
export function parseRows(table: string, wanted: readonly string[]): KnownAnswers[] {
  const rows: KnownAnswers[] = [];
  let fault = '';
  for (const line of table.split('\n')) {
    const [, change, protocols = '', ends = ''] =
      /^ {4}(\S+ to \S+) {2}([^:]+): (.+)$/.exec(line) ?? [];
    if (change === undefined) fault = line.trim();
    const known = protocols.split(' ').filter((protocol) => wanted.includes(protocol));
    if (known.length === 0) continue;
    const answers = known.map((protocol) => ({ protocol, ends }));
    rows.push({ fault, change: change as Change, answers });
  }
  return rows;
}

export const ROUNDS = `
  no fault
    3 to 4  written advice any repaired: normal, ABCD work
    3 to 4  one: normal, ABCD work, early 3
    4 to 3  written advice any repaired: normal, ABC work
    4 to 3  one: normal, ABC work, early 3
  SYNC 1 to A is lost
    3 to 4  written advice one any: waits in 1, A work, BCD stopped, never 8 10 11 13 15-18 20 22 23
    3 to 4  repaired: normal, ABCD work
    4 to 3  written advice one any: waits in 1, A work, BC stopped, never 8 10 11 13 15-18 20-23
    4 to 3  repaired: normal, ABC work
  SYNC 2 to A is lost
    3 to 4  written advice any: waits in 2, none work, ABCD stopped, never 10-24
    3 to 4  one: normal, ABCD work, twice 14 21, early 3, two lists
    3 to 4  repaired: normal, ABCD work
    4 to 3  written advice any: waits in 2, none work, ABC stopped, never 20-24
    4 to 3  one: normal, ABC work, never 21, early 3
    4 to 3  repaired: normal, ABC work
  SYNC 3 to A is lost
    3 to 4  written any: waits in 3, BCD work, A stopped, never 12 19 24
    3 to 4  advice: normal, BCD work, A stopped, never 12 19 24
    3 to 4  one: normal, BCD work, A stopped, never 12 19 24, early 3
    3 to 4  repaired: normal, ABCD work
    4 to 3  written any: waits in 3, BC work, A stopped, never 21 24
    4 to 3  advice: normal, BC work, A stopped, never 21 24
    4 to 3  one: normal, BC work, A stopped, never 21 24, early 3
    4 to 3  repaired: normal, ABC work
  A's reply 1 is lost
    3 to 4  written advice one any: waits in 1, none work, ABCD stopped, never 8 10-24
    3 to 4  repaired: normal, ABCD work
    4 to 3  written advice one any: waits in 1, none work, ABC stopped, never 8 10 11 13 15-18 20-24
    4 to 3  repaired: normal, ABC work
  A's reply 2 is lost
    3 to 4  written advice any: waits in 2, none work, ABCD stopped, never 10-24
    3 to 4  one: normal, ABCD work, early 3
    3 to 4  repaired: normal, ABCD work
    4 to 3  written advice any: waits in 2, none work, ABC stopped, never 20-24
    4 to 3  one: normal, ABC work, early 3
    4 to 3  repaired: normal, ABC work
  A's reply 3 is lost
    3 to 4  written any: waits in 3, ABCD work
    3 to 4  advice repaired: normal, ABCD work
    3 to 4  one: normal, ABCD work, early 3
    4 to 3  written any: waits in 3, ABC work
    4 to 3  advice repaired: normal, ABC work
    4 to 3  one: normal, ABC work, early 3
  SYNC 2 to A comes 300 ms late, later ones behind it
    3 to 4  written advice any repaired: normal, ABCD work
    3 to 4  one: normal, ABCD work, early 3
    4 to 3  written advice any repaired: normal, ABC work
    4 to 3  one: normal, ABC work, early 3
  SYNC 2 to A comes 600 ms late and is overtaken
    3 to 4  written advice any repaired: normal, ABCD work
    3 to 4  one: normal, BCD work, A stopped, never 24, twice 14, early 3, two lists
    4 to 3  written advice any repaired: normal, ABC work
    4 to 3  one: normal, BC work, A stopped, never 21, early 3
  A's reply 1 is duplicated
    3 to 4  written advice repaired: normal, ABCD work
    3 to 4  one: normal, ABCD work, early 3
    3 to 4  any: normal, ABCD work, early 2, early 3
    4 to 3  written advice repaired: normal, ABC work
    4 to 3  one: normal, ABC work, early 3
    4 to 3  any: normal, ABC work, early 2, early 3
  A crashes during a job, before SYNC 1
    3 to 4  written advice one any: waits in 1, none work, BCD stopped, never 8-24
    3 to 4  repaired: normal, BCD work
    4 to 3  written advice one any: waits in 1, none work, BC stopped, never 8 10 11 13 15-24
    4 to 3  repaired: normal, BC work
  A crashes after its reply 1
    3 to 4  written advice any: waits in 2, none work, BCD stopped, never 10-24
    3 to 4  one: normal, BCD work, never 12 19 24, early 3
    3 to 4  repaired: normal, BCD work
    4 to 3  written advice any: waits in 2, none work, BC stopped, never 20-24
    4 to 3  one: normal, BC work, never 21 24, early 3
    4 to 3  repaired: normal, BC work
  A crashes after its reply 2
    3 to 4  written any: waits in 3, BCD work, never 12 19 24
    3 to 4  advice: normal, BCD work, never 12 19 24
    3 to 4  one: normal, BCD work, never 12 19 24, early 3
    3 to 4  repaired: normal, BCD work
    4 to 3  written any: waits in 3, BC work, never 21 24
    4 to 3  advice: normal, BC work, never 21 24
    4 to 3  one: normal, BC work, never 21 24, early 3
    4 to 3  repaired: normal, BC work
  Master crashes when SYNC 1 is out
    3 to 4  written advice one any: dead, none work, ABCD stopped, never 8 10-24
    3 to 4  repaired: normal, ABCD work
    4 to 3  written advice one any: dead, none work, ABC stopped, never 8 10 11 13 15-18 20-24
    4 to 3  repaired: normal, ABC work
  Master crashes when only A has been sent SYNC 2
    3 to 4  written advice one any: dead, none work, ABCD stopped, never 8 10-24
    3 to 4  repaired: normal, ABCD work
    4 to 3  written advice one any: dead, none work, ABC stopped, never 8 10 11 13 15-18 20-24
    4 to 3  repaired: normal, ABC work
  Master crashes when only A has been sent SYNC 3
    3 to 4  written advice any: dead, A work, BCD stopped, never 10 11 13-18 20-23
    3 to 4  one: dead, A work, BCD stopped, never 10 11 13-18 20-23, early 3
    3 to 4  repaired: normal, ABCD work
    4 to 3  written advice any: dead, A work, BC stopped, never 20 22 23
    4 to 3  one: dead, A work, BC stopped, never 20 22 23, early 3
    4 to 3  repaired: normal, ABC work
  D does not listen until 300 ms after SYNC 1
    3 to 4  written advice one any: waits in 1, none work, ABCD stopped, never 8 10-24
    3 to 4  repaired: normal, ABCD work
    4 to 3  written advice one any: waits in 1, D work, ABC stopped, never 8 10 11 13 15-18 20 22-24
    4 to 3  repaired: normal, ABC work
  A is partitioned from before SYNC 1, for 4 s
    3 to 4  written advice one any: waits in 1, A work, BCD stopped, never 8 10 11 13 15-18 20 22 23
    3 to 4  repaired: normal, ABCD work
    4 to 3  written advice one any: waits in 1, A work, BC stopped, never 8 10 11 13 15-18 20-23
    4 to 3  repaired: normal, ABC work
`;

export const STALE_ANSWERS = `
  A's reply 1 comes 1.1 s late
    3 to 4  repaired: normal, ABCD work
    3 to 4  gives-up: normal, ABCD work, twice 14, early 2, low cut
    4 to 3  repaired gives-up: normal, ABC work
  SYNC 2 to A is lost
    3 to 4  repaired: normal, ABCD work
    3 to 4  gives-up: normal, ABCD work, twice 14, two lists
    4 to 3  repaired: normal, ABC work
    4 to 3  gives-up: normal, ABC work, never 21, two lists
`;
