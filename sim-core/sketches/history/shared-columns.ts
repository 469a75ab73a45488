/**
 * Shared columns. A call that ends in the column where another starts precedes it, as it does
 * within a row. The author may have meant the two to overlap.
 */
import { getItem } from '../../base/checked.ts';
import { nameCalls } from './call-names.ts';
import { toHistoryFile } from './convert.ts';
import { decideLinearizable } from './decide.ts';
import { listFillings } from './fillings.ts';
import type { Call, History } from '../notation/history.ts';

/** Each pair that is tried costs a check. */
const MAX_TRIED_PAIRS = 3;

interface Pair {
  readonly earlier: Call;
  readonly later: Call;
}

/** Only linearizability depends on the time between rows, and only within one key. */
export function listSharedColumns({ calls, asked }: History): Pair[] {
  if (!asked.includes('linearizable')) return [];
  return calls.flatMap((earlier) => {
    const touching = calls.filter(({ start, key, process }) => {
      return start === earlier.end && key === earlier.key && process !== earlier.process;
    });
    return touching.map((later) => ({ earlier, later }));
  });
}

/** Warns only if an overlap would change the answer. */
export function warnOfSharedColumns(history: History): string[] {
  const pairs = listSharedColumns(history);
  const fillings = pairs.length === 0 ? [] : (listFillings(history) ?? []);
  const share = 1 / Math.max(fillings.length, MAX_TRIED_PAIRS);
  const overlapping = overlap(history, pairs);
  const filling = fillings.find((one) => {
    const decide = (variant: History) => decideLinearizable(toHistoryFile(variant, one), share);
    return decide(overlapping).answer === 'yes' && decide(history).answer === 'no';
  });
  if (filling === undefined) return [];
  const culprit = pairs.slice(0, MAX_TRIED_PAIRS).find((pair) => {
    const file = toHistoryFile(overlap(history, [pair]), filling);
    return decideLinearizable(file, share).answer === 'yes';
  });
  const { earlier, later } = culprit ?? getItem(pairs, 0);
  const names = nameCalls(history);
  const [first, second] = [earlier, later].map((call) => names[history.calls.indexOf(call)]);
  const others = culprit ? '' : ', and other calls share a column too';
  return [
    `${first} ends in the column where ${second} starts, so it comes first${others}. ` +
      'An overlap would change an answer. Move one of the calls to show what you mean.',
  ];
}

/** Starts each later call half a column earlier, with the end of a call that shares its bar. */
function overlap(history: History, pairs: readonly Pair[]): History {
  const calls = history.calls.map((call) => {
    const move = (column: number): number => {
      const isMoved = pairs.some(({ later }) => {
        return later.process === call.process && later.start === column;
      });
      return isMoved ? column - 0.5 : column;
    };
    return { ...call, start: move(call.start), end: call.end && move(call.end) };
  });
  return { ...history, calls: calls.sort((a, b) => a.start - b.start) };
}
