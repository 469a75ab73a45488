/** An in-memory `localStorage` for unit tests. Direct writes to it act as another tab. */
import { vi } from 'vitest';

export class FakeStorage {
  readonly items = new Map<string, string>();
  isFull = false;

  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }

  setItem(key: string, text: string): void {
    if (this.isFull) throw new DOMException('No room.', 'QuotaExceededError');
    this.items.set(key, text);
  }
}

/** Installs an empty storage, and discards what earlier tests left in the given values. */
export function installStorage(...values: readonly { sync(): void }[]): FakeStorage {
  const storage = new FakeStorage();
  vi.stubGlobal('localStorage', storage);
  for (const value of values) value.sync();
  storage.items.clear();
  for (const value of values) value.sync();
  return storage;
}
