/**
 * Errors outside any section. They are shown in a banner above the run, and the page keeps working.
 */
import { createStore } from 'zustand/vanilla';

export interface Broken {
  readonly error: Error | null;
}

export const broken = createStore<Broken>(() => ({ error: null }));

export function breakDown(thrown: unknown): void {
  broken.setState({ error: thrown instanceof Error ? thrown : new Error(String(thrown)) });
}

export function dismissBroken(): void {
  broken.setState({ error: null });
}
