/**
 * Focus restoration for dialogs that a shortcut opens, which have no trigger button to return to.
 */
import { useEffect, useState } from 'react';

/**
 * Remembers which element had the focus on opening, and focuses it again on closing. If another
 * element has taken the focus, it keeps it, because a popover closes when it loses the focus.
 */
export function useRestoreFocus(): void {
  const [before] = useState(() => document.activeElement);
  useEffect(() => () => focusOn(before), [before]);
}

function focusOn(before: Element | null): void {
  if (document.activeElement !== document.body) return;
  if (before instanceof HTMLElement && before.isConnected) before.focus();
}
