/** The server of `lightcone open`. */
import { once } from 'node:events';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { serveProtocol } from './open.ts';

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
