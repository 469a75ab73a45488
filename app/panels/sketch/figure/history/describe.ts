/** The words of a history's figure: its text alternative, and the names of its orders. */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import { capitalise, formatList } from '../../../../../sim-core/base/text/format.ts';
import type { History, HistoryFocus } from '../../../../../sim-core/sketches/notation/history.ts';

/** The times are the typed columns, which say all about the overlaps. */
export function describeHistory(
  history: History,
  labels: readonly string[],
  focus: HistoryFocus | null,
): string {
  const rows = history.processes.map((name, index) => {
    const calls = history.calls.flatMap(({ process, start, end }, call) => {
      const until = end === null ? 'without returning' : `to ${end}`;
      return process === index ? `${getItem(labels, call)} from time ${start} ${until}` : [];
    });
    return `${name} calls ${formatList(calls) || 'nothing'}.`;
  });
  return ['History.', ...rows, ...(focus ? describeFocus(history, focus) : [])].join(' ');
}

export function nameOrder({ on, consistency }: HistoryFocus): string {
  if (on === 'dead-end') return `longest ${consistency} order`;
  // The causal order itself is partial.
  return consistency === 'causal' ? 'order that respects causality' : `${consistency} order`;
}

/** Processes that see different orders cannot share one line through the bars. */
export function listViews({ processes }: History, focus: HistoryFocus): string[] {
  if (focus.on !== 'views') return [];
  return focus.views.map(({ process, order }) => {
    const calls = order.map((call) => getItem(focus.labels, call));
    return `${getItem(processes, process)} sees ${calls.join(', ') || 'no calls'}.`;
  });
}

function describeFocus(history: History, focus: HistoryFocus): string[] {
  if (focus.on === 'views') return listViews(history, focus);
  const name = (call: number): string => {
    const process = getItem(history.processes, getItem(history.calls, call).process);
    return `${process}’s ${getItem(focus.labels, call)}`;
  };
  if (focus.on === 'violation') {
    const steps = focus.chain.slice(1).map((call, index) => {
      return `${name(getItem(focus.chain, index))} must precede ${name(call)}.`;
    });
    return [...steps, `${name(focus.stuck)} has an impossible result.`];
  }
  const calls = focus.order.map(name).join(', ') || 'no calls';
  const order = `${capitalise(nameOrder(focus))}: ${calls}.`;
  return focus.on === 'order' ? [order] : [order, `${name(focus.stuck)} cannot come next.`];
}
