/**
 * Legibility of the diagram with which each lesson opens. The argument is a JSON object with the
 * size of each lesson's diagram.
 */
import { SCENARIOS } from '../../scenarios/all.ts';
import { assert } from '../../sim-core/base/assert.ts';
import { printFigures } from './figure.ts';
import { measureLegibility } from './legibility/measure.ts';
import { openLesson } from './legibility/open-lesson.ts';
import type { DiagramSizes } from './legibility/size.ts';
import { describeLesson, isLegible, summarise } from './legibility/summary.ts';
import { pickCases } from './workload.ts';

const sizes = JSON.parse(process.argv[2] ?? '{}') as DiagramSizes;
const rows = pickCases(SCENARIOS).map(({ lesson }) => {
  const size = sizes[lesson.id];
  assert(size !== undefined, 'every lesson must have a diagram size');
  return measureLegibility(openLesson(lesson), size);
});
for (const row of rows) if (!isLegible(row)) process.stderr.write(`${describeLesson(row)}\n`);
printFigures(summarise(rows));
