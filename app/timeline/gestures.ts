/**
 * Diagram gestures. D3's zoom behaviour moves the view on drag, wheel, pinch and double click, and
 * enforces the view's limits. This file adds the rest:
 * - A click selects, and a press on the axis seeks.
 * - One finger opens a menu with a long press, or scrolls the page.
 * - A wheel pans horizontally, or scrolls the host page when the diagram is embedded.
 * - Safari has its own pinch events.
 */
import { pointer, select, type Selection } from 'd3-selection';
import { zoom, zoomIdentity, type D3ZoomEvent, type ZoomTransform } from 'd3-zoom';
import { createFullScale, type TimeView } from '../model/axis/view.ts';
import { distance, type Point } from '../model/canvas/geometry.ts';
import { unmagnify } from '../ui/page/magnified.ts';
import { capturePointer } from '../ui/page/capture-pointer.ts';
import { hitTest, type Hit } from './hit.ts';
import type { Scene } from './scene.ts';

/** Actions that gestures trigger. */
export interface GestureHandlers {
  look(view: TimeView): void;
  seek(at: number): void;
  /** Returns true if the click opened a menu. */
  tap(point: Point): boolean;
  hover(point: Point | null): void;
  /** Opens the context menu at the point. */
  ask(point: Point): void;
  /** Called when a wheel event is left to the host page. */
  pass(): void;
}

/** A press that moves no further than this, in pixels, is a click. */
const CLICK_TOLERANCE = 4;

/** Duration of a long press, which opens the menu, in milliseconds. */
const LONG_PRESS_MS = 450;

/** Pixels per wheel unit, by `deltaMode`: pixel, line and page. */
const WHEEL_UNITS = [1, 16, 400] as const;

/** A mouse button or finger that is down. */
interface Press {
  readonly on: Hit['on'];
  readonly start: Point;
  /** The gesture that the press has become. */
  gesture: 'click' | 'drag' | 'pinch' | 'scroll' | 'menu';
}

export class Gestures {
  private readonly zoom = zoom<HTMLElement, unknown>();
  private readonly surface: Selection<HTMLElement, unknown, null, undefined>;
  private press: Press | null = null;
  private longPressTimer: ReturnType<typeof setTimeout> | undefined;
  /** The last transform on which D3 and the scene agreed. */
  private lastTransform = zoomIdentity;

  /** @param framed true if embedded, so that a wheel without Ctrl scrolls the host page */
  constructor(
    element: HTMLElement,
    private scene: Scene,
    private readonly hand: GestureHandlers,
    private readonly framed: boolean,
  ) {
    this.surface = select(element);
    // Register before D3, which stops propagation of the events that it handles.
    this.listen();
    this.zoom
      .duration(0)
      // A touch screen may be connected later.
      .touchable(true)
      .filter((event: MouseEvent | TouchEvent) => this.isForD3(event))
      .wheelDelta(wheelZoomDelta)
      .clickDistance(CLICK_TOLERANCE)
      .on('zoom', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => this.onZoom(transform));
    this.surface.call(this.zoom);
    this.show(scene);
  }

  end(): void {
    this.surface.on('.hand', null).on('.zoom', null);
  }

  /**
   * Syncs D3 with the scene, because keys, buttons and the playhead also move the view. D3's
   * untransformed plane is the plot fitted to the whole run.
   */
  show(scene: Scene): void {
    this.scene = scene;
    const { timeScale, area, view } = scene.plot;
    const { left, right } = area;
    const whole = createFullScale(timeScale, left, right);
    const start = whole(timeScale.toAxis(view.from));
    const end = whole(timeScale.toAxis(view.until));
    const length = whole.invert(right) - whole.invert(left);
    const scale = (right - left) / (end - start);
    this.lastTransform = zoomIdentity.translate(left, 0).scale(scale).translate(-start, 0);
    const plane: [[number, number], [number, number]] = [
      [left, 0],
      [right, 0],
    ];
    this.zoom
      .extent(plane)
      .translateExtent(plane)
      .scaleExtent([1, length / timeScale.minSpan])
      .transform(this.surface, this.lastTransform);
  }

  /** Ignores transforms that came from the scene, and jitter during a click. */
  private onZoom(transform: ZoomTransform): void {
    const { lastTransform } = this;
    if (transform.k === lastTransform.k && transform.x === lastTransform.x) return;
    if (this.press?.gesture === 'click') return this.zoom.transform(this.surface, lastTransform);
    const { timeScale, area } = this.scene.plot;
    const whole = createFullScale(timeScale, area.left, area.right);
    const from = whole.invert(transform.invertX(area.left));
    const until = whole.invert(transform.invertX(area.right));
    this.lastTransform = transform;
    this.hand.look({ from: timeScale.at(from), until: timeScale.at(until) });
  }

  private isForD3(event: MouseEvent | WheelEvent | TouchEvent): boolean {
    if ('deltaY' in event) return !isSideways(event) && !this.isForPage(event);
    const gesture = this.press?.gesture;
    // Keep `touchend` from D3, which would turn two taps into a double click. The browser already
    // does that.
    if ('touches' in event) return event.type === 'touchstart' && gesture !== 'drag';
    if (event.type === 'mousedown') return gesture === 'click' && event.view !== null;
    return ['plot', 'event'].includes(hitTest(this.scene, pointerPosition(event)).on);
  }

  private listen(): void {
    const { surface } = this;
    surface
      .on('pointerdown.hand', (event) => this.down(event))
      .on('pointermove.hand', (event) => this.move(event))
      .on('pointerup.hand', (event) => this.up(event))
      .on('pointercancel.hand', () => this.yieldToScroll())
      .on('pointerleave.hand', () => this.hand.hover(null))
      .on('touchmove.hand', (event) => {
        // Otherwise D3 would block page scrolling, and would drag while a menu is open.
        const gesture = this.press?.gesture ?? 'drag';
        if (gesture !== 'drag' && gesture !== 'pinch') event.stopImmediatePropagation();
      })
      .on('touchend.hand', (event) => {
        // Prevent the click that would follow and take the focus from the menu.
        if (this.press?.gesture === 'menu') event.preventDefault();
        this.resetPress();
      })
      .on('contextmenu.hand', (event) => {
        event.preventDefault();
        // The touch handlers detect long presses, and the keyboard handlers detect the menu key.
        const isMouse = event.button === 2 || event.ctrlKey;
        if (isMouse && event.pointerType !== 'touch') this.ask(pointerPosition(event));
      })
      .on('wheel.hand', (event) => {
        if (this.isForPage(event)) return this.hand.pass();
        // At a zoom limit, D3 would let the page scroll.
        event.preventDefault();
        const pixels = (event.deltaX || event.deltaY) * wheelUnit(event);
        if (isSideways(event)) this.zoom.translateBy(surface, -pixels / this.lastTransform.k, 0);
      });
    let scale = 1;
    surface
      .on('gesturestart.hand', (event) => {
        event.preventDefault();
        scale = this.lastTransform.k;
      })
      .on('gesturechange.hand', (event) => {
        event.preventDefault();
        // A touch-screen pinch also fires touch events, which D3 has already handled.
        if (!this.press) this.zoom.scaleTo(surface, scale * event.scale, pointer(event));
      });
  }

  private down(event: PointerEvent): void {
    this.resetPress();
    if (event.button !== 0) return;
    const start = pointerPosition(event);
    const { on } = hitTest(this.scene, start);
    const isTouch = event.pointerType === 'touch';
    const isPinch = isTouch && !event.isPrimary;
    const gesture = isPinch ? 'pinch' : on === 'axis' ? 'drag' : 'click';
    this.press = { on, start, gesture };
    capturePointer(event.currentTarget as Element, event.pointerId);
    this.hand.hover(null);
    if (isTouch && gesture === 'click')
      this.longPressTimer = setTimeout(() => this.onLongPress(start), LONG_PRESS_MS);
    this.scrub(this.press, start);
  }

  private move(event: PointerEvent): void {
    const point = pointerPosition(event);
    const { press } = this;
    if (event.buttons === 0) return this.hand.hover(point);
    if (press) this.scrub(press, point);
    if (press?.gesture !== 'click' || distance(press.start, point) <= CLICK_TOLERANCE) return;
    clearTimeout(this.longPressTimer);
    const isVertical = Math.abs(point.y - press.start.y) > Math.abs(point.x - press.start.x);
    press.gesture = event.pointerType === 'touch' && isVertical ? 'scroll' : 'drag';
  }

  private up(event: PointerEvent): void {
    const { press } = this;
    const gesture = press?.gesture;
    if (gesture === 'menu') return;
    this.resetPress();
    if (gesture !== 'click') return;
    const hasMenu = this.hand.tap(pointerPosition(event));
    // The `touchend` that follows must not take the focus from the menu.
    if (hasMenu && press && event.pointerType === 'touch')
      this.press = { ...press, gesture: 'menu' };
  }

  private scrub({ on, gesture }: Press, { x }: Point): void {
    if (gesture === 'drag' && on === 'axis') this.hand.seek(this.scene.plot.at(x));
  }

  /** Called when the browser takes over the finger to scroll the page. */
  private yieldToScroll(): void {
    clearTimeout(this.longPressTimer);
    if (this.press && this.press.gesture !== 'menu') this.press.gesture = 'scroll';
  }

  private resetPress(): void {
    clearTimeout(this.longPressTimer);
    this.press = null;
  }

  private onLongPress(point: Point): void {
    if (this.press) this.press.gesture = 'menu';
    this.ask(point);
  }

  private ask(point: Point): void {
    this.hand.hover(null);
    this.hand.ask(point);
  }

  /**
   * True if the host page should get the wheel event. Cancelling the event in an iframe would block
   * scrolling.
   */
  private isForPage(event: WheelEvent): boolean {
    return this.framed && !isSideways(event) && !event.ctrlKey && !event.metaKey;
  }
}

function isSideways({ shiftKey, deltaX, deltaY }: WheelEvent): boolean {
  return shiftKey || Math.abs(deltaX) > Math.abs(deltaY);
}

function wheelUnit({ deltaMode }: WheelEvent): number {
  return WHEEL_UNITS[deltaMode as 0 | 1 | 2] ?? 1;
}

/** Returns the zoom factor for a wheel event, as a power of two. */
function wheelZoomDelta(event: WheelEvent): number {
  // A trackpad pinch arrives as Ctrl+wheel in small steps. A real Ctrl+wheel has larger steps.
  const [strength, maxDelta] = event.ctrlKey ? [0.01, 24] : [0.0018, 240];
  const delta = Math.max(-maxDelta, Math.min(maxDelta, event.deltaY * wheelUnit(event)));
  return -delta * strength * Math.LOG2E;
}

function pointerPosition(event: MouseEvent): Point {
  const [x, y] = pointer(event);
  return { x: unmagnify(x), y: unmagnify(y) };
}

declare global {
  interface HTMLElementEventMap {
    gesturestart: GestureEvent;
    gesturechange: GestureEvent;
  }
}

/** Safari's trackpad pinch event. Other browsers send Ctrl+wheel. */
interface GestureEvent extends MouseEvent {
  /** Starts at 1 and grows as the fingers spread. */
  readonly scale: number;
}
