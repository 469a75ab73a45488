/** The commands keep their exit codes and JSON fields, and read the files of earlier releases. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { COMMANDS } from '../cli/help/table.js';
import SAMPLES from './testdata/commands.json' with { type: 'json' };
import { listFields } from './testing/json-fields.ts';
import { copyReleasedFiles } from './testing/released-folder.ts';
import { runLine } from './testing/run-line.ts';

const SHARDED = [
  ['check', 'check store/counter --seeds 20 --cores 1'],
  ['protocol', 'check ./deposit.ts --seeds 20 --cores 1'],
  ['explore', 'explore store/last-seat --depth 12'],
  [
    'swarm',
    'explore models/two-phase --variant forgets-a-vote --swarm --searches 4 --steps 500 --cores 1',
  ],
];

const folder = copyReleasedFiles();
beforeAll(async () => {
  for (const [name, command] of SHARDED) {
    for (const n of [1, 2])
      await lightcone(`${command} --shard ${n}/2 --out shard-${name}-${n}.json`);
  }
}, 300_000);
afterAll(() => rmSync(folder, { recursive: true }));

const results = new Map();

test('every command has a sample that gives a result', () => {
  const sampled = SAMPLES.filter(({ exit }) => exit < 2).map(
    ({ command }) => command.split(' ')[0],
  );
  expect(new Set(sampled)).toEqual(new Set(Object.keys(COMMANDS)));
});

test.each(SAMPLES.map((one) => [one.command, one]))('%s', async (command, sample) => {
  const { exit, json, error } = await lightcone(command);
  const current = listFields(json);
  const missing = sample.fields.filter((field) => !current.includes(field));
  expect({ exit, missing }, error).toEqual({ exit: sample.exit, missing: [] });
  if (sample.code) expect(json.code).toBe(sample.code);
});

test.each(SHARDED)('the %s shards merge to the result of “%s”', async (name, command) => {
  const { exit, json } = await lightcone(`merge shard-${name}-1.json shard-${name}-2.json --json`);
  const whole = await lightcone(`${command} --json`);
  expect({ exit, json }).toEqual({ exit: whole.exit, json: whole.json });
});

test('an answer that ticks possible outcomes gets the same mark', async () => {
  const { json } = await lightcone('grade answers.json --json');
  expect(json.students).toMatchObject([{ name: 'Grace', right: 1 }]);
});

test('a code submission passes, and its starter file fails', async () => {
  const { json } = await lightcone(
    'grade --assignment two-phase-commit submission.ts starter.ts --json',
  );
  expect(json.students).toMatchObject([
    { files: ['submission.ts'], marks: ['right'] },
    { files: ['starter.ts'], marks: ['wrong'] },
  ]);
});

test('answers to a course’s own lesson and assignment get the same marks', async () => {
  const files = '--pack f44e75c/pack-with-solutions.json f44e75c/answers.json';
  const { json } = await lightcone(`grade ${files} --seeds 5 --cores 1 --json`);
  expect(json.students).toMatchObject([{ right: 2, marks: ['right', 'right', null, null] }]);
});

test('a live run file replays exactly', async () => {
  const { json } = await lightcone('replay f44e75c/live-run.json --json');
  expect(json).toMatchObject({ fingerprint: 'd3cd3325ec0de971', same: true });
});

/** Runs each command line once. */
function lightcone(line) {
  if (!results.has(line)) results.set(line, runLine(line, folder));
  return results.get(line);
}
