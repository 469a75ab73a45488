/** Loading of the program that the user names. Nothing else in Lightcone runs a path. */
import { readFileSync, statSync } from 'node:fs';
import { decodeLoosely, EMPTY_FILE_ERROR } from '../sim-core/base/text/file-text.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import type { GoProgram } from './go/build.ts';
import type { JavaScriptProgram } from './javascript/compile.ts';
import { locateProgram, type ProgramLocation } from './setup/locate.ts';
import type { Runtime } from './process/runtime.ts';

/** It can be posted to another thread. */
export type Program =
  | JavaScriptProgram
  | GoProgram
  | { readonly kind: 'executable'; readonly location: ProgramLocation };

/** Bundles or builds a program that can run in virtual time. */
export async function loadProgram(bin: string, isRealTime: boolean): Promise<Result<Program>> {
  const location = locateProgram(bin);
  if (!location.ok) return location;
  const { kind, path } = location.value;
  if (isEmptyFile(path)) return err(`In ${bin}: ${EMPTY_FILE_ERROR}`);
  if (isRealTime || kind === 'executable')
    return ok({ kind: 'executable', location: location.value });
  if (kind === 'go') return (await import('./go/build.ts')).buildGo(path);
  return (await import('./javascript/compile.ts')).compileJavaScript(path);
}

/** A larger file is not read twice, because it is hardly blank. */
const MAX_BLANK_BYTES = 4096;

function isEmptyFile(path: string): boolean {
  try {
    return (
      statSync(path).size <= MAX_BLANK_BYTES && decodeLoosely(readFileSync(path)).trim() === ''
    );
  } catch {
    // Go's path may be a folder. The runtime explains a file that cannot be read.
    return false;
  }
}

/** The caller must close a runtime in real time. */
export async function openRuntime(
  program: Program,
  args: readonly string[],
): Promise<Result<Runtime>> {
  if (program.kind === 'executable')
    return (await import('./real-time/runtime.ts')).createRealRuntime(program.location, args);
  if (program.kind === 'go')
    return ok((await import('./go/runtime.ts')).createGoRuntime(program, args));
  return ok((await import('./javascript/runtime.ts')).createJavaScriptRuntime(program, args));
}
