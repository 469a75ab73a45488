/**
 * Focus restoration for dialogs that a shortcut opens, which have no trigger button to return to.
 */
import { useEffect, useState } from 'react';

/**
 * Remembers which element had the focus on opening, and focuses it again on closing. If another
 * element has taken the focus, it keeps it, because a popover closes when it loses the focus.
 * @param fallback selects the element to focus if none had the focus, or if that one is gone
 */
export function useRestoreFocus(fallback?: string): void {
  const [before] = useState(() => document.activeElement);
  // A control that was clicked gets no focus ring, and so no tooltip.
  const [hadRing] = useState(() => before?.matches(':focus-visible') ?? false);
  useEffect(() => () => focusOn(before, hadRing, fallback), [before, hadRing, fallback]);
}

function focusOn(before: Element | null, hadRing: boolean, fallback: string | undefined): void {
  if (document.activeElement !== document.body) return;
  // The browser would scroll in vain towards a control in a sticky bar.
  if (before instanceof HTMLElement && before.isConnected)
    before.focus({ preventScroll: true, ...(!hadRing && { focusVisible: false }) });
  if (fallback === undefined || document.activeElement !== document.body) return;
  document.querySelector<HTMLElement>(fallback)?.focus({ preventScroll: true });
}
