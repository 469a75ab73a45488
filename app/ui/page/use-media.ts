/** Layout breakpoints. The style sheets use the same values. */
import { useSyncExternalStore } from 'react';
import { PHONE_QUERY } from './phone.ts';

/** Wide enough for long labels beside the playback controls. */
export const ROOMY = matchMedia('(width >= 1200px)');
/** Too narrow for side panels. */
export const NARROW = matchMedia('(width < 1080px)');
/** Too narrow for text buttons beside the playback controls. */
export const CRAMPED = matchMedia('(width < 768px)');
export const PHONE = matchMedia(PHONE_QUERY);

export function useMedia(query: MediaQueryList): boolean {
  return useSyncExternalStore(
    (changed) => {
      query.addEventListener('change', changed);
      return () => query.removeEventListener('change', changed);
    },
    () => query.matches,
  );
}
