/**
 * Topology drawing at the playhead. A static and a moving canvas layer lie under the focusable
 * nodes and messages. This component only connects the layout, the scene and the gestures.
 */
import { useCallback, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { pointAt } from '../../editing/do.ts';
import { timedSentence } from '../../words/sentences.ts';
import { player } from '../../session/player.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import type { Brush } from '../../canvas/brush.ts';
import type { Point } from '../../canvas/geometry.ts';
import { Layer } from '../../canvas/Layer.tsx';
import { onPalette, palette } from '../../canvas/palette.ts';
import { journeyAt } from '../../survey/survey.ts';
import { inspectNothing, touch } from './edits.ts';
import { hitAt } from './hit.ts';
import { labelsOf } from './labels.ts';
import type { Layout } from './layout.ts';
import { Messages } from './Messages.tsx';
import { Nodes } from './Nodes.tsx';
import { paintGround, paintTraffic } from './paint.ts';
import { groundOf, trafficAt, type Stage as World } from './scene.ts';
import { useLongPress } from './use-long-press.ts';
import styles from './topology.module.css';

export interface StageProps {
  readonly run: OpenRecording;
  readonly world: World;
  readonly layout: Layout;
}

export function Stage({ run, world, layout }: StageProps) {
  const sheet = useRef<HTMLDivElement>(null);
  const [pointer, setPointer] = useState<Point | null>(null);
  const at = useStore(player, (state) => state.at);
  const playing = useStore(player, (state) => state.playing);
  const selected = useStore(player, (state) => state.selected);
  const colors = useSyncExternalStore(onPalette, palette);
  const ground = useMemo(() => groundOf(world), [world]);
  const traffic = useMemo(() => trafficAt(world, at), [world, at]);
  const labels = useMemo(
    () => (playing ? [] : labelsOf(traffic, layout)),
    [playing, traffic, layout],
  );
  const marked = markedBy(run, selected);
  const drawGround = useCallback(
    (brush: Brush) => paintGround(brush, ground, colors),
    [ground, colors],
  );
  const drawTraffic = useCallback(
    (brush: Brush) =>
      paintTraffic(brush, traffic, layout, { palette: colors, playing, marked, labels }),
    [traffic, layout, colors, playing, marked, labels],
  );
  const hit = pointer && hitAt(ground, traffic, pointer);
  const tools = useLongPress((point) => {
    const event = hitAt(ground, traffic, within(sheet.current, point));
    if (event !== null) pointAt(run, { on: 'event', event }, point);
  });
  return (
    <div
      ref={sheet}
      className={styles.stage}
      data-over={hit === null ? undefined : 'event'}
      {...tools}
      onPointerMove={(event) => setPointer(within(sheet.current, pointOf(event)))}
      onPointerLeave={() => setPointer(null)}
      onClick={(event) => {
        const point = pointOf(event);
        const found = hitAt(ground, traffic, within(sheet.current, point));
        if (found === null) inspectNothing();
        else touch(run, found, { on: 'event', event: found }, point);
      }}
    >
      <Layer {...layout.room} draw={drawGround} />
      <Layer {...layout.room} draw={drawTraffic} />
      <Nodes run={run} world={world} timers={traffic.timers} selected={selected} />
      <Messages run={run} traffic={traffic} playing={playing} />
      {pointer && hit !== null && (
        <Hint at={pointer} layout={layout} words={timedSentence(run.trace.event(hit))} />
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
const WIDEST = 260;

/** Tooltip for the item under the pointer. `Messages` gives the same text without a pointer. */
function Hint({ at: { x, y }, layout: { room }, words }: HintProps) {
  const across = x + WIDEST > room.width ? { right: room.width - x + 12 } : { left: x + 14 };
  const down = y > room.height - 80 ? { bottom: room.height - y + 12 } : { top: y + 16 };
  return (
    <div className={styles.hint} style={{ ...across, ...down }} aria-hidden>
      {words}
    </div>
  );
}

/** Returns the departure event of the selected event's message, or else the selected event. */
function markedBy({ trace, spans }: OpenRecording, selected: number | null): number | null {
  if (selected === null || selected >= trace.length) return null;
  return journeyAt(trace, spans, selected)?.from ?? selected;
}

function pointOf({
  clientX: x,
  clientY: y,
}: {
  readonly clientX: number;
  readonly clientY: number;
}) {
  return { x, y };
}

function within(element: HTMLElement | null, { x, y }: Point): Point {
  const box = element?.getBoundingClientRect();
  return { x: x - (box?.left ?? 0), y: y - (box?.top ?? 0) };
}
