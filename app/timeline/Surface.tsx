/**
 * The diagram's drawing surface: canvas layers, gestures and the tooltip. The playhead has its own
 * canvas, so that playback repaints nothing else.
 */
import { useCallback, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { use, useSyncExternalStore, type ContextType, type RefObject } from 'react';
import { HasActions, type MenuPlace } from './actions.ts';
import { findClickTarget, findMenuTarget, FINGER_REACH } from './aim.ts';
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
import { onPalette, palette, type Palette } from '../model/canvas/palette.ts';
import { paintPlayhead, layOutPlayhead } from './marks/playhead.ts';
import type { Scene } from './scene.ts';
import { ScrollHint } from './ScrollHint.tsx';
import { isWhole, type TimeView } from '../model/axis/view.ts';
import { toClientPoint } from '../ui/page/magnified.ts';
import styles from './timeline.module.css';
import type { TimelineProps, ToolTarget } from './props.ts';

export interface SurfaceProps extends Pick<
  TimelineProps,
  | 'playhead'
  | 'stepped'
  | 'selection'
  | 'covered'
  | 'onSelect'
  | 'onView'
  | 'onSeek'
  | 'onVerdict'
  | 'onRace'
  | 'isInset'
  | 'isFixed'
  | 'onTools'
  | 'onNode'
  | 'describe'
> {
  readonly scene: Scene;
  /** Accessible name of the diagram. */
  readonly title: string;
  /** Paints over the scene, on its canvas. */
  readonly paintOver?: (brush: Brush, colors: Palette) => void;
}

/** Gesture handling is loaded after the first paint. */
export const fetchGestures = load(async () => (await import('./gestures.ts')).Gestures);

export function Surface(props: SurfaceProps) {
  const { scene, playhead, stepped = null, covered = false, title, paintOver } = props;
  const element = useRef<HTMLDivElement>(null);
  const [pointer, setPointer] = useState<Point | null>(null);
  const colors = useSyncExternalStore(onPalette, palette);
  const drawScene = useCallback(
    (brush: Brush) => {
      paint(brush, scene, colors);
      paintOver?.(brush, colors);
    },
    [scene, colors, paintOver],
  );
  const drawPlayhead = useMemo(() => {
    if (covered) {
      const cover = layOutCover(scene, playhead);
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
  const hasActions = use(HasActions);
  const target = pointer && findActionTarget(scene, pointer, hasActions);
  return (
    <div
      ref={element}
      className={styles.surface}
      style={{ width }}
      data-diagram={hasActions || undefined}
      data-over={hit?.on}
      data-has-target={target !== null || undefined}
      role="img"
      aria-label={title}
      tabIndex={0}
    >
      <Layer width={width} height={height} draw={drawScene} />
      {!props.isInset && <Layer width={width} height={height} draw={drawPlayhead} />}
      {target && <TargetHighlight scene={scene} target={target} />}
      {hasActions && <SelectionAnchor {...props} />}
      <Hint {...props} pointer={pointer} target={target} />
      {scrollHint === 'now' && !props.isFixed && <ScrollHint onSeen={markSeen} />}
    </div>
  );
}

/** The point at which a menu opens when a key asks for the selected event's actions. */
function SelectionAnchor({ scene: { plot }, selection }: SurfaceProps) {
  if (selection === null) return null;
  const { left, right, top } = plot.area;
  const x = Math.max(left, Math.min(right, plot.xOf(selection)));
  const style = { left: x, top: plot.rowOf(selection)?.y ?? top };
  return <span className={styles.selection} style={style} data-selection />;
}

function findActionTarget(scene: Scene, point: Point, hasActions: ContextType<typeof HasActions>) {
  const target = hasActions ? findClickTarget(scene, point, getReach()) : null;
  return hasActions === 'messages' && target?.on !== 'event' ? null : target;
}

/**
 * Selects what is at the point, and returns the target of the menu. Repeated clicks select each of
 * the events at one point in turn.
 */
function select(props: SurfaceProps, point: Point, target: ToolTarget | null): ToolTarget | null {
  const hit = hitTest(props.scene, point, props.selection);
  const nearby = target?.on === 'event' ? target.event : null;
  const event = hit.on === 'event' ? hit.event : nearby;
  if (hit.on === 'verdict') props.onVerdict(hit.claim);
  else if (hit.on === 'race') props.onRace?.(hit.race);
  else props.onSelect(event);
  return nearby !== null && event !== null ? { on: 'event', event } : target;
}

function getReach(): number | undefined {
  return matchMedia('(pointer: coarse)').matches ? FINGER_REACH : undefined;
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
  const hasActions = use(HasActions);
  const openMenu = useEffectEvent((point: Point) => {
    const target = findMenuTarget(scene, point, props.playhead, getReach());
    if (target) props.onTools(target, toClientPoint(element.current, point));
  });
  const tap = useEffectEvent((point: Point) => {
    const target = select(props, point, findActionTarget(scene, point, hasActions));
    const place: MenuPlace = { ...toClientPoint(element.current, point), opener: 'point' };
    if (target) props.onTools(target, place);
    // A live diagram paints its lanes' names, so they are no buttons.
    const near = !target && hasActions === 'messages' && findMenuTarget(scene, point, 0);
    if (near && near.on === 'lane') props.onNode?.(near.lane);
    return target !== null;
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
