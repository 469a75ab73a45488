/** Fault budgets, and the other limits of a check, in words. */
import { formatTimer } from '../../conventions/timer-names.ts';
import { formatList, formatNumber, formatTimes } from '../../base/text/format.ts';
import { disableTimers, isMessage, type Budgets } from '../budgets.ts';
import type { Coverage } from '../coverage.ts';

/** "at most 1 crash, no message loss, raft/electionTimeout fires at most once per node" */
export function describeBudgets({
  timeouts,
  crashes,
  mortal,
  losses,
  duplicates,
  partitions = 0,
}: Budgets): string {
  const of = crashes > 0 && mortal !== null ? ` (of ${mortal.join(' or ')})` : '';
  return [
    `${describeLimit(crashes, 'crash', 'crashes')}${of}`,
    describeLimit(losses, 'message loss', 'message losses'),
    ...(duplicates > 0 ? [describeLimit(duplicates, 'duplicate', 'duplicates')] : []),
    ...(partitions > 0 ? [describeLimit(partitions, 'partition', 'partitions')] : []),
    ...describeTimerBudgets(timeouts),
  ].join(', ');
}

/** Describes a model's budgets together with its disabled timers. */
export function describeModelBudgets(budgets: Budgets, disabled: readonly string[]): string {
  const hasOthers = !disabled.every(isMessage) && !('*' in budgets.timeouts);
  const others = hasOthers ? ', every other timer may fire' : '';
  return describeBudgets(disableTimers(budgets, disabled)) + others;
}

/** "every AppendEntries message", "the messages S1>S2" */
export function describeDisabledMessages(name: string): string {
  return name.startsWith('>:') ? `every ${name.slice(2)} message` : `the messages ${name}`;
}

function describeLimit(max: number, singular: string, plural: string): string {
  return max === 0 ? `no ${singular}` : `at most ${max} ${max === 1 ? singular : plural}`;
}

function describeTimerBudgets(timeouts: Budgets['timeouts']): string[] {
  const { '*': others, ...named } = timeouts;
  const limits = [...new Set(Object.values(named))].sort((a, b) => a - b);
  const words = limits.map((max) => {
    const timers = Object.keys(named).filter((timer) => named[timer] === max);
    return describeTimerLimit(max, timers.sort());
  });
  if (others === undefined) return words.length > 0 ? words : ['every timer may fire'];
  return [...words, describeDefaultLimit(others, words.length > 0 ? 'other timer' : 'timer')];
}

function describeTimerLimit(max: number, timers: readonly string[]): string {
  const verb = timers.length === 1 ? 'fires' : 'fire';
  const names = formatList(timers.map(formatBudgetedTimer));
  if (max === 0) return `${names} never ${verb}`;
  const areNodeSpecific = timers.every((timer) => timer.split('/').length === 3);
  const each = !areNodeSpecific ? ' per node' : timers.length > 1 ? ' each' : '';
  return `${names} ${verb} at most ${formatTimes(max)}${each}`;
}

/** `trip/86400000ms` becomes `trip/1 day`. */
export function formatBudgetedTimer(timer: string): string {
  return timer.replace(/[^/]+$/, formatTimer);
}

function describeDefaultLimit(max: number, timer: string): string {
  if (max === 0) return `no ${timer} fires`;
  return `each ${timer} fires at most ${formatTimes(max)} per node`;
}

/** Describes the limits of the coverage, in full sentences. */
export function describeCoverageLimits(coverage: Coverage): string {
  if (coverage.on === 'seeds') return coverage.why;
  const budgets = [
    `Budgets: ${describeBudgets(coverage.budgets)}.`,
    ...(coverage.besides ?? []),
  ].join(' ');
  if (coverage.on === 'all states') return budgets;
  return (
    `${budgets} Checked ${formatNumber(coverage.states)} ` + 'states. Longer runs were not checked.'
  );
}
