/** The page server: files of the build, and requests for anything else. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { afterAll, expect, test } from 'vitest';
import { servePage, type PageServer } from './page-server.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-served-'));
const build = join(folder, 'dist');
mkdirSync(join(build, 'assets'), { recursive: true });
writeFileSync(join(build, 'index.html'), '<h1>Lightcone</h1>');
writeFileSync(join(build, 'assets/page.js'), 'export {};');
writeFileSync(join(folder, 'secret.txt'), 'not for you');
for (const name of [
  'week 1.json',
  '\u00fcbung.json',
  'o\u0308l.json',
  '100%25.json',
  'a+b#c.json',
]) {
  writeFileSync(join(build, name), name);
}
afterAll(() => rmSync(folder, { recursive: true }));

test('the files of the build are served, and nothing else', async () => {
  const server = await startServer(0);
  const html = { status: 200, type: 'text/html; charset=utf-8', text: '<h1>Lightcone</h1>' };
  expect(await request(server, '/')).toEqual(html);
  expect(await request(server, '/index.html?now')).toEqual(html);
  expect(await request(server, '/assets/page.js')).toEqual({
    status: 200,
    type: 'text/javascript; charset=utf-8',
    text: 'export {};',
  });
  for (const path of [
    '/assets',
    '/../secret.txt',
    '/%2e%2e/secret.txt',
    '/..%2fsecret.txt',
    '/assets%2F..%2F..%2Fsecret.txt',
    '/..%5csecret.txt',
    '/%252e%252e/secret.txt',
    `/${encodeURIComponent(join(folder, 'secret.txt'))}`,
    '/index.html%00',
    '//secret.txt',
    '/nowhere',
  ]) {
    expect({ path, ...(await request(server, path)) }).toMatchObject({ path, status: 404 });
  }
  await server.close();
});

test.each([
  ['/week%201.json?v=%', 'week 1.json'],
  ['/%C3%BCbung.json', '\u00fcbung.json'],
  ['/u%CC%88bung.json', '\u00fcbung.json'],
  ['/%C3%B6l.json', 'o\u0308l.json'],
  ['/100%2525.json', '100%25.json'],
  ['/a+b%23c.json', 'a+b#c.json'],
])('the path %s is decoded', async (path, text) => {
  const server = await startServer(0);
  expect(await request(server, path)).toEqual({ status: 200, type: 'application/json', text });
  await server.close();
});

test.each(['/%', '/100%.json', '/%FCbung.json'])('the path %s is malformed', async (path) => {
  const server = await startServer(0);
  expect(await request(server, path)).toMatchObject({ status: 400 });
  expect(await request(server, '/')).toMatchObject({ status: 200 });
  await server.close();
});

test('a link whose # was written as %23 leads to its run', async () => {
  const server = await startServer(0);
  const response = await fetch(`${server.address}%23/store/counter%3Fseed=7`, {
    redirect: 'manual',
  });
  expect(response.status).toBe(302);
  expect(response.headers.get('location')).toBe('/#/store/counter%3Fseed=7');
  await server.close();
});

test.each([
  ['%23/store/counter%3Fseed=7', '#/store/counter%3Fseed=7'],
  ['%2523%2Fstore%2Fcounter', '#%2Fstore%2Fcounter'],
  ['nowhere', null],
])('the 404 page of a static host redirects an encoded link: %s', (path, run) => {
  const page = readFileSync(new URL('../../public/404.html', import.meta.url), 'utf8');
  const script = /<script>([^]*?)<\/script>/.exec(page)?.[1] ?? '';
  const host = 'https://example.org/lightcone/';
  const redirects: string[] = [];
  const replace = (address: string) => void redirects.push(address);
  runInNewContext(script, { location: { href: `${host}${path}`, replace } });
  expect(redirects).toEqual(run === null ? [] : [`${host}${run}`]);
});

test('the next free port is used if the requested one is taken', async () => {
  const one = await startServer(0);
  const port = Number(new URL(one.address).port);
  const other = await startServer(port);
  expect(Number(new URL(other.address).port)).toBeGreaterThan(port);
  await Promise.all([one.close(), other.close()]);
});

test('a missing build is reported with an error message', async () => {
  const result = await servePage(0, join(build, 'assets'));
  expect(result).toEqual({ ok: false, error: expect.stringMatching(/^The page has not been/) });
});

async function startServer(port: number): Promise<PageServer> {
  const server = await servePage(port, build);
  if (!server.ok) throw new Error(server.error);
  return server.value;
}

/** Sends the path verbatim. `fetch` would normalise it. */
async function request({ address }: PageServer, path: string) {
  const { hostname, port } = new URL(address);
  const pending = once(get({ hostname, port, path }), 'response');
  const [response] = (await pending) as [IncomingMessage];
  const pieces: string[] = [];
  for await (const piece of response) pieces.push(String(piece));
  const { statusCode: status, headers } = response;
  return { status, type: headers['content-type'], text: pieces.join('') };
}
