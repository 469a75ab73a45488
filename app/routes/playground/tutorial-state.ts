/** Whether the tutorial is beside the editor, and its step. Both survive a reload. */
import { flushSync } from 'react-dom';
import { createStore } from '../../ui/page/state.ts';
import { createTabValue } from '../../ui/page/tab-storage.ts';

export interface TutorialState {
  readonly isOpen: boolean;
  /** The step that was loaded last, from 1, or 0. */
  readonly step: number;
}

/** The step of an open tutorial. */
const stored = createTabValue('lightcone.tutorial');

export const tutorial = createStore<TutorialState>(() => {
  const step = stored.get();
  return { isOpen: step !== null, step: Number(step) || 0 };
});

export function changeTutorial(change: Partial<TutorialState>): void {
  tutorial.setState(change);
  const { isOpen, step } = tutorial.getState();
  stored.set(isOpen ? String(step) : null);
}

/** The button that was pressed disappears, so the focus moves to what replaces it. */
export function toggleTutorial(isOpen: boolean): void {
  flushSync(() => changeTutorial({ isOpen }));
  document.getElementById(isOpen ? 'tutorial' : 'open-tutorial')?.focus();
}
