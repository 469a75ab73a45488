/** Files from an earlier release open with nothing ignored, and give the results they gave then. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../scripts/tools/command.ts';
import { readRecording } from '../sim-core/formats/exchange/recording/read.ts';
import { writeRecording } from '../sim-core/formats/exchange/recording/write.ts';
import { readRunFile } from '../sim-core/spec/run-file.ts';
import { readAnswers } from '../sim-core/teaching/read-answers.ts';
import { readPack } from '../sim-core/teaching/read-pack.ts';

const FOLDER = join(ROOT, 'compatibility/testdata/files');

test('the run file opens and replays exactly', () => {
  const { text, fields } = load('run.json');
  const { spec, view, fingerprint, engine } = fields;
  expect(readRunFile(text).value).toEqual({ spec, view, fingerprint, format: engine });
  expect(lightcone('replay', 'run.json')).toMatchObject({ fingerprint, events: 87 });
});

test('the live run file opens', () => {
  const { text, fields } = load('../files-f44e75c/live-run.json');
  const { spec, view, fingerprint, engine } = fields;
  expect(readRunFile(text).value).toEqual({ spec, view, fingerprint, format: engine });
});

test('the history is linearizable', () => {
  expect(lightcone('judge', 'history.json')).toMatchObject([
    { verdict: 'linearizable', operations: 4 },
  ]);
});

test.each([
  'recording.json',
  '../files-9150c62/imported-history.json',
  '../files-9150c62/imported-spans.json',
])('%s opens, and saving it loses nothing', (name) => {
  const { text, fields } = load(name);
  const recording = readRecording(text);
  expect(recording).toMatchObject({ ok: true, value: { notices: [] } });
  expect(JSON.parse(writeRecording(recording.value).value)).toMatchObject(fields);
});

test.each([
  'pack.json',
  '../files-f44e75c/pack.json',
  '../files-f44e75c/pack-with-solutions.json',
  '../files-f0c7a47/pack.json',
])('the course %s opens', (name) => {
  const { text, fields } = load(name);
  expect(readPack(text).value).toMatchObject({ pack: fields, notices: [] });
});

test('the answers open and get the same marks', () => {
  const { text, fields } = load('answers.json');
  expect(readAnswers(text).value).toMatchObject({ handed: fields, notices: [] });
  expect(lightcone('grade', '--pack', 'pack.json', 'answers.json')).toMatchObject({
    questions: [
      { id: 'store/put-versus-update' },
      { id: 'databases/who-knew' },
      { id: 'databases/why' },
    ],
    students: [{ name: 'Ada', right: 2, of: 3, marks: ['right', 'right', 'unread'] }],
  });
});

test('answers to typed and generated sketches get the same marks', () => {
  const files = ['../files-f0c7a47/pack.json', '../files-f0c7a47/answers.json'];
  expect(lightcone('grade', '--pack', ...files).students).toMatchObject([
    { marks: ['wrong', 'right', 'wrong', null, 'wrong', null], points: 1.83, flags: [] },
  ]);
});

test.each([
  ['that tick possible outcomes', '../files-9150c62/answers.json'],
  ['with code', '../files-f44e75c/answers.json'],
  ['to sketches', '../files-f0c7a47/answers.json'],
])('answers %s open', (_, name) => {
  const { text, fields } = load(name);
  expect(readAnswers(text).value).toMatchObject({ handed: fields, notices: [] });
});

function load(name) {
  const text = readFileSync(join(FOLDER, name), 'utf8');
  const { format: _format, version: _version, ...fields } = JSON.parse(text);
  return { text, fields };
}

function lightcone(...args) {
  const command = [join(ROOT, 'lightcone.js'), ...args, '--json'];
  const options = { cwd: FOLDER, encoding: 'utf8' };
  const { status, stdout, stderr } = spawnSync(process.execPath, command, options);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  return JSON.parse(stdout);
}
