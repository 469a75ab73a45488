/** Job ring of the topology's image: the panel's dial, with each member's status below it. */
import { fillBox, strokeBox, strokePath, type Brush } from '../../../model/canvas/brush.ts';
import { boxAround, type Point } from '../../../model/canvas/geometry.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { findStoredData } from '../../../session/tabs.ts';
import { LINE, measure, wrap, write, writeLines } from '../../../timeline/insets/text.ts';
import { BAND, DIAL, getJobState, layOutDial, type Dial } from '../../systems/ring/dial.ts';
import { computeJobRing, type JobRing } from '../../systems/ring/job-ring.ts';
import { describeMember, formatMaster, summarizeRing } from '../../systems/ring/ring-text.ts';
import type { ImageExtras } from './image-extras.ts';
import { withOffset } from './offset.ts';
import { parseSwatchPath } from './swatch-path.ts';

const EDGE = 16;
/** The dial alone shows further members. */
const MAX_MEMBERS = 12;

/**
 * Returns null if the run has no ring at this event.
 * @param hasClock false if the topology draws the ring
 */
export function layOutRing(
  { trace, momentAt }: OpenRecording,
  event: number,
  room: number,
  hasClock: boolean,
): ImageExtras | null {
  const table = findStoredData(trace);
  if (table?.shape !== 'ring') return null;
  const ring = computeJobRing(trace, momentAt(findInputRange(trace, event).last), table);
  if (!ring) return null;
  const title = wrap(summarizeRing(ring), 'value', room - 2 * EDGE);
  const notes = [
    ...ring.members.slice(0, MAX_MEMBERS).map((member) => describeMember(member, ring)),
    ...(ring.lists.length > 1 ? ['Outer band: old list. Inner band: new list.'] : []),
  ].flatMap((text) => wrap(text, 'words', room - 2 * EDGE));
  const top = 24 + title.length * LINE;
  const bottom = top + (hasClock ? DIAL.height + 24 : 8);
  return {
    height: bottom + notes.length * LINE,
    paint(brush, palette) {
      const style = { x: EDGE, align: 'left' } as const;
      writeLines(brush, title, { ...style, y: 18, font: 'value', color: palette.ink });
      if (hasClock)
        withOffset(brush, (room - DIAL.width) / 2, top, () => paintDial(brush, ring, palette));
      writeLines(brush, notes, { ...style, y: bottom, font: 'words', color: palette.soft });
    },
  };
}

function paintDial(brush: Brush, ring: JobRing, palette: Palette): void {
  const { ink, soft, paper, lane, faint, accent, bad } = palette;
  const dial = layOutDial(ring);
  paintBands(brush, dial, palette);
  const jobs = {
    done: { fill: lane, edge: lane, color: soft },
    runs: { fill: accent, edge: accent, color: paper },
    waits: { fill: paper, edge: faint, color: ink },
    twice: { fill: bad, edge: bad, color: paper },
  };
  for (const { job, ...at } of dial.jobs)
    paintToken(brush, at, `${job.number}`, { ...jobs[getJobState(job)], size: 20 });
  const members = {
    works: { fill: ink, edge: ink, color: paper },
    stands: { fill: paper, edge: ink, color: ink },
    out: { fill: paper, edge: faint, color: soft, dash: [3, 2] },
    down: { fill: paper, edge: bad, color: bad, dash: [3, 2] },
  };
  for (const { member, ...at } of dial.members) {
    const look = { ...members[member.status], size: dial.isNamed ? 25 : 10 };
    paintToken(brush, at, dial.isNamed ? member.name : '', look);
  }
  const { master } = ring;
  const style = { x: DIAL.width / 2, y: DIAL.height / 2 - 7, align: 'center' } as const;
  write(brush, master?.name ?? 'no Master', { ...style, font: 'value', color: ink });
  if (!master) return;
  write(brush, formatMaster(master), { ...style, y: style.y + LINE, font: 'words', color: soft });
}

function paintBands(brush: Brush, { sectors, bars, barWidth }: Dial, palette: Palette): void {
  const stroke = (path: string, color: string, width: number): void => {
    for (const line of parseSwatchPath(path)) strokePath(brush, line, { color, width });
  };
  for (const { path, isDisputed, label, owner } of sectors) {
    stroke(path, isDisputed ? palette.failSoft : palette.lane, BAND);
    const color = isDisputed ? palette.bad : palette.soft;
    if (label) write(brush, owner, { ...label, align: 'center', font: 'words', color });
  }
  const { faint: done, rule: waits, accent: runs, bad: twice } = palette;
  for (const { state, path } of bars.flatMap(({ parts }) => parts))
    stroke(path, { done, waits, runs, twice }[state], barWidth);
}

interface TokenLook {
  readonly fill: string;
  readonly edge: string;
  readonly color: string;
  readonly size: number;
  readonly dash?: readonly number[];
}

/** Draws a job or a member as a disc, which a long name widens. */
function paintToken(brush: Brush, at: Point, text: string, look: TokenLook): void {
  const { fill, edge, color, size, dash = [] } = look;
  const box = boxAround(at, Math.max(size, measure(text, 'words') + 8), size);
  fillBox(brush, box, fill, size / 2);
  strokeBox(brush, box, { color: edge, width: 1.3, dash }, size / 2);
  write(brush, text, { ...at, align: 'center', font: 'words', color });
}
