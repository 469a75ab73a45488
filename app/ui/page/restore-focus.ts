/**
 * Focus restoration for dialogs that a shortcut opens, which have no trigger button to return to.
 */
import { useEffect, useState } from 'react';

/** Remembers which element had the focus on opening, and focuses it again on closing. */
export function useRestoreFocus(): void {
  const [before] = useState(() => document.activeElement);
  useEffect(() => () => focusOn(before), [before]);
}

function focusOn(before: Element | null): void {
  if (before instanceof HTMLElement && before.isConnected) before.focus();
}
