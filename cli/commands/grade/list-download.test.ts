/** Files on disk as the items of a download. */
import { symlinkSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { EMPTY_FOLDER } from '../../../grading/downloads/readers/input.ts';
import { listDownload } from './list-download.ts';
import { write } from './testing/folder.ts';

test('paths start at the named folder, however it is named', async () => {
  const folder = write({ 'Ada/.hidden': '', 'Bob/a.ts': 'abcd', 'Bob/node_modules/b.js': '' });
  const top = basename(folder);
  for (const name of [folder, relative('.', folder), `${folder}/Bob/..`]) {
    expect(listDownload([name]).items).toMatchObject([
      { path: `${top}/Ada`, ...EMPTY_FOLDER },
      { path: `${top}/Bob/a.ts`, size: 4 },
    ]);
  }
  const [item] = listDownload([join(folder, 'Bob', '*.ts')]).items;
  expect(item.path).toBe('a.ts');
  expect(new TextDecoder().decode(await item.read(1, 3))).toBe('bc');
});

test('a link in a student’s folder is not followed, and a platform’s folder is kept', () => {
  const own = 'Bob_2_assignsubmission_file';
  const folder = write({ 'Ada/a.txt': '', [`${own}/a.ts`]: '' });
  symlinkSync(join(folder, own), join(folder, 'Ada', 'bob'), 'junction');
  const paths = listDownload([folder]).items.map(({ path }) => path.replace(basename(folder), ''));
  expect(paths).toEqual(['/Ada/a.txt', `/${own}/a.ts`]);
  expect(listDownload([join(folder, own, 'a.ts')]).items).toMatchObject([{ path: `${own}/a.ts` }]);
});
