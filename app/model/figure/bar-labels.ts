/** The texts of an operation's bar, from the longest to the shortest. */
import { readText } from '../../../sim-core/trace/annotations.ts';
import type { Operation, Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getOperationLabels } from '../text/labels.ts';
import { shorten } from '../text/recorded-sentences.ts';

const MAX_LENGTH = { label: 26, key: 12 } as const;

/** A recording's own label comes with the key in front if the operations have several keys. */
export function getBarLabels(
  { trace, spans }: { readonly trace: Trace; readonly spans: Spans },
  operation: Operation,
): string[] {
  const { annotations, guide } = trace.data;
  const own = annotations ? readText(annotations.label, operation.begun) : '';
  if (own === '') return getOperationLabels(operation, guide);
  const label = shorten(own, MAX_LENGTH.label);
  if (operation.key === '' || listKeys(spans).length < 2) return [label];
  return [`${shorten(operation.key, MAX_LENGTH.key)}: ${label}`, label];
}

const keys = new WeakMap<Spans, readonly string[]>();

/** Returns the keys of the operations, in the order of their first use. */
export function listKeys(spans: Spans): readonly string[] {
  return memoize(keys, spans, () => {
    return [...new Set(spans.operations.map(({ key }) => key))].filter((key) => key !== '');
  });
}
