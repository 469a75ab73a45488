/** Room for a figure on the page's first screen, below headings and notices of any height. */
import { useLayoutEffect, type RefObject } from 'react';

/** In CSS pixels. A figure with less room than this is scrolled to, and may fill the window. */
const MIN_ROOM = 360;

/** Sets `--figure-room` on the element. */
export function useFirstScreen(figure: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = figure.current;
    if (!element) return;
    const fit = (): void => {
      const room = Math.floor(innerHeight - element.getBoundingClientRect().top - scrollY);
      element.style.setProperty('--figure-room', room >= MIN_ROOM ? `${room}px` : null);
    };
    fit();
    // A change of size within the observer's callback would be reported as a loop.
    const observer = new ResizeObserver(() => requestAnimationFrame(fit));
    observer.observe(element.closest('main')?.parentElement ?? element);
    addEventListener('resize', fit);
    return () => {
      observer.disconnect();
      removeEventListener('resize', fit);
    };
  }, [figure]);
}
