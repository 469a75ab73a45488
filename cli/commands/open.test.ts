/** The server of `lightcone open`. */
import { once } from 'node:events';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { toInputFile } from '../../sim-core/formats/imports/given.ts';
import { open, serveFiles, serveProtocol } from './open.ts';

let folder;
let server;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'lightcone-open-'));
  writeFileSync(join(folder, 'index.html'), '');
  writeFileSync(join(folder, 'mine.ts'), 'one\r\n');
  server = (await serveProtocol(join(folder, 'mine.ts'), 0, () => undefined, folder)).value;
});

afterEach(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

async function connect(headers = {}) {
  const [response] = await once(get(`${server.address}saves`, { headers }), 'response');
  return response.on('error', () => undefined);
}

test('sends the source on connecting, and after each save by rename', async () => {
  const events = (await connect()).setEncoding('utf8')[Symbol.asyncIterator]();
  expect((await events.next()).value).toBe('data: {"name":"mine.ts","source":"one\\n"}\n\n');
  for (const source of ['two', 'three']) {
    writeFileSync(join(folder, 'new'), source);
    renameSync(join(folder, 'new'), join(folder, 'mine.ts'));
    expect((await events.next()).value).toContain(`"source":"${source}"`);
  }
});

test.each([{ host: 'other.example' }, { host: 'localhost.example' }, { origin: 'null' }])(
  'refuses a request with %j',
  async (headers) => {
    expect((await connect(headers)).statusCode).toBe(403);
  },
);

test('serves files and their options, but only to its own page', async ({ onTestFinished }) => {
  const files = [toInputFile('run/history.edn', Buffer.from('<script>'))];
  const served = (await serveFiles({ files, options: { model: 'set' } }, 0, folder)).value;
  onTestFinished(served.close);
  const request = async (path, headers = {}) => {
    const [response] = await once(get(served.address + path, { headers }), 'response');
    return [response.statusCode, await text(response), response.headers['content-type']];
  };
  const listing = '{"names":["run/history.edn"],"options":{"model":"set"}}';
  expect(await request('files')).toEqual([200, listing, 'application/octet-stream']);
  expect(await request('files/0')).toEqual([200, '<script>', 'application/octet-stream']);
  expect((await request('files/1'))[0]).toBe(404);
  for (const path of ['files', 'files/0']) {
    for (const headers of [{ host: 'other.example' }, { origin: 'http://other.example' }]) {
      expect(await request(path, headers)).toEqual([403, '', undefined]);
    }
  }
});

test('refuses a file that the page could not open, without serving it', async () => {
  writeFileSync(join(folder, 'notes.txt'), 'Dear diary');
  expect(await open([join(folder, 'notes.txt')], [], { progress: () => undefined })).toEqual({
    out: '',
    errors: [expect.stringMatching(/notes\.txt: Lightcone does not recognise this file/)],
    exit: 2,
  });
});
