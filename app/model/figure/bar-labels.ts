/** The texts of an operation's bar, from the longest to the shortest. */
import { readText } from '../../../sim-core/trace/annotations.ts';
import type { Operation, Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { countFitting } from '../canvas/label-placer.ts';
import { getOperationLabels } from '../text/labels.ts';
import { shorten } from '../text/shorten.ts';

/** Characters that a label keeps in a narrow bar, and that the Labels axis makes room for. */
const MAX_LENGTH = { label: 26, transaction: 64, key: 12 } as const;
const MIN_STEP_LENGTH = 8;

const cache = new WeakMap<Operation, readonly string[]>();

/**
 * A recording's own label comes with the key in front if the operations have several keys.
 * @param width the room for text in the bar, if it is known
 */
export function getBarLabels(
  { trace, spans }: { readonly trace: Trace; readonly spans: Spans },
  operation: Operation,
  width?: number,
): readonly string[] {
  const { annotations, guide } = trace.data;
  const own = annotations ? readText(annotations.label, operation.begun) : '';
  if (own === '') return memoize(cache, operation, () => getOperationLabels(operation, guide));
  const planned = operation.name === 'txn' ? MAX_LENGTH.transaction : 0;
  const count = (text: string): number =>
    width === undefined ? planned : countFitting(text, 'value', width);
  const room = count(own);
  // A transaction is too long to stand beside its bar, so it is cut to a narrow bar too.
  const least = operation.name === 'txn' && room >= MIN_STEP_LENGTH ? room : MAX_LENGTH.label;
  const cut = (length: number): string => shorten(own, Math.max(least, length));
  if (operation.key === '' || listKeys(spans).length < 2) return [cut(room)];
  const key = `${shorten(operation.key, MAX_LENGTH.key)}: `;
  return [key + cut(count(key + own) - key.length), cut(room)];
}

const keys = new WeakMap<Spans, readonly string[]>();

/** Returns the keys of the operations, in the order of their first use. */
export function listKeys(spans: Spans): readonly string[] {
  return memoize(keys, spans, () => {
    return [...new Set(spans.operations.map(({ key }) => key))].filter((key) => key !== '');
  });
}
