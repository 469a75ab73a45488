/**
 * Topology drawing at the playhead. A static and a moving canvas layer lie under the focusable
 * nodes and messages. This component only connects the layout, the scene and the gestures.
 */
import { use, useCallback, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { handlePointer } from '../editing/handle-pointer.ts';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import { player } from '../../session/player.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import type { Brush } from '../../model/canvas/brush.ts';
import type { Point } from '../../model/canvas/geometry.ts';
import { Layer } from '../../model/canvas/Layer.tsx';
import { onPalette, palette } from '../../model/canvas/palette.ts';
import { findSpanByEvent } from '../../model/trace-index/trace-index.ts';
import { inspectNothing, handleClick } from './edits.ts';
import { hitTest } from './hit.ts';
import { placeLabels } from './labels.ts';
import type { Layout } from './layout.ts';
import { LiveHandlersContext } from './live-handlers.ts';
import { LiveSurface } from './LiveSurface.tsx';
import { Messages } from './Messages.tsx';
import { Nodes } from './Nodes.tsx';
import { paintGround, paintTraffic } from './paint.ts';
import { computeGround, computeTraffic, type Stage as World } from './scene.ts';
import { useLongPress } from './use-long-press.ts';
import { toLocalPoint } from '../../ui/page/magnified.ts';
import styles from './topology.module.css';

export interface StageProps {
  readonly run: OpenRecording;
  readonly world: World;
  readonly layout: Layout;
}

export function Stage({ run, world, layout }: StageProps) {
  const container = useRef<HTMLDivElement>(null);
  const [pointer, setPointer] = useState<Point | null>(null);
  const at = useStore(player, (state) => state.at);
  const playing = useStore(player, (state) => state.playing);
  const selected = useStore(player, (state) => state.selected);
  const colors = useSyncExternalStore(onPalette, palette);
  const ground = useMemo(() => computeGround(world), [world]);
  const traffic = useMemo(() => computeTraffic(world, at), [world, at]);
  const labels = useMemo(
    () => (playing ? [] : placeLabels(traffic, layout)),
    [playing, traffic, layout],
  );
  const marked = findMarked(run, selected);
  const drawGround = useCallback(
    (brush: Brush) => paintGround(brush, ground, colors),
    [ground, colors],
  );
  const drawTraffic = useCallback(
    (brush: Brush) =>
      paintTraffic(brush, traffic, layout, { palette: colors, playing, marked, labels }),
    [traffic, layout, colors, playing, marked, labels],
  );
  const handlers = use(LiveHandlersContext);
  const hit = pointer && hitTest(ground, traffic, pointer);
  const tools = useLongPress((point) => {
    const event = hitTest(ground, traffic, toLocalPoint(container.current, point));
    if (event !== null) handlePointer(run, { on: 'event', event }, point);
  });
  return (
    <div
      ref={container}
      className={styles.stage}
      data-over={hit === null ? undefined : 'event'}
      {...tools}
      onPointerMove={(event) => setPointer(toLocalPoint(container.current, getPoint(event)))}
      onPointerLeave={() => setPointer(null)}
      onClick={(event) => {
        const point = getPoint(event);
        const found = hitTest(ground, traffic, toLocalPoint(container.current, point));
        if (found === null) inspectNothing();
        else handleClick(run, found, { on: 'event', event: found }, point);
      }}
    >
      <Layer {...layout.room} draw={drawGround} />
      <Layer {...layout.room} draw={drawTraffic} />
      {handlers && <LiveSurface handlers={handlers} run={run} ground={ground} traffic={traffic} />}
      <Nodes run={run} world={world} timers={traffic.timers} selected={selected} />
      <Messages run={run} traffic={traffic} playing={playing} />
      {pointer && hit !== null && (
        <Hint at={pointer} layout={layout} words={describeTimedEvent(run.trace, hit)} />
      )}
    </div>
  );
}

interface HintProps {
  readonly at: Point;
  readonly layout: Layout;
  readonly words: string;
}

/** Maximum tooltip width. The tooltip opens to the left if it would leave the diagram. */
const MAX_HINT_WIDTH = 260;

/** Tooltip for the item under the pointer. `Messages` gives the same text without a pointer. */
function Hint({ at: { x, y }, layout: { room }, words }: HintProps) {
  const across =
    x + MAX_HINT_WIDTH > room.width ? { right: room.width - x + 12 } : { left: x + 14 };
  const down = y > room.height - 80 ? { bottom: room.height - y + 12 } : { top: y + 16 };
  return (
    <div className={styles.hint} style={{ ...across, ...down }} aria-hidden>
      {words}
    </div>
  );
}

/**
 * Returns the event to highlight: the departure of the message if a message event is selected,
 * otherwise the selected event.
 */
function findMarked({ trace, spans }: OpenRecording, selected: number | null): number | null {
  if (selected === null || selected >= trace.length) return null;
  return findSpanByEvent(trace, spans, selected)?.from ?? selected;
}

function getPoint({
  clientX: x,
  clientY: y,
}: {
  readonly clientX: number;
  readonly clientY: number;
}) {
  return { x, y };
}
