/** Invisible Suspense fallback. The page is not idle while it is mounted. */
import { useLayoutEffect } from 'react';
import { trackPending } from './loads.ts';

export function PendingLoad() {
  useLayoutEffect(trackPending, []);
  return null;
}
