/** Short formatting of values. */
import type { Json } from '../../../../sim-core/base/json.ts';
import { formatData } from '../../../model/text/format-data.ts';

const MAX_LENGTH = 16;

/**
 * @param before the previous value. If text was only appended, just the new part is shown.
 * @returns `running`, `+7 running`, `removed`, `empty`, `6 complete 7 r…`
 */
export function formatShortValue(value: Json, before: Json | undefined): string {
  if (value === null) return 'removed';
  if (value === '') return 'empty';
  const isAppended =
    typeof value === 'string' &&
    typeof before === 'string' &&
    before !== '' &&
    value.length > before.length &&
    value.startsWith(before);
  const words = isAppended ? `+${value.slice(before.length)}` : formatData(value);
  const line = words.trim().replace(/\s+/g, ' ');
  return line.length > MAX_LENGTH ? `${line.slice(0, MAX_LENGTH - 1)}…` : line;
}
