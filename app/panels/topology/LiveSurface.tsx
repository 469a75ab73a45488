/**
 * Pointer gestures on a live topology, under its nodes. A press stops the clock, so that a moving
 * message stays under the pointer. A click opens a mark's actions, and a drag draws a partition.
 */
import { useEffect, useRef, useState, type MouseEvent, type PointerEvent } from 'react';
import { distance, turnsRight, type Point } from '../../model/canvas/geometry.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { capturePointer } from '../../ui/page/capture-pointer.ts';
import { hitTest } from './scene/hit.ts';
import type { LiveHandlers } from './live-handlers.ts';
import { player } from '../../session/player.ts';
import { computeTraffic, type Ground, type Stage } from './scene/scene.ts';
import { getPoint } from './use-long-press.ts';
import { toLocalPoint } from '../../ui/page/magnified.ts';
import styles from './live-surface.module.css';

export interface LiveSurfaceProps {
  readonly handlers: LiveHandlers;
  readonly run: OpenRecording;
  readonly ground: Ground;
  readonly world: Stage;
}

/** In CSS pixels: the reach of a press, and the length from which a drag is a line. */
const REACH = 28;
const MIN_LINE = 40;
/** A finger that has rested for this many milliseconds draws a line instead of scrolling. */
const REST = 250;
/** The click of a tap may come this many milliseconds after the finger has left. */
const CLICK_DELAY = 350;

type Line = readonly [Point, Point];

interface Press {
  readonly from: Point;
  readonly time: number;
  /** The mark that was pressed. Its event is an index in the run that was shown then. */
  readonly event: number | null;
  readonly run: OpenRecording;
  readonly release: () => void;
  isDrag: boolean;
}

export function LiveSurface(props: LiveSurfaceProps) {
  const [line, setLine] = useState<Line | null>(null);
  const gestures = useGestures(props, setLine);
  const [near = [], far = []] = line ? listSides(props, line) : [];
  return (
    <div className={styles['surface']} aria-hidden {...gestures}>
      {line && (
        <>
          <svg>
            <line x1={line[0].x} y1={line[0].y} x2={line[1].x} y2={line[1].y} />
          </svg>
          <p>
            {near.length > 0 && far.length > 0
              ? `Partition ${near.join(' ')} | ${far.join(' ')}`
              : 'Draw the line between the nodes'}
          </p>
        </>
      )}
    </div>
  );
}

function useGestures(props: LiveSurfaceProps, setLine: (line: Line | null) => void) {
  const { handlers, run, ground, world } = props;
  const ref = useRef<HTMLDivElement>(null);
  const press = useRef<Press | null>(null);
  const end = (): void => {
    press.current?.release();
    press.current = null;
    setLine(null);
  };
  const getLine = (pointer: PointerEvent<HTMLElement>): Line | null => {
    const from = press.current?.from;
    const to = locate(pointer);
    return from && distance(from, to) >= MIN_LINE ? [from, to] : null;
  };
  const openPressed = (click: MouseEvent<HTMLElement>): void => {
    click.preventDefault();
    click.stopPropagation();
    const { event = null, run: shown = run, isDrag } = press.current ?? {};
    if (event !== null && !isDrag) handlers.open(shown, { on: 'event', event }, getPoint(click));
    // A long touch on the background causes a context menu event, and may still become a line.
    if (click.type === 'click' || event !== null) end();
  };
  useEffect(() => listenToTouches(ref.current, press), []);
  return {
    ref,
    onPointerDown: (pointer: PointerEvent<HTMLElement>) => {
      pointer.stopPropagation();
      end();
      if (!pointer.isPrimary) return;
      capturePointer(pointer.currentTarget, pointer.pointerId);
      const from = locate(pointer);
      const traffic = computeTraffic(world, player.getState().at);
      const event = hitTest({ ...ground, queues: [] }, { ...traffic, losses: [] }, from, REACH);
      const release = handlers.hold();
      press.current = { from, time: pointer.timeStamp, event, run, release, isDrag: false };
    },
    onPointerMove: (pointer: PointerEvent<HTMLElement>) => {
      const line = pointer.buttons === 1 ? getLine(pointer) : null;
      if (line && press.current) press.current.isDrag = true;
      setLine(line);
    },
    onPointerUp: (pointer: PointerEvent<HTMLElement>) => {
      const pressed = press.current;
      const line = getLine(pointer);
      if (line && pressed?.isDrag) handlers.partition(listSides(props, line), getPoint(pointer));
      if (pressed?.isDrag || pressed?.event === null) end();
      else setTimeout(() => press.current === pressed && end(), CLICK_DELAY);
    },
    onPointerCancel: end,
    onClick: openPressed,
    onContextMenu: openPressed,
  };
}

/** React's touch listeners are passive, so they cannot prevent scrolling. */
function listenToTouches(surface: HTMLElement | null, press: { current: Press | null }) {
  const keepFromScrolling = (move: TouchEvent): void => {
    const hasRested = press.current !== null && move.timeStamp - press.current.time > REST;
    if (hasRested && move.cancelable) move.preventDefault();
  };
  surface?.addEventListener('touchmove', keepFromScrolling, { passive: false });
  return () => {
    surface?.removeEventListener('touchmove', keepFromScrolling);
    press.current?.release();
    press.current = null;
  };
}

/**
 * Returns the nodes on each side of the extended line. The first node's side comes first. A spare
 * that is not drawn stays with the larger side.
 */
function listSides({ run, ground }: LiveSurfaceProps, [from, to]: Line): string[][] {
  const { at } = ground.layout;
  const drawn = at.filter(({ radius }) => radius > 0);
  const larger = 2 * drawn.filter((body) => turnsRight(from, to, body)).length > drawn.length;
  const sides = at.map((body) => (body.radius > 0 ? turnsRight(from, to, body) : larger));
  return [sides[0], !sides[0]].map((side) =>
    run.trace.nodes.filter((_, lane) => sides[lane] === side).map(({ name }) => name),
  );
}

function locate({ clientX, clientY, currentTarget }: MouseEvent<HTMLElement>): Point {
  return toLocalPoint(currentTarget, { x: clientX, y: clientY });
}
