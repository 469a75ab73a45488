/** An inset on the page: a canvas, with a button over each of its regions. */
import { memo, useCallback, useMemo, useSyncExternalStore } from 'react';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Brush } from '../../canvas/brush.ts';
import { Layer } from '../../canvas/Layer.tsx';
import { onPalette, palette } from '../../canvas/palette.ts';
import { leaveFocus } from '../../page/leave-focus.ts';
import { getInsetHeight, type Inset } from './inset.ts';
import { layOutInset } from './layout.ts';
import styles from './inset.module.css';

export interface InsetViewProps {
  readonly trace: Trace;
  readonly inset: Inset;
  /** In CSS pixels. */
  readonly width: number;
  readonly onSelect: (event: number) => void;
}

export default memo(function InsetView({ trace, inset, width, onSelect }: InsetViewProps) {
  const scene = useMemo(() => layOutInset(trace, inset, width), [trace, inset, width]);
  const colors = useSyncExternalStore(onPalette, palette);
  const draw = useCallback((brush: Brush) => scene.paint(brush, colors), [scene, colors]);
  return (
    <div className={styles['inset']} role="group" aria-label={scene.title}>
      <Layer width={scene.width} height={getInsetHeight(inset, width)} draw={draw} />
      {scene.regions.map(({ box: { left, top, right, bottom }, event, text }) => (
        <button
          key={text}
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
