#!/usr/bin/env node
/**
 * The command of the terminal: `npx lightcone` where the package is installed, here `node lightcone`
 * or `npm run lightcone`. In plain JavaScript, because help and version should not wait for what
 * reads TypeScript.
 */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { toldAtOnce } from './cli/help.js';

/** Something of ours is broken: none of a command's own exit codes. */
const BROKEN = 70;

/** A package has no sources. It comes built. */
const SOURCE = new URL('cli/main.ts', import.meta.url);
const BUILT = new URL('lib/command.js', import.meta.url);

// The reader of our output may stop reading: `lightcone list | head -1` is no fault.
for (const stream of [process.stdout, process.stderr]) {
  stream.on('error', (/** @type {NodeJS.ErrnoException} */ { code }) => {
    if (code !== 'EPIPE') process.exitCode = BROKEN;
    process.exit();
  });
}

const args = process.argv.slice(2);
const told = toldAtOnce(args);
if (told !== null) process.stdout.write(`${told}\n`);
else if (existsSync(SOURCE) && (await needsSources())) {
  if (await readsTypeScript()) await import(SOURCE.href);
  else breakOff('Lightcone’s packages are not here yet: “npm ci” installs them.');
} else if (existsSync(BUILT)) await import(BUILT.href);
else breakOff('Lightcone was installed without being built: npm was told to ignore scripts.');

/** @param {string} sentence */
function breakOff(sentence) {
  process.stderr.write(`${sentence}\n`);
  process.exitCode = BROKEN;
}

/**
 * A checkout runs its sources if `lib/` is stale. So does a command with an outside family, which
 * imports the sources and has to share one copy of the engine with the command.
 */
async function needsSources() {
  if ('LIGHTCONE_FAMILY' in process.env) return true;
  if (args.some((arg) => arg.startsWith('--family'))) return true;
  const { isFresh, LIBRARY } = await import('./scripts/build-stamp.js');
  return !isFresh(fileURLToPath(new URL('.', import.meta.url)), LIBRARY);
}

async function readsTypeScript() {
  try {
    const { register } = await import('tsx/esm/api');
    register();
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'ERR_MODULE_NOT_FOUND') return false;
    throw error;
  }
}
