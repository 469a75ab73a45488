/**
 * Build stamps. A stamp lists every input and output of a build with its metadata and content hash.
 * The build is fresh while no file has been added, removed or changed. As in git's index, a file is
 * hashed only if its metadata differs, as it does in a copied checkout. Likewise, the folders
 * are listed only if the metadata of one differs. This is plain JavaScript because the launcher
 * calls it before anything can load TypeScript.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

/**
 * @typedef {object} Build All paths are relative to the checkout and use `/`.
 * @property {string} name
 * @property {string} configFile
 * @property {string} outDir
 * @property {readonly string[]} sources Files and folders. Tests and notes in them do not count.
 * @property {readonly string[]} assets Folders in which every file counts.
 *
 * @typedef {readonly [metadata: string, hash: string]} FileState
 *
 * @typedef {object} Stamp
 * @property {readonly [path: string, state: FileState][]} files
 * @property {readonly [path: string, metadata: string][] | null} folders The paths that decide
 *   which inputs exist. Null if one had only just changed.
 */

const require = createRequire(import.meta.url);

const SHARED = [
  'sim-core',
  'scenarios',
  'package.json',
  'package-lock.json',
  'node_modules/.package-lock.json',
  'tsconfig.json',
  'tsconfig.base.json',
  'scripts/build',
  'scripts/prepare.js',
  'scripts/build/quickjs-assets.ts',
  'quickjs',
  'grading',
];

/** @type {Build} */
export const PAGE = {
  name: 'the page',
  configFile: 'vite.config.ts',
  outDir: 'dist',
  sources: [
    ...SHARED,
    'app',
    'examples',
    'index.html',
    'scripts/manual',
    'ARCHITECTURE.md',
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'cli/site/seal-build.ts',
  ],
  assets: ['public', 'docs'],
};

/** @type {Build} */
export const LIBRARY = {
  name: 'the command and the library',
  configFile: 'scripts/build/library.ts',
  outDir: 'lib',
  sources: [...SHARED, 'cli', 'package', 'programs'],
  assets: [],
};

/** Within this many milliseconds, a second change may leave a folder's times as they are. */
const TIME_RESOLUTION = 2000;

const NOT_A_SOURCE = /^\.|^test(?:data|ing)$|\.test\.tsx?$|\.(?:md|txt)$/;

/**
 * @param {string} root
 * @param {Build} build
 * @param {RegExp} [unused] the paths of inputs whose edits do not matter to the caller
 */
export function isFresh(root, build, unused) {
  try {
    /** @type {Stamp} */
    const { files, folders } = JSON.parse(readFileSync(join(root, stampPath(build)), 'utf8'));
    const hasNewInput = () => {
      const known = new Set(files.map(([path]) => path));
      return listInputs(root, build).some((path) => !known.has(path));
    };
    const isUntouched = folders?.every(([path, was]) => readMetadata(`${root}/${path}`) === was);
    return (
      (isUntouched || !hasNewInput()) &&
      files.every(([path, [metadata, hash]]) => {
        if (unused?.test(path)) return true;
        const file = `${root}/${path}`;
        return readMetadata(file) === metadata || hashFile(file) === hash;
      })
    );
  } catch {
    // The stamp is missing or truncated, or a file in it is gone.
    return false;
  }
}

/**
 * Runs a build and stamps it, unless an input changed meanwhile: the bundler may then have read
 * either version. `run` calls `addInput` before it reads a file that `build` may not list.
 *
 * @param {string} root
 * @param {Build} build
 * @param {(addInput: (path: string) => void) => Promise<unknown>} run
 */
export async function runStamped(root, build, run) {
  const started = Date.now();
  const stampFile = join(root, stampPath(build));
  rmSync(stampFile, { force: true });
  /** @type {Map<string, FileState>} */
  const files = new Map();
  /** @param {string} path */
  const add = (path) => {
    if (!files.has(path)) files.set(path, readState(join(root, path)));
  };
  /** @type {[string, string][]} */
  const folders = [];
  let lastChange = 0;
  const inputs = listInputs(root, build, (path) => {
    folders.push([path, readMetadata(`${root}/${path}`)]);
    const stats = statSync(`${root}/${path}`, { throwIfNoEntry: false });
    lastChange = Math.max(lastChange, stats?.ctimeMs ?? 0);
  });
  const isSettled = lastChange + TIME_RESOLUTION < started;
  inputs.forEach(add);
  await run(add);
  for (const [path, [metadata, hash]] of files) {
    const file = join(root, path);
    if (readMetadata(file) !== metadata || hashFile(file) !== hash) return;
  }
  listFiles(root, build.outDir).forEach(add);
  mkdirSync(dirname(stampFile), { recursive: true });
  writeFileSync(
    stampFile,
    JSON.stringify({ files: [...files], folders: isSettled ? folders : null }),
  );
}

/**
 * The `files` field of package.json keeps `.vite` out of the package.
 *
 * @param {Build} build
 */
function stampPath({ outDir }) {
  return `${outDir}/.vite/stamp.json`;
}

/**
 * @param {string} root
 * @param {Build} build
 * @param {(path: string) => void} [visit] sees each path that is not a plain file in a folder
 */
function listInputs(root, { configFile, sources, assets }, visit) {
  return [
    ...[configFile, ...sources].flatMap((path) => listFiles(root, path, NOT_A_SOURCE, visit)),
    ...assets.flatMap((path) => listFiles(root, path, undefined, visit)),
  ];
}

/**
 * @param {string} root
 * @param {string} path a file, a folder, or a path that does not exist
 * @param {RegExp} [ignored] names to leave out
 * @param {(path: string) => void} [visit]
 * @returns {string[]}
 */
function listFiles(root, path, ignored, visit) {
  visit?.(path);
  const stats = statSync(`${root}/${path}`, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats ? [path] : [];
  return readdirSync(`${root}/${path}`, { withFileTypes: true }).flatMap((entry) => {
    if (ignored?.test(entry.name)) return [];
    const child = `${path}/${entry.name}`;
    return entry.isFile() ? child : listFiles(root, child, ignored, visit);
  });
}

/**
 * @param {string} file
 * @returns {FileState}
 */
function readState(file) {
  return [readMetadata(file), hashFile(file)];
}

/**
 * Tools can restore a file's mtime, but not its ctime. A missing file has empty metadata.
 *
 * @param {string} file
 */
function readMetadata(file) {
  const stats = statSync(file, { throwIfNoEntry: false });
  return stats ? `${stats.ino} ${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}` : '';
}

/** @param {string} file */
function hashFile(file) {
  // The launcher rarely hashes a file, so it does not wait for this module.
  /** @type {typeof import('node:crypto')} */
  const { createHash } = require('node:crypto');
  return createHash('sha256').update(readFileSync(file)).digest('base64');
}
