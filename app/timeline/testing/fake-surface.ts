/**
 * A fake element for gesture tests without a browser. It dispatches events in the order that
 * browsers do, and reports whether each was cancelled.
 */
import type { Point } from '../../model/canvas/geometry.ts';

/** `held` means that the event's default action was prevented. */
export type DispatchResult = 'held' | 'left to the page';

const PAGE = { documentElement: { onselectstart: null } };

export class FakeSurface {
  private readonly window = Object.assign(new EventTarget(), { document: PAGE });
  /** The members of an element that the gestures and D3 use. */
  readonly element = Object.assign(new EventTarget(), {
    style: { setProperty: () => {} },
    getBoundingClientRect: () => ({ left: 0, top: 0 }),
    clientLeft: 0,
    clientTop: 0,
    setPointerCapture: () => {},
  }) as unknown as HTMLElement;
  private down: readonly Finger[] = [];

  send(
    type: string,
    { x, y }: Point,
    more: object = {},
    to: EventTarget = this.element,
  ): DispatchResult {
    const event = new Event(type, { cancelable: true });
    const where = { clientX: x, clientY: y, button: 0, buttons: 1, view: this.window };
    Object.assign(event, where, more);
    // Node clears `currentTarget` after the first listener.
    Object.defineProperty(event, 'currentTarget', { value: to });
    return to.dispatchEvent(event) ? 'left to the page' : 'held';
  }

  mouse(action: 'down' | 'move' | 'up' | 'hover', point: Point): void {
    const type = action === 'hover' ? 'move' : action;
    this.send(`pointer${type}`, point, { buttons: action === 'hover' ? 0 : 1 });
    this.send(`mouse${type}`, point, {}, action === 'down' ? this.element : this.window);
  }

  /** @param all the fingers on the screen afterwards, in the order that they touched it */
  fingers(action: 'down' | 'move' | 'up', all: readonly Point[]): DispatchResult {
    const before = this.down;
    const now = all.map(({ x, y }, identifier) => ({ identifier, clientX: x, clientY: y }));
    const changed =
      action === 'up' ? before.slice(all.length) : now.slice(action === 'down' ? -1 : 0);
    this.down = now;
    for (const { identifier, clientX: x, clientY: y } of changed) {
      const finger = { pointerType: 'touch', pointerId: identifier, isPrimary: identifier === 0 };
      this.send(`pointer${action}`, { x, y }, finger);
    }
    const type = { down: 'start', move: 'move', up: 'end' }[action];
    return this.send(`touch${type}`, { x: 0, y: 0 }, { touches: now, changedTouches: changed });
  }

  wheel(point: Point, overrides: Partial<WheelEvent>): DispatchResult {
    const defaults = { deltaX: 0, deltaY: 0, deltaMode: 0, shiftKey: false, ctrlKey: false };
    return this.send('wheel', point, { ...defaults, buttons: 0, ...overrides });
  }

  /** Sends Safari's trackpad pinch event. */
  safari(action: 'start' | 'change', point: Point, scale: number): void {
    this.send(`gesture${action}`, point, { scale });
  }
}

interface Finger {
  readonly identifier: number;
  readonly clientX: number;
  readonly clientY: number;
}
