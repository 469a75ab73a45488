/** Runs what the page offers to open from the manual, and the snippets that are not whole files. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { parseExploreHash, parsePageRoute } from '../../app/session/routes.ts';
import { replayLink } from '../../cli/commands/replay.ts';
import { runLightcone } from '../../cli/testing/command.ts';
import { check, loadProtocol, testNodes } from '../../package/index.ts';
import { SCENARIOS } from '../../scenarios/all.ts';
import { COURSES } from '../../scenarios/courses/all.ts';
import { SCENARIOS as LIVE } from '../../scenarios/live-scenarios.ts';
import { SCENARIOS as MODELS } from '../../scenarios/models/scenarios.ts';
import { listPages, toPagePath } from './contents.ts';
import { classifyExample } from './examples.ts';
import { findElements, listCodeBlocks, parseMarkdown } from './markdown.ts';
import { renderPage } from './render.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-examples-'));
afterAll(() => rmSync(folder, { recursive: true }));

const read = (file) => readFileSync(join(root, file), 'utf8');
const listBlocks = (file) => listCodeBlocks(parseMarkdown(read(file)));
const files = ['README.md', ...listPages(root).map(({ file }) => file)];
const pages = files.map((file) => renderPage(file, read).page);
// `cli/protocol/reference.slow.test.ts` runs the examples of the protocol API.
const blocks = files.filter((file) => !file.includes('/protocol-')).flatMap(listBlocks);
const listExamples = (kind) => blocks.filter((block) => classifyExample(block) === kind);

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 100, progress: () => undefined };

/** Returns what is wrong with an address. */
function listErrors(hash) {
  // A lesson's golden test already makes its default run.
  if (SCENARIOS.some(({ lesson }) => hash === `#/${lesson.id}`)) return [];
  const route = parsePageRoute(hash);
  if (!route) {
    const link = parseExploreHash(hash) ?? hash;
    const all = [...SCENARIOS, ...MODELS, ...LIVE];
    const { errors, exit } = replayLink([link, '--json'], all, terminal);
    const unexpected = errors.filter((line) => !line.includes('TCP would not'));
    return exit === 0 ? unexpected : [`exit ${exit}`, ...unexpected];
  }
  const [path] = route.query.split('?');
  if (route.place === 'docs') return files.map(toPagePath).includes(path) ? [] : ['no such page'];
  const course = new URLSearchParams(route.query).get('course');
  return course === null || COURSES.some(({ id }) => id === course) ? [] : ['no such course'];
}

test('every address opens a run or a page', () => {
  const linked = pages
    .flatMap(({ tree }) => findElements(tree, 'a', 'pre'))
    .map(({ properties }) => properties.href ?? properties.dataHref ?? '');
  const inCode = blocks.flatMap(({ text }) => text.match(/#\/[a-z]+\/[a-z][\w/?=&.-]+/g) ?? []);
  const addresses = [...new Set([...linked, ...inCode])].filter((hash) => /^#\/./.test(hash));
  expect(addresses.length).toBeGreaterThan(100);
  expect(addresses.flatMap((hash) => listErrors(hash).map((error) => [hash, error]))).toEqual([]);
});

test('every lesson has a row in a table of docs/systems', () => {
  const rows = files
    .filter((file) => file.startsWith('docs/systems/'))
    .flatMap((file) => read(file).match(/^\|.*/gm) ?? []);
  const ids = SCENARIOS.map(({ lesson }) => lesson.id);
  const linked = rows.flatMap((row) => row.match(/(?<=`#\/)[^`?]+/g) ?? []);
  expect(ids.filter((id) => !linked.includes(id))).toEqual([]);
});

test.for(listExamples('protocol'))('the protocol $name passes its check', async ({ text }) => {
  const rows = await check(await loadProtocol(text), { seeds: 20 });
  expect(rows.length).toBeGreaterThan(0);
  expect(rows.filter(({ ok }) => !ok)).toEqual([]);
});

test.for(listExamples('file'))('the file $name opens as a run', async ({ name, text }) => {
  const { exit, out } = await runLightcone(['convert', '-'], folder, text);
  expect(exit, name).toBe(0);
  expect(JSON.parse(out).events.length).toBeGreaterThan(1);
});

test('the Vitest test and the workload of the reference on programs work', async () => {
  const page = listBlocks('docs/reference/programs.md');
  for (const { name, text } of page) if (name) writeFileSync(join(folder, name), text);
  const [vitest, declaration] = page.filter(({ language }) => language === 'ts');
  const testOnce = ({ bin, ...options }) =>
    testNodes({ ...options, bin: join(folder, bin), testCount: 1, timeLimit: 5 });
  const body = `return ${vitest.text.replace(/^import .*\n+/gm, '')}`;
  await new Function('testNodes', 'expect', 'test', body)(testOnce, expect, (_, act) => act());

  const workload = new Function(`${declaration.text}; return workload`)();
  const echo = readFileSync(join(folder, 'echo.mjs'), 'utf8');
  writeFileSync(join(folder, 'seller.mjs'), echo.replace('in_reply_to', 'ticket: 1, in_reply_to'));
  const { sentence } = await testOnce({ bin: 'seller.mjs', workload });
  expect(sentence).toContain('A ticket was sold twice.');
});
