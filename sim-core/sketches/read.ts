/** Reader of sketches. The rows' content decides the kind. */
import { readDiagram } from './diagram/read.ts';
import type { Ruler } from './history/columns.ts';
import { isHistory } from './history/detect.ts';
import { readHistory } from './history/read.ts';
import { isLogs, readLogs } from './logs/read.ts';
import { isPlainText } from './notation/link.ts';
import type { Spelling } from './notation/plain-line.ts';
import { accept, reject, splitRows, type SketchResult } from './notation/rows.ts';
import type { Sketch } from './notation/sketch.ts';

export function readSketch(text: string): SketchResult<Sketch> {
  const read = readSpelled(text, 'visible');
  if (read.ok || isPlainText(text)) return read;
  // A stored sketch may have an invisible character as the only gap between two words.
  const spaced = readSpelled(text, 'composed');
  return spaced.ok ? spaced : read;
}

/** @param ruler measures a history's columns, by default as editors do */
export function readSpelled(text: string, spelling: Spelling, ruler?: Ruler): SketchResult<Sketch> {
  const split = splitRows(text, spelling);
  if (!split.ok) return split;
  const { caption, rows } = split.value;
  if (rows.length === 0) return reject({ line: 1 }, 0, 'Type a row, such as “P: a b c”.');
  const readOther = isHistory(rows) ? null : isLogs(rows) ? readLogs : readDiagram;
  const content = readOther ? readOther(rows) : readHistory(rows, ruler);
  return content.ok ? accept({ ...content.value, text, caption }) : content;
}
