/** Thumbnail of a run. Uses the diagram's layout and painter, without labels or interaction. */
import { useCallback, useMemo, useRef, useSyncExternalStore } from 'react';
import type { Spans } from '../../sim-core/trace/spans.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Brush } from '../canvas/brush.ts';
import { Layer } from '../canvas/Layer.tsx';
import { computeLayout } from './layout.ts';
import { paint } from './paint.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import { onPalette, palette } from '../canvas/palette.ts';
import { getTraceIndex } from '../trace-index/trace-index.ts';
import { useSize, type Size } from '../page/use-size.ts';
import { fit, type TimeView } from '../axis/view.ts';
import styles from './timeline.module.css';

export interface MiniatureProps {
  readonly trace: Trace;
  readonly spans: Spans;
  /** Null shows the whole run. */
  readonly view?: TimeView | null;
}

/** Fills its container. */
export function Miniature({ trace, spans, view = null }: MiniatureProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  return (
    <div ref={box} className={styles.miniature} aria-hidden>
      {size && <MiniatureCanvas trace={trace} spans={spans} size={size} view={view} />}
    </div>
  );
}

interface MiniatureCanvasProps extends Required<MiniatureProps> {
  readonly size: Size;
}

function MiniatureCanvas({ trace, spans, size, view: requestedView }: MiniatureCanvasProps) {
  const colors = useSyncExternalStore(onPalette, palette);
  const scene = useMemo(() => {
    const view = requestedView ?? fit(getTimeScale(trace));
    return computeLayout(getTraceIndex(trace, spans), {
      ...size,
      view,
      furniture: 'bare',
      gutter: 0,
    });
  }, [trace, spans, size, requestedView]);
  const draw = useCallback((brush: Brush) => paint(brush, scene, colors), [scene, colors]);
  return <Layer {...size} draw={draw} />;
}
