/** Several drops as one download. */
import { expect, test } from 'vitest';
import { read, file as write } from '../../../grading/downloads/testing/submissions.ts';
import { joinFiles } from './join-files.ts';

async function drop(...drops) {
  let files = [];
  for (const one of drops) {
    const dropped = Object.entries(one).map(([name, text]) => new File([text], name));
    files = await joinFiles(files, dropped);
  }
  return Object.fromEntries(await Promise.all(files.map(async (f) => [f.name, await f.text()])));
}

test('another file with a known name is added, and the same file is not', async () => {
  const drops = ['A', 'B', 'A', 'C', 'B'].map((text) => ({ 'answers.json': text }));
  expect(await drop(...drops)).toEqual({
    'answers.json': 'A',
    'answers (1).json': 'B',
    'answers (2).json': 'C',
  });
});

test('a file that comes again with its folder counts once, in either order', async () => {
  const folder = { 'class/ada/a.json': 'A', 'class/bob/a.json': 'A' };
  expect(await drop({ 'a.json': 'A' }, folder)).toEqual(folder);
  expect(await drop(folder, { 'a.json': 'A' })).toEqual(folder);
});

test('equal files in the folders of two students both count', async () => {
  const drops = [
    { 'ada/a.ts': 'A', 'ada/b.json': '' },
    { 'bob/a.ts': 'A', 'bob/b.json': '' },
  ];
  expect(await drop(...drops)).toEqual({ ...drops[0], ...drops[1] });
});

test('other code in a known folder moves aside with its imports', async () => {
  const first = { 'repo/src/a.ts': 'A', 'repo/src/lib.ts': 'L' };
  const second = { ...first, 'repo/src/a.ts': 'B' };
  expect(await drop(first, second, second)).toEqual({
    ...first,
    'repo (1)/src/a.ts': 'B',
    'repo (1)/src/lib.ts': 'L',
  });
});

test.each([
  ['Wei Li/answers.json', 2],
  ['submissions/Wei Li/answers.json', 2],
  ['Wei Li_11_assignsubmission_file/answers.json', 1],
  ['moodle/Wei Li_11_assignsubmission_file/answers.json', 1],
])('different answers in two drops of %s give %i rows', async (path, rows) => {
  const [first, second] = ['A', 'B'].map((text) => ({ [path]: write('Wei Li', text) }));
  const files = await drop(first, second, second, first);
  expect(Object.keys(files)).toHaveLength(2);
  expect((await read(files)).called).toHaveLength(rows);
});

test('answers to other questions in a folder of the same name join their student', async () => {
  const first = write('Wei Li');
  const texts = [first, first.replace('mine/why', 'mine/how')];
  const files = await drop(...texts.map((text) => ({ 'Wei Li/answers.json': text })));
  expect((await read(files)).called).toEqual(['Wei Li']);
});

test('a file stays readable after it has changed on disk', async () => {
  const file = new File(['A'], 'a.json');
  const [kept] = await joinFiles([], [file]);
  file.text = () => Promise.reject(new Error('The file has changed.'));
  expect(await kept.text()).toBe('A');
});
