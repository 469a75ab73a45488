/** Thumbnail of a run's figure, without labels or interaction. */
import { useCallback, useMemo, useRef, useSyncExternalStore } from 'react';
import type { Brush } from '../../model/canvas/brush.ts';
import { Layer } from '../../model/canvas/Layer.tsx';
import { onPalette, palette } from '../../model/canvas/palette.ts';
import { useSize, type Size } from '../../ui/page/use-size.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { paint } from '../paint.ts';
import { layOutThumbnail, paintOutline } from './thumbnail.ts';
import styles from '../timeline.module.css';

export interface MiniatureProps {
  readonly run: OpenRecording;
  /** False to draw only the figure's outline. */
  readonly showsOutcome: boolean;
}

/** Fills its container. */
export function Miniature(props: MiniatureProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  return (
    <div ref={box} className={styles.miniature} aria-hidden>
      {size && <MiniatureCanvas {...props} size={size} />}
    </div>
  );
}

function MiniatureCanvas({ run, showsOutcome, size }: MiniatureProps & { readonly size: Size }) {
  const colors = useSyncExternalStore(onPalette, palette);
  const scene = useMemo(() => layOutThumbnail(run, size), [run, size]);
  const draw = useCallback(
    (brush: Brush) => (showsOutcome ? paint : paintOutline)(brush, scene, colors),
    [scene, colors, showsOutcome],
  );
  return <Layer {...size} draw={draw} />;
}
