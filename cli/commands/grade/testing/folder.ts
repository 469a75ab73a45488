/** A temporary folder from which tests read submissions. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Files } from '../../../../grading/downloads/testing/submissions.ts';

/**
 * Writes the files to a new folder. Each test gets its own, because test files in one worker share
 * this module.
 */
export function write(files: Files): string {
  const root = mkdtempSync(join(tmpdir(), 'lightcone-handed-in-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = mkdtempSync(join(root, 'class-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}
