/** The files, folders, wildcards and links on the command line, as the items of a download. */
import { closeSync, existsSync, openSync, readdirSync } from 'node:fs';
import { readSync, realpathSync, statSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import {
  EMPTY_FOLDER,
  isSkipped,
  type DownloadItem,
} from '../../../grading/downloads/readers/input.ts';
import { hasAddress, hasSubmissionLink } from '../../../grading/downloads/readers/links.ts';
import { countShared } from '../../../grading/downloads/readers/paths.ts';
import { isPlatformName } from '../../../grading/downloads/owners/platforms.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { findPackedAnswers } from '../../../sim-core/teaching/read-answers.ts';
import { describeReadError, isFile } from '../../input/input.ts';
import { matchPaths } from '../../input/wildcard.ts';

export interface ListedDownload {
  readonly items: readonly DownloadItem[];
  /** The absolute path of the folder in which the items' paths start. */
  readonly base: string;
  /** Gives a text that starts with an item's path the start that it had on the command line. */
  restorePath(from: string): string;
}

/** @param except files to leave out, such as the lecturer's own assignment */
export function listDownload(
  names: readonly string[],
  except: readonly string[] = [],
): ListedDownload {
  const matches = names.map((name) => (isLink(name) ? null : matchPaths(name)));
  const found = matches.flatMap((paths) => paths ?? []).filter(existsSync);
  const parents = found.map((path) => resolve(path).split(sep).slice(0, -1));
  const common = parents[0]?.slice(0, countShared(parents)) ?? [];
  // One file from a platform's folder keeps that folder, which names its student.
  const shared =
    isPlatformName(common.at(-1) ?? '') && found.every(isFile) ? common.slice(0, -1) : common;
  const seen = new Set(except.filter(existsSync).map((path) => realpathSync(path)));
  const roots = new Map<string, string>();
  const items = names.flatMap((name, index): readonly DownloadItem[] => {
    const paths = matches[index];
    if (!paths) return [{ link: name }];
    if (paths.length === 0) {
      return [{ path: name, error: `There is no file ${printable(name)}.`, code: 'missing-file' }];
    }
    return paths.flatMap((path) => {
      const shown = resolve(path).split(sep).slice(shared.length).join('/');
      roots.set(shown, path.replace(/(?<=.)[\\/]+$/, ''));
      return listFiles(path, existsSync(path) ? shown : path, seen);
    });
  });
  const restorePath = (from: string): string => {
    const isRoot = (root: string) =>
      from.startsWith(root) && /^(?:$|\/|, )/.test(from.slice(root.length));
    const [shown = '', given = ''] = [...roots].find(([root]) => isRoot(root)) ?? [];
    return given + from.slice(shown.length);
  };
  return { items, base: shared.join(sep) + sep, restorePath };
}

function isLink(name: string): boolean {
  if (findPackedAnswers(name) !== null) return true;
  return !existsSync(name) && (hasSubmissionLink(name) || hasAddress(name));
}

/**
 * Lists the files at any depth, each once.
 *
 * @param seen the real paths that were listed before; this function adds to it
 */
function listFiles(
  file: string,
  path: string,
  seen: Set<string>,
  depth = 0,
): readonly DownloadItem[] {
  try {
    const real = realpathSync(file);
    if (seen.has(real)) return [];
    seen.add(real);
    const stats = statSync(file);
    if (stats.isFile()) {
      return [{ path, size: stats.size, read: async (start, end) => readRange(file, start, end) }];
    }
    if (!stats.isDirectory()) return [{ path, error: 'This is neither a file nor a folder.' }];
    // A link in a student's folder could lead to another student's work.
    const names = readdirSync(file, { withFileTypes: true })
      .filter((one) => !isSkipped(one.name) && (depth === 0 || !one.isSymbolicLink()))
      .map(({ name }) => name);
    if (names.length === 0) return [{ path, ...EMPTY_FOLDER }];
    return names
      .toSorted()
      .flatMap((name) => listFiles(join(file, name), `${path}/${name}`, seen, depth + 1));
  } catch (error) {
    return [{ path, error: describeReadError(error) }];
  }
}

function readRange(file: string, start: number, end: number): Uint8Array {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, 'r');
    const bytes = new Uint8Array(end - start);
    return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, start));
  } catch (error) {
    throw new Error(describeReadError(error), { cause: error });
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
