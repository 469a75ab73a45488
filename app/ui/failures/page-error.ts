/**
 * Errors outside any section. They are shown in a banner above the run, and the page keeps working.
 */
import { createStore } from '../page/state.ts';

export interface PageErrorState {
  readonly error: Error | null;
}

export const pageError = createStore<PageErrorState>(() => ({ error: null }));

export function reportPageError(thrown: unknown): void {
  pageError.setState({ error: thrown instanceof Error ? thrown : new Error(String(thrown)) });
}

export function dismissPageError(): void {
  pageError.setState({ error: null });
}

/** True if the page shows the results of a user's protocol, which may cause an error. */
export function showsUserCode(): boolean {
  return /^#[^?]*playground\/protocol/.test(location.hash);
}

export const USER_CODE_HINT = 'The protocol’s code may be the cause.';
