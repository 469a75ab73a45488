/** The commands keep the exit codes and JSON fields of release 9150c62, and read its files. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { USER_NODE } from '../cli/testing/command.ts';
import { ROOT } from '../scripts/command.ts';
import released from './testdata/commands-9150c62.json' with { type: 'json' };
import { listFields } from './testing/json-fields.ts';

const FILES = join(ROOT, 'compatibility/testdata/files-9150c62');
const folder = mkdtempSync(join(tmpdir(), 'lightcone-released-'));
for (const name of readdirSync(FILES)) {
  cpSync(join(FILES, name), join(folder, name.replace(/\.txt$/, '')), { recursive: true });
}
afterAll(() => rmSync(folder, { recursive: true }));

const results = new Map();

test.each(released.map((one) => [one.command, one]))('%s', (command, { exit, fields }) => {
  const { status, json } = lightcone(command);
  const current = listFields(json);
  const missing = fields.filter((field) => !current.includes(field));
  expect({ status, missing }).toEqual({ status: exit, missing: [] });
});

test.each([
  ['check', 'check store/counter --seeds 20 --cores 1'],
  ['protocol', 'check ./deposit.ts --seeds 20 --cores 1'],
  ['explore', 'explore store/last-seat --depth 12'],
  [
    'swarm',
    'explore models/two-phase --variant forgets-a-vote --swarm --searches 4 --steps 500 --cores 1',
  ],
])('the %s shards merge to the result of “%s”', (name, command) => {
  const merged = lightcone(`merge shard-${name}-1.json shard-${name}-2.json --json`);
  expect(merged).toEqual(lightcone(`${command} --json`));
});

test('an answer that ticks possible outcomes gets the same mark', () => {
  const { students } = lightcone('grade answers.json --json').json;
  expect(students).toMatchObject([{ name: 'Grace', right: 1 }]);
});

test('a code submission passes, and its starter file fails', () => {
  const { json } = lightcone('grade --assignment two-phase-commit submission.ts starter.ts --json');
  expect(json.students).toMatchObject([
    { files: ['submission.ts'], marks: ['right'] },
    { files: ['starter.ts'], marks: ['wrong'] },
  ]);
});

/** Runs each command line once. */
function lightcone(line) {
  if (!results.has(line)) {
    const args = [join(ROOT, 'lightcone.js'), ...line.split(' ')];
    const options = { cwd: folder, encoding: 'utf8' };
    const { status, stdout, stderr } = spawnSync(USER_NODE, args, options);
    if (stdout === '') throw new Error(stderr);
    results.set(line, { status, json: JSON.parse(stdout) });
  }
  return results.get(line);
}
