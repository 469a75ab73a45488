/** Gestures that open the edit menu: a right click, the menu key or a long press. */
import { useRef, type MouseEvent, type PointerEvent, type TouchEvent } from 'react';
import type { ClientPoint } from '../../timeline/props.ts';

/** Duration of a long press in milliseconds, and the movement that it allows in CSS pixels. */
const LONG_PRESS_MS = 450;
const MAX_MOVEMENT = 6;

interface Press extends ClientPoint {
  readonly timer: number;
}

export function useLongPress(open: (at: ClientPoint) => void) {
  const press = useRef<Press | null>(null);
  const opened = useRef(false);
  const end = () => {
    if (press.current) clearTimeout(press.current.timer);
    press.current = null;
  };
  return {
    onContextMenu: (event: MouseEvent<HTMLElement>) => {
      event.preventDefault();
      event.stopPropagation();
      end();
      open(getPoint(event));
    },
    onPointerDown: (event: PointerEvent<HTMLElement>) => {
      end();
      opened.current = false;
      if (event.pointerType !== 'touch') return;
      const at = { x: event.clientX, y: event.clientY };
      const fire = () => {
        opened.current = true;
        open(at);
      };
      press.current = { ...at, timer: window.setTimeout(fire, LONG_PRESS_MS) };
    },
    onPointerMoveCapture: ({ clientX, clientY }: PointerEvent<HTMLElement>) => {
      const held = press.current;
      if (held && Math.hypot(clientX - held.x, clientY - held.y) > MAX_MOVEMENT) end();
    },
    onPointerUpCapture: end,
    onPointerCancel: end,
    // The emulated mouse events after a touch would take the focus from the menu.
    onTouchEnd: (event: TouchEvent<HTMLElement>) => {
      if (opened.current) event.preventDefault();
    },
  };
}

/** A key has no coordinates, so the centre of the focused element is used. */
export function getPoint({
  clientX,
  clientY,
  currentTarget,
}: MouseEvent<HTMLElement>): ClientPoint {
  if (clientX !== 0 || clientY !== 0) return { x: clientX, y: clientY };
  const { left, top, width, height } = currentTarget.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}
