/** Focus handling for radio buttons, which respond to both clicks and arrow keys. */
import type { MouseEvent } from 'react';

/**
 * Stops a click from taking the focus, so that arrow keys still step through the run. Tab still
 * focuses the button.
 */
export function leaveFocus(event: MouseEvent): void {
  event.preventDefault();
}
