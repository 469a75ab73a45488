/**
 * Executable files: finds a command, and explains why a file cannot start. The system reports a
 * missing interpreter as a missing program, and passes a file of unknown format to the shell.
 */
import { accessSync, closeSync, constants, openSync, readSync, statSync } from 'node:fs';
import { basename, delimiter, resolve } from 'node:path';

export interface Shebang {
  /** The interpreter and its arguments. */
  readonly words: readonly string[];
  readonly hasCarriageReturn: boolean;
}

/** Returns the absolute path of a command. A name without a folder is looked up on the PATH. */
export function findCommand(name: string): string | null {
  const folders = basename(name) === name ? (process.env['PATH'] ?? '').split(delimiter) : ['.'];
  const endings = process.platform === 'win32' ? ['.exe', '.com', ''] : [''];
  const paths = folders
    .filter((folder) => folder !== '')
    .flatMap((folder) => endings.map((ending) => resolve(folder, name + ending)));
  return paths.find(isExecutableFile) ?? null;
}

export function readShebang(path: string): Shebang | null {
  const line = /^#!([^\n]*)/.exec(readHead(path)?.toString() ?? '')?.[1];
  if (line === undefined) return null;
  return { words: line.trim().split(/\s+/), hasCarriageReturn: line.endsWith('\r') };
}

/** Returns why the system cannot start this file, or null if it probably can. */
export function explainCannotStart(path: string): string | null {
  const head = readHead(path);
  if (head === null || process.platform === 'win32') return null;
  const name = basename(path);
  const shebang = readShebang(path);
  if (shebang) return explainShebang(name, shebang);
  if (head.length === 0) return `${name} is empty. Build it again.`;
  if (!head.includes(0)) {
    const flaw = head.toString().startsWith('\uFEFF#!')
      ? 'has a byte order mark before its “#!”. Save it without one'
      : 'does not start with a line such as “#!/usr/bin/env python3”. Add that line';
    return `${name} ${flaw}, or name its interpreter, as in: --bin python3 -- ${name}`;
  }
  const format = FORMATS.find(({ magic }) => magic.test(head.toString('hex', 0, 4)));
  if (!format) return `${name} is not a program for this system. Build it on this machine.`;
  if (format.system === (process.platform === 'darwin' ? 'macOS' : 'Linux')) return null;
  return `${name} was built for ${format.system}. Build it again on this machine.`;
}

const FORMATS = [
  { system: 'Linux', magic: /^7f454c46/ },
  { system: 'macOS', magic: /^(?:c[ef]faedfe|cafebab[ef])/ },
  { system: 'Windows', magic: /^4d5a/ },
];

function explainShebang(name: string, { words, hasCarriageReturn }: Shebang): string | null {
  if (hasCarriageReturn)
    return `The first line of ${name} ends in CRLF. Save the file with Unix line endings (LF).`;
  const [interpreter = '', ...args] = words;
  const command = basename(interpreter) === 'env' ? findEnvCommand(args) : null;
  const missing = [resolve(interpreter), ...(command === null ? [] : [command])].find(
    (needed) => findCommand(needed) === null,
  );
  if (missing === undefined) return null;
  const shown = missing === command ? command : interpreter;
  return `${name} asks for “${shown}”, which is missing. Install it, or correct the “#!” line.`;
}

/** Returns the command that `env` looks up on our PATH, or null if that is not certain. */
function findEnvCommand(args: readonly string[]): string | null {
  const words = args
    .join(' ')
    .replace(/^(?:-v?S|--split-string=?) ?/, '')
    .split(' ');
  for (let word = words.shift(); word; word = words.shift()) {
    if (word === '-u' || word === '--unset') word = `${words.shift()}=`;
    if (/^(?:-u|--unset=)?PATH(?:=|$)/.test(word)) return null;
    if (/^(?:\w+=[^'"\\]*|\w+=(['"])[^'"]*\1|-u\w+|--unset=\w+|-v|--)$/.test(word)) continue;
    return /^(['"]?)(?!-)([\w./+-]+)\1$/.exec(word)?.[2] ?? null;
  }
  return null;
}

function isExecutableFile(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** Returns null for an unreadable file, which may still be executable. */
function readHead(path: string): Buffer | null {
  try {
    const file = openSync(path, 'r');
    try {
      const head = Buffer.alloc(512);
      return head.subarray(0, readSync(file, head));
    } finally {
      closeSync(file);
    }
  } catch {
    return null;
  }
}
