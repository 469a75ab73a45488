/** Gliding: a disc or a label that has to leave its place moves to the new one at a fixed speed. */
import { between, distance, type Label, type Point } from '../../../model/canvas/geometry.ts';
import { labelBox } from '../../../model/canvas/label-placer.ts';
import type { LiveScene } from './scene.ts';
import { moveCaption } from './pinned-steps.ts';

/**
 * Returns `goal` itself once everything has arrived.
 * @param shown the previous frame
 * @param reach the distance that a text may glide in this frame
 */
export function glideTexts(goal: LiveScene, shown: LiveScene, reach: number): LiveScene {
  let isGliding = false;
  const approach = (from: Point, to: Point): Point => {
    const start = { x: goal.plot.x(shown.plot.at(from.x)), y: from.y };
    if (distance(start, to) <= reach) return { x: to.x, y: to.y };
    isGliding = true;
    return between(start, to, reach / distance(start, to));
  };
  const glide = (from: Label | null | undefined, to: Label | null): Label | null => {
    if (!from || !to) return to;
    // The two may be aligned differently.
    const shift = findLeft(from) - findLeft({ ...from, align: to.align });
    return { ...to, ...approach({ x: from.x + shift, y: from.y }, to) };
  };
  const arrows = goal.arrows.map((arrow) => {
    const old =
      (arrow.label ?? arrow.reason) && shown.arrows.find((one) => one.message === arrow.message);
    return old
      ? { ...arrow, label: glide(old.label, arrow.label), reason: glide(old.reason, arrow.reason) }
      : arrow;
  });
  const steps = goal.steps.map((mark) => {
    const old = shown.steps.find(({ step }) => step.number === mark.step.number);
    return old
      ? { ...mark, ...approach({ x: old.x, y: old.y + mark.anchor.y - old.anchor.y }, mark) }
      : mark;
  });
  const captions = goal.captions.map((caption) => {
    const old = shown.captions.find(({ number }) => number === caption.number);
    if (!old) return caption;
    const rise = findAnchorY(goal, caption.number) - findAnchorY(shown, caption.number);
    const { x, y } = approach(
      { x: old.left, y: old.top + rise },
      { x: caption.left, y: caption.top },
    );
    return { ...caption, ...moveCaption(caption, x - caption.left, y - caption.top) };
  });
  return isGliding ? { ...goal, arrows, steps, captions } : goal;
}

function findLeft(label: Label): number {
  return labelBox(label.text, 'words', label).left;
}

function findAnchorY({ steps }: LiveScene, number: number): number {
  return steps.find(({ step }) => step.number === number)?.anchor.y ?? 0;
}
