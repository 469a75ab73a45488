/** Reader for the text table of a trace. */
import { getUint } from '../base/checked.ts';
import { decodeUtf8 } from '../base/text/utf8.ts';
import type { TextTable } from './columns.ts';
import { boundedCache } from './bounded-cache.ts';

export type ReadText = (number: number) => string;

export function openTexts(table: TextTable): ReadText {
  return boundedCache(
    (number) =>
      decodeUtf8(table.bytes, getUint(table.starts, number), getUint(table.starts, number + 1)),
    (text) => text.length,
  );
}
