/**
 * Rows that only list their calls. Their columns count as real time like any others, but the author
 * may have meant only the order within each row.
 */
import type { History } from '../notation/history.ts';
import type { TypedCall } from './scan-row.ts';

/** True if an answer can depend on times that only the places of the calls' texts give. */
export function hasImplicitTimes({ hasBars, asked }: History): boolean {
  return !hasBars && asked.includes('linearizable');
}

/** @param calls in order of invocation */
export function warnOfListedRows(history: History, calls: readonly TypedCall[]): string | null {
  if (!hasImplicitTimes(history) || !looksListed(history, calls)) return null;
  return (
    'These rows look like lists, but linearizability takes each column as a real time. ' +
    'Add spaces to move each call to its time, or draw bars, as in “|--W(x)1--|”. ' +
    'If the calls have no times, add the row “ask: sequential, causal”.'
  );
}

/** No row is indented, except to line up with a longer name, and no gap is wider than a space. */
function looksListed(history: History, calls: readonly TypedCall[]): boolean {
  const firsts = calls.filter((call) => calls.find(({ row }) => row === call.row) === call);
  const isFlush =
    new Set(firsts.map((call) => history.calls[calls.indexOf(call)]?.start)).size === 1;
  const followsClosely = (call: TypedCall, index: number): boolean => {
    const { row, first } = call;
    const last = calls.slice(0, index).findLast((other) => other.row === row)?.last ?? null;
    if (last === null && isFlush) return true;
    return /^(?: ?[,;·→])? ?$/.test(row.text.slice(last === null ? row.start : last + 1, first));
  };
  return firsts.length > 1 && calls.every(followsClosely);
}
