import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SavedBuilds } from './saved-builds.ts';

const SCOPE = 'https://host.test/a/';
let stored: Map<string, Map<string, Response>>;

beforeEach(() => {
  stored = new Map();
  vi.stubGlobal('caches', {
    has: async (name) => stored.has(name),
    delete: async (name) => stored.delete(name),
    match: async (key, { cacheName }) => stored.get(cacheName)?.get(key)?.clone(),
    async open(name) {
      const entries = stored.get(name) ?? new Map();
      stored.set(name, entries);
      return {
        put: async (key, response) => void entries.set(key, response),
        delete: async (key) => entries.delete(key),
        keys: async () => [...entries.keys()].map((url) => ({ url })),
      };
    },
  });
});
afterEach(() => void vi.unstubAllGlobals());

/** Each file's content is its key. */
async function save(saved: SavedBuilds, build: string | null, index: Record<string, string>) {
  const cache = await caches.open(saved.cacheName);
  for (const key of Object.values(index)) await cache.put(key, new Response(key));
  if (build !== null) await saved.add(build, index);
}

async function saveTwo(): Promise<SavedBuilds> {
  const saved = new SavedBuilds(SCOPE);
  await save(saved, 'old', { page: 'old page', font: 'font', chunk: 'old chunk' });
  await save(saved, 'new', { page: 'new page', font: 'font' });
  return saved;
}

const read = async (found: Promise<Response | undefined>) => (await found)?.text();

test('each build has its own files, and the latest survives a restart of the worker', async () => {
  await saveTwo();
  const saved = new SavedBuilds(SCOPE);
  expect(await saved.findLatest()).toBe('new');
  expect(await read(saved.matchAny('old', 'page'))).toBe('old page');
  expect(await read(saved.matchAny('new', 'page'))).toBe('new page');
  expect(await read(saved.match('new', 'chunk'))).toBe(undefined);
  expect(await read(saved.matchAny('new', 'chunk'))).toBe('old chunk');
});

test('pruning deletes unused builds and partial downloads, but no shared file', async () => {
  const saved = await saveTwo();
  await save(saved, null, { page: 'partial page' });
  await saved.prune((build) => build === 'new');
  const files = [...stored.get(saved.cacheName).keys()].filter((key) => !key.startsWith(SCOPE));
  expect(files).toEqual(['font', 'new page']);
  expect([await saved.isComplete('old'), await saved.isComplete('new')]).toEqual([false, true]);
  expect(await saved.findLatest()).toBe('new');
});

test('a build that has lost a file is incomplete', async () => {
  const saved = await saveTwo();
  stored.get(saved.cacheName).delete('font');
  expect(await saved.isComplete('new')).toBe(false);
});

test('a failed first download leaves no cache, and touches no other copy', async () => {
  const other = await saveTwo();
  const saved = new SavedBuilds(`${SCOPE}nested/`);
  await save(saved, null, { page: 'partial page' });
  await saved.prune(() => true);
  expect(await saved.findLatest()).toBe('');
  expect(await saved.matchAny('new', 'page')).toBe(undefined);
  expect([...stored.keys()]).toEqual([other.cacheName]);
  expect(await other.isComplete('old')).toBe(true);
});
