/**
 * Values in `localStorage`, which all tabs of an origin share. Every update starts from a fresh
 * read, and every tab picks up the other tabs' writes. A write never overwrites another tab's
 * (`version-keys.ts`): whoever reads both merges them. If storage is full or blocked, the value
 * stays in memory, and is merged with the stored value as soon as a write succeeds.
 */
import type { StoreApi } from 'zustand/vanilla';
import { createStore, onReset } from './state.ts';
import {
  isBeingReplaced,
  isSameKeys,
  readKeys,
  readVersions,
  writeVersion,
  type StoredKeys,
} from './version-keys.ts';
import { createVersion, mergeVersions, type Version } from './versions.ts';

export interface StorageFormat<T> {
  readonly key: string;
  /** True keeps the value in memory only. */
  readonly isTransient?: boolean;
  /** The value while nothing is stored. */
  empty(): T;
  /** Throws or returns `undefined` if this version cannot read the text. */
  parse(text: string): T | undefined;
  serialise(value: T): string;
  /**
   * Combines two values that were both derived from `base`, which is `empty()` if it is not known.
   * Anything that a user types needs this. Without it, the value is a setting: the last write wins.
   */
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
  /** The storage as this tab last saw it, the merge of its versions, and that version's value. */
  private keys = NO_KEYS;
  private version: Version | null = null;
  private saved: T;
  /** The current value. It is not the same object as `saved` while there are unsaved changes. */
  private value: T;
  /** The stored texts that the next write must back up. */
  private unreadable: readonly string[] = [];

  constructor(format: StorageFormat<T>) {
    this.format = format;
    this.value = this.saved = format.empty();
    onReset(() => {
      this.keys = NO_KEYS;
      this.version = null;
      this.unreadable = [];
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

  /** Returns false if storage is blocked. */
  private read(): boolean {
    const found = this.findChanges();
    if (found === 'blocked') return false;
    if (found === 'none') return true;
    const values = new Map(found.versions.map(({ text }) => [text, this.parse(text)]));
    const readable = found.versions.filter(({ text }) => values.get(text) !== undefined);
    this.keys = found.keys;
    this.unreadable = [...values.keys()].filter((text) => values.get(text) === undefined);
    const [unreadable] = this.unreadable;
    if (unreadable !== undefined) this.status.setState({ unreadable });
    if (unreadable !== undefined && readable.length === 0) return true;

    const previous = this.version;
    this.version = mergeVersions(readable, (base, later, earlier) => {
      const merged = this.merge(this.toValue(base), this.toValue(later), this.toValue(earlier));
      return this.format.serialise(merged);
    });
    const text = this.version?.text ?? null;
    if (text === (previous?.text ?? null)) return true;
    const theirs = (text !== null && values.get(text)) || this.toValue(text);
    if (this.value === this.saved) this.value = theirs;
    // If the user cleared the site's data to make room, skip the merge so that this tab loses
    // nothing.
    else if (text !== null) this.value = this.merge(this.saved, this.value, theirs);
    this.saved = theirs;
    return true;
  }

  private findChanges(): { keys: StoredKeys; versions: readonly Version[] } | 'none' | 'blocked' {
    try {
      const keys = readKeys(this.format.key);
      if (isSameKeys(keys, this.keys) || isBeingReplaced(keys)) return 'none';
      return { keys, versions: readVersions(keys) };
    } catch {
      // The getter of `localStorage` may throw, or return null.
      return 'blocked';
    }
  }

  private write(): StorageProblem | null {
    if (this.value === this.saved) return null;
    const { key, serialise, merge } = this.format;
    const text = serialise(this.value);
    if (text === serialise(this.saved)) {
      this.value = this.saved;
      return null;
    }
    const [salt = 0] = crypto.getRandomValues(new Uint32Array(1));
    const version = createVersion(text, this.version, salt);
    try {
      for (const unreadable of this.unreadable) backUp(key, unreadable);
      const keys = merge ? writeVersion(key, version, this.keys) : writeSetting(key, text);
      // Some privacy tools replace storage with a stub that discards writes.
      if (localStorage.getItem(keys.versionKeys[0] ?? key) === null) return 'blocked';
      this.keys = keys;
    } catch (error) {
      return error instanceof Error && /quota/i.test(error.name) ? 'full' : 'blocked';
    }
    this.version = version;
    this.unreadable = [];
    this.saved = this.value;
    return null;
  }

  private toValue(text: string | null): T {
    const value = text === null ? undefined : this.parse(text);
    return value === undefined ? this.format.empty() : value;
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
  for (const type of ['storage', 'pageshow', 'pagehide', 'focus']) addEventListener(type, syncAll);
  document.addEventListener('visibilitychange', syncAll);
  const leave = (): void => leaveCallbacks.forEach((callback) => callback());
  addEventListener('pagehide', leave);
  document.addEventListener('visibilitychange', () => document.hidden && leave());
}

/** Calls back whenever the page may be about to unload. For data too large to store at each key. */
export function onLeave(callback: () => void): void {
  leaveCallbacks.push(callback);
}

const RETRY_MILLISECONDS = 2000;
const NO_KEYS: StoredKeys = { plainText: null, versionKeys: [] };

const instances = new Map<string, Pick<StoredValue<unknown>, 'sync'>>();
const leaveCallbacks: (() => void)[] = [];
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

function writeSetting(key: string, text: string): StoredKeys {
  localStorage.setItem(key, text);
  return { plainText: text, versionKeys: [] };
}

/** Copies a text to the first free key of the form `lightcone.answers.unreadable.1`. */
function backUp(key: string, text: string): void {
  for (let number = 1; ; number++) {
    const backupKey = `${key}.unreadable.${number}`;
    const existing = localStorage.getItem(backupKey);
    if (existing === null || existing === text) return localStorage.setItem(backupKey, text);
  }
}
