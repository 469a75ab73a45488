/** Error messages for a program that esbuild cannot bundle. */
import { join, sep } from 'node:path';
import type { Message } from 'esbuild';
import { err, type Result } from '../../sim-core/base/result.ts';

/** The `detail` of an error about valid code that virtual time cannot run. */
export const REFUSAL = 'refusal';

/** @param folder the main file's folder, from the working directory */
export function describeBuildError(
  { text, location, detail }: Message,
  folder: string,
): Result<never> {
  const file = location && join(folder, location.file).replaceAll(sep, '/');
  const place = location ? `${file}:${location.line}: ` : '';
  const missing = /^Could not resolve "(.*)"$/.exec(text)?.[1];
  if (missing === undefined) {
    const isRefusal = detail === REFUSAL;
    return err(`${place}${text.replace(/\.?$/, '.')}`, isRefusal ? {} : { code: 'syntax-error' });
  }
  const advice = /^[./#]/.test(missing)
    ? `The file “${missing}” does not exist. Check the path.`
    : `The package “${missing}” is not installed. Run “npm install” in the program’s folder.`;
  return err(`${place}${advice}`, { code: 'missing-file' });
}
