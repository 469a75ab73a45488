/** `lightcone site`, on a small stand-in for the built page. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { renameSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { WORKER_FILE } from '../../app/worker/offline/messages.ts';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { toStarter } from '../../sim-core/teaching/students-copy.ts';
import { writeAnswers } from '../../sim-core/teaching/submission.ts';
import { grade } from './grade.ts';
import { init } from './init.ts';
import { site } from './site.ts';

vi.mock('node:fs', async (load) => {
  const fs = await load();
  return { ...fs, renameSync: vi.fn(fs.renameSync), writeFileSync: vi.fn(fs.writeFileSync) };
});

const LESSON = readFileSync('examples/lesson.ts', 'utf8');
const PACK = {
  format: 'lightcone-pack',
  version: 1,
  id: 'bank',
  title: 'Banks "$&" <b>',
  steps: [
    { question: 'why', ask: 'Why?' },
    { assignment: 'once', title: 'Once', source: LESSON },
  ],
  solutions: { why: { text: 'A secret answer' } },
};
const SOLVED = JSON.stringify({ ...PACK, steps: PACK.steps.slice(0, 1) });

let root: string;
const at = (path: string): string => join(root, path);
const read = (path: string): string => readFileSync(at(path), 'utf8');
const run = (...args: string[]) => site([at('site'), ...args], at('dist'));
const readSeal = () => JSON.parse(/= (.*);/.exec(read(`site/${WORKER_FILE}`))[1]);

function write(path: string, content: string | Uint8Array = ''): string {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), content);
  return at(path);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lightcone-site-'));
  write('dist/index.html', readFileSync('index.html', 'utf8'));
  write(`dist/${WORKER_FILE}`, 'const LIGHTCONE_BUILD = {};\nwork();');
  for (const path of ['assets/a.js', '404.html', '.vite/stamp.json', 'courses/solved.json']) {
    write(`dist/${path}`, path);
  }
});
afterEach(() => {
  vi.resetAllMocks();
  rmSync(root, { recursive: true });
});

/** Every name below the root, with the text of each file. */
const readAll = () =>
  readdirSync(root, { recursive: true })
    .toSorted()
    .map((path) => [path, statSync(at(path)).isFile() && read(path)]);

async function expectRefusal(message: string, ...args: string[]) {
  const before = readAll();
  const errors = [expect.stringContaining(message)];
  expect(await run(...args)).toMatchObject({ exit: 2, errors });
  expect(readAll()).toEqual(before);
}

function changeBuild() {
  rmSync(at('dist/assets/a.js'));
  write('dist/scripts/b.js', 'b');
}

/** Up to 0.4.0, the list has no hashes. */
function removeHashes() {
  write('site/.lightcone-site', read('site/.lightcone-site').replaceAll(/^\S+ /gm, ''));
}

test('a site has only the build, and the students’ copy of its course', async () => {
  const pack = write('pack.json', JSON.stringify(PACK));
  const { out, exit } = await run('--course', pack, '--address', 'https://host.test/a');
  expect(exit).toBe(0);
  expect(out).toContain('https://host.test/a/#/teach?pack=courses/bank.json');
  expect(readdirSync(at('site/courses'))).toEqual(['bank.json']);
  expect([existsSync(at('site/.vite')), existsSync(at('site/.nojekyll'))]).toEqual([false, true]);
  expect(LESSON).toContain('me.state.seen.add(id)');
  expect(read('site/courses/bank.json')).toContain('Why?');
  expect(read('site/courses/bank.json')).not.toMatch(/secret answer|me\.state\.seen\.add\(id\)/);
  const html = read('site/index.html');
  expect(html).toContain('content="https://host.test/a/social-card.png"');
  const [, meta] = /name="lightcone-course" content="([^"<>]*)" \/>/.exec(html);
  const course = JSON.parse(meta.replaceAll(/&#(\d+);/g, (_, code) => String.fromCharCode(code)));
  expect(course.title).toBe(PACK.title);
});

test('the worker lists each file’s hash, and a changed course is another build', async () => {
  const publish = async (text: string) => {
    await run('--course', write('pack.json', JSON.stringify({ ...PACK, steps: [], text })));
    return readSeal();
  };
  const { id, files } = await publish('First');
  const hash = (path: string) =>
    createHash('sha256')
      .update(read(`site/${path}`))
      .digest('base64');
  expect(files.map(([path, sha256]) => [path, sha256])).toEqual(
    ['index.html', 'assets/a.js', 'courses/bank.json'].map((path) => [path, hash(path)]),
  );
  expect(read('site/index.html')).toContain(`<meta name="lightcone-build" content="${id} `);
  expect(read(`site/${WORKER_FILE}`).split('\n').slice(1)).toEqual(['work();']);
  expect((await publish('First')).id).toBe(id);
  expect((await publish('Second')).id).not.toBe(id);
});

test('a second run replaces its own files, and keeps the user’s', async () => {
  write('site/.git/HEAD');
  await run('--course', write('pack.json', SOLVED));
  const own = ['site/CNAME', 'site/courses/other.json', 'outside'].map((path) => write(path));
  write('site/.lightcone-site', `${read('site/.lightcone-site')}../outside\n`);
  rmSync(at('dist/assets/a.js'));
  write('dist/assets/b.js');
  expect((await run('--course', 'syllabus')).out).toContain('#/teach?course=syllabus');
  expect(readdirSync(at('site/assets'))).toEqual(['b.js']);
  expect(readdirSync(at('site/courses'))).toEqual(['other.json']);
  expect([...own, at('site/.git/HEAD')].filter((path) => !existsSync(path))).toEqual([]);
});

test('it warns of an unknown step', async () => {
  const steps = [PACK.steps[0], { lesson: 'live/raft' }, { lesson: 'raft/electoin' }];
  expect((await run('--course', 'syllabus')).errors).toEqual([]);
  expect(
    (await run('--course', write('pack.json', JSON.stringify({ ...PACK, steps })))).errors,
  ).toEqual([expect.stringMatching(/step “raft\/electoin”\. Did you mean raft\/election/)]);
});

const STARTER = toStarter(LESSON).value;
const UNMARKED = LESSON.replace(/BEGIN SOLUTION.*/, 'Your code').replace('// END SOLUTION', '');
const withCode = (source: string) =>
  JSON.stringify({ ...PACK, steps: [{ ...PACK.steps[1], source }], solutions: undefined });

test.each([
  ['courses/more.json', SOLVED, 'is a course with its solutions'],
  ['a/.b/more.json.bak', SOLVED.slice(0, -3), 'is a course'],
  ['wide.txt', Buffer.from(SOLVED, 'utf16le').swap16(), 'is a course'],
  ['latin.json', Buffer.from(SOLVED.replace('Why', 'Où'), 'latin1'), 'is a course'],
  ['all.zip', zipSync({ 'a.json': Buffer.from(SOLVED) }), 'contains a.json, which is a course'],
  [
    'cut.zip',
    zipSync({ 'a.txt': Buffer.from('a'), 'b.json': Buffer.from(SOLVED) }).slice(0, -30),
    'contains a file, which is a course',
  ],
  ['more.json.gz', gzipSync(SOLVED), 'contains a compressed file'],
  ['lesson.ts', LESSON, 'has code with a marked solution'],
  ['courses/step.json', withCode(LESSON), 'has code with a marked solution'],
  ['week.html', `<a href="#/assignments?code=${packCode(LESSON)}">`, 'contains a link'],
  ['unmarked.ts', UNMARKED, 'is an assignment whose code passes'],
  ['wide.ts', Buffer.from(`void "•";\n${UNMARKED}`, 'utf16le'), 'is an assignment whose code'],
  ['latin.ts', Buffer.from(`// Où\n${UNMARKED}`, 'latin1'), 'is an assignment whose code passes'],
  ['notes.md', readFileSync('docs/guide/semester.md'), 'has the model answers'],
])('it refuses a folder with the solution in %s', async (path, content, message) => {
  await run();
  write(`site/${path}`, content);
  await expectRefusal(`${at(`site/${path}`)} ${message}`);
});

test('it refuses any week’s model answers, but not the tasks', async () => {
  await run();
  const [notice, ...weeks] = readFileSync('docs/guide/semester.md', 'utf8').split(/^## /m);
  for (const [index, week] of weeks.entries()) {
    const half = week.slice(0, week.length * 0.7);
    const html = half.replaceAll(/`(.*?)`/g, '<code>$1</code>').replaceAll(' the ', '\r\nthe ');
    write(`site/week-${index + 1}.html`, html);
  }
  const { errors } = await run();
  expect(errors.join().match(/has the model answers/g)).toHaveLength(14);
  for (const [index, week] of weeks.entries()) {
    write(`site/week-${index + 1}.html`, notice.split('<!--')[0] + week.split('\n', 3).join('\n'));
  }
  expect(await run()).toMatchObject({ exit: 0, errors: [] });
});

test('it refuses each form of a report of grade', async () => {
  await run();
  const answers = [{ question: 'bank/why', text: 'Because' }];
  const handed = write('Ada.json', writeAnswers({ name: 'Ada', pack: 'bank', answers }));
  const library = { lessons: [], challenges: [], load: async () => [], grade: vi.fn() };
  const ink = { good: String, bad: String, unsure: String, soft: String };
  const terminal = { ink, width: 100, progress: vi.fn() };
  const args = [handed, '--pack', write('pack.json', SOLVED)];
  for (const form of [[], ['--csv'], ['--json']]) {
    const report = await grade([...args, ...form], library, terminal);
    write('site/marks', report.out);
    await expectRefusal('marks is a report of “grade”');
  }
});

test('it refuses a solution behind a symbolic link, in the build, or in its course', async () => {
  await run();
  await expectRefusal('has the step “Once”', '--course', write('pack.json', withCode(UNMARKED)));
  symlinkSync(write('outside.json', SOLVED), at('site/more.json'));
  await expectRefusal('more.json is a course');
  rmSync(at('site/more.json'));
  write('dist/mine.json', SOLVED);
  await expectRefusal('The site’s mine.json is a course');
});

test('it takes students’ copies, and removes the model answers of an earlier site', async () => {
  await run();
  const answers = readFileSync('docs/guide/semester.md');
  const hash = createHash('sha256').update(answers).digest('base64');
  write('site/assets/semester.js', answers);
  write('site/.lightcone-site', `${read('site/.lightcone-site')}${hash} assets/semester.js\n`);
  write('site/courses/more.json', withCode(STARTER));
  write('site/starter.ts', STARTER);
  expect(await run()).toMatchObject({ exit: 0, errors: [] });
  expect(existsSync(at('site/assets/semester.js'))).toBe(false);
});

test.each([
  [UNMARKED, 'The solution is not marked'],
  [UNMARKED.replace('// Your code', '// BEGIN SOLUTION\n// END SOLUTION'), 'passes the grader'],
])('init writes no students’ copy that has the solution (%#)', async (source, message) => {
  const result = await init(['--assignment', write('mine.ts', source), at('starter.ts')]);
  expect(result).toMatchObject({ exit: 2, errors: [expect.stringContaining(message)] });
  expect(existsSync(at('starter.ts'))).toBe(false);
});

test('it overwrites nothing that it did not write', async () => {
  write('site/index.html', 'mine');
  expect(await run()).toMatchObject({
    exit: 2,
    errors: [expect.stringContaining('did not write')],
  });
  expect(read('site/index.html')).toBe('mine');
  rmSync(at('site/index.html'));
  await run();
  write('site/courses/bank.json', 'mine');
  expect((await run('--course', write('pack.json', JSON.stringify(PACK)))).exit).toBe(2);
  expect(read('site/courses/bank.json')).toBe('mine');
});

test.each([
  ['Name one folder', () => site([], at('dist'))],
  ['has not been built', () => site([at('site')], at('nothing'))],
  ['outside Lightcone’s own build', () => site([at('dist/site')], at('dist'))],
  ['is a file', () => site([write('file')], at('dist'))],
  ['could not be written', () => site([join(write('file'), 'site')], at('dist'))],
  ['syllabus', () => run('--course', 'sylabus')],
  ['pack.json', () => run('--course', write('pack.json', '{'))],
  ['would be published', () => run('--course', write('site/pack.json', JSON.stringify(PACK)))],
  ['--address should be', () => run('--address', 'host.test')],
])('a mistake gives “%s”, and no site', async (message, attempt) => {
  expect(await attempt()).toMatchObject({ exit: 2, errors: [expect.stringContaining(message)] });
  expect(existsSync(at('site/index.html'))).toBe(false);
});

const OWN_FILES = ['404.html', 'index.html', 'assets/a.js', '.nojekyll', WORKER_FILE];

test.each(OWN_FILES)('an edit of %s is refused until the file is moved away', async (path) => {
  await run();
  changeBuild();
  write(`site/${path}`, `${read(`site/${path}`)} edited`);
  await expectRefusal(`edited after it was written: ${at(`site/${path}`)}.`);
  rmSync(at(`site/${path}`));
  expect((await run()).exit).toBe(0);
});

test.each(['404.html', 'assets'])('a symbolic link in the place of %s stays', async (path) => {
  await run();
  renameSync(at(`site/${path}`), at('moved'));
  symlinkSync(at('moved'), at(`site/${path}`));
  await expectRefusal(`did not write ${at(`site/${path}`)}.`);
});

test.each(['scripts', 'scripts/b.js/notes'])('the user’s %s is not replaced', async (path) => {
  await run();
  changeBuild();
  write(`site/${path}`, 'mine');
  await expectRefusal(`did not write ${at('site/scripts')}`);
});

test('a site without hashes is replaced if its worker shows that it is unchanged', async () => {
  await run();
  removeHashes();
  changeBuild();
  expect((await run()).exit).toBe(0);
  expect(['assets/a.js', 'scripts/b.js'].map((path) => existsSync(at(`site/${path}`)))).toEqual([
    false,
    true,
  ]);
});

test.each(OWN_FILES)('a site without hashes keeps an edit of %s', async (path) => {
  await run();
  removeHashes();
  write(`site/${path}`, `${read(`site/${path}`)} edited`);
  await expectRefusal(`you may have edited ${at(`site/${path}`)} since`);
});

test.each([
  ['write', writeFileSync, 7],
  ['move', renameSync, 14],
])('whichever %s fails, the earlier site stays whole', async (_, mock, calls) => {
  await run();
  changeBuild();
  for (let failing = 1; failing <= calls; failing++) {
    mock.mockReset();
    const real = mock.getMockImplementation();
    mock.mockImplementation((...args) => {
      if (mock.mock.calls.length !== failing) return real(...args);
      throw Object.assign(new Error('The disk is full'), { code: 'ENOSPC' });
    });
    await expectRefusal('(ENOSPC). The earlier site is unchanged.');
  }
  expect((await run()).exit).toBe(0);
});

test('Ctrl+C leaves no folder at first, and later the earlier site', async () => {
  for (const state of ['Nothing was written.', 'The earlier site is unchanged.']) {
    const others = process.listeners('SIGINT');
    const refused = expectRefusal(`was interrupted. ${state}`);
    process.listeners('SIGINT').find((one) => !others.includes(one))();
    await refused;
    expect((await run()).exit).toBe(0);
  }
});

test('an edit during the write is kept', async () => {
  await run();
  const running = run();
  write('site/404.html', 'mine');
  expect((await running).exit).toBe(2);
  expect(read('site/404.html')).toBe('mine');
});

test('the next run removes what a killed one has left', async () => {
  write('site/.lightcone-unfinished-abc/new-0');
  expect((await run()).exit).toBe(0);
  expect(existsSync(at('site/.lightcone-unfinished-abc'))).toBe(false);
});
