/** Replay of run files with various names and encodings. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { SCENARIOS } from '../../scenarios/all.ts';
import { replayLink } from './replay.ts';
import type { Terminal } from '../terminal/terminal.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-replay-'));
afterAll(() => rmSync(folder, { recursive: true }));

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal: Terminal = { ink, width: 200, progress: () => undefined };

const LINK = '#/store/counter?seed=7';
const ORIGINAL = replay(LINK);
const RUN = {
  format: 'lightcone-run',
  version: 1,
  spec: { scenario: 'store/counter', seed: 7 },
  fingerprint: findFingerprint(ORIGINAL.out),
};
const TEXT = JSON.stringify(RUN, null, 2);

test('a link and its file are the same run', () => {
  expect(ORIGINAL).toMatchObject({ errors: [], exit: 0 });
  expect(RUN.fingerprint).toMatch(/^[0-9a-f]{16}$/);
  const { out, errors, exit } = replay(file('run.json', TEXT));
  expect({ errors, exit, same: findFingerprint(out) }).toEqual({
    errors: [],
    exit: 0,
    same: RUN.fingerprint,
  });
  const other = TEXT.replace(RUN.fingerprint, '0123456789abcdef');
  expect(replay(file('other.json', other)).exit).toBe(1);
});

test.each<readonly [string, () => string]>([
  ['with an upper-case name', () => file('RUN.JSON', TEXT)],
  ['with no extension, spaces and a #', () => file('my run #3', TEXT)],
  ['as a file URL', () => pathToFileURL(file('run 4.json', TEXT)).href],
  ['in UTF-16', () => file('wide.json', Buffer.from(`\ufeff${TEXT}`, 'utf16le'))],
  ['as inline JSON', () => TEXT],
])('a run file is accepted %s', (_, named) => {
  const { out, exit } = replay(named());
  expect([findFingerprint(out), exit]).toEqual([RUN.fingerprint, 0]);
});

test('an ignored field is reported', () => {
  const { errors, exit } = replay(file('noted.json', JSON.stringify({ ...RUN, note: 'monday' })));
  expect({ errors, exit }).toEqual({
    errors: ['A run has no field “note”. It is ignored.'],
    exit: 0,
  });
});

test.each([
  [
    '{"format": "lightcone-run",\n  "version" 1}',
    /: This file cannot .* Line 2, column 13: “:” was/,
  ],
  [
    '{"format": "lightcone-recording"}',
    /^In .*: This file is not a run: .* the page to view it\.$/,
  ],
])('%j is rejected with the reason', (text, sentence) => {
  const { errors, exit } = replay(file('broken.json', text));
  expect({ errors, exit }).toEqual({ errors: [expect.stringMatching(sentence)], exit: 2 });
});

function replay(named: string) {
  return replayLink([named, '--json'], SCENARIOS, terminal);
}

function findFingerprint(out: string): string {
  return /"fingerprint": "(\w+)"/.exec(out)?.[1] ?? '';
}

function file(name: string, content: string | Uint8Array): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}
