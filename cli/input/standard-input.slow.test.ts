/** `-` in place of a link: the commands read a link or a run file from a real pipe. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../sim-core/testing/repository.ts';

const LINK = '#/store/counter?seed=7&think=80';
const FILE = `// week 1\n${JSON.stringify({
  format: 'lightcone-run',
  version: '1',
  title: null,
  spec: { scenario: 'store/counter', seed: '7', parameters: { think: '80' } },
})}`;

test('replay reads a link', () => {
  const { status, stdout } = lightcone(`"${LINK}"\r\n`, 'replay', '-', '--json');
  expect(status).toBe(0);
  expect(JSON.parse(stdout).link).toContain('seed=7&think=80');
});

test('diff reads a run file in UTF-16, with numbers as text', () => {
  const { status, stdout } = lightcone(Buffer.from(`\ufeff${FILE}`, 'utf16le'), 'diff', '-', LINK);
  expect({ status, stdout }).toEqual({
    status: 0,
    stdout: expect.stringMatching(/^The runs are identical/),
  });
});

test.each([
  ['', /^In standard input: This file is empty/],
  [`${LINK}\n${LINK}\n`, /^In standard input: The input has several lines/],
])('replay rejects %j', (input, error) => {
  const { status, stderr } = lightcone(input, 'replay', '-');
  expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringMatching(error) });
});

function lightcone(input: string | Buffer, ...args: string[]) {
  const command = [join(ROOT, 'lightcone.js'), ...args];
  return spawnSync(process.execPath, command, { input, encoding: 'utf8' });
}
