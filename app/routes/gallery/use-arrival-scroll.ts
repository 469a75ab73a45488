/**
 * Gallery scroll position. The browser cannot restore it, because the gallery is not yet rendered
 * when the user comes back from a lesson.
 */
import { useLayoutEffect, type MouseEvent, type RefObject } from 'react';
import { current } from '../../session/current.ts';
import {
  galleryFilter,
  isFiltering,
  isGallery,
  writeGallery,
} from '../../session/gallery-filter.ts';
import { onReset } from '../../ui/page/state.ts';

/** The gallery's URL and scroll position when the user last opened a card. */
let departure: { readonly hash: string; readonly top: number } | null = null;
onReset(() => (departure = null));

export function rememberScroll({ target }: MouseEvent): void {
  if (!(target instanceof Element) || !target.closest('[data-card]')) return;
  departure = { hash: writeGallery(galleryFilter.getState()), top: scrollY };
}

/** Returns to the card that the user opened, or shows the lessons that a link's filter selects. */
export function useArrivalScroll(catalogue: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const arrive = (): void => {
      const filter = galleryFilter.getState();
      // Errors and notices are at the top of the page.
      if (!isGallery(location.hash) || current.getState().notices.length > 0) return;
      if (departure?.hash === writeGallery(filter)) scrollTo(0, departure.top);
      else if (isFiltering(filter)) catalogue.current?.scrollIntoView();
      departure = null;
    };
    arrive();
    addEventListener('hashchange', arrive);
    return () => {
      removeEventListener('hashchange', arrive);
      scrollTo(0, 0);
    };
  }, [catalogue]);
}
