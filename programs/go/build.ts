/** Go source as a program for virtual time: a WebAssembly module that every node instantiates. */
import { readFileSync } from 'node:fs';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { Supervisor } from '../real-time/supervisor.ts';
import { compileGo } from '../real-time/compile-go.ts';
import { patchFunctions } from './patch.ts';

/** It can be posted to a worker thread. */
export interface GoProgram {
  readonly kind: 'go';
  readonly module: WebAssembly.Module;
  /** The path of the user's module, or an empty text if there is no go.mod. */
  readonly modulePath: string;
  /** The environment, as `NAME=value`. */
  readonly variables: readonly string[];
}

export async function buildGo(path: string): Promise<Result<GoProgram>> {
  const supervisor = new Supervisor();
  try {
    const binary = await compileGo(path, 'wasm', supervisor);
    if (!binary.ok) return binary;
    const bytes = readFileSync(binary.value.path);
    const patched = patchFunctions(bytes);
    if (!patched) return err('Virtual time does not know this version of Go. Use --real-time.');
    const module = await WebAssembly.compile(patched);
    const { modulePath, sources } = binary.value;
    const variables = selectVariables(sources);
    return ok({ kind: 'go', module, modulePath, variables });
  } finally {
    await supervisor.close();
  }
}

/** Go's library needs these, as in `os.UserHomeDir`. */
const USUAL_VARIABLES = { HOME: '/program', USER: 'user' };

/**
 * Selects the environment variables that the user's source names in quotes. Any other variable
 * would move the heap and the garbage collections, so a seed would differ between two shells.
 */
function selectVariables(sources: readonly string[]): string[] {
  const text = sources.map((path) => readFileSync(path, 'utf8')).join('\n');
  const quoted = new Set(text.match(/(?<=["`$]|\$\{)\w+(?=["`,}])/g));
  const named = Object.entries(process.env).filter(([name]) => quoted.has(name));
  return Object.entries({ ...USUAL_VARIABLES, ...Object.fromEntries(named) })
    .map(([name, value]) => `${name}=${value}`)
    .sort();
}
