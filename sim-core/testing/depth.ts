/**
 * Test depth: the one place that decides which long loops run in full. `LIGHTCONE_DEPTH` is `all`,
 * a family, or a commit's hash, which chooses an eighth of each family. It defaults to the hash of
 * HEAD, so successive commits test different lessons, and one commit always tests the same ones.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { findFamilies, findLessonFolders, ROOT } from './repository.ts';

const SHARES = 8;
const FAMILIES = findFamilies();

export const DEPTH = process.env['LIGHTCONE_DEPTH'] || readCommitHash();

if (!isFullDepth(DEPTH) && !isHash(DEPTH)) {
  const known = `a commit's hash, “all” or a family (${FAMILIES.join(', ')})`;
  throw new Error(`LIGHTCONE_DEPTH is “${DEPTH}”. Set it to ${known}.`);
}

const DEEP_LESSONS: ReadonlySet<string> = new Set(listDeepLessons(DEPTH));

export function isDeep(lesson: string): boolean {
  return DEEP_LESSONS.has(lesson);
}

/** Keeps the items of the deep lessons. Models and live clusters are in no family, and all stay. */
export function chooseLessons<T>(items: readonly T[], getId: (item: T) => string): T[] {
  const isLesson = (id: string): boolean => FAMILIES.some((one) => id.startsWith(`${one}/`));
  return items.filter((item) => isDeep(getId(item)) || !isLesson(getId(item)));
}

/**
 * Keeps an eighth of a list, rounded up, or all of it at full depth.
 *
 * @param name the list's purpose. Different names give independent choices.
 */
export function chooseShare<T>(name: string, items: readonly T[], depth = DEPTH): T[] {
  if (isFullDepth(depth)) return [...items];
  const ranks = items.map((_, index) => {
    // A short hash chooses the same items as the whole one.
    return createHash('sha256')
      .update(`${depth.slice(0, 7)} ${name} ${index}`)
      .digest('hex');
  });
  const chosen = new Set(ranks.toSorted().slice(0, Math.ceil(items.length / SHARES)));
  return items.filter((_, index) => chosen.has(ranks[index] ?? ''));
}

/** True if a single expensive case runs: in one commit of eight, and at full depth. */
export function isDue(name: string, depth = DEPTH): boolean {
  return chooseShare(name, [...Array(SHARES).keys()], depth).includes(0);
}

/** Chooses the size of a case that belongs to no lesson. */
export function byDepth<T>(small: T, full: T): T {
  return isFullDepth(DEPTH) ? full : small;
}

export function listDeepLessons(depth: string): string[] {
  return (FAMILIES.includes(depth) ? [depth] : FAMILIES).flatMap((family) =>
    chooseShare(family, findLessonFolders(family), depth).map((name) => `${family}/${name}`),
  );
}

function isFullDepth(depth: string): boolean {
  return depth === 'all' || FAMILIES.includes(depth);
}

export function isHash(depth: string): boolean {
  return /^[\da-f]{7,64}$/.test(depth);
}

/** A copy of the sources without git's data has no commit. */
function readCommitHash(): string {
  const git = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: ROOT, encoding: 'utf8' });
  return git.status === 0 ? git.stdout.slice(0, 7) : '0000000';
}
