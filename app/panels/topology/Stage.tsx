/**
 * Topology drawing at the playhead. A static and a moving canvas layer go with the focusable
 * nodes and messages. Only `Moving` renders on every frame.
 */
import { use, useCallback, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { ReactNode } from 'react';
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
import { hitTest } from './scene/hit.ts';
import { followLabels, placeLabels, type PlayingLabels } from './scene/labels.ts';
import type { Layout } from './scene/seats.ts';
import { useStable } from './use-stable.ts';
import { LiveHandlersContext } from './live-handlers.ts';
import { LiveSurface } from './LiveSurface.tsx';
import { Messages } from './Messages.tsx';
import { Nodes } from './Nodes.tsx';
import { paintGround, paintTraffic } from './scene/paint.ts';
import { computeGround, computeTraffic, type Ground, type Stage as World } from './scene/scene.ts';
import { useLongPress } from './use-long-press.ts';
import { toLocalPoint } from '../../ui/page/magnified.ts';
import styles from './topology.module.css';

export interface StageProps {
  readonly run: OpenRecording;
  readonly world: World;
  /** Controls, which lie under the messages. */
  readonly children?: ReactNode;
}

export function Stage({ run, world, children }: StageProps) {
  const container = useRef<HTMLDivElement>(null);
  const [pointer, setPointer] = useState<Point | null>(null);
  const colors = useSyncExternalStore(onPalette, palette);
  // Most events change nothing on the ground, and cause no repaint.
  const ground = useStable(useMemo(() => computeGround(world), [world]));
  const drawGround = useCallback(
    (brush: Brush) => paintGround(brush, ground, colors),
    [ground, colors],
  );
  const handlers = use(LiveHandlersContext);
  const findEvent = (point: Point): number | null => {
    const traffic = computeTraffic(world, player.getState().at);
    return hitTest(ground, traffic, toLocalPoint(container.current, point));
  };
  const tools = useLongPress((point) => {
    const event = findEvent(point);
    if (event !== null) handlePointer(run, { on: 'event', event }, point);
  });
  const select = (point: Point): void => {
    const event = findEvent(point);
    if (event === null) inspectNothing();
    else handleClick(run, event, { on: 'event', event }, point);
  };
  return (
    <div
      ref={container}
      className={styles.stage}
      {...(!handlers && tools)}
      onPointerMove={(event) => setPointer(toLocalPoint(container.current, getPoint(event)))}
      onPointerLeave={() => setPointer(null)}
      onClick={(event) => !handlers && select(getPoint(event))}
    >
      <Layer {...world.layout.room} draw={drawGround} />
      {handlers && <LiveSurface handlers={handlers} run={run} world={world} ground={ground} />}
      <Nodes run={run} world={world} />
      {children}
      <Moving run={run} world={world} ground={ground} pointer={pointer} />
    </div>
  );
}

interface MovingProps extends StageProps {
  readonly ground: Ground;
  readonly pointer: Point | null;
}

const NO_LABELS: PlayingLabels = new Map();

function Moving({ run, world, ground, pointer }: MovingProps) {
  const { layout } = world;
  const at = useStore(player, (state) => state.at);
  const playing = useStore(player, (state) => state.playing);
  const selected = useStore(player, (state) => state.selected);
  const colors = useSyncExternalStore(onPalette, palette);
  const traffic = useMemo(() => computeTraffic(world, at), [world, at]);
  const marked = findMarked(run, selected);
  const painted = useRef({ layout, labels: NO_LABELS });
  const draw = useCallback(
    (brush: Brush) => {
      const before = painted.current.layout === layout ? painted.current.labels : NO_LABELS;
      const followed = playing ? followLabels(world, ground, traffic, before) : NO_LABELS;
      painted.current = { layout, labels: followed };
      const labels = playing
        ? [...followed.values()].filter((label) => label !== null)
        : placeLabels(world, ground, traffic);
      paintTraffic(brush, traffic, ground, { palette: colors, playing, marked, labels });
    },
    [world, ground, traffic, layout, colors, playing, marked],
  );
  const hit = pointer && hitTest(ground, traffic, pointer);
  return (
    <>
      <Layer {...layout.room} draw={draw} />
      <Messages run={run} traffic={traffic} layout={layout} playing={playing} />
      {pointer && hit !== null && (
        <Hint at={pointer} layout={layout} words={describeTimedEvent(run.trace, hit)} />
      )}
    </>
  );
}

interface HintProps {
  readonly at: Point;
  readonly layout: Layout;
  readonly words: string;
}

/** Tooltip for the item under the pointer. `Messages` gives the same text without a pointer. */
function Hint({ at: { x, y }, layout: { room }, words }: HintProps) {
  const across = x > room.width / 2 ? { right: room.width - x + 12 } : { left: x + 14 };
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
