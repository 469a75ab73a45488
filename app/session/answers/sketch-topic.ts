/** The topic under which the browser notes that it has shown a sketch's answers. */
import { listCells, stateAnswer } from '../../../sim-core/sketches/answer-key.ts';
import { splitRows } from '../../../sim-core/sketches/rows.ts';
import type { SolvedSketch } from '../../../sim-core/sketches/solve-text.ts';
import { getTextTopic } from './shown-answers.ts';

/** Another caption, or other spacing with the same answers, is the same question. */
export function getSketchTopic({ sketch, key }: Pick<SolvedSketch, 'sketch' | 'key'>): string {
  const split = splitRows(sketch.text);
  const rows = split.ok ? split.value.rows.map(({ text }) => text.replace(/\s/g, '')) : [];
  return getTextTopic([...rows, ...listCells(key).map(stateAnswer)].join('\n'));
}
