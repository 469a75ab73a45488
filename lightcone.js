#!/usr/bin/env node
/**
 * Launcher for the CLI: `npx lightcone` in a project, and `node lightcone` or `npm run lightcone`
 * in a checkout. It is plain JavaScript, so that help and version do not wait for the TypeScript
 * loader.
 */
import { existsSync, fstatSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { getHelpText } from './cli/help.js';

/** Exit code for an internal error. No command uses it for a result. */
const INTERNAL_ERROR = 70;

/** The package has only the build, and no sources. */
const SOURCE = new URL('cli/main.ts', import.meta.url);
const BUILT = new URL('lib/command.js', import.meta.url);

const NO_PACKAGES = 'Lightcone’s dependencies are not installed. Run “npm ci”.';
const NOT_BUILT = `Lightcone was installed without being built.
A git URL provides only the sources. Bun does not build them, and --ignore-scripts skips the build.
Install the packed file instead, which needs no build:
  1. In a clone of Lightcone, run “npm ci” and “npm pack”.
  2. In your project, remove lightcone and add that .tgz file with npm, pnpm or Bun.
See ${fileURLToPath(new URL('docs/guide/install.md', import.meta.url))}`;

handleWriteErrors();

const args = process.argv.slice(2);
const helpText = await getHelpText(args);
if (helpText !== null) process.stdout.write(`${helpText}\n`);
else if (existsSync(SOURCE) && (await needsSources())) {
  if (await registerLoader()) await import(SOURCE.href);
  else fail(isDependency() ? NOT_BUILT : NO_PACKAGES);
} else if (existsSync(BUILT)) await import(BUILT.href);
else fail(NOT_BUILT);

/** A closed pipe, as in `lightcone list | head -1`, is not an error. A full disk is. */
function handleWriteErrors() {
  process.stdout.on('error', (/** @type {NodeJS.ErrnoException} */ { code, message }) => {
    if (code === 'EPIPE') process.exit();
    const text = `Lightcone could not write to standard output (${message}).\n`;
    process.stderr.write(text, () => process.exit(INTERNAL_ERROR));
  });
  process.stderr.on('error', (/** @type {NodeJS.ErrnoException} */ { code }) => {
    if (code !== 'EPIPE') process.exitCode = INTERNAL_ERROR;
    process.exit();
  });
  if (process.stdout.isTTY || !fstatSync(process.stdout.fd).isFile()) return;
  // When a disk fills during a write, Node's stream drops the rest and reports success.
  // `writeFileSync` tries to write the rest, and so gets the error.
  process.stdout._write = (/** @type {Buffer} */ chunk, _encoding, done) => {
    try {
      writeFileSync(process.stdout.fd, chunk);
    } catch (error) {
      return done(/** @type {Error} */ (error));
    }
    done();
  };
}

/** Bun installs a git URL with all its sources, so they do not prove that this is a checkout. */
function isDependency() {
  return import.meta.url.includes('/node_modules/');
}

/** @param {string} message */
function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exitCode = INTERNAL_ERROR;
}

/**
 * A checkout runs its sources if `lib/` is stale. So does a command with an outside family, which
 * imports the sources and has to share one copy of the engine with the command.
 */
async function needsSources() {
  if ('LIGHTCONE_FAMILY' in process.env) return true;
  if (args.some((arg) => arg.startsWith('--family'))) return true;
  const { isFresh, LIBRARY } = await import('./cli/build-stamp.js');
  // Lessons and protocols are half of the inputs, and `judge` runs none of them.
  const lessons = args[0] === 'judge' ? ['scenarios'] : [];
  const folders = args[0] === 'test' || args[0] === 'merge' ? [] : ['programs', ...lessons];
  const unused = folders.length > 0 ? new RegExp(`^(?:${folders.join('|')})/`) : undefined;
  return !isFresh(fileURLToPath(new URL('.', import.meta.url)), LIBRARY, unused);
}

async function registerLoader() {
  try {
    const { register } = await import('tsx/esm/api');
    register();
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'ERR_MODULE_NOT_FOUND') return false;
    throw error;
  }
}
