/**
 * State that outlives components. All of it is registered here, so that a browser test can return
 * the page to its initial state without loading it again (`e2e/support/shared-page.ts`).
 */
import { createStore as createPlainStore, type StoreApi } from 'zustand/vanilla';

const resets: (() => void)[] = [];

export function createStore<T>(getInitial: () => T): StoreApi<T> {
  const store = createPlainStore(getInitial);
  onReset(() => store.setState(getInitial(), true));
  return store;
}

/** Registers the reset of state that is not in a store. */
export function onReset(reset: () => void): void {
  resets.push(reset);
}

/** Resets the modules in the order in which they loaded, so each comes after its imports. */
export function resetState(): void {
  for (const reset of resets) reset();
}
