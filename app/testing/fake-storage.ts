/** An in-memory `localStorage` for unit tests. Direct writes to it act as another tab. */
import { vi } from 'vitest';

export class FakeStorage {
  readonly items = new Map<string, string>();
  /** The number of characters that keys and texts may have. */
  quota = Infinity;

  get length(): number {
    return this.items.size;
  }

  get size(): number {
    return [...this.items].reduce((sum, [key, text]) => sum + key.length + text.length, 0);
  }

  /** Leaves no room, even for a text that replaces a longer one. */
  set isFull(isFull: boolean) {
    this.quota = isFull ? 0 : Infinity;
  }

  key(index: number): string | null {
    return [...this.items.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }

  setItem(key: string, text: string): void {
    const growth = text.length - (this.items.get(key)?.length ?? -key.length);
    if (this.size + growth > this.quota) throw new DOMException('No room.', 'QuotaExceededError');
    this.items.set(key, text);
  }

  removeItem(key: string): void {
    this.items.delete(key);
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
