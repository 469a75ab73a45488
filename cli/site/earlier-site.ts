/**
 * The earlier site in a folder. A hidden file lists what `site` wrote, with hashes, so that the
 * next run replaces exactly those files, and only if they are unchanged.
 */
import { existsSync, lstatSync, readdirSync, readFileSync, statSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { hashFile, listFiles, splitWorker, WORKER_FILE, type SiteFiles } from './seal-build.ts';

export const LIST = '.lightcone-site';

/** Starts the name of the folder in which a site is prepared. A killed process leaves it behind. */
export const UNFINISHED = '.lightcone-unfinished-';

/** A path may have two entries while one site replaces another. */
export type ListEntry = readonly [path: string, hash: string];

export function formatList(entries: readonly ListEntry[]): string {
  return entries.map(([path, hash]) => `${hash} ${path}\n`).join('');
}

/** Returns the files that the new site replaces, or an error if that would lose anything. */
export function findEarlierSite(folder: string, files: SiteFiles): Result<readonly ListEntry[]> {
  if (!existsSync(folder)) return ok([]);
  const name = printable(folder);
  if (!statSync(folder).isDirectory()) return err(`${name} is a file. Name a folder.`);
  const [first] = readdirSync(folder).filter(
    (one) => one !== '.git' && !one.startsWith(UNFINISHED),
  );
  if (first === undefined) return ok([]);
  if (!existsSync(join(folder, LIST))) {
    const problem = `has files that “lightcone site” did not write, such as ${printable(first)}`;
    return err(`${name} ${problem}. Name a new or empty folder.`);
  }
  const listed = readList(folder);
  const foreign = [...files.keys()].flatMap((path) => findObstacle(folder, path, listed) ?? []);
  if (foreign.length > 0) {
    const paths = formatPaths(folder, foreign);
    return err(`“lightcone site” did not write ${paths}. Move that away, and try again.`);
  }
  // Only paths that are found in the folder count, so an edited list cannot reach outside.
  const earlier = [...new Set([...listFiles(folder), ...files.keys()])]
    .filter((path) => listed.has(path) && findEntry(folder, path)?.isFile())
    .map((path): ListEntry => [path, hashFile(readFileSync(join(folder, path)))]);
  const isUnhashed = [...listed.values()].every((hashes) => hashes.length === 0);
  const isUnchanged = isUnhashed
    ? createUnhashedTest(folder, files)
    : ([path, hash]: ListEntry) => listed.get(path)?.includes(hash);
  const edited = earlier.filter((entry) => !isUnchanged(entry)).map(([path]) => path);
  if (edited.length === 0) return ok(earlier);
  const paths = formatPaths(folder, edited);
  return err(
    isUnhashed
      ? `An earlier version of Lightcone wrote ${name}, and you may have edited ${paths} since. ` +
          'Move that away and try again, or write the site to a new folder.'
      : `The site was edited after it was written: ${paths}. ` +
          'Move that away and try again, or name another folder.',
  );
}

type Hashes = ReadonlyMap<string, readonly string[]>;

/** Up to 0.4.0, a line has only the path. */
function readList(folder: string): Hashes {
  const listed = new Map<string, string[]>();
  for (const line of readFileSync(join(folder, LIST), 'utf8').split(/\r?\n/)) {
    const [, hash, path = line] = /^(\S{43}=) (.*)$/.exec(line) ?? [];
    listed.set(path, [...(listed.get(path) ?? []), ...(hash ? [hash] : [])]);
  }
  return listed;
}

/** Returns what the user has put at this path, or in the place of one of its folders. */
function findObstacle(folder: string, path: string, listed: Hashes): string | null {
  const parts = path.split('/');
  for (const index of parts.keys()) {
    const start = parts.slice(0, index + 1).join('/');
    const entry = findEntry(folder, start);
    if (entry === undefined) return null;
    const isOurs = start === path ? entry.isFile() && listed.has(path) : entry.isDirectory();
    if (!isOurs) return start;
  }
  return null;
}

/** The hashes of what the worker of 0.4.0 does not list, including that worker's own code. */
const RELEASED_HASHES: Readonly<Record<string, string>> = {
  '404.html': 'XY+Yt1MRSRrN8zn9Z+q/wUF0BjaJcI6lGRIAc7G4iZI=',
  'licenses.md': '7HfovUKbi1ag0laP/gYIUMjVuhWxOnMWNSaqI0Q0lC8=',
  'social-card.png': '4T+/ZiBRLdJtp2hbIPw2EXb58FSMa3OzlZ3rBWEilw0=',
  [WORKER_FILE]: 'AyxF8VTTmV7bdZ7rmVJCjCqY6lUEgcpU4DENMgQtiUE=',
};

/** Where the list has no hashes, a file must match the old worker, the release or the new site. */
function createUnhashedTest(folder: string, files: SiteFiles): (entry: ListEntry) => boolean {
  const hasWorker = findEntry(folder, WORKER_FILE)?.isFile();
  const worker = splitWorker(hasWorker ? readFileSync(join(folder, WORKER_FILE), 'utf8') : '');
  return ([path, hash]) => {
    const fresh = files.get(path);
    if (path !== WORKER_FILE) {
      const isSaved = worker.seal.includes(JSON.stringify([path, hash]).slice(0, -1));
      return isSaved || hash === RELEASED_HASHES[path] || hash === (fresh && hashFile(fresh));
    }
    const isReleased = hashFile(Buffer.from(worker.code)) === RELEASED_HASHES[path];
    return isReleased || worker.code === splitWorker(fresh?.toString() ?? '').code;
  };
}

function findEntry(folder: string, path: string): Stats | undefined {
  return lstatSync(join(folder, path), { throwIfNoEntry: false });
}

const MAX_NAMED_PATHS = 5;

function formatPaths(folder: string, paths: readonly string[]): string {
  const all = [...new Set(paths)].map((path) => printable(join(folder, path)));
  const more = all.length - MAX_NAMED_PATHS;
  return all.slice(0, MAX_NAMED_PATHS).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
