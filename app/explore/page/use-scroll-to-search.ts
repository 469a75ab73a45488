/** Scrolling to the model checker, for a link or a history entry that names a search. */
import { useEffect } from 'react';
import type { OpenRun } from '../../run/open-run.ts';
import { current } from '../../session/current.ts';

const USER_INPUT = ['wheel', 'keydown', 'pointerdown', 'focusin'] as const;

/**
 * The sections above grow as their results arrive, so this keeps the section in view until the user
 * does something.
 */
export function useScrollToSearch(run: OpenRun): void {
  useEffect(() => {
    const fields = current.getState().exploreFields;
    const name = 'liveness.run' in fields ? 'Livelocks' : 'check.run' in fields && 'All states';
    const section = name && document.querySelector(`section[aria-label="${name}"]`);
    if (!section || !section.parentElement) return;
    const observer = new ResizeObserver(() => section.scrollIntoView());
    observer.observe(section.parentElement);
    const listening = new AbortController();
    const end = (): void => {
      observer.disconnect();
      listening.abort();
    };
    for (const type of USER_INPUT) {
      addEventListener(type, end, { signal: listening.signal, passive: true });
    }
    return end;
  }, [run]);
}
