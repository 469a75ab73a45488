/** Sample submissions, and downloads in memory. */
import { strToU8, zipSync } from 'fflate';
import {
  writeAnswersLink,
  writeAnswers,
  type StudentAnswers,
} from '../../../sim-core/teaching/submission.ts';
import type { DownloadFile } from '../readers/input.ts';
import { readDownload } from '../read-download.ts';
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

export const ADA = link('Ada');
export const BOB = link('Bob');
export const NAMELESS = link();

export type Files = Readonly<Record<string, string | Uint8Array>>;

export function zip(files: Files, level: 0 | 1 = 1): Uint8Array {
  const entries = Object.entries(files).map(([name, content]) => {
    return [name, typeof content === 'string' ? strToU8(content) : content] as const;
  });
  return zipSync(Object.fromEntries(entries), { level, mtime: '2027-03-01' });
}

/** Lists the files as the contents of the folder `handed-in`. */
export function toItems(files: Files): readonly DownloadFile[] {
  return Object.entries(files).map(([name, content]) => {
    const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
    const readRange = async (start: number, end: number) => bytes.subarray(start, end);
    return { path: `handed-in/${name}`, size: bytes.length, read: readRange };
  });
}

export async function read(files: Files): Promise<{ called: string[]; errors: string[] }> {
  const { students, unreadable } = await readDownload(toItems(files));
  return {
    called: students.map(({ called }) => called),
    errors: unreadable.map((one) => describeUnreadable(one).replace('handed-in/', '')),
  };
}
