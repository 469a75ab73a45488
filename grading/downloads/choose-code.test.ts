/** The choice among the files of one student. */
import { describe, expect, test } from 'vitest';
import { ASSIGNMENTS } from '../../scenarios/assignments/all.ts';
import { readReleasedStarter, readStarter } from '../../scenarios/testing/assignment-answers.ts';
import { loadTrustedProgram } from '../../sim-core/authoring/source/load-trusted.ts';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { writeAnswers } from '../../sim-core/teaching/submission.ts';
import { chooseCode } from './choose-code.ts';
import { readDownload } from './read-download.ts';
import { answer, choose, CLOCKS, readReleased, STARTER } from './testing/code.ts';
import { PAGE, toItems, zip } from './testing/submissions.ts';

const MINE = answer('mine');
const FOLDER = 'Ada_1_assignsubmission_file/';
const inFolder = (files) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [FOLDER + name, text]));
const chooseOwn = async (files, ...rest) =>
  (await choose(inFolder(files), ...rest)).join('\n').replaceAll(FOLDER, '');
const reformat = (code) =>
  code.replaceAll('\n', '\r\n').replaceAll("'", '"').replaceAll('(me) =>', 'me  =>');
const escapeHtml = (code) => code.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
const toLink = (source) => `${PAGE}#/playground/protocol?code=${packCode(source)}`;
const ALL = ASSIGNMENTS.map((one) => ({ ...one, starter: readStarter(one.id) }));

describe('the changed protocol is chosen without a flag', () => {
  test.each([
    ['vite.config.ts', 'export default {};'],
    ['z.test.ts', "import protocol from './m.ts';\ntest('the protocol (mine)', () => {});"],
    ['z.d.ts', STARTER],
    ['z.ts', 'export const unused = 1;'],
    ['z.ts', ''],
    ['z.ts', STARTER],
    ['z.ts', reformat(STARTER)],
    ['z.ts', reformat(readReleased('vector-clocks'))],
    ['z.ts', readStarter('vector-clocks')],
    ['z.ts', reformat(MINE)],
    ['m.js', answer('compiled')],
    ['dist/z.js', answer('compiled')],
    ['test/z.ts', STARTER],
    ['backup/z.ts', answer('old')],
    ['z_old.ts', answer('old')],
    ['z.ts', answer('other', readStarter('paxos'))],
    ['README.md', `See ${PAGE}#/assignments and ${toLink(STARTER)}`],
    ['report.pdf', '%PDF'],
    ['data.csv', 'name,count\na,1\nb,2'],
  ])('%# beside %s', async (name, text) => {
    expect(await chooseOwn({ 'm.ts': MINE, [name]: text })).toBe('Ada: mine');
  });

  test.each([
    ['a.ts.txt', MINE],
    ['a', MINE],
    ['a.txt', Buffer.from(`\ufeff${MINE}`, 'utf16le')],
    ['a.md', `My answer:\n\n\`\`\`ts\n${MINE}\`\`\`\nThank you.`],
    ['onlinetext.html', escapeHtml(MINE).replaceAll(/^( *)(.*)$/gm, '<p>&nbsp;$2</p>')],
    ['onlinetext.html', `<body><p>Hello</p><pre>${escapeHtml(MINE)}</pre><p>Bye</p></body>`],
    ['onlinetext.html', `<p><a href="${toLink(MINE)}">mine</a></p>`],
    ['a.zip', zip({ 'project/src/a.ts': MINE })],
    ['a.json', writeAnswers({ answers: [{ assignment: 'vector-clocks', source: MINE }] })],
    ['a.json', writeAnswers({ answers: [{ assignment: 'course/clocks', source: MINE }] })],
  ])('%# from %s', async (name, content) => {
    const files = inFolder({ [name]: content, 'z.ts': STARTER });
    const { students, unreadable } = await readDownload(toItems(files));
    const { chosen, flag } = chooseCode(students[0], CLOCKS);
    const squeeze = (code) => code.replaceAll(/\s+/g, ' ').trim();
    expect([squeeze(chosen.source), flag, unreadable]).toEqual([squeeze(MINE), null, []]);
  });

  test('although it has a syntax error', async () => {
    const broken = MINE.replace('(sim) => {', '(sim) => {{(');
    expect(await chooseOwn({ 'a.ts': broken, 'z.ts': STARTER })).toBe('Ada: mine');
  });

  test('although its only change is above the gap’s comment', async () => {
    const above = STARTER.replace('// Your code', "me.state.tag = 'mine';\n$&");
    const released = readReleased('vector-clocks').replace('=== 6', '=== 7');
    expect(await chooseOwn({ 'a.ts': above, 'z.ts': released })).toBe('Ada: mine');
  });

  test.each(ALL)('for $id among all assignments and their released starters', async (wanted) => {
    const files = ALL.flatMap(({ id, starter }) => [
      [`${id}.ts`, answer(id.replaceAll('-', ''), starter)],
      [`z-${id}.ts`, readReleased(id)],
    ]);
    const expected = `Ada: ${wanted.id.replaceAll('-', '')}`;
    expect(await chooseOwn(Object.fromEntries(files), wanted)).toBe(expected);
    expect(await chooseOwn({ 'a.ts': readReleased(wanted.id) }, wanted)).toMatch(/unchanged/);
    const later = readReleasedStarter(wanted.id, 'f44e75c');
    expect(await chooseOwn({ 'a.ts': later }, wanted)).toMatch(/is the unchanged starter/);
  });
});

test('another assignment with a role of the same name does not replace the starter', async () => {
  const crdts = ALL.find(({ id }) => id === 'crdts');
  const files = { 'a.ts': crdts.starter, 'b.ts': answer('other', readStarter('quorums')) };
  expect(await chooseOwn(files, crdts)).toMatch(
    /^Ada: untagged ! a.ts is the unchanged starter of “/,
  );
});

test('code for another assignment of the course is neither chosen nor flagged', async () => {
  const files = { 'a.ts': answer('other', readStarter('paxos')) };
  expect(await chooseOwn(files, CLOCKS, ALL)).toBe('Ada: none');
});

test.each([
  [{ 'a.ts': MINE, 'b.ts': answer('b') }, /^Ada: b ! b.ts is graded, but the code in a.ts differs/],
  [{ 'a (1).ts': MINE, 'a.ts': answer('b') }, /^Ada: mine ! a \(1\).ts is graded/],
  [{ 'a.ts': MINE, 'test/b.ts': answer('b') }, /^Ada: mine ! .* the code in test.b.ts differs/],
  [{ 'a.ts': STARTER, 'dist/a.js': MINE }, /^Ada: untagged ! a.ts is the unchanged starter/],
  [{ 'a.ts': STARTER, 'old/a.ts': MINE }, /^Ada: mine ! The only changed code is in old/],
  [{ 'a.ts': MINE.replace("'Vector clocks'", "'Mine'"), 'b.ts': STARTER }, /^Ada: mine ! .*title/],
  [{ 'a.ts': answer('b', readStarter('paxos')) }, /^Ada: b ! a.ts does not seem to be for/],
  [{ 'a.ts': MINE, 'b.ts': answer('b').replace("'Vector clocks'", "'Final'") }, /! .*b.ts differs/],
  [{ 'a.ts': `import './lib.ts';\n${MINE}` }, /! a.ts imports .\/lib.ts, which is not/],
  [{ 'a.ts': 'me.reply(1);' }, /! a.ts is not a protocol/],
  [{ 'a.pdf': '%PDF' }, /^Ada: none ! Nothing .* In a.pdf: This is not a text file/],
  [{ 'vite.config.ts': 'export default {};' }, /^Ada: none ! Nothing .* graded.$/],
  [{ 'a.ts': MINE, 'b.rar': 'Rar!' }, /^Ada: mine ! b.rar cannot be read/],
  [{ 'a.ts': MINE, 'b.txt': toLink(STARTER).slice(0, -99) }, /^Ada: mine ! b.txt, line 1 cannot/],
])('%# an unclear choice is flagged', async (files, row) => {
  expect(await chooseOwn(files)).toMatch(row);
});

test('a starter that replaces the work on Canvas is flagged, but not an earlier one', async () => {
  const upload = async (first, second) =>
    (await choose({ 'roeada_101_999_a.ts': first, 'roeada_101_1002_a-1.ts': second })).join();
  expect(await upload(MINE, STARTER)).toMatch(/^roeada: mine ! The latest attempt .*-1.ts/);
  expect(await upload(STARTER, MINE)).toBe('roeada: mine');
});

test('a protocol carries the files that it imports, but not another student’s', async () => {
  const untitled = MINE.replace("'Vector clocks'", 'title');
  const main = `import { title } from './lib/names.js';\n${untitled}`;
  const files = {
    'ada/src/clocks.ts': main,
    'ada/src/lib/names.ts': "export { title } from '../../title';",
    'ada/title.ts': "export const title: string = 'Imported';",
    'bob/src/clocks.ts': main.replace('./lib', '../../ada/src/lib'),
  };
  const { students } = await readDownload(toItems(files));
  const [ada, bob] = students.map((student) => chooseCode(student, CLOCKS));
  expect(ada).toMatchObject({ chosen: { file: null }, flag: null });
  expect(loadTrustedProgram(ada.chosen.source)).toMatchObject({ value: { title: 'Imported' } });
  expect(bob.chosen).toMatchObject({ file: 'handed-in/bob/src/clocks.ts' });
});
