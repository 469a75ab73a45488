/** The first test for a sketch file. The readers of sketches load only if a file passes it. */
import { decodeFileText } from '../../base/text/file-text.ts';
import { detectFile, START_BYTES } from '../../formats/open/find-input.ts';
import type { ImportOptions, InputFile, TextFile } from '../../formats/imports/source.ts';
import { readStart } from '../../formats/imports/unpack.ts';

/**
 * Returns the text of a single file that has no other known format. Of a large file, it returns the
 * start, which is enough to recognise a sketch and to refuse its length.
 */
export function findCandidate(
  [file, ...others]: readonly InputFile[],
  { expression }: ImportOptions,
): TextFile | null {
  if (!file || others.length > 0) return null;
  // An expression makes any text a ShiViz log.
  if (expression !== undefined) return null;
  const detected = detectFile(file, false);
  if (detected.is !== 'refused' || detected.reason !== 'unknown') return null;
  const bytes = readStart(file, START_BYTES);
  const decoded = decodeFileText(bytes, bytes.length === START_BYTES);
  // The reader of other formats then names the encoding.
  if (!decoded.ok) return null;
  const text = decoded.value.replace(/\r\n?/g, '\n');
  return { name: file.name.slice(file.name.lastIndexOf('/') + 1), text };
}
