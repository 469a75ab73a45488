/**
 * Wildcard expansion, because cmd and PowerShell pass `*.json` on unexpanded. Folder names may have
 * wildcards too, since some course platforms save a folder for each student. `fs.glob` does not
 * ignore case on Linux, and reads the brackets in a name such as `Ada [late]` as a pattern.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join, parse, sep } from 'node:path';
import { compareNames } from '../../sim-core/base/names.ts';
import { isFile } from './input.ts';

/** Returns the matching files in name order. A name without wildcards is returned unchecked. */
export function matchFiles(written: string): readonly string[] {
  return expand(written, isFile);
}

/** Like `matchFiles`, but folders match too. */
export function matchPaths(written: string): readonly string[] {
  return expand(written, existsSync);
}

function expand(written: string, isWanted: (path: string) => boolean): readonly string[] {
  if (!/[*?]/.test(written) || existsSync(written)) return [written];
  const { root } = parse(written);
  const names = written.slice(root.length).split(sep === '\\' ? /[\\/]+/ : /\/+/);
  return walk(root, names).filter(isWanted);
}

function walk(folder: string, [name, ...deeper]: readonly string[]): readonly string[] {
  if (name === undefined) return [folder];
  if (!/[*?]/.test(name)) return walk(join(folder, name), deeper);
  const pattern = toRegExp(name);
  return listFolder(folder === '' ? '.' : folder)
    .filter((one) => pattern.test(one) && (one.startsWith('.') ? name.startsWith('.') : true))
    .toSorted(compareNames)
    .flatMap((one) => walk(join(folder, one), deeper));
}

function toRegExp(name: string): RegExp {
  const escaped = name.replace(/[\\^$.+()[\]{}|]/g, String.raw`\$&`);
  return new RegExp(`^${escaped.replaceAll('*', '.*').replaceAll('?', '.')}$`, 'isu');
}

function listFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
