/**
 * Tooltip that describes the mark under the pointer, or what the selected tool would do there. The
 * event table gives the same information without a pointer.
 */
import { findTarget } from './aim.ts';
import { hitTest } from './hit.ts';
import type { Point } from '../model/canvas/geometry.ts';
import { MARKS, type Scene } from './scene.ts';
import styles from './timeline.module.css';
import type { TimelineProps } from './props.ts';

export interface HintProps extends Pick<
  TimelineProps,
  'aim' | 'playhead' | 'describeEdit' | 'describe'
> {
  readonly scene: Scene;
  readonly pointer: Point | null;
}

/**
 * Maximum tooltip width. If the pointer is within this distance of the right edge, the tooltip
 * opens to the left.
 */
const MAX_WIDTH = 300;

export function Hint(props: HintProps) {
  const { scene, pointer } = props;
  const text = pointer && getHintText(props, pointer);
  if (!pointer || !text) return null;
  const { width, height } = scene.plot;
  const horizontal =
    pointer.x + MAX_WIDTH > width ? { right: width - pointer.x + 12 } : { left: pointer.x + 14 };
  const vertical =
    pointer.y > height - 90 ? { bottom: height - pointer.y + 12 } : { top: pointer.y + 16 };
  return (
    <div className={styles.hint} style={{ ...horizontal, ...vertical }} aria-hidden>
      {text}
    </div>
  );
}

function getHintText({ scene, aim, playhead, describeEdit, describe }: HintProps, pointer: Point) {
  if (aim) {
    const target = findTarget(scene, pointer, aim, playhead);
    return target && describeEdit(target);
  }
  const hit = hitTest(scene, pointer);
  if (hit.on === 'event') return describe(hit.event);
  if (hit.on === 'race') return hit.race.sentence;
  return hit.on === 'verdict' ? hit.sentence : MARKS.held.wordsAt(scene, pointer);
}
