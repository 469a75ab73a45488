/**
 * Guard against outside families that read a real clock or a random number.
 *
 * Lint keeps such calls out of the built-in families. The guard finds the caller in the stack
 * trace. The innermost frame outside a package belongs either to the command, which may use clocks,
 * or to the simulation, which may not.
 */
import { existsSync, realpathSync } from 'node:fs';
import { findSourceMap } from 'node:module';
import { isAbsolute, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getFamilyFolder } from './library.ts';
import { interceptNondeterminism, type NondeterministicCall } from './nondeterminism.ts';
import { PACKAGE_ROOT } from './package-root.ts';

/** The `name` of the error, whose message is for the family's author. */
export const NONDETERMINISM = 'NondeterminismError';

const ROOT = fileURLToPath(PACKAGE_ROOT);

/** The TypeScript loader reads the clock for its cache, also while a family imports a file. */
const LOADER = /[\\/]node_modules[\\/](?:tsx|esbuild)[\\/]/;

const ADVICE = {
  random:
    'Declare reads: { <input type>: [RANDOM] } in definePart, and use the seeded random ' +
    'number in that field of the input.',
  clock:
    "Declare reads: { <input type>: ['clock'] } in definePart, and use that input's simulated " +
    '“clock”. A claim has the time of each event in “at”.',
} as const;

let isInstalled = false;
let violation: Error | null = null;

/** Runs the work, and rejects if the family made a forbidden call, even if it caught the error. */
export async function guardFamily<Value>(work: () => Promise<Value>): Promise<Value> {
  if (!isInstalled) interceptNondeterminism(forbidInFamily);
  isInstalled = true;
  const value = await work().catch((error: unknown) => Promise.reject(violation ?? error));
  if (violation) throw violation;
  return value;
}

function forbidInFamily({ name, reads, stack }: NondeterministicCall): void {
  const caller = stack.find((site) => {
    const file = getFile(site);
    return file !== null && (LOADER.test(file) || !isInPackage(file));
  });
  const file = caller ? getFile(caller) : null;
  if (!caller || file === null || LOADER.test(file) || isInTool(file, 'cli', 'lib')) return;
  // The caller is the engine if the forbidden function itself was passed as a rule.
  const where = isInTool(file, 'sim-core') ? '' : ` at ${locate(caller, file)}`;
  const problem = `The family calls ${name}${where}, so one seed would give different runs.`;
  violation ??= Object.assign(new Error(`${problem} ${ADVICE[reads]}`), { name: NONDETERMINISM });
  throw violation;
}

/** Null for built-in functions and Node's own modules. */
function getFile(site: NodeJS.CallSite): string | null {
  const name = site.getFileName() ?? '';
  const file = name.startsWith('file:') ? fileURLToPath(name) : name;
  return isAbsolute(file) ? file : null;
}

/** The family and Lightcone may themselves be installed as packages. */
function isInPackage(file: string): boolean {
  const folder = getFamilyFolder();
  const homes = folder !== undefined && existsSync(folder) ? [ROOT, realpathSync(folder)] : [ROOT];
  const hasModules = (path: string): boolean => path.split(sep).includes('node_modules');
  const isOwn = (home: string): boolean =>
    file.startsWith(join(home, sep)) && !hasModules(relative(home, file));
  return hasModules(file) && !homes.some(isOwn);
}

function isInTool(file: string, ...folders: readonly string[]): boolean {
  return folders.some((folder) => file.startsWith(join(ROOT, folder) + sep));
}

/**
 * Formats a call site as `twopc/protocol.ts:12`. The line comes from the source map, because the
 * loader has transpiled the file.
 */
function locate(site: NodeJS.CallSite, file: string): string {
  const line = site.getLineNumber() ?? 1;
  const column = site.getColumnNumber() ?? 1;
  const entry = findSourceMap(site.getFileName() ?? file)?.findEntry(line - 1, column - 1);
  const original = entry && 'originalLine' in entry ? entry.originalLine + 1 : line;
  return `${relative('.', file)}:${original}`;
}
