/**
 * Tooltip that describes the mark under the pointer, or what a click can do there. The
 * event table gives the same information without a pointer.
 */
import { hitTest } from './hit.ts';
import type { Point } from '../model/canvas/geometry.ts';
import { MARKS, type Scene } from './scene.ts';
import styles from './timeline.module.css';
import type { TimelineProps, ToolTarget } from './props.ts';

export interface HintProps extends Pick<TimelineProps, 'describe'> {
  readonly scene: Scene;
  readonly pointer: Point | null;
  /** The target of a click at the pointer. */
  readonly target: ToolTarget | null;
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

function getHintText({ scene, target, describe }: HintProps, pointer: Point) {
  const hit = hitTest(scene, pointer);
  if (hit.on === 'event') return describe(hit.event);
  if (hit.on === 'race') return hit.race.sentence;
  if (hit.on === 'verdict') return hit.sentence;
  if (target?.on === 'event') return describe(target.event);
  return MARKS.held.wordsAt(scene, pointer) || (target && 'Click to crash, pause or isolate');
}
