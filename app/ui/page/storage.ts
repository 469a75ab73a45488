/**
 * Values in `localStorage`, which all tabs of an origin share. Every update starts from a fresh
 * read, and every tab picks up the other tabs' writes. If storage is full or blocked, the value
 * stays in memory, and is merged with the stored value as soon as a write succeeds.
 */
import type { StoreApi } from 'zustand/vanilla';
import { createStore, onReset } from './state.ts';

export interface StorageFormat<T> {
  readonly key: string;
  /** True keeps the value in memory only. */
  readonly isTransient?: boolean;
  /** The value while nothing is stored. */
  empty(): T;
  /** Throws or returns `undefined` if this version cannot read the text. */
  parse(text: string): T | undefined;
  serialise(value: T): string;
  /** Combines two values that were both derived from `base`. By default `mine` wins. */
  merge?(base: T, mine: T, theirs: T): T;
}

export type StorageProblem = 'full' | 'blocked';

export interface StorageStatus {
  /** The reason why the value cannot be saved, or null. */
  readonly problem: StorageProblem | null;
  /** Stored text that this version cannot read. It is backed up before it is overwritten. */
  readonly unreadable: string | null;
}

/** A store that `useStore` accepts. Creating or reading one never writes. */
export class StoredValue<T> {
  readonly status = createStore<StorageStatus>(() => ({ problem: null, unreadable: null }));
  readonly getState: StoreApi<T>['getState'];
  readonly getInitialState: StoreApi<T>['getInitialState'];
  readonly subscribe: StoreApi<T>['subscribe'];
  private readonly format: StorageFormat<T>;
  private readonly store: StoreApi<T>;
  /** The stored text as this tab last saw it, and its value. */
  private text: string | null = null;
  private saved: T;
  /** The current value. It is not the same object as `saved` while there are unsaved changes. */
  private value: T;
  /** The text and value that this tab's last write replaced. */
  private replaced: { readonly text: string | null; readonly value: T } | null = null;

  constructor(format: StorageFormat<T>) {
    this.format = format;
    this.value = this.saved = format.empty();
    onReset(() => {
      this.text = this.replaced = null;
      this.value = this.saved = format.empty();
    });
    this.store = createStore<T>(() => this.value);
    this.getState = this.store.getState;
    this.getInitialState = this.store.getInitialState;
    this.subscribe = this.store.subscribe;
    this.sync();
    instances.set(format.key, this);
  }

  /** Applies a change to the freshly read value, and saves the result. */
  update(change: (value: T) => T): void {
    const isReadable = this.read();
    this.value = change(this.value);
    if (this.format.isTransient) this.saved = this.value;
    const problem = isReadable ? this.write() : 'blocked';
    if (problem !== this.status.getState().problem) this.status.setState({ problem });
    if (this.value !== this.saved) scheduleRetry();
    this.store.setState(this.value, true);
  }

  /** Reads other tabs' changes, and retries saving this tab's changes. */
  sync(): void {
    this.update((value) => value);
  }

  /** The value without this tab's unsaved changes. */
  getSaved(): T {
    return this.saved;
  }

  /**
   * Handles another tab's write. Browsers do not lock storage, so two tabs can both start from the
   * same text. The tab that wrote last then finds its own text still stored, and merges in the
   * value that it overwrote.
   */
  follow({ oldValue, newValue }: Pick<StorageEvent, 'oldValue' | 'newValue'>): void {
    const { replaced, text } = this;
    this.replaced = null;
    const theirs = newValue === null ? undefined : this.parse(newValue);
    const hasCollided = replaced?.text === oldValue && readText(this.format.key) === text;
    if (!replaced || !hasCollided || newValue === text || theirs === undefined) return this.sync();
    this.update((mine) => this.merge(replaced.value, mine, theirs));
  }

  /** Returns false if storage is blocked. */
  private read(): boolean {
    const text = readText(this.format.key);
    if (text === undefined) return false;
    if (text === this.text) return true;
    this.text = text;
    this.replaced = null;
    const theirs = text === null ? this.format.empty() : this.parse(text);
    if (theirs === undefined) {
      this.status.setState({ unreadable: text });
      return true;
    }
    if (this.value === this.saved) this.value = theirs;
    // If the user cleared the site's data to make room, skip the merge so that this tab loses
    // nothing.
    else if (text !== null) this.value = this.merge(this.saved, this.value, theirs);
    this.saved = theirs;
    return true;
  }

  private write(): StorageProblem | null {
    if (this.value === this.saved) return null;
    const { key, serialise } = this.format;
    const text = serialise(this.value);
    if (text === serialise(this.saved)) {
      this.value = this.saved;
      return null;
    }
    try {
      if (this.text !== null && this.text === this.status.getState().unreadable) {
        backUp(key, this.text);
      }
      localStorage.setItem(key, text);
    } catch (error) {
      return error instanceof Error && /quota/i.test(error.name) ? 'full' : 'blocked';
    }
    // Some privacy tools replace storage with a stub that discards writes.
    if (readText(key) === null) return 'blocked';
    this.replaced = { text: this.text, value: this.saved };
    this.text = text;
    this.saved = this.value;
    return null;
  }

  private parse(text: string): T | undefined {
    try {
      return this.format.parse(text);
    } catch {
      return undefined;
    }
  }

  private merge(base: T, mine: T, theirs: T): T {
    return this.format.merge ? this.format.merge(base, mine, theirs) : mine;
  }
}

/**
 * Keeps every stored value in sync with other tabs. It also syncs on focus and visibility changes,
 * because a frozen or cached page misses `storage` events.
 */
export function startStorage(): void {
  isStarted = true;
  addEventListener('storage', (event) => {
    instances.get(event.key ?? '')?.follow(event);
    // The other tab may have freed space, so retry all unsaved values.
    syncAll();
  });
  for (const type of ['pageshow', 'pagehide', 'focus']) addEventListener(type, syncAll);
  document.addEventListener('visibilitychange', syncAll);
}

const RETRY_MILLISECONDS = 2000;

const instances = new Map<string, Pick<StoredValue<unknown>, 'follow' | 'sync'>>();
let isStarted = false;
let retryTimer: ReturnType<typeof setTimeout> | undefined;

function syncAll(): void {
  for (const instance of instances.values()) instance.sync();
}

/** Retries on a timer, because no event announces that storage works again. */
function scheduleRetry(): void {
  if (!isStarted) return;
  clearTimeout(retryTimer);
  retryTimer = setTimeout(syncAll, RETRY_MILLISECONDS);
}

/** Returns `undefined` if storage is blocked: the getter may throw, or return null. */
function readText(key: string): string | null | undefined {
  try {
    return localStorage.getItem(key);
  } catch {
    return undefined;
  }
}

/** Copies a text to the first free key of the form `lightcone.answers.unreadable.1`. */
function backUp(key: string, text: string): void {
  for (let number = 1; ; number++) {
    const backupKey = `${key}.unreadable.${number}`;
    const existing = localStorage.getItem(backupKey);
    if (existing === null || existing === text) return localStorage.setItem(backupKey, text);
  }
}
