/** The lab's keyboard shortcuts, as a component that loads after the first diagram. */
import { useEffect } from 'react';
import { startKeys } from './keys.ts';

export function Shortcuts() {
  useEffect(() => startKeys(), []);
  return null;
}
