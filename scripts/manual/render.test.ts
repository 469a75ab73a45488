import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findBrokenLinks } from './links.ts';
import { findElements, getText } from './markdown.ts';
import { PICTURED_LESSONS } from './pictured-lessons.ts';
import { renderPage } from './render.ts';

const FENCE = '```';
const block = (info, text) => `${FENCE}${info}\n${text}\n${FENCE}\n`;

function render(body, file = 'docs/guide/one.md') {
  return renderPage(file, (path) => (path === file ? `# One\n\n${body}` : `text of ${path}`));
}

function listProperties({ page }, tag, name) {
  return findElements(page.tree, tag).map(({ properties }) => properties[name]);
}

test.each([
  ['[a](two.md)', '#/docs/guide/two'],
  ['[a](../reference/cli.md#check)', '#/docs/reference/cli?section=check'],
  ['[a](#below)', '#/docs/guide/one?section=below'],
  ['[a](../../ARCHITECTURE.md#jobs)', '#/docs/internals/architecture?section=jobs'],
  ['[a](../../README.md)', '#/docs'],
  ['[a](../../examples/lock.ts)', '#/playground?page=guide/one&example=lock.ts'],
  ['[a](../stale-read.json)', 'file:0'],
  ['[a](https://example.org/a.md)', 'https://example.org/a.md'],
  ['`#/raft/election?seed=7`', '#/raft/election?seed=7'],
  ['`#/teach?pack=…`', undefined],
  ['`#/<lesson>`', undefined],
])('%s links to %s', (markdown, href) => {
  expect(listProperties(render(markdown), 'a', 'href')[0]).toBe(href);
});

test('a page carries the protocols that it links to, and lists its other files', () => {
  const { page, files } = render('[a](../../examples/lock.ts) ![b](../live.png)');
  expect(page.examples).toEqual({ 'lock.ts': 'text of examples/lock.ts' });
  expect(files).toEqual(['docs/live.png']);
});

test('only whole files open, each in its own way', () => {
  const run = { format: 'lightcone-run', version: 1, spec: { scenario: 'store/counter', seed: 3 } };
  const rendered = render(
    [
      block('ts mine.ts', 'export default protocol(…);'),
      block('ts', 'sim.role("a");'),
      block('json run.json', JSON.stringify(run, null, 2)),
      block('clojure history.edn', '{:type :ok}'),
      block('js node.mjs', 'start();'),
    ].join('\n'),
  );
  expect(listProperties(rendered, 'pre', 'dataHref')).toEqual([
    '#/playground?page=guide/one&example=mine.ts',
    undefined,
    expect.stringMatching(/^#\/store\/counter\?.*seed=3/),
    '#/docs/guide/one?example=history.edn',
    undefined,
  ]);
  expect(Object.keys(rendered.page.examples)).toEqual(['mine.ts', 'history.edn']);
});

test('code is highlighted, and keeps its text', () => {
  const { page } = render(block('ts', 'const a = "<b>";'));
  expect(findElements(page.tree, 'span').map(getText)).toEqual(['const', '"<b>"']);
  expect(getText(page.tree).trim()).toBe('const a = "<b>";');
});

test('each step of the tutorial has the code so far', () => {
  const { page } = render(
    [
      '## 1. Start',
      block('ts a.ts', 'protocol(() => {\n  one();\n});'),
      '## 2. Go on',
      block('ts', 'two();\n\nthree();'),
      '## 3. Shrink',
      block('console', '$ npx lightcone shrink a.ts --variant bug'),
      '## More',
      block('ts', 'four();'),
    ].join('\n'),
    'docs/guide/writing-protocols.md',
  );
  const whole = 'protocol(() => {\n  one();\n\n  two();\n\n  three();\n});\n';
  expect(page.steps).toEqual([
    { source: 'protocol(() => {\n  one();\n});\n', line: 1 },
    { source: whole, line: 4 },
    { source: whole, line: 0, variant: 'bug' },
  ]);
});

test('the search gets each section, and the contents get the first sentence', () => {
  const { summary, passages } = render('It runs. It draws.\n\n## A `b`\n\n| c | d |\n|-|-|\n|e|f|');
  expect(summary).toBe('It runs.');
  expect(passages.map(({ heading, text }) => [heading?.id, text])).toEqual([
    [undefined, 'It runs. It draws.'],
    ['a-b', 'c d e f'],
  ]);
});

test('a link to a missing file or heading is reported', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-links-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'a.md'), '# A\n[1](b.md#b) [2](b.md#c) [3](#a) ![4](c.png)');
  writeFileSync(join(folder, 'b.md'), '# B');
  expect(findBrokenLinks(folder, ['a.md', 'b.md'])).toEqual([
    'a.md: b.md has no heading #c',
    'a.md: there is no c.png',
  ]);
});

test('a page lists the lessons that its pictures show', () => {
  const { page } = render('![a](../pictures/embed.png) ![b](../pictures/sketch.png)');
  expect(page.lessons).toEqual(['store/counter']);
  const pictures = Object.keys(PICTURED_LESSONS).map((name) => `docs/pictures/${name}.png`);
  expect(pictures.filter((file) => !existsSync(file))).toEqual([]);
});
