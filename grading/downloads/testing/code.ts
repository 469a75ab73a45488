/** Sample code for the assignment `vector-clocks`, and what is chosen from a download. */
import { readFileSync } from 'node:fs';
import { chooseCode, type WantedAssignment } from '../choose-code.ts';
import { readDownload } from '../read-download.ts';
import { describeUnreadable } from '../warnings.ts';
import { toItems, type Files } from './submissions.ts';

export function readReleased(id: string): string {
  return readFileSync(`compatibility/testdata/files-9150c62/starters/${id}.ts.txt`, 'utf8');
}

/** Differs from the released starter, as the current one does. */
export const STARTER = readReleased('vector-clocks').replace('=== 6', '=== 36');

export const CLOCKS: WantedAssignment = {
  id: 'vector-clocks',
  title: 'Vector clocks',
  roles: ['clock'],
  starter: STARTER,
};

/** A changed starter, which `choose` reports by this tag. */
export function answer(tag: string, starter = STARTER): string {
  return starter.replace(/\/\/ Your code.*/, `me.state.tag = '${tag}';`);
}

/** Returns a line for each student, as `name: tag` and the flag, and then the errors. */
export async function choose(
  files: Files,
  assignment = CLOCKS,
  others: readonly WantedAssignment[] = [],
): Promise<readonly string[]> {
  const { students, unreadable } = await readDownload(toItems(files));
  const rows = students.map((student) => {
    const { chosen, flag } = chooseCode(student, assignment, others);
    const tag = chosen ? (/tag = ['"](\w+)/.exec(chosen.source)?.[1] ?? 'untagged') : 'none';
    return `${student.called}: ${tag}${flag === null ? '' : ` ! ${flag}`}`;
  });
  const lines = [...rows, ...unreadable.map(describeUnreadable)];
  return lines.map((line) => line.replaceAll('handed-in/', ''));
}
