/** Program location: finds the program that `--bin` names, and decides how it can run. */
import { accessSync, constants, readdirSync, readFileSync, statSync, type Stats } from 'node:fs';
import { homedir } from 'node:os';
import { basename, extname, join, resolve } from 'node:path';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { findCommand, readShebang } from './executable.ts';
import { decodeFileText } from '../../sim-core/base/text/file-text.ts';

export interface ProgramLocation {
  readonly kind: 'javascript' | 'go' | 'executable';
  /** An absolute path. Only Go's can be a folder. */
  readonly path: string;
}

export function locateProgram(bin: string): Result<ProgramLocation> {
  if (bin.trim() === '') return err('The program’s path is empty. Name a file or a folder.');
  if (/^[a-z][a-z\d+.-]+:\/\//i.test(bin))
    return err(`${bin} is a URL, and programs run only from a path. Save it, and name the file.`);
  const path = resolve(bin.replace(/^~(?=$|[\\/])/, () => homedir()));
  const stats = readStats(path);
  if (stats?.isDirectory()) return locateInFolder(bin, path);
  if (stats?.isFile()) return locateFile(bin, path);
  if (stats) return err(`${bin} is not a regular file. Name a program’s file or folder.`);
  const command = findCommand(basename(bin) === bin ? bin : path);
  if (command !== null) return ok({ kind: 'executable', path: command });
  return err(explainMissing(bin, path), { code: 'missing-file' });
}

export const JAVASCRIPT_EXTENSION = /^\.[cm]?[jt]s$/;
const NODE_COMMANDS = /^(?:node|nodejs|tsx|ts-node(?:-[a-z-]+)?)$/;
const OTHER_ENGINES = /^(?:deno|bun)$/;

const INTERPRETERS: Readonly<Record<string, string>> = {
  '.py': 'python3',
  '.rb': 'ruby',
  '.sh': 'bash',
  '.pl': 'perl',
  '.php': 'php',
  '.lua': 'lua',
  '.exs': 'elixir',
  '.clj': 'bb',
  '.java': 'java',
  '.jar': 'java -- -jar',
};

function locateFile(bin: string, path: string): Result<ProgramLocation> {
  const extension = extname(path);
  if (extension === '.go') return ok({ kind: 'go', path });
  const words = readShebang(path)?.words.map((word) => basename(word)) ?? [];
  if (extension === '.rs' && words.length === 0) return err(explainRust(`${bin} is Rust source`));
  const isForNode =
    JAVASCRIPT_EXTENSION.test(extension) || words.some((word) => NODE_COMMANDS.test(word));
  if (isForNode && !words.some((word) => OTHER_ENGINES.test(word)))
    return ok({ kind: 'javascript', path });
  if (canExecute(path)) return ok({ kind: 'executable', path });
  const interpreter = INTERPRETERS[extension] ?? 'python3';
  const flags = `--bin ${interpreter}${interpreter.includes(' -- ') ? '' : ' --'} ${bin}`;
  return err(
    `${bin} is not executable. Run “chmod +x ${bin}”, or name its interpreter, as in: ${flags}`,
  );
}

function locateInFolder(bin: string, path: string): Result<ProgramLocation> {
  const names = listFolder(path);
  if (names.some((name) => name.endsWith('.go') && !name.endsWith('_test.go')))
    return ok({ kind: 'go', path });
  if (names.includes('Cargo.toml')) return err(explainRust(`${bin} is a Cargo project`, bin));
  if (names.includes('package.json')) return locateInPackage(bin, path);
  if (names.includes('go.mod'))
    return err(`${bin} has a go.mod but no .go files. Name the folder of the main package.`);
  if (names.length === 0) return err(`The folder ${bin} is empty. Name the program’s file.`);
  return err(`The folder ${bin} has no .go files and no package.json. Name the program’s file.`);
}

function locateInPackage(bin: string, folder: string): Result<ProgramLocation> {
  const manifest = join(bin, 'package.json');
  const entries = readEntries(join(folder, 'package.json'));
  if (entries === null) return err(`${manifest} is not a JSON object. Name the program’s file.`);
  for (const entry of [...entries, 'index.js']) {
    const path = ['', '.js', '/index.js']
      .map((ending) => resolve(folder, entry + ending))
      .find((candidate) => readStats(candidate)?.isFile());
    if (path !== undefined) return locateFile(join(bin, entry), path);
  }
  if (entries[0] === undefined)
    return err(`${manifest} has no “main” and no single “bin”. Name the program’s file.`);
  return err(`${manifest} names ${entries[0]}, which is missing. Build it, or name its source.`, {
    code: 'missing-file',
  });
}

/** A package's command comes before `main`, which is often its library. */
function readEntries(manifest: string): string[] | null {
  try {
    const text = decodeFileText(readFileSync(manifest));
    if (!text.ok) return null;
    const { bin, main } = JSON.parse(text.value) as { bin?: unknown; main?: unknown };
    const commands: unknown[] = typeof bin === 'object' && bin ? Object.values(bin) : [bin];
    const entries = commands.length === 1 ? [...commands, main] : [main];
    return entries.filter((entry) => typeof entry === 'string');
  } catch {
    return null;
  }
}

function explainMissing(bin: string, path: string): string {
  const [command = '', ...args] = bin.trim().split(/\s+/);
  if (args.length > 0 && findCommand(command) !== null)
    return `${bin} is not a file. Put arguments last: --bin ${command} -- ${args.join(' ')}`;
  const place = basename(bin) === bin ? `${bin} in this folder or on the PATH` : `at ${path}`;
  return `There is no program ${place}. Check the path, or build the program.`;
}

function explainRust(subject: string, folder = '.'): string {
  const binary = join(folder, 'target', 'debug', '<name>');
  return `${subject}. Run “cargo build”, and name the binary: --bin ${binary}`;
}

function canExecute(path: string): boolean {
  if (process.platform === 'win32') return /\.(?:exe|com)$/i.test(path);
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function readStats(path: string): Stats | null {
  try {
    return statSync(path);
  } catch {
    return null;
  }
}

function listFolder(path: string): string[] {
  try {
    return readdirSync(path);
  } catch {
    return [];
  }
}
