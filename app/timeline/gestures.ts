/**
 * Diagram gestures. D3's zoom behaviour moves the view on drag, wheel, pinch and double click, and
 * enforces its limits. This file adds the rest:
 * - A click selects, the axis seeks, and the minimap moves the view.
 * - One finger opens a menu with a long press, or scrolls the page.
 * - A wheel pans horizontally, or scrolls the host page when the diagram is embedded.
 * - Safari has its own pinch events.
 */
import { pointer, select, type Selection } from 'd3-selection';
import { zoom, zoomIdentity, type D3ZoomEvent, type ZoomTransform } from 'd3-zoom';
import { wholeScale, type TimeView } from '../axis/view.ts';
import { distance, type Point } from '../canvas/geometry.ts';
import { holdPointer } from '../page/hold-pointer.ts';
import { hitAt, type Hit } from './hit.ts';
import type { Scene } from './scene.ts';

/** Actions that gestures trigger. */
export interface Hand {
  look(view: TimeView): void;
  seek(at: number): void;
  tap(point: Point): void;
  hover(point: Point | null): void;
  /** Opens the context menu at the point. */
  ask(point: Point): void;
  /** Called when a wheel event is left to the host page. */
  pass(): void;
}

/** A press that moves no further than this, in pixels, is a click. */
const STILL = 4;

/** Duration of a long press, which opens the menu, in milliseconds. */
const LONG_TOUCH = 450;

/** Pixels per wheel unit, by `deltaMode`: pixel, line and page. */
const WHEEL_UNITS = [1, 16, 400] as const;

/** A mouse button or finger that is down. */
interface Press {
  readonly on: Hit['on'];
  readonly start: Point;
  /** The gesture that the press has become. */
  way: 'click' | 'drag' | 'pinch' | 'scroll' | 'menu';
}

export class Gestures {
  private readonly zoom = zoom<HTMLElement, unknown>();
  private readonly surface: Selection<HTMLElement, unknown, null, undefined>;
  private press: Press | null = null;
  private resting: ReturnType<typeof setTimeout> | undefined;
  /** The last transform on which D3 and the scene agreed. */
  private known = zoomIdentity;

  /** @param framed true if embedded, so that a wheel without Ctrl scrolls the host page */
  constructor(
    element: HTMLElement,
    private scene: Scene,
    private readonly hand: Hand,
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
      .wheelDelta(nearerBy)
      .clickDistance(STILL)
      .on('zoom', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => this.zoomed(transform));
    this.surface.call(this.zoom);
    this.show(scene);
  }

  end(): void {
    this.surface.on('.hand', null).on('.zoom', null);
  }

  /**
   * Syncs D3 with the scene, because keys, buttons and the playhead also move the view. D3's
   * untransformed plane is the plot fitted to the whole run, which matches the minimap.
   */
  show(scene: Scene): void {
    this.scene = scene;
    const { pace, plot, view } = scene.sheet;
    const { left, right } = plot;
    const whole = wholeScale(pace, left, right);
    const [start, end] = [whole(pace.shown(view.from)), whole(pace.shown(view.until))];
    const length = whole.invert(right) - whole.invert(left);
    const scale = (right - left) / (end - start);
    this.known = zoomIdentity.translate(left, 0).scale(scale).translate(-start, 0);
    const plane: [[number, number], [number, number]] = [
      [left, 0],
      [right, 0],
    ];
    this.zoom
      .extent(plane)
      .translateExtent(plane)
      .scaleExtent([1, length / pace.shortest])
      .transform(this.surface, this.known);
  }

  /** Ignores transforms that came from the scene, and jitter during a click. */
  private zoomed(transform: ZoomTransform): void {
    const { known } = this;
    if (transform.k === known.k && transform.x === known.x) return;
    if (this.press?.way === 'click') return this.zoom.transform(this.surface, known);
    const { pace, plot } = this.scene.sheet;
    const whole = wholeScale(pace, plot.left, plot.right);
    const [from = 0, until = 0] = transform.rescaleX(whole).domain();
    this.known = transform;
    this.hand.look({ from: pace.at(from), until: pace.at(until) });
  }

  private isForD3(event: MouseEvent | WheelEvent | TouchEvent): boolean {
    if ('deltaY' in event) return !isSideways(event) && !this.isForPage(event);
    const way = this.press?.way;
    // D3 turns two taps into a double click, and the browser already does that.
    if ('touches' in event) return event.type === 'touchstart' && way !== 'drag';
    if (event.type === 'mousedown') return way === 'click' && event.view !== null;
    return ['sheet', 'event'].includes(hitAt(this.scene, pointOf(event)).on);
  }

  private listen(): void {
    const { surface } = this;
    surface
      .on('pointerdown.hand', (event) => this.down(event))
      .on('pointermove.hand', (event) => this.move(event))
      .on('pointerup.hand', (event) => this.up(event))
      .on('pointercancel.hand', () => this.lose())
      .on('pointerleave.hand', () => this.hand.hover(null))
      .on('touchmove.hand', (event) => {
        // Otherwise D3 would block page scrolling, and would drag while a menu is open.
        const way = this.press?.way ?? 'drag';
        if (way !== 'drag' && way !== 'pinch') event.stopImmediatePropagation();
      })
      .on('touchend.hand', (event) => {
        // Prevent the click that would follow and take the focus from the menu.
        if (this.press?.way === 'menu') event.preventDefault();
        this.forget();
      })
      .on('contextmenu.hand', (event) => {
        event.preventDefault();
        // The touch handlers detect long presses, and the keyboard handlers detect the menu key.
        const isMouse = event.button === 2 || event.ctrlKey;
        if (isMouse && event.pointerType !== 'touch') this.ask(pointOf(event));
      })
      .on('wheel.hand', (event) => {
        if (this.isForPage(event)) return this.hand.pass();
        // At a zoom limit, D3 would let the page scroll.
        event.preventDefault();
        const pixels = (event.deltaX || event.deltaY) * unitOf(event);
        if (isSideways(event)) this.zoom.translateBy(surface, -pixels / this.known.k, 0);
      });
    let scale = 1;
    surface
      .on('gesturestart.hand', (event) => {
        event.preventDefault();
        scale = this.known.k;
      })
      .on('gesturechange.hand', (event) => {
        event.preventDefault();
        // A touch-screen pinch also fires touch events, which D3 has already handled.
        if (!this.press) this.zoom.scaleTo(surface, scale * event.scale, pointer(event));
      });
  }

  private down(event: PointerEvent): void {
    this.forget();
    if (event.button !== 0) return;
    const start = pointOf(event);
    const { on } = hitAt(this.scene, start);
    const isTouch = event.pointerType === 'touch';
    const isPinch = isTouch && !event.isPrimary;
    const isLed = on === 'axis' || on === 'minimap';
    const way = isPinch ? 'pinch' : isLed ? 'drag' : 'click';
    this.press = { on, start, way };
    holdPointer(event.currentTarget as Element, event.pointerId);
    this.hand.hover(null);
    if (isTouch && way === 'click') this.resting = setTimeout(() => this.rest(start), LONG_TOUCH);
    this.lead(this.press, start);
  }

  private move(event: PointerEvent): void {
    const point = pointOf(event);
    const { press } = this;
    if (event.buttons === 0) return this.hand.hover(point);
    if (press) this.lead(press, point);
    if (press?.way !== 'click' || distance(press.start, point) <= STILL) return;
    clearTimeout(this.resting);
    const isUpright = Math.abs(point.y - press.start.y) > Math.abs(point.x - press.start.x);
    press.way = event.pointerType === 'touch' && isUpright ? 'scroll' : 'drag';
  }

  private up(event: PointerEvent): void {
    const way = this.press?.way;
    if (way === 'menu') return;
    this.forget();
    if (way === 'click') this.hand.tap(pointOf(event));
  }

  private lead({ on, way }: Press, { x }: Point): void {
    if (way !== 'drag') return;
    if (on === 'axis') this.hand.seek(this.scene.sheet.at(x));
    if (on === 'minimap') this.zoom.translateTo(this.surface, x, 0);
  }

  /** Called when the browser takes over the finger to scroll the page. */
  private lose(): void {
    clearTimeout(this.resting);
    if (this.press && this.press.way !== 'menu') this.press.way = 'scroll';
  }

  private forget(): void {
    clearTimeout(this.resting);
    this.press = null;
  }

  private rest(point: Point): void {
    if (this.press) this.press.way = 'menu';
    this.ask(point);
  }

  private ask(point: Point): void {
    this.hand.hover(null);
    this.hand.ask(point);
  }

  /**
   * True if the host page should get the event. Cancelling it in an iframe would block scrolling.
   */
  private isForPage(event: WheelEvent): boolean {
    return this.framed && !isSideways(event) && !event.ctrlKey && !event.metaKey;
  }
}

function isSideways({ shiftKey, deltaX, deltaY }: WheelEvent): boolean {
  return shiftKey || Math.abs(deltaX) > Math.abs(deltaY);
}

function unitOf({ deltaMode }: WheelEvent): number {
  return WHEEL_UNITS[deltaMode as 0 | 1 | 2] ?? 1;
}

/** Returns the zoom factor for a wheel event, as a power of two. */
function nearerBy(event: WheelEvent): number {
  // A trackpad pinch arrives as Ctrl+wheel in small steps. A real Ctrl+wheel has larger steps.
  const [strength, most] = event.ctrlKey ? [0.01, 24] : [0.0018, 240];
  const turned = Math.max(-most, Math.min(most, event.deltaY * unitOf(event)));
  return -turned * strength * Math.LOG2E;
}

function pointOf(event: MouseEvent): Point {
  const [x, y] = pointer(event);
  return { x, y };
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
