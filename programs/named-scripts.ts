/**
 * The files that a script may load, in a language whose imports Lightcone cannot resolve. A script
 * has to name what it loads, as in `from lib import node`, so a file counts if the script has its
 * name and those of the folders that lead to it. One file too many only makes `merge` refuse.
 */
import { accessSync, constants, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, parse, resolve } from 'node:path';

/** Data is left out, because a program may write a file that it names. */
const CODE = /\.(?:py|rb|pl|pm|php|lua|sh|bash|ps1|exs?|clj|[cm]?[jt]s|java|class|jar|jl|R|rkt)$/;
const NAME = /[\p{L}\d_-]+/gu;
/** Python loads these by the name of their folder. */
const IMPLICIT_NAMES = ['__init__', '__main__'];

export function listScriptFiles(path: string): string[] {
  const script = resolve(path);
  const text = readScript(script);
  return text === '' ? [script] : [script, ...listNamedFiles(text, dirname(script))];
}

/** Also lists the files that those files name. */
export function listNamedFiles(text: string, root: string): string[] {
  const names = new Set([...IMPLICIT_NAMES, ...(text.match(NAME) ?? [])]);
  const files = new Set<string>();
  for (let known = 0; known < names.size;) {
    known = names.size;
    for (const file of listCode(root, names)) {
      if (files.has(file)) continue;
      files.add(file);
      for (const name of readScript(file).match(NAME) ?? []) names.add(name);
    }
  }
  return [...files];
}

function listCode(folder: string, names: ReadonlySet<string>): string[] {
  if (!isAllowed(folder, constants.R_OK)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const { name, ext } = parse(entry.name);
    const path = join(folder, entry.name);
    if (!names.has(name)) return [];
    if (entry.isDirectory()) return listCode(path, names);
    const isCode = ext === '' ? isAllowed(path, constants.X_OK) : CODE.test(ext);
    return isCode && entry.isFile() && isAllowed(path, constants.R_OK) ? [path] : [];
  });
}

export function isAllowed(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}

/** Returns '' for data and for a binary. Omits the interpreter, which differs between machines. */
function readScript(path: string): string {
  const content = readFileSync(path);
  const isScript = CODE.test(path) || content.toString('utf8', 0, 2) === '#!';
  return isScript && !content.includes(0) ? content.toString().replace(/^#!.*/, '') : '';
}
