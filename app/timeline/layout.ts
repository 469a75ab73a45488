/**
 * Layout: computes the scene from a trace. It is pure, with no canvas, React or clock.
 *
 * A frame costs only what is visible. The trace index sorts events and intervals once, and each
 * mark queries it for the visible range. If that is too much, the mark draws only the longest
 * intervals or a density profile, and the diagram reports what it omitted.
 */
import { drawingOf, NOTHING_SHOWN, type Shown } from './sheet/drawing.ts';
import { MARKS, type LaidOut, type Scene } from './scene.ts';
import { sheetOf, type SheetOptions } from './sheet/sheet.ts';
import type { Survey } from '../survey/survey.ts';

export function layOut(survey: Survey, options: SheetOptions, shown: Shown = NOTHING_SHOWN): Scene {
  const sheet = sheetOf(survey, options);
  const drawing = drawingOf(survey, sheet, options.furniture, shown);
  const marks = Object.entries(MARKS).map(([name, mark]) => [name, mark.layOut(drawing)] as const);
  // The cast is safe because the keys come from MARKS.
  const laidOut = Object.fromEntries(marks) as LaidOut;
  const { ends } = survey.trace;
  return { ...laidOut, plot: sheet, ends, leftOut: drawing.omissions.sentence() };
}
