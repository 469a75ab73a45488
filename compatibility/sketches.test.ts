/** The sketches of an earlier release keep their kind, their cells and their answers. */
import { expect, test } from 'vitest';
import { formatAnswer, listCells } from '../sim-core/sketches/notation/answer-key.ts';
import { readSketchLink } from '../sim-core/sketches/notation/link.ts';
import { readSketch } from '../sim-core/sketches/read.ts';
import { solveSketch } from '../sim-core/sketches/solve.ts';
import SKETCHES from './testdata/sketches-f0c7a47.json' with { type: 'json' };

test.each(SKETCHES)('sketch %$, of the kind $kind', ({ link, kind, answers }) => {
  const read = readSketch(readSketchLink(link.split('?')[1]).text);
  expect(read).toMatchObject({ ok: true, value: { kind } });
  const cells = listCells(solveSketch(read.value));
  const stated = cells.map(({ id, answer }) => [id, formatAnswer(answer)]);
  expect(Object.fromEntries(stated)).toEqual(answers);
});
