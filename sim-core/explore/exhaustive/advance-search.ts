/** Model checking with progress reports, and with a limit on states so that it always ends. */
import type { Computation } from '../../base/computation.ts';
import { formatList, formatNumber } from '../../base/text/format.ts';
import { describeVarying, type SearchReport } from '../../reports/search.ts';
import type { StateSearch } from './search.ts';
import { findMostVarying } from './varying.ts';

export interface SearchLimits {
  /** The search stops soon after it has found this many states. Its reach is then `under way`. */
  readonly states?: number | undefined;
  /** The search stops once it has expanded exactly this many states. */
  readonly until?: number | undefined;
  /** Stops as soon as one of the claims is violated. */
  readonly endsAtFirst?: boolean;
  /** Returns the lines that tell of these violated claims at once. */
  readonly toNotices?: (claims: readonly string[]) => string[];
}

export interface SearchSnapshot {
  readonly report: SearchReport;
  readonly expanded: number;
}

/** States between two yields. The state limit is tested only then, so results depend on this. */
const STATES_PER_ADVANCE = { limited: 500, unlimited: 100 };

export function* advanceSearch(
  search: StateSearch,
  variant: string,
  { states, until = Infinity, endsAtFirst, toNotices }: SearchLimits,
): Computation<SearchSnapshot, SearchSnapshot> {
  const batch = states
    ? Math.min(states, STATES_PER_ADVANCE.limited)
    : STATES_PER_ADVANCE.unlimited;
  const maxDrawCost = states ?? Infinity;
  const isFound = (): boolean =>
    search.findings.known.some(({ violation }) => violation && !violation.isError) &&
    search.report().findings.some((one) => one.outcome === 'violated' && !one.isError);
  let told = 0;
  function* tell(): Computation<void, never> {
    const { length } = toNotices ? search.findings.known.filter(({ violation }) => violation) : [];
    if (length === told) return;
    told = length;
    for (const notice of toNotices?.(listViolated(search.report())) ?? []) yield { notice };
  }
  for (let expanded = 0; ;) {
    const more = Math.min(batch, until - expanded);
    expanded += more;
    const isUnderWay = search.advance(more, maxDrawCost);
    const isFull = search.rows.count >= (states ?? Infinity) || search.drawCost >= maxDrawCost;
    if (isFull || (endsAtFirst && isFound())) search.confirm(maxDrawCost);
    yield* tell();
    if (!isUnderWay || expanded === until) return { report: search.report(), expanded };
    if (isFull || (endsAtFirst && isFound())) {
      return { report: { ...search.report(), varying: findMostVarying(search) }, expanded };
    }
    yield {
      text: () => `Searching ${variant}: ${describeProgress(search)}`,
      result: () => ({ report: search.report(), expanded }),
    };
  }
}

function listViolated({ findings }: SearchReport): string[] {
  return findings.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim);
}

function describeProgress(search: StateSearch): string {
  const report = search.report();
  const { states, depth } = report;
  const found = listViolated(report);
  const varying = search.config.derived && findMostVarying(search);
  return [
    `${formatNumber(states)} states, depth ${depth}`,
    ...(varying ? [`growing most: ${describeVarying(varying)}`] : []),
    ...(found.length > 0 ? [`has a run for ${formatList(found)}`] : []),
  ].join('; ');
}
