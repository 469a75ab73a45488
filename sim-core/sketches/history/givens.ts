/** The assumptions of a history's question. They depend on its form, and never on its answers. */
import { formatList } from '../../base/text/format.ts';
import type { History } from '../notation/history.ts';
import { hasImplicitTimes } from './listed-rows.ts';
import { asksCausal } from './outcomes.ts';
import { listSharedColumns } from './shared-columns.ts';
import { formatValue } from './terms.ts';

export function listGivens(history: History): string[] {
  const { calls } = history;
  const appends = calls.filter(({ operation }) => operation === 'append');
  const swaps = calls.filter(({ operation, end }) => operation === 'cas' && end !== null);
  const increments = calls.filter(({ operation }) => operation === 'increment');
  const rules: readonly (readonly [boolean, string])[] = [
    [true, describeInitial(history)],
    [
      hasImplicitTimes(history),
      'The calls were typed without bars, so their positions give the real time. A call precedes ' +
        'those wholly to its right, in any row.',
    ],
    [
      listSharedColumns(history).length > 0,
      'A call that ends in the column where another starts precedes it.',
    ],
    [
      calls.some(({ end }) => end === null),
      'A call that never returns may or may not take effect.',
    ],
    [swaps.some(({ result }) => result === null), 'A cas without a result succeeded.'],
    [appends.some(({ result }) => result !== null), 'An append returns the old value.'],
    [increments.some(({ result }) => result !== null), 'An increment returns the new value.'],
    [
      asksCausal(history) && hasRivalWrites(history),
      'Causal consistency means causal memory: each process sees all writes in one order of ' +
        'its own.',
    ],
  ];
  return rules.filter(([applies]) => applies).map(([, sentence]) => sentence);
}

function describeInitial({ initial, model }: History): string {
  if (model === 'mutex') return 'A lock starts free, and only its holder can unlock it.';
  if (initial.size === 0) return `A ${model} starts empty.`;
  const values = new Set([...initial.values()].map(formatValue));
  if (values.size === 1 && (initial.has('') || initial.size > 3)) {
    return `The initial value is ${[...values].join()}.`;
  }
  const assignments = [...initial].map(([key, value]) => `${key} = ${formatValue(value)}`);
  return `Initially, ${formatList(assignments.sort())}.`;
}

/** The definitions of causal consistency can differ only if two processes write one key. */
function hasRivalWrites({ calls }: History): boolean {
  const writes = calls.filter(({ operation }) => operation === 'write');
  return writes.some((a) => writes.some((b) => a.key === b.key && a.process !== b.process));
}
