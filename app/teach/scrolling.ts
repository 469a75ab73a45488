/**
 * Scroll reset. Following a link scrolls to the top, which browsers do not do for hash navigation.
 * After Back, the browser restores the previous position.
 */
import type { MouseEvent } from 'react';

/** True initially, because the user arrives from another route. */
let isNew = true;

export function goTo(hash: string): void {
  isNew = true;
  location.hash = hash;
}

export function hearLink({ target }: MouseEvent): void {
  if (target instanceof Element && target.closest('a[href^="#/"]')) isNew = true;
}

export function beginAtTop(): void {
  if (isNew) scrollTo(0, 0);
  isNew = false;
}
