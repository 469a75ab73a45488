/**
 * The builds in one copy's cache. A file's key has its hash, so builds share unchanged files. A
 * build's index is written after its last file, so a partial download is never served. A worker
 * also serves the builds that later workers save, so this layout must stay compatible.
 */
import { nameCopy } from './messages.ts';

/** The cache key of each file, by path. */
export type BuildIndex = Readonly<Record<string, string>>;

export class SavedBuilds {
  readonly cacheName: string;
  private readonly indexFolder: string;
  private readonly latestKey: string;
  private readonly indexes = new Map<string, BuildIndex>();

  constructor(scope: string) {
    this.cacheName = nameCopy(scope);
    this.indexFolder = `${scope}?lightcone-build=`;
    this.latestKey = `${scope}?lightcone-latest`;
  }

  async add(build: string, index: BuildIndex): Promise<void> {
    const cache = await caches.open(this.cacheName);
    await cache.put(this.indexFolder + build, new Response(JSON.stringify(index)));
    await cache.put(this.latestKey, new Response(build));
  }

  /** Returns the build that was added last, or '' if there is none. */
  async findLatest(): Promise<string> {
    return (await (await this.matchKey(this.latestKey))?.text()) ?? '';
  }

  async match(build: string, path: string): Promise<Response | undefined> {
    const index = await this.readIndex(build);
    const key = index && Object.hasOwn(index, path) ? index[path] : undefined;
    return key === undefined ? undefined : this.matchKey(key);
  }

  /** For files whose names have a hash. Looks in the preferred build first. */
  async matchAny(preferred: string, path: string): Promise<Response | undefined> {
    const own = await this.match(preferred, path);
    if (own) return own;
    for (const build of this.listBuilds(await this.listKeys())) {
      const response = await this.match(build, path);
      if (response) return response;
    }
    return undefined;
  }

  async isComplete(build: string): Promise<boolean> {
    const keys = await this.listKeys();
    const index = keys.has(this.indexFolder + build) ? await this.readIndex(build) : undefined;
    return index !== undefined && Object.values(index).every((key) => keys.has(key));
  }

  /** Deletes the other builds and partial downloads. Without a build, it deletes the cache. */
  async prune(isKept: (build: string) => boolean): Promise<void> {
    const keys = await this.listKeys();
    const kept = this.listBuilds(keys).filter(isKept);
    if (kept.length === 0) return void (await caches.delete(this.cacheName));
    keys.delete(this.latestKey);
    for (const build of kept) {
      keys.delete(this.indexFolder + build);
      for (const key of Object.values((await this.readIndex(build)) ?? {})) keys.delete(key);
    }
    const cache = await caches.open(this.cacheName);
    await Promise.all([...keys].map((key) => cache.delete(key)));
  }

  private async readIndex(build: string): Promise<BuildIndex | undefined> {
    if (!this.indexes.has(build)) {
      const response = await this.matchKey(this.indexFolder + build);
      if (response) this.indexes.set(build, await response.json());
    }
    return this.indexes.get(build);
  }

  /** Unlike `caches.open`, this does not create the cache again after the user has removed it. */
  private matchKey(key: string): Promise<Response | undefined> {
    return caches.match(key, { cacheName: this.cacheName, ignoreVary: true });
  }

  private async listKeys(): Promise<Set<string>> {
    if (!(await caches.has(this.cacheName))) return new Set();
    const requests = await (await caches.open(this.cacheName)).keys();
    return new Set(requests.map(({ url }) => url));
  }

  private listBuilds(keys: ReadonlySet<string>): readonly string[] {
    const indexKeys = [...keys].filter((key) => key.startsWith(this.indexFolder));
    return indexKeys.map((key) => key.slice(this.indexFolder.length));
  }
}
