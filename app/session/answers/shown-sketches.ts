/** Notes and finds the answers about a sketch that this browser has shown. */
import { listCells, stateAnswer } from '../../../sim-core/sketches/notation/answer-key.ts';
import { isSetting, splitRows } from '../../../sim-core/sketches/notation/rows.ts';
import type { SolvedSketch } from '../../../sim-core/sketches/solve-text.ts';
import { getTextTopic, noteShown, wasShown, type CoursePlace } from './shown-answers.ts';

type Solved = Pick<SolvedSketch, 'sketch' | 'key'>;

/** @param place the step that was entitled to show the answers */
export function noteShownSketch(solved: Solved, place: CoursePlace | null = null): void {
  noteShown(listTopics(solved), place);
}

export function wasSketchShown(solved: Solved, place: CoursePlace | null = null): boolean {
  return listTopics(solved).some((topic) => wasShown(topic, place));
}

/**
 * Each cell is a topic, and the stamps of one clock are one together. The caption, the spacing and
 * the other questions about the same figure make no difference.
 */
function listTopics({ sketch, key }: Solved): readonly string[] {
  const split = splitRows(sketch.text);
  const rows = split.ok ? split.value.rows.filter((row) => !isSetting(row, 'ask')) : [];
  const figure = rows.map(({ text }) => text.replace(/\s/g, ''));
  const kinds = Map.groupBy(listCells(key), ({ id }) => /^(?:lamport|vector) /.exec(id)?.[0] ?? id);
  return [...kinds.values()].map((cells) => {
    return getTextTopic([...figure, ...cells.map(stateAnswer)].join('\n'));
  });
}
