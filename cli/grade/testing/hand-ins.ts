/** Sample submissions, and a temporary folder from which tests read them. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { onTestFinished } from 'vitest';
import {
  linkOfAnswers,
  writeAnswers,
  type HandedIn,
} from '../../../sim-core/teaching/handed-in.ts';
import { studentsOf } from '../../class.ts';
import { gather } from '../../handed-in.ts';
import { describeUnreadable } from '../warnings.ts';

export const PAGE = 'https://example.org/lightcone/';

function handIn(name?: string, text = 'Why not? ¿Qué? The reply was lost.'): HandedIn {
  return { ...(name && { name }), answers: [{ question: 'mine/why', text }] };
}
export const link = (name?: string, text?: string) => PAGE + linkOfAnswers(handIn(name, text));
export const file = (name?: string, text?: string) => writeAnswers(handIn(name, text));

export const [ADA, BOB, NAMELESS] = [link('Ada'), link('Bob'), link()];

export type Files = Readonly<Record<string, string | Buffer>>;

/** The folder belongs to the calling test: test files in one worker share this module. */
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
  const { handed, unreadable } = gather([folder]);
  return {
    called: studentsOf(handed).map(({ called }) => called),
    errors: unreadable.map((one) => describeUnreadable(one).replace(folder + sep, '')),
  };
}
