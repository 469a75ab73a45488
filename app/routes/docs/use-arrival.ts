/**
 * Scroll position and focus on arriving at a page of the manual. A new history entry starts at its
 * section or at the top. An entry that the user returns to keeps its position, which the browser
 * cannot restore, because the page is not rendered yet at that moment.
 */
import { useLayoutEffect } from 'react';
import { toElementId } from './Markdown.tsx';
import type { ManualRoute } from './route.ts';

/** @param route null while the page is loading */
export function useArrival(route: ManualRoute | null): void {
  useLayoutEffect(() => {
    if (!route) return;
    const saved: unknown = history.state?.manualScroll;
    if (typeof saved === 'number') scrollTo(0, saved);
    else showSection(route.section);
  }, [route]);
}

export function showSection(section: string | null): void {
  const heading = section === null ? null : document.getElementById(toElementId(section));
  if (heading) heading.scrollIntoView();
  else scrollTo(0, 0);
  (heading ?? document.querySelector<HTMLElement>('article h1'))?.focus({ preventScroll: true });
}
