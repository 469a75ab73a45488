/** Sample submissions, and a temporary folder from which tests read them. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { onTestFinished } from 'vitest';
import {
  writeAnswersLink,
  writeAnswers,
  type StudentAnswers,
} from '../../../../sim-core/teaching/submission.ts';
import { listStudents } from '../class.ts';
import { collectSubmissions } from '../submissions.ts';
import { describeUnreadable } from '../warnings.ts';

export const PAGE = 'https://example.org/lightcone/';

function createSubmission(
  name?: string,
  text = 'Why not? ¿Qué? The reply was lost.',
): StudentAnswers {
  return { ...(name && { name }), answers: [{ question: 'mine/why', text }] };
}
export const link = (name?: string, text?: string) =>
  PAGE + writeAnswersLink(createSubmission(name, text));
export const file = (name?: string, text?: string) => writeAnswers(createSubmission(name, text));

export const [ADA, BOB, NAMELESS] = [link('Ada'), link('Bob'), link()];

export type Files = Readonly<Record<string, string | Buffer>>;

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

export function read(files: Files): { called: string[]; errors: string[] } {
  const folder = write(files);
  const { handed, unreadable } = collectSubmissions([folder]);
  return {
    called: listStudents(handed).map(({ called }) => called),
    errors: unreadable.map((one) => describeUnreadable(one).replace(folder + sep, '')),
  };
}
