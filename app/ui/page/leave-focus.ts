/** Focus handling for buttons whose keys the page also uses. */
import type { MouseEvent } from 'react';

/**
 * Stops a click from taking the focus, so that arrow keys still step through the run. Tab still
 * focuses the button.
 */
export function leaveFocus(event: MouseEvent): void {
  event.preventDefault();
}

/** A clicked button gives the focus to the page, so that Space does not repeat the click. */
export function releaseFocus(event: MouseEvent): void {
  if (!(event.target instanceof Element) || !event.target.closest('button')) return;
  leaveFocus(event);
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}
