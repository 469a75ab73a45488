import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { convertFiles } from './converting.ts';
import { judgeHistory } from './judging.ts';

test('the result says when nothing was checked', () => {
  expect(judgeHistory({ model: 'register', events: [] }, {})).toMatchObject({
    verdict: 'unknown',
    exercised: false,
    sentence: expect.stringContaining('Nothing was checked: the history has no operations.'),
  });
});

test('a misspelt error makes the verdict unknown, until an assumption settles it', () => {
  const events = [
    { process: 0, type: 'invoke', operation: 'enqueue', key: 1, args: { value: 1 } },
    { process: 0, type: 'ok', error: null, time: 1_714_644_000_123_456_789n },
    { process: 0, type: 'invoke', operation: 'dequeue', key: 1 },
    { process: 0, type: 'fail', error: 'emty' },
  ] as const;
  const judge = (...assume) => judgeHistory({ model: 'queue', events }, { assume });
  expect(judge().sentence).toContain('mean “empty”?');
  expect(judge('state-errors').verdict).toBe('not linearizable');
  expect(() => judge('errors')).toThrow('no assumption');
});

test('the option consistency selects the checker, which may reject an operation', () => {
  const events = [
    { process: 0, type: 'invoke', operation: 'cas', args: { from: null, to: 1 } },
    { process: 0, type: 'ok' },
    { process: 0, type: 'invoke', operation: 'read' },
    { process: 0, type: 'ok', value: 1 },
  ] as const;
  const history = { model: 'cas-register', events };
  const { verdict } = judgeHistory(history, { consistency: 'sequential' });
  expect(verdict).toBe('sequentially consistent');
  expect(() => judgeHistory(history, { consistency: 'causal' })).toThrow('event 0 invokes cas');
});

const EDN = `{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 2}`;

test.each([
  ['text', EDN],
  ['compressed bytes', gzipSync(EDN)],
  ['a folder', [{ name: 'run/history.edn', content: EDN }]],
])('a Jepsen history is judged and converted as %s', (_, input) => {
  expect(judgeHistory(input, {})).toMatchObject({
    verdict: 'not linearizable',
    summary: expect.stringMatching(/^Jepsen history: 2 operations/),
    failures: [{ key: '', line: 4 }],
  });
  const { text, ...rest } = convertFiles(input, { model: undefined });
  expect(JSON.parse(text).format).toBe('lightcone-recording');
  expect(rest).toMatchObject({
    verdicts: [{ outcome: 'violated', line: 3 }],
    choices: { model: { chosen: 'cas-register' } },
  });
  expect(convertFiles(text, { to: 'mermaid' }).text).toContain('read: returns 2');
});

test('convert rejects what is not a file or a format', () => {
  expect(() => convertFiles({ events: [] }, {})).toThrow('Files should be text, a Uint8Array');
  expect(() => convertFiles(EDN, { to: 'svg' })).toThrow('Use one of: recording, mermaid, edn.');
});
