/** The discs of the live timeline. A disc keeps its place beside its event while that is free. */
import { getWindow } from '../../../model/axis/window.ts';
import { boxAround, type Point } from '../../../model/canvas/geometry.ts';
import { findCovered, measureLane } from '../../../timeline/marks/placement/lane-boxes.ts';
import {
  listBoxes,
  placeSteps,
  type Caption,
  type StepPlace,
  type StepTarget,
} from '../../../timeline/marks/placement/step-places.ts';
import {
  locateStep,
  STEP_RADIUS,
  type CaptionMark,
  type StepMark,
} from '../../../timeline/marks/steps.ts';
import type { Drawing } from '../../../timeline/plot/drawing.ts';
import type { LiveStep } from './steps.ts';

/** Only the latest steps have a label. Those of a lesson are longer. */
const MAX_LABELS = { system: 6, lesson: 3 } as const;

/**
 * @param before the discs of the previous frame
 * @param isRiding true to keep every place, even if it is not free
 */
export function layOutSteps(
  drawing: Drawing,
  steps: readonly LiveStep[],
  before: readonly StepMark[],
  isRiding: boolean,
): StepMark[] {
  const { area, half } = drawing.plot;
  const targets = steps.flatMap((step) => {
    const own = locateStep(drawing, step.event);
    // A step of a node without a row is above the lanes.
    const anchor = own ?? { x: drawing.plot.xOf(step.event), y: area.top };
    // Rounding can put the present just beyond the edge.
    if (anchor.x < area.left || anchor.x > area.right + 0.01) return [];
    const label = chooseLabel(drawing, steps, step, own !== null);
    const earlier = before.find((mark) => mark.step.number === step.number);
    const moved = earlier && movePlace(earlier, anchor, label);
    const kept =
      moved &&
      drawing.traceIndex.trace.kind(step.event) !== 'crash' &&
      (isRiding || isFree(drawing, moved))
        ? moved
        : null;
    for (const box of kept ? listBoxes(kept) : []) drawing.placer.block(box);
    return { step, anchor, label, kept };
  });
  return targets.map(
    ({
      step: {
        number,
        event,
        caption: { tone },
      },
      anchor,
      label,
      kept,
    }) => {
      const target = {
        ...anchor,
        half: anchor.y === area.top ? 0 : half,
        radius: STEP_RADIUS,
        label,
      };
      const { disc, caption } = kept ?? placeStep(drawing, event, target);
      const step = { number, event, label, text: label, isViolation: tone === 'violated' };
      return {
        x: disc.x,
        y: disc.y,
        step,
        tone: drawing.traceIndex.trace.kind(event) === 'crash' ? 'violated' : tone,
        caption,
        anchor,
        foot: findFoot(drawing, anchor, disc),
      };
    },
  );
}

/** A lane does not repeat its last label. A step without a row names its node. */
function chooseLabel(
  { traceIndex: { trace } }: Drawing,
  steps: readonly LiveStep[],
  { number, event, label }: LiveStep,
  hasRow: boolean,
): string {
  const most = MAX_LABELS[getWindow(trace)?.isLesson ? 'lesson' : 'system'];
  if (number <= steps.length - most) return '';
  const lane = trace.lane(event);
  if (!hasRow) return [trace.nodes[lane]?.name, label].filter(Boolean).join(': ');
  // The arrow's tag already says that the user has dropped or held it.
  if (['lose', 'delay'].includes(trace.kind(event)) && trace.why(event) === 'you') return '';
  const last = steps
    .slice(-most)
    .findLast((one) => one.number < number && trace.lane(one.event) === lane);
  return last?.label === label ? '' : label;
}

/** A fault's disc lies on its partition or box. That of a call's arrival faces the caller. */
function placeStep(drawing: Drawing, event: number, target: StepTarget): StepPlace {
  const { traceIndex, plot } = drawing;
  const kind = traceIndex.trace.kind(event);
  const sender = kind === 'deliver' ? plot.peerRowOf(event) : null;
  const side = sender && sender.bars > 0 ? Math.sign(sender.y - target.y) : 0;
  const isOnMark = kind === 'partition' || (kind === 'crash' && plot.rowOf(event) !== null);
  const wanted = target.x + (kind === 'crash' ? STEP_RADIUS : -STEP_RADIUS);
  const x = Math.min(plot.area.right - STEP_RADIUS, Math.max(plot.area.left + STEP_RADIUS, wanted));
  const place = { disc: { ...target, x }, caption: null };
  if (!isOnMark) return placeSteps(drawing, [{ ...target, side }])[0]!;
  for (const box of listBoxes(place)) drawing.placer.block(box);
  return place;
}

export function listCaptions(drawing: Drawing, steps: readonly StepMark[]): CaptionMark[] {
  return steps.flatMap(({ caption, step: { number, isViolation } }) => {
    if (!caption) return [];
    return { ...caption, number, isViolation, hasGround: findCovered(drawing, caption) === 'box' };
  });
}

function findFoot(drawing: Drawing, { x, y }: Point, disc: Point): Point {
  const row = drawing.plot.rows.find((one) => one.y === y);
  return { x, y: y + Math.sign(disc.y - y) * (row ? measureLane(drawing, row, x) : 0) };
}

/** Returns null if the step has another label now. */
function movePlace(mark: StepMark, anchor: Point, label: string): StepPlace | null {
  if (label !== '' && label !== mark.step.label) return null;
  const dx = anchor.x - mark.anchor.x;
  const dy = anchor.y - mark.anchor.y;
  const disc = { x: mark.x + dx, y: mark.y + dy, radius: STEP_RADIUS };
  return { disc, caption: label !== '' && mark.caption ? moveCaption(mark.caption, dx, dy) : null };
}

export function moveCaption(
  { left, right, top, bottom, lines }: Caption,
  dx: number,
  dy: number,
): Caption {
  const moved = lines.map((line) => ({ ...line, x: line.x + dx, y: line.y + dy }));
  return { left: left + dx, right: right + dx, top: top + dy, bottom: bottom + dy, lines: moved };
}

/** A kept disc may come this much closer to its neighbours than a new one. */
const GIVE = 3;

function isFree({ placer }: Drawing, { disc, caption }: StepPlace): boolean {
  const size = 2 * (STEP_RADIUS - GIVE);
  return placer.isFree(boxAround(disc, size, size)) && (!caption || placer.isFree(caption));
}
