/** The live timeline: the latest action and its effects, up to the present at its right edge. */
import { memo, use, useCallback, useRef, useState } from 'react';
import { fillBox, type Brush } from '../../../model/canvas/brush.ts';
import { Layer } from '../../../model/canvas/Layer.tsx';
import { palette, type Palette } from '../../../model/canvas/palette.ts';
import { describeTimedEvent } from '../../../model/text/sentences.ts';
import { live } from '../../../session/live/live.ts';
import { HasActions } from '../../../timeline/actions.ts';
import { paint } from '../../../timeline/paint.ts';
import type { ClientPoint, ToolTarget } from '../../../timeline/props.ts';
import { describeCuts } from '../../../timeline/marks/partitions.ts';
import { Surface } from '../../../timeline/Surface.tsx';
import { useSize } from '../../../ui/page/use-size.ts';
import { LiveHandlersContext } from '../../topology/live-handlers.ts';
import { selectLane } from '../acting.ts';
import { paintMargins } from './paint-margins.ts';
import type { LiveScene } from './scene.ts';
import { useFrame } from './use-frame.ts';
import styles from './rows.module.css';

export const LiveTimeline = memo(function LiveTimeline({
  showsAll,
}: {
  readonly showsAll: boolean;
}) {
  const cell = useRef<HTMLElement>(null);
  const frame = useFrame(useSize(cell), showsAll);
  return (
    <section ref={cell} className={styles['timeline']} aria-label="Timeline">
      <HasActions value="messages">{frame && <Diagram scene={frame.scene} />}</HasActions>
      {frame?.faded && <Fading key={frame.faded.figure.key} scene={frame.faded} />}
    </section>
  );
});

const ignore = (): void => undefined;

function Diagram({ scene }: { readonly scene: LiveScene }) {
  const handlers = use(LiveHandlersContext);
  const { traceIndex, notes } = scene.figure;
  const { trace, spans } = traceIndex;
  const paintOver = useCallback(
    (brush: Brush, colors: Palette) => paintMargins(brush, scene, colors),
    [scene],
  );
  const openMenu = (target: ToolTarget, place: ClientPoint): void => {
    const { run } = live.getState();
    if (run) handlers?.open({ ...run, trace, spans }, target, place);
  };
  const names = scene.plot.rows.map(({ name }) => name).join(', ');
  const summary = `Space-time diagram of ${names}: the recent past.`;
  return (
    <Surface
      scene={scene}
      title={`${summary}${describeCuts(scene)} ${notes[0] ?? ''}`}
      paintOver={paintOver}
      playhead={scene.ends}
      selection={null}
      isFixed
      isInset
      describe={(event) => describeTimedEvent(trace, event)}
      onTools={openMenu}
      onNode={selectLane}
      onVerdict={ignore}
      onSelect={ignore}
      onView={ignore}
      onSeek={ignore}
    />
  );
}

function Fading({ scene }: { readonly scene: LiveScene }) {
  const [isGone, setGone] = useState(false);
  const draw = useCallback(
    (brush: Brush) => {
      const { width, height } = scene.plot;
      fillBox(brush, { left: 0, top: 0, right: width, bottom: height }, palette().paper);
      paint(brush, scene, palette());
      paintMargins(brush, scene, palette());
    },
    [scene],
  );
  if (isGone) return null;
  return (
    <div className={styles['fading']} onAnimationEnd={() => setGone(true)}>
      <Layer width={scene.plot.width} height={scene.plot.height} draw={draw} />
    </div>
  );
}
