/**
 * Scroll reset. Following a link scrolls to the top, which browsers do not do for hash navigation.
 * After Back, the browser restores the previous position.
 */
import type { MouseEvent } from 'react';
import { onReset } from '../../ui/page/state.ts';

/** True initially, because the user arrives from another route. */
let shouldReset = true;
onReset(() => (shouldReset = true));

export function goTo(hash: string): void {
  shouldReset = true;
  location.hash = hash;
}

export function noteLinkClick({ target }: MouseEvent): void {
  if (target instanceof Element && target.closest('a[href^="#/"]')) shouldReset = true;
}

export function resetScroll(): void {
  if (shouldReset) scrollTo(0, 0);
  shouldReset = false;
}
