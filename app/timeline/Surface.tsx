/**
 * The diagram's drawing surface: canvas layers, gestures and the tooltip. The playhead has its own
 * canvas, so that playback repaints nothing else.
 */
import { useCallback, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { useSyncExternalStore, type RefObject } from 'react';
import { findTarget } from './aim.ts';
import { TargetHighlight } from './TargetHighlight.tsx';
import type { Brush } from '../model/canvas/brush.ts';
import type { Point } from '../model/canvas/geometry.ts';
import type { Gestures } from './gestures.ts';
import { hitTest } from './hit.ts';
import { Hint } from './Hint.tsx';
import { Layer } from '../model/canvas/Layer.tsx';
import { layOutCover, paintCover } from './marks/cover.ts';
import { useReportError } from '../ui/failures/Section.tsx';
import { load } from '../ui/page/loads.ts';
import { paint } from './paint.ts';
import { onPalette, palette } from '../model/canvas/palette.ts';
import { paintPlayhead, layOutPlayhead } from './marks/playhead.ts';
import type { Scene } from './scene.ts';
import { ScrollHint } from './ScrollHint.tsx';
import { isWhole, type TimeView } from '../model/axis/view.ts';
import styles from './timeline.module.css';
import type { TimelineProps } from './props.ts';

export interface SurfaceProps extends Pick<
  TimelineProps,
  | 'playhead'
  | 'stepped'
  | 'selection'
  | 'aim'
  | 'covered'
  | 'onSelect'
  | 'onView'
  | 'onSeek'
  | 'onVerdict'
  | 'onRace'
  | 'isInset'
  | 'isFixed'
  | 'onTools'
  | 'describeEdit'
  | 'describe'
> {
  readonly scene: Scene;
  /** Accessible name of the diagram. */
  readonly title: string;
}

/** Gesture handling is loaded after the first paint. */
export const fetchGestures = load(async () => (await import('./gestures.ts')).Gestures);

export function Surface(props: SurfaceProps) {
  const { scene, playhead, stepped = null, covered = null, title } = props;
  const element = useRef<HTMLDivElement>(null);
  const [pointer, setPointer] = useState<Point | null>(null);
  const colors = useSyncExternalStore(onPalette, palette);
  const drawScene = useCallback((brush: Brush) => paint(brush, scene, colors), [scene, colors]);
  const drawPlayhead = useMemo(() => {
    if (covered) {
      const cover = layOutCover(scene, playhead, covered === 'asked');
      return (brush: Brush) => paintCover(brush, cover, colors);
    }
    const mark = layOutPlayhead(scene, playhead, stepped);
    return (brush: Brush) => paintPlayhead(brush, mark, colors);
  }, [scene, playhead, stepped, covered, colors]);
  const [scrollHint, setScrollHint] = useState<'not yet' | 'now' | 'once'>('not yet');
  const markSeen = useCallback(() => setScrollHint('once'), []);
  useGestures(element, props, {
    hover: setPointer,
    wheelIgnored: () => setScrollHint((before) => (before === 'not yet' ? 'now' : before)),
  });
  const { width, height } = scene.plot;
  const hit = pointer && hitTest(scene, pointer);
  return (
    <div
      ref={element}
      className={styles.surface}
      style={{ width }}
      data-over={hit?.on}
      data-aims={props.aim !== null || undefined}
      role="img"
      aria-label={title}
      tabIndex={0}
    >
      <Layer width={width} height={height} draw={drawScene} />
      {!props.isInset && <Layer width={width} height={height} draw={drawPlayhead} />}
      {props.aim && (
        <TargetHighlight scene={scene} pointer={pointer} playhead={playhead} aim={props.aim} />
      )}
      <Hint {...props} pointer={pointer} />
      {scrollHint === 'now' && !props.isFixed && <ScrollHint onSeen={markSeen} />}
    </div>
  );
}

interface SurfaceCallbacks {
  hover(point: Point | null): void;
  /** Called when a wheel event is left to the host page. */
  wheelIgnored(): void;
}

/** Binds the gestures to the surface once. The handlers always use the latest props. */
function useGestures(
  element: RefObject<HTMLElement | null>,
  props: SurfaceProps,
  callbacks: SurfaceCallbacks,
): void {
  const { scene } = props;
  const { timeScale } = scene.plot;
  const gestures = useRef<Gestures | null>(null);
  const setView = useEffectEvent((view: TimeView) => {
    props.onView(isWhole(view, timeScale) ? null : view);
  });
  const seek = useEffectEvent((at: number) => {
    props.onSeek(Math.round(Math.max(0, Math.min(timeScale.ends, at))));
  });
  const openMenu = useEffectEvent((point: Point) => {
    const target = findTarget(props.scene, point, props.aim ?? 'any', props.playhead);
    const { left = 0, top = 0 } = element.current?.getBoundingClientRect() ?? {};
    if (target) props.onTools(target, { x: left + point.x, y: top + point.y });
  });
  const tap = useEffectEvent((point: Point) => {
    if (props.aim) return openMenu(point);
    const hit = hitTest(props.scene, point, props.selection);
    if (hit.on === 'verdict') props.onVerdict(hit.claim);
    else if (hit.on === 'race') props.onRace?.(hit.race);
    else props.onSelect(hit.on === 'event' ? hit.event : null);
  });
  const hover = useEffectEvent(callbacks.hover);
  const pass = useEffectEvent(callbacks.wheelIgnored);
  const begin = useEffectEvent((on: HTMLElement, GesturesClass: typeof Gestures) => {
    const handlers = { look: setView, seek, tap, hover, ask: openMenu, pass };
    gestures.current = new GesturesClass(
      on,
      scene,
      handlers,
      parent !== window || props.isInset === true,
    );
  });
  const fail = useReportError();
  useEffect(() => {
    const on = element.current;
    let isMounted = true;
    fetchGestures().then((fetched) => {
      if (on && isMounted) begin(on, fetched);
    }, fail);
    return () => {
      isMounted = false;
      gestures.current?.end();
      gestures.current = null;
    };
  }, [element, fail]);
  useEffect(() => gestures.current?.show(scene), [scene]);
}
