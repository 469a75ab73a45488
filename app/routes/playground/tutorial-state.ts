/** Whether the tutorial is beside the editor. The choice lasts as long as the browser tab. */
import { flushSync } from 'react-dom';
import { createStore } from '../../ui/page/state.ts';
import { createTabFlag } from '../../ui/page/tab-flag.ts';

export interface TutorialState {
  readonly isOpen: boolean;
  /** The step that was loaded last, from 1, or 0. */
  readonly step: number;
}

const flag = createTabFlag('lightcone.tutorial');

export const tutorial = createStore<TutorialState>(() => ({ isOpen: flag.isSet(), step: 0 }));

export function showTutorial(isOpen: boolean): void {
  flag.set(isOpen);
  tutorial.setState({ isOpen });
}

/** The button that was pressed disappears, so the focus moves to what replaces it. */
export function toggleTutorial(isOpen: boolean): void {
  flushSync(() => showTutorial(isOpen));
  document.getElementById(isOpen ? 'tutorial' : 'open-tutorial')?.focus();
}
