/**
 * Download of a build. Workbox fetches each file that the cache lacks, past the HTTP cache and with
 * its hash as the request's integrity. A file of another build, or an error page, is thus refused.
 */
import { PrecacheController } from 'workbox-precaching/PrecacheController.js';
import type { DownloadFailure, DownloadNews } from './messages.ts';
import type { BuildIndex, SavedBuilds } from './saved-builds.ts';

/** As `cli/site/seal-build.ts` writes it. */
export interface Build {
  readonly id: string;
  readonly files: readonly (readonly [path: string, sha256: string, bytes: number])[];
}

export interface ExtendableEvent extends Event {
  waitUntil(work: Promise<unknown>): void;
}

/** One controller fetches one file at a time, which is slow for hundreds of files. */
const LANES = 6;
/** Milliseconds in which at least one file must arrive. */
const PATIENCE = 180_000;

/** Rejects unless the whole build is saved. */
export async function download(
  { id, files }: Build,
  saved: SavedBuilds,
  event: ExtendableEvent,
  report: (news: DownloadNews) => void,
): Promise<void> {
  const stop = new AbortController();
  const total = files.reduce((sum, [, , bytes]) => sum + bytes, 0);
  const waiting = [...files];
  const index: Record<string, BuildIndex[string]> = {};
  let failure: DownloadFailure | undefined;
  let done = 0;
  let watchdog = setTimeout(() => stop.abort(), PATIENCE);
  const runLane = async (): Promise<void> => {
    for (let file = waiting.shift(); file && !failure; file = waiting.shift()) {
      const [path, sha256, bytes] = file;
      const url = path.split('/').map(encodeURIComponent).join('/');
      const controller = createController(saved.cacheName, stop.signal);
      controller.addToCacheList([{ url, revision: sha256, integrity: `sha256-${sha256}` }]);
      try {
        await controller.install(event);
      } catch (error) {
        const cause = await diagnose(error, url, stop.signal);
        failure ??= cause;
        return stop.abort();
      }
      index[path] = controller.getCacheKeyForURL(url) ?? '';
      clearTimeout(watchdog);
      watchdog = setTimeout(() => stop.abort(), PATIENCE);
      report({ progress: (done += bytes) / total });
    }
  };
  await Promise.all(Array.from({ length: LANES }, runLane));
  clearTimeout(watchdog);
  if (!failure) await saved.add(id, index).catch(() => (failure = 'quota'));
  if (!failure) return;
  report({ failure });
  await saved.prune(() => true);
  throw new Error(`The offline copy was not saved (${failure}).`);
}

function createController(cacheName: string, signal: AbortSignal): PrecacheController {
  return new PrecacheController({
    cacheName,
    plugins: [{ requestWillFetch: async ({ request }) => new Request(request, { signal }) }],
  });
}

/** A wrong hash and a lost connection give the same error, so this asks the server again. */
async function diagnose(
  error: unknown,
  url: string,
  signal: AbortSignal,
): Promise<DownloadFailure> {
  if (error instanceof Error && /quota/i.test(error.name)) return 'quota';
  try {
    const response = await fetch(url, { cache: 'no-store', signal });
    await response.arrayBuffer();
    return response.status < 500 ? 'changed' : 'network';
  } catch {
    return 'network';
  }
}
