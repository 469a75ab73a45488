/** Painter of the seed dots. Each outcome has its own shape and size as well as a colour. */
import type { ClaimOutcome } from '../../../../sim-core/reports/sample.ts';
import type { Brush } from '../../../model/canvas/brush.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { getCentre, type Field } from './field.ts';
import { ENDINGS } from './groups.ts';

interface DotStyle {
  readonly color: keyof Palette;
  /** Half the width and half the height, as fractions of the pitch. */
  readonly across: number;
  readonly down: number;
  readonly isRound: boolean;
}

const STYLES: Readonly<Record<ClaimOutcome, DotStyle>> = {
  violated: { color: 'bad', across: 0.44, down: 0.44, isRound: true },
  unknown: { color: 'unknown', across: 0.32, down: 0.32, isRound: false },
  holds: { color: 'faint', across: 0.22, down: 0.22, isRound: true },
  untested: { color: 'faint', across: 0.26, down: 0.07, isRound: false },
};

export function paintDots(brush: Brush, field: Field, palette: Palette): void {
  for (const ending of ENDINGS) {
    const { color, across, down, isRound } = STYLES[ending];
    const wide = across * field.pitch;
    const high = down * field.pitch;
    brush.fillStyle = palette[color];
    for (const [block, { group }] of field.blocks.entries()) {
      for (const [place, run] of group.runs.entries()) {
        if (run.ending !== ending) continue;
        const { x, y } = getCentre(field, { block, index: place });
        brush.beginPath();
        if (isRound) brush.arc(x, y, wide, 0, 2 * Math.PI);
        else brush.rect(x - wide, y - high, 2 * wide, 2 * high);
        brush.fill();
      }
    }
  }
}
