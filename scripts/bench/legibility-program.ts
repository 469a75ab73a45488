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

const sizes = JSON.parse(process.argv[2] ?? '{}') as DiagramSizes;
const rows = Object.entries(sizes).map(([id, size]) => {
  const lesson = SCENARIOS.find((scenario) => scenario.lesson.id === id)?.lesson;
  assert(lesson !== undefined, 'every lesson of the page must have a scenario');
  return measureLegibility(openLesson(lesson), size);
});
for (const row of rows) if (!isLegible(row)) process.stderr.write(`${describeLesson(row)}\n`);
printFigures(summarise(rows));
