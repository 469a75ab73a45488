/** Words that the classics' captions and state rows take from a run. */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import { shorten } from '../../../sim-core/conventions/packed.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';

/** Two values of this length fit in one line of a caption. */
const MAX_VALUE_LENGTH = 10;

export function nameValue(value: unknown): string {
  return shorten(String(value), MAX_VALUE_LENGTH);
}

/** Returns the label of a `me.record`, the text of a flag or the name of a quorum, or ''. */
export function readLabel({ kind, data }: TraceEvent): string {
  const { label, text, name } = getFields(data);
  return kind === 'fact' ? String(label ?? text ?? name ?? '') : '';
}
