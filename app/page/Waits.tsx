/** Invisible Suspense fallback. The page is not idle while it is mounted. */
import { useLayoutEffect } from 'react';
import { wait } from './loads.ts';

export function Waits() {
  useLayoutEffect(wait, []);
  return null;
}
