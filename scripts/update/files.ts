/** Reading and writing generated files. Paths are relative to the repository's root. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format, type FormatConfig } from 'oxfmt';
import { readText, ROOT, type GeneratedFiles } from '../../sim-core/testing/repository.ts';

/** The paths whose content on disk differs from the wanted text. */
export function findStale(files: GeneratedFiles): string[] {
  return [...files].filter(([path, text]) => readText(path) !== text).map(([path]) => path);
}

/** Writes the files that differ, and prints their paths. */
export function writeFiles(files: GeneratedFiles): void {
  for (const path of findStale(files)) {
    const text = files.get(path) ?? null;
    if (text === null) rmSync(join(ROOT, path));
    else writeFileSync(join(ROOT, path), text);
    process.stdout.write(`${text === null ? 'Removed' : 'Wrote'} ${path}\n`);
  }
}

/** Formats source text as `oxfmt` would. */
export async function formatSource(path: string, text: string): Promise<string> {
  const settings = JSON.parse(readText('.oxfmtrc.json') ?? '{}') as FormatConfig;
  const { code } = await format(path, text, settings);
  return code;
}
