/**
 * Transitions of the live timeline's texts and discs. Each frame moves them a little towards their
 * layout: they fade in, glide to a new place at a fixed speed, and fade out.
 */
import { least } from 'd3-array';
import { between, distance } from '../../../model/canvas/geometry.ts';
import type { Box, Label, Point } from '../../../model/canvas/geometry.ts';
import { labelBox } from '../../../model/canvas/label-placer.ts';
import type { CaptionMark, StepMark } from '../../../timeline/marks/steps.ts';
import { moveCaption } from './pinned-steps.ts';
import type { LiveScene } from './scene.ts';

/** In pixels per millisecond. */
const SPEED = 0.3;
/** In milliseconds. */
const FADE = 200;
const LONGEST_FRAME = 40;

/**
 * Returns `goal` itself once everything has arrived.
 * @param shown the previous frame
 * @param elapsed milliseconds since then
 * @param isAtRest true to bring back the labels that gave way while the axis moved
 */
export function approachLayout(
  goal: LiveScene,
  shown: LiveScene,
  elapsed: number,
  isAtRest: boolean,
): LiveScene {
  const retired = new Set(isAtRest ? [] : shown.retired);
  return new Transition(goal, shown, Math.min(LONGEST_FRAME, elapsed), retired).apply();
}

interface Place extends Point {
  readonly opacity?: number;
}

interface LabelledBox extends Box {
  readonly label: Label | null;
}

class Transition {
  private hasArrived = true;

  constructor(
    private readonly goal: LiveScene,
    private readonly shown: LiveScene,
    private readonly elapsed: number,
    private readonly retired: Set<string>,
  ) {}

  apply(): LiveScene {
    const { goal, shown, retired } = this;
    const earlier = new Map(shown.arrows.map((arrow) => [arrow.message, arrow]));
    const marks = {
      arrows: goal.arrows.map((arrow) => {
        const old = earlier.get(arrow.message);
        const label = this.moveLabel(`label ${arrow.message}`, old?.label, arrow.label);
        const reason = this.moveLabel(`reason ${arrow.message}`, old?.reason, arrow.reason);
        return { ...arrow, label, reason };
      }),
      steps: pairUp(shown.steps, goal.steps, ({ step }) => step.number).flatMap(
        ([from, to]) => this.moveDisc(from, to) ?? [],
      ),
      captions: pairUp(shown.captions, goal.captions, ({ number }) => number).flatMap(
        ([from, to]) => this.moveCaption(from, to) ?? [],
      ),
      bars: this.fadeInBoxes(shown.bars, goal.bars),
      bands: this.fadeInBoxes(shown.bands, goal.bands),
      held: this.fadeInBoxes(shown.held, goal.held),
      waits: this.fadeInBoxes(shown.waits, goal.waits),
      outages: this.fadeInBoxes(shown.outages, goal.outages),
    };
    return this.hasArrived && retired.size === 0 ? goal : { ...goal, ...marks, retired };
  }

  private moveLabel(key: string, from: Label | null | undefined, to: Label | null): Label | null {
    const wanted = this.isRetired(key, from, to) ? null : to;
    const label = wanted ?? from;
    const place = this.move(from && locateLabel(from), wanted && locateLabel(wanted));
    if (!label || !place) return null;
    return { ...label, ...place, x: label.x + place.x - locateLabel(label).x };
  }

  private moveDisc(from?: StepMark, to?: StepMark): StepMark | null {
    const mark = to ?? from;
    const place = this.move(from, to);
    if (!mark || !place) return null;
    return to ? { ...to, ...place } : { ...mark, ...place, foot: place };
  }

  private moveCaption(from?: CaptionMark, to?: CaptionMark): CaptionMark | null {
    const wanted = this.isRetired(`caption ${(from ?? to)?.number}`, from, to) ? null : to;
    const caption = wanted ?? from;
    const place = this.move(from && locateCaption(from), wanted && locateCaption(wanted));
    if (!caption || !place) return null;
    const moved = moveCaption(caption, place.x - caption.left, place.y - caption.top);
    const lines = moved.lines.map((line) => ({ ...line, opacity: place.opacity }));
    return { ...caption, ...moved, lines };
  }

  /** A box's text stays in its box, and fades when the box gains or loses the room for it. */
  private fadeInBoxes<Mark extends LabelledBox>(before: readonly Mark[], boxes: readonly Mark[]) {
    // While rows pass each other, a place does not identify a box.
    if (this.goal.isRiding) return boxes;
    const labelled = before.filter(({ label }) => label);
    return boxes.map((box): Mark => {
      const old = labelled.find(({ left, right, top }) => {
        const middle = top === box.top ? this.carryX((left + right) / 2) : NaN;
        return box.left <= middle && middle <= box.right;
      })?.label;
      const label = box.label ?? (old && { ...old, x: this.carryX(old.x) });
      if (!label) return box;
      const opacity = this.fade(old, box.label !== null);
      return { ...box, label: opacity > 0 ? { ...label, opacity } : null };
    });
  }

  /** A label that has lost its place stays away, because it would blink if it came back. */
  private isRetired(key: string, from?: object | null, to?: object | null): boolean {
    if (from && !to) this.retired.add(key);
    return this.retired.has(key);
  }

  /** Returns null once there is nothing to see. */
  private move(from?: Place | null, to?: Place | null): Required<Place> | null {
    const start = from ? this.carry(from) : to;
    if (!start) return null;
    const opacity = this.fade(from, Boolean(to));
    const end = to ?? start;
    const reach = SPEED * this.elapsed;
    const rest = distance(start, end);
    if (rest > reach) this.hasArrived = false;
    const { x, y } = rest > reach ? between(start, end, reach / rest) : end;
    return opacity > 0 ? { x, y, opacity } : null;
  }

  private fade(from: Place | null | undefined, isWanted: boolean): number {
    const before = from ? (from.opacity ?? 1) : 0;
    const opacity = Math.min(1, before + (isWanted ? this.elapsed : -this.elapsed) / FADE);
    if (isWanted ? opacity < 1 : opacity > 0) this.hasArrived = false;
    return opacity;
  }

  /** Moves a point of the previous frame with the axis, and with the nearest row. */
  private carry({ x, y }: Point): Point {
    const { goal, shown } = this;
    const row = goal.isRiding && least(shown.plot.rows, (one) => Math.abs(one.y - y));
    const rise = row ? (goal.plot.rowsOf(row.lane)[0]?.y ?? row.y) - row.y : 0;
    return { x: this.carryX(x), y: y + rise };
  }

  private carryX(x: number): number {
    return this.goal.plot.x(this.shown.plot.at(x));
  }
}

/** Pairs the marks of two frames. A mark that comes or goes has no partner. */
function pairUp<Mark>(
  before: readonly Mark[],
  after: readonly Mark[],
  identify: (mark: Mark) => number,
): (Mark | undefined)[][] {
  const ids = new Set([...after, ...before].map(identify));
  return [...ids].map((id) =>
    [before, after].map((marks) => marks.find((mark) => identify(mark) === id)),
  );
}

/** Two labels may be aligned differently, so their left edges are compared. */
function locateLabel(label: Label): Place {
  return { ...label, x: labelBox(label.text, 'words', label).left };
}

function locateCaption({ left, top, lines }: CaptionMark): Place {
  return { x: left, y: top, opacity: lines[0]?.opacity ?? 1 };
}
