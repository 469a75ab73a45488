/** `lightcone site`, on a small stand-in for the built page. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { WORKER_FILE } from '../../app/worker/offline/messages.ts';
import { site } from './site.ts';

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

let root: string;
const at = (path: string): string => join(root, path);
const read = (path: string): string => readFileSync(at(path), 'utf8');
const run = (...args: string[]) => site([at('site'), ...args], at('dist'));
const readSeal = () => JSON.parse(/= (.*);/.exec(read(`site/${WORKER_FILE}`))[1]);

function write(path: string, content = ''): string {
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
afterEach(() => rmSync(root, { recursive: true }));

test('a site has only the build, and the students’ copy of its course', () => {
  const pack = write('pack.json', JSON.stringify(PACK));
  const { out, exit } = run('--course', pack, '--address', 'https://host.test/a');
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

test('the worker lists each file with its hash, and a changed course is another build', () => {
  const publish = (text: string) => {
    run('--course', write('pack.json', JSON.stringify({ ...PACK, text })));
    return readSeal();
  };
  const { id, files } = publish('First');
  const hash = (path: string) =>
    createHash('sha256')
      .update(read(`site/${path}`))
      .digest('base64');
  expect(files.map(([path, sha256]) => [path, sha256])).toEqual(
    ['index.html', 'assets/a.js', 'courses/bank.json'].map((path) => [path, hash(path)]),
  );
  expect(read('site/index.html')).toContain(`<meta name="lightcone-build" content="${id} `);
  expect(read(`site/${WORKER_FILE}`).split('\n').slice(1)).toEqual(['work();']);
  expect(publish('First').id).toBe(id);
  expect(publish('Second').id).not.toBe(id);
});

test('a second run replaces its own files, and keeps the user’s', () => {
  write('site/.git/HEAD');
  run('--course', write('pack.json', JSON.stringify(PACK)));
  const own = ['site/CNAME', 'site/courses/other.json', 'outside'].map((path) => write(path));
  write('site/.lightcone-site', `${read('site/.lightcone-site')}../outside\n`);
  rmSync(at('dist/assets/a.js'));
  write('dist/assets/b.js');
  expect(run('--course', 'syllabus').out).toContain('#/teach?course=syllabus');
  expect(readdirSync(at('site/assets'))).toEqual(['b.js']);
  expect(readdirSync(at('site/courses'))).toEqual(['other.json']);
  expect([...own, at('site/.git/HEAD')].filter((path) => !existsSync(path))).toEqual([]);
});

test('it warns of a step that does not exist, and of solutions that the user has added', () => {
  const steps = [PACK.steps[0], { lesson: 'live/raft' }, { lesson: 'raft/electoin' }];
  expect(run('--course', 'syllabus').errors).toEqual([]);
  write('site/courses/more.json', JSON.stringify(PACK));
  expect(run('--course', write('pack.json', JSON.stringify({ ...PACK, steps }))).errors).toEqual([
    expect.stringMatching(/step “raft\/electoin”\. Did you mean raft\/election/),
    expect.stringMatching(/more\.json has solutions/),
  ]);
});

test('it overwrites nothing that it did not write', () => {
  write('site/index.html', 'mine');
  expect(run()).toMatchObject({ exit: 2, errors: [expect.stringContaining('did not write')] });
  expect(read('site/index.html')).toBe('mine');
  rmSync(at('site/index.html'));
  run();
  write('site/courses/bank.json', 'mine');
  expect(run('--course', write('pack.json', JSON.stringify(PACK))).exit).toBe(2);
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
])('a mistake gives “%s”, and no site', (message, attempt) => {
  expect(attempt()).toMatchObject({ exit: 2, errors: [expect.stringContaining(message)] });
  expect(existsSync(at('site/index.html'))).toBe(false);
});
