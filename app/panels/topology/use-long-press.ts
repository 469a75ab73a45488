/** Gestures that open the edit menu: a right click, the menu key or a long press. */
import { useRef, type MouseEvent, type PointerEvent, type TouchEvent } from 'react';
import type { ClientPoint } from '../../timeline/props.ts';

/** In milliseconds and CSS pixels. */
const LONG = 450;
const STILL = 6;

interface Press extends ClientPoint {
  readonly timer: number;
}

export function useLongPress(ask: (at: ClientPoint) => void) {
  const press = useRef<Press | null>(null);
  const asked = useRef(false);
  const end = () => {
    if (press.current) clearTimeout(press.current.timer);
    press.current = null;
  };
  return {
    onContextMenu: (event: MouseEvent<HTMLElement>) => {
      event.preventDefault();
      event.stopPropagation();
      end();
      ask(placeOf(event));
    },
    onPointerDown: (event: PointerEvent<HTMLElement>) => {
      end();
      asked.current = false;
      if (event.pointerType !== 'touch') return;
      const at = { x: event.clientX, y: event.clientY };
      const grown = () => {
        asked.current = true;
        ask(at);
      };
      press.current = { ...at, timer: window.setTimeout(grown, LONG) };
    },
    onPointerMoveCapture: ({ clientX, clientY }: PointerEvent<HTMLElement>) => {
      const held = press.current;
      if (held && Math.hypot(clientX - held.x, clientY - held.y) > STILL) end();
    },
    onPointerUpCapture: end,
    onPointerCancel: end,
    // The emulated mouse events after a touch would take the focus from the menu.
    onTouchEnd: (event: TouchEvent<HTMLElement>) => {
      if (asked.current) event.preventDefault();
    },
  };
}

/** The menu key has no coordinates, so the centre of the focused element is used. */
function placeOf({ clientX, clientY, currentTarget }: MouseEvent<HTMLElement>): ClientPoint {
  if (clientX !== 0 || clientY !== 0) return { x: clientX, y: clientY };
  const { left, top, width, height } = currentTarget.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}
