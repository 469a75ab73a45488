/** The numbered steps below an exported diagram, with the discs that the diagram uses. */
import { drawLabel } from '../../../model/canvas/brush.ts';
import type { Label } from '../../../model/canvas/geometry.ts';
import type { Step } from '../../../model/figure/steps.ts';
import { stripMarkup } from '../../../../sim-core/base/text/strip-markup.ts';
import { STEP_RADIUS, steps as discs, type StepMark } from '../../../timeline/marks/steps.ts';
import type { ImageExtras } from './image-extras.ts';
import { TEXT_STYLES, wrapText } from './image-text.ts';

const TEXT = { size: TEXT_STYLES.sentence.size, line: 21, indent: 2 * STEP_RADIUS + 12 } as const;
const GAP = 5;

/** A sentence that follows the steps, and has no disc. */
export type Conclusion = Pick<Step, 'text'>;

/** The list is painted from the brush's origin. */
export function layOutStepList(steps: readonly (Step | Conclusion)[], width: number): ImageExtras {
  const marks: StepMark[] = [];
  const lines: Label[] = [];
  let top = 0;
  for (const step of steps) {
    const centre = { x: STEP_RADIUS, y: top + GAP + TEXT.line / 2 };
    const texts = wrapText(stripMarkup(step.text), 'sentence', width - TEXT.indent);
    if ('number' in step && !step.isMinor) marks.push({ ...centre, anchor: centre, step });
    texts.forEach((text, line) => {
      const y = centre.y + line * TEXT.line;
      lines.push({ text, x: TEXT.indent, y, align: 'left', size: TEXT.size });
    });
    top += GAP + texts.length * TEXT.line;
  }
  return {
    height: steps.length === 0 ? 0 : top + 2 * GAP,
    paint(brush, palette) {
      discs.paint(brush, { steps: marks }, palette);
      for (const line of lines) drawLabel(brush, line, { face: 'words', color: palette.ink });
    },
  };
}
