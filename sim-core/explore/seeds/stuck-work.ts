/** The rows and the warning of `check` about work that does not finish. */
import { CALLS_RETURN } from '../../conventions/calls-return.ts';
import type { CheckRow } from '../../lesson/check-row.ts';
import type { Scenario } from '../../lesson/scenario.ts';

/**
 * Puts the warning about a stall in the variant's first row. A claim that fails at the end of a run
 * already names the waiting scripts, so it needs no such warning.
 */
export function reportStuckWork(
  scenario: Scenario,
  rows: readonly CheckRow[],
  stall: string | null,
): CheckRow[] {
  const isAboutEnd = (claim: string): boolean =>
    claim === CALLS_RETURN ||
    scenario.lesson.claims.some(({ name, kind }) => name === claim && kind === 'eventually');
  const isReported = rows.some(
    ({ claim, ok, expect }) => !ok && expect === 'holds' && isAboutEnd(claim),
  );
  const warning = isReported ? undefined : stall;
  return rows
    .flatMap((row) => keepIfListedOrStuck(scenario, row))
    .map((row, index) =>
      index === 0 && warning ? { ...row, warnings: [...(row.warnings ?? []), warning] } : row,
    );
}

/** Without a claim about the history, the claim about operations has a row only if it fails. */
function keepIfListedOrStuck({ lesson }: Scenario, row: CheckRow): CheckRow | [] {
  const { claim, variant, example } = row;
  const isListed = lesson.variants.find(({ id }) => id === variant)?.expect[claim];
  if (claim !== CALLS_RETURN || isListed) return row;
  if (row.ok || !example) return [];
  return { ...row, example: { ...example, link: example.link.replace(`&claim=${claim}`, '') } };
}
