/** Painter of a job ring's band: each member's hours in its colour, and the jobs at their hours. */
import { drawLabel, fillBox, strokeBox, type Brush } from '../../../model/canvas/brush.ts';
import { boxAround } from '../../../model/canvas/geometry.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import { termColors, type Palette } from '../../../model/canvas/palette.ts';
import type { JobState } from '../../systems/ring/dial.ts';
import { onCircle } from '../../systems/shared/circle.ts';
import type { Layout } from './seats.ts';

/** One position of the ring. The first is at one o'clock. */
export interface HourMark {
  /** The owner's term colour. */
  readonly color: number | null;
  /** The colour of another owner, according to an older list that is still in use. */
  readonly formerColor: number | null;
  readonly job: { readonly number: number; readonly state: JobState } | null;
  /** True if further jobs wait behind this one. */
  readonly hasMore: boolean;
}

type Band = NonNullable<Layout['dial']>;

export function paintDial(
  brush: Brush,
  hours: readonly HourMark[],
  band: Band,
  palette: Palette,
): void {
  const { centre, radius, width } = band;
  const step = (2 * Math.PI) / hours.length;
  brush.setLineDash([]);
  hours.forEach(({ color, formerColor }, index) => {
    const middle = (index + 1) * step - Math.PI / 2;
    // The hours of one owner overlap, so that no seam shows.
    const reach = (side: number): number =>
      step / 2 + (hours.at((index + side) % hours.length)?.color === color ? 1 : -2.5) / radius;
    brush.beginPath();
    brush.arc(centre.x, centre.y, radius, middle - reach(-1), middle + reach(1));
    brush.strokeStyle = color === null ? palette.lane : termColors(color, palette).tint;
    brush.lineWidth = width;
    brush.stroke();
    if (formerColor === null) return;
    brush.beginPath();
    brush.arc(centre.x, centre.y, radius + width / 4, middle - reach(-1), middle + reach(1));
    brush.strokeStyle = termColors(formerColor, palette).tint;
    brush.lineWidth = width / 2;
    brush.stroke();
  });
  hours.forEach((hour, index) => {
    paintJob(brush, hour, { ...band, centre: onCircle(band, (index + 1) * step) }, palette);
  });
}

function paintJob(
  brush: Brush,
  { job, hasMore }: HourMark,
  { centre, width }: Band,
  palette: Palette,
): void {
  if (!job) return;
  const { raised, soft, accent, bad, ink, paper } = palette;
  const fill = { waits: raised, runs: accent, done: soft, twice: bad }[job.state];
  const [text, side] = [`${job.number}`, Math.min(30, width - 2)];
  for (const shift of hasMore ? [3, 0] : [0]) {
    const at = { x: centre.x + shift, y: centre.y - shift };
    const box = boxAround(at, Math.max(side, textWidth(text, 'value') + 5), side);
    fillBox(brush, box, shift === 0 ? fill : raised, side / 2);
    strokeBox(brush, box, { color: soft, width: 1.2 }, side / 2);
  }
  const label = {
    x: centre.x,
    y: centre.y + 1,
    text,
    align: 'center',
    size: side < 26 ? 14 : 15,
  } as const;
  drawLabel(brush, label, { face: 'value', color: job.state === 'waits' ? ink : paper });
}
