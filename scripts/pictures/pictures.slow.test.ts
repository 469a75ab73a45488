/** The manual's pictures: a script takes each one, and a page shows it. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../tools/command.ts';
import { listPages } from '../manual/contents.ts';
import { listLocalLinks } from '../manual/links.ts';
import { parseMarkdown } from '../manual/markdown.ts';
import { PICTURES } from './lists/all.ts';

const FOLDER = 'docs/pictures';
const ANIMATION = 'stale-read.gif';
const files = readdirSync(join(ROOT, FOLDER)).toSorted();

test('the script takes every picture', () => {
  expect([...Object.keys(PICTURES).map((name) => `${name}.png`), ANIMATION].toSorted()).toEqual(
    files,
  );
});

test('a page shows every picture, and no page shows another', () => {
  const shown = ['README.md', ...listPages(ROOT).map(({ file }) => file)]
    .flatMap((file) => listLocalLinks(file, parseMarkdown(readFileSync(join(ROOT, file), 'utf8'))))
    .filter(({ element }) => element.tagName === 'img')
    .map(({ target }) => target);
  expect([...new Set(shown)].toSorted()).toEqual(files.map((name) => `${FOLDER}/${name}`));
});

test('the README’s animation is under 2 MB', () => {
  expect(statSync(join(ROOT, FOLDER, ANIMATION)).size).toBeLessThan(2_000_000);
});
