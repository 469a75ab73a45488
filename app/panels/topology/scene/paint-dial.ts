/** Painter of a job ring's band: each member's hours in its colour, and the jobs at their hours. */
import { drawLabel, fillBox, strokeBox, type Brush } from '../../../model/canvas/brush.ts';
import { boxAround } from '../../../model/canvas/geometry.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import { termColors, type Palette } from '../../../model/canvas/palette.ts';
import type { JobState } from '../../systems/ring/dial.ts';
import { onCircle, type Circle } from '../../systems/shared/circle.ts';
import { limit, type Layout } from './seats.ts';

/** One position of the ring. The first is at one o'clock. */
export interface HourMark {
  /** The owner's term colour. */
  readonly color: number | null;
  /** The colour of another owner, according to an older list that is still in use. */
  readonly formerColor: number | null;
  readonly job: { readonly number: number; readonly state: JobState } | null;
}

type Band = NonNullable<Layout['dial']>;

/** The gap between two jobs that lets messages pass in both directions. */
const PASSAGE = 24;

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
  if (!band.hasJobs) return;
  const side = limit(step * radius - PASSAGE, 20, Math.min(30, width - 2));
  hours.forEach((hour, index) => {
    paintJob(
      brush,
      hour,
      { centre: onCircle(band, (index + 1) * step), radius: side / 2 },
      palette,
    );
  });
}

function paintJob(
  brush: Brush,
  { job }: HourMark,
  { centre, radius }: Circle,
  palette: Palette,
): void {
  if (!job) return;
  const { raised, soft, accent, bad, ink, paper } = palette;
  const fill = { waits: raised, runs: accent, done: soft, twice: bad }[job.state];
  const text = `${job.number}`;
  const side = 2 * radius;
  const box = boxAround(centre, Math.max(side, textWidth(text, 'value') + 5), side);
  fillBox(brush, box, fill, radius);
  strokeBox(brush, box, { color: soft, width: 1.2 }, radius);
  const label = {
    x: centre.x,
    y: centre.y + 1,
    text,
    align: 'center',
    size: side < 26 ? 14 : 15,
  } as const;
  drawLabel(brush, label, { face: 'value', color: job.state === 'waits' ? ink : paper });
}
