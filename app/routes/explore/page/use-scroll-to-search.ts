/** Scrolling to the latest search that a link or a history entry names. */
import { useEffect } from 'react';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { current } from '../../../session/current.ts';

/** The fields that start a search or name a step, each with the accessible name of its section. */
const SECTIONS = new Map([
  ['shortest.step', 'The shortest run'],
  ['check.run', 'All states'],
  ['liveness.run', 'Livelocks'],
]);

const USER_INPUT = ['wheel', 'keydown', 'pointerdown', 'focusin'] as const;

/**
 * The sections above grow as their results arrive, so this keeps the section in view until the user
 * does something.
 */
export function useScrollToSearch(run: OpenRun): void {
  useEffect(() => {
    // A change moves a section's fields to the end of the link.
    const fields = Object.keys(current.getState().exploreFields);
    const name = fields.map((field) => SECTIONS.get(field)).findLast(Boolean);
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
