/** The answer key of any sketch. It depends only on the sketch's text. */
import type { AnswerKey } from './notation/answer-key.ts';
import { solveDiagram } from './diagram/solve.ts';
import { solveHistory } from './history/solve.ts';
import { solveLogs } from './logs/solve.ts';
import type { Sketch } from './notation/sketch.ts';

export function solveSketch(sketch: Sketch): AnswerKey {
  if (sketch.kind === 'diagram') return solveDiagram(sketch);
  return sketch.kind === 'history' ? solveHistory(sketch) : solveLogs(sketch);
}
