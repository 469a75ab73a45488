/**
 * The storage of a browser with several tabs, as Chromium has it. Each tab uses a cache. Its writes
 * reach the browser later, and the other caches later still, in the browser's order.
 */
import { vi } from 'vitest';
import { FakeStorage } from './fake-storage.ts';

interface Write {
  readonly key: string;
  /** Null removes the key. */
  readonly text: string | null;
}

export class FakeBrowser {
  readonly log: Write[] = [];
  /** The caches of closed tabs stay, because their writes are still on the way. */
  private readonly caches: StorageCache[] = [];
  private quota = Infinity;

  openCache(): StorageCache {
    const cache = new StorageCache(this.log);
    cache.quota = this.quota;
    cache.receive(Infinity);
    this.caches.push(cache);
    return cache;
  }

  setQuota(quota: number): void {
    this.quota = quota;
    for (const cache of this.caches) cache.quota = quota;
  }

  /** Lets up to `count` writes of one tab reach the browser. Any number chooses a tab. */
  accept(choice: number, count: number): void {
    const senders = this.caches.filter(({ unsent }) => unsent.length > 0);
    this.log.push(...(senders[choice % senders.length]?.unsent.splice(0, count) ?? []));
  }

  acceptAll(): void {
    for (const { unsent } of this.caches) this.log.push(...unsent.splice(0));
  }
}

export class StorageCache extends FakeStorage {
  readonly unsent: Write[] = [];
  private readonly log: readonly Write[];
  /** The writes that the browser has not confirmed. Each hides other tabs' writes to its key. */
  private readonly unconfirmed = new Set<Write>();
  private received = 0;

  constructor(log: readonly Write[]) {
    super();
    this.log = log;
  }

  override setItem(key: string, text: string): void {
    if (this.getItem(key) === text) return;
    super.setItem(key, text);
    this.send(key, text);
  }

  override removeItem(key: string): void {
    if (this.items.delete(key)) this.send(key, null);
  }

  receive(count: number): void {
    const writes = this.log.slice(this.received, this.received + count);
    this.received += writes.length;
    for (const write of writes) {
      const { key, text } = write;
      if (this.unconfirmed.delete(write)) continue;
      if ([...this.unconfirmed].some((own) => own.key === key)) continue;
      if (text === null) this.items.delete(key);
      else this.items.set(key, text);
    }
  }

  private send(key: string, text: string | null): void {
    const write = { key, text };
    this.unsent.push(write);
    this.unconfirmed.add(write);
  }
}

/** The globals of one tab. */
export class FakeWindow extends EventTarget {
  localStorage = new StorageCache([]);
  sessionStorage = new FakeStorage();

  /** Makes the page's code run in this tab. */
  enter(): void {
    vi.stubGlobal('localStorage', this.localStorage);
    vi.stubGlobal('sessionStorage', this.sessionStorage);
    vi.stubGlobal('addEventListener', this.addEventListener.bind(this));
    vi.stubGlobal('document', new EventTarget());
  }

  fire(type: string): void {
    this.enter();
    this.dispatchEvent(new Event(type));
  }
}
