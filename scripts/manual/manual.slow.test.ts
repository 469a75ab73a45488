/** Checks the manual's links, contents and length. The slow tier runs its examples. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readRepository } from '../tidy/repository.ts';
import { CONTENTS_FILE, listPages, toPagePath } from './contents.ts';
import { findBrokenLinks } from './links.ts';
import { findElements, parseMarkdown } from './markdown.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const files = readRepository(root);
const documents = files.filter(({ path }) => path.endsWith('.md'));
const paths = documents.map(({ path }) => path);

const countWords = (text) => text.match(/[\p{L}\p{N}_$]+/gu).length;

test('every link leads to a file and a heading', () => {
  expect(findBrokenLinks(root, paths)).toEqual([]);
});

test('the contents list every page once', () => {
  const listed = listPages(root).map(({ file }) => file);
  expect([...listed, 'README.md', CONTENTS_FILE].toSorted()).toEqual(paths.toSorted());
});

test('the code names only pages and sections that exist', () => {
  const named =
    /\b(?:(?<![\w./-])|(?<=#\/))docs\/([a-z]+(?:\/[a-z-]+|[a-z-]*(?=\.md)))(?:\.md)?(#[\w-]+)?/g;
  const linked =
    /(?:\bto=|manual[ :=]+|\? |[:?] )["']((?:guide|reference)\/[a-z-]+)(#[\w-]+)?["']/g;
  const sources = files.filter(
    ({ path }) => /\.(?:tsx?|js|css)$/.test(path) && !/\.test\./.test(path),
  );
  const places = sources.flatMap(({ path, source }) =>
    [...source.matchAll(named), ...source.matchAll(linked)].map(([, page, id]) => [path, page, id]),
  );
  const missing = places.filter(([, page, id]) => {
    if (page.startsWith('pictures/')) return false;
    const document = documents.find(({ path }) => toPagePath(path) === page);
    if (!document || !id) return !document;
    const headings = findElements(parseMarkdown(document.source), 'h2', 'h3');
    return !headings.some(({ properties }) => `#${properties.id}` === id);
  });
  expect(places.length).toBeGreaterThan(40);
  expect(missing).toEqual([]);
});

test('each guide and each system’s page opens with a picture or real output', () => {
  const pages = documents.filter(({ path }) => /^docs\/(?:guide|systems)\//.test(path));
  const lacking = pages.filter(({ source }) => {
    const [opening] = source.split(/^## /m);
    return !/^(?:!\[|```(?:console|text))/m.test(opening);
  });
  expect(pages.length).toBeGreaterThan(20);
  expect(lacking.map(({ path }) => path)).toEqual([]);
});

test('each guide, the README and CONTRIBUTING.md stay short', () => {
  const guides = documents.filter(({ path }) => path.startsWith('docs/guide/'));
  const getBytes = (name) => Buffer.byteLength(documents.find(({ path }) => path === name).source);
  expect(guides.filter(({ source }) => countWords(source) >= 2000).map(({ path }) => path)).toEqual(
    [],
  );
  expect(getBytes('README.md')).toBeLessThan(7000);
  expect(getBytes('CONTRIBUTING.md')).toBeLessThanOrEqual(10_000);
});
