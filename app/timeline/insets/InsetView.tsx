/** An inset on the page: a canvas, with a button over each of its regions. */
import { memo, useCallback, useMemo, useSyncExternalStore } from 'react';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Brush } from '../../model/canvas/brush.ts';
import { Layer } from '../../model/canvas/Layer.tsx';
import { onPalette, palette } from '../../model/canvas/palette.ts';
import { leaveFocus } from '../../ui/page/leave-focus.ts';
import { getInsetHeight, type Inset } from './inset.ts';
import { layOutInset } from './layout.ts';
import styles from './inset.module.css';

export interface InsetViewProps {
  readonly trace: Trace;
  readonly inset: Inset;
  /** In CSS pixels. */
  readonly width: number;
  /** The last event whose drawing is shown. */
  readonly event: number;
  readonly onSelect: (event: number) => void;
}

/** A wide graph scrolls, up to a width that every browser allows a canvas. In CSS pixels. */
const MAX_WIDTH = 4000;

export default memo(function InsetView({
  trace,
  inset,
  width,
  event: last,
  onSelect,
}: InsetViewProps) {
  const scene = useMemo(
    () => layOutInset(trace, inset, width, { event: last, maxWidth: MAX_WIDTH }),
    [trace, inset, width, last],
  );
  const colors = useSyncExternalStore(onPalette, palette);
  const draw = useCallback((brush: Brush) => scene.paint(brush, colors), [scene, colors]);
  return (
    <div className={styles['inset']} role="group" aria-label={scene.title}>
      <Layer width={scene.width} height={getInsetHeight(inset, width)} draw={draw} />
      {scene.regions.map(({ box: { left, top, right, bottom }, event, text }, index) => (
        <button
          key={index}
          type="button"
          style={{ left, top, width: right - left, height: bottom - top }}
          aria-label={text}
          onMouseDown={leaveFocus}
          onClick={() => onSelect(event)}
        />
      ))}
    </div>
  );
});
