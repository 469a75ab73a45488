/** Shards and `merge`, which gives either a single machine's result or an error message. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { CATALOGUE } from '../../scenarios/catalogue.ts';
import { SCENARIOS } from '../../scenarios/rpc/scenarios.ts';
import { SCENARIOS as OF_STORE } from '../../scenarios/store/scenarios.ts';
import { tallyRuns } from '../../sim-core/explore/seeds/tally.ts';
import { sumTallies, serializeTally } from '../../sim-core/explore/seeds/serialized-tally.ts';
import { explore } from './explore.ts';
import { merge } from './merge.ts';
import { writeShard, parseSharding, type ShardWork } from '../shards/shard-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-merge-'));
afterAll(() => rmSync(folder, { recursive: true }));

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 100, progress: () => undefined };

const WORK: ShardWork = {
  command: 'soak',
  asked: { seed: 1, stages: [{ name: 'runs', size: 4, sentence: '{runs} runs – well.' }] },
  found: { counts: [{ runs: 2 }], wrong: null },
};
const PASSED = { out: 'seed 1\n4 runs – well.', errors: [], exit: 0 };
const ONE = shard(1, 2);
const TWO = shard(2, 2);

describe('merge accepts shards', () => {
  test.each([
    ['in any order', [TWO, ONE]],
    ['with the same shard twice', [ONE, TWO, ONE]],
    ['after the banner of `npm run`', [ONE, `\n> lightcone soak\n> tsx soak.ts\n\n${TWO}`]],
    ['written by PowerShell', [ONE, Buffer.from(`\ufeff${TWO}\r\n`, 'utf16le')]],
    ['that were pretty-printed', [ONE, JSON.stringify(JSON.parse(TWO), null, 2)]],
  ])('%s', async (_, files) => {
    expect(await runMerge(files)).toEqual(PASSED);
  });

  test('among other files, which it reports', async () => {
    const errors = ['Skipped a.json. The file is not a shard.'];
    expect(await runMerge(['{ "name": "mine" }', ONE, TWO])).toEqual({ ...PASSED, errors });
  });
});

describe('merge rejects', () => {
  const apart = 'a.json and b.json do not belong together:';

  test.each([
    ['Shard 2 of 2 is missing.', [ONE, ONE]],
    ['Shards 1, 3 and 4 of 4 are missing.', [shard(2, 4)]],
    [`${apart} one is from a set of 2 shards, the other from a set of 3.`, [ONE, shard(2, 3)]],
    [`${apart} one is from soak, the other from check.`, [ONE, shard(2, 2, { command: 'check' })]],
    [
      `${apart} their requests differ in seed.`,
      [ONE, shard(2, 2, { asked: { ...WORK.asked, seed: 2 } })],
    ],
    [
      'a.json and c.json are both shard 1, but their results differ.',
      [ONE, TWO, shard(1, 2, { found: { counts: [], wrong: null } })],
    ],
  ])('%s', async (sentence, files) => {
    expect(await runMerge(files)).toEqual({ out: '', errors: [sentence], exit: 2 });
  });

  test.each([
    ['This file is empty.', ''],
    ['The file is truncated.', TWO.slice(0, 5)],
    ['The file is truncated.', TWO.slice(0, -1)],
    ['The file is not a shard.', 'null'],
    ['The file was modified after it was written.', TWO.replace('"runs":2', '"runs":3')],
    ['(engine 0, file 1), but this is', TWO.replace(/"engine":\d+/, '"engine":0')],
    [
      'The file is from Lightcone 0.0.1 (',
      TWO.replace(/"lightcone":"[^"]+"/, '"lightcone":"0.0.1"'),
    ],
  ])('%s', async (sentence, file) => {
    const errors = [expect.stringContaining(sentence), 'Shard 2 of 2 is missing.'];
    expect(await runMerge([ONE, file])).toEqual({ out: '', errors, exit: 2 });
  });

  test('no files', async () => {
    const errors = ['No file matches *.json.', 'There is no shard to merge.'];
    expect(await runMerge([])).toEqual({ out: '', errors, exit: 2 });
  });

  test.each([
    [
      'mine/race',
      'The shards are for the unknown lesson mine/race. Name its family with --family.',
    ],
    ['store/counter', 'The lessons have changed since these shards were made.'],
  ])('a check of an unknown variant of %s', async (scenario, sentence) => {
    const asked = { lessons: [{ scenario, variant: 'gone', parameters: {} }], seeds: 1 };
    expect((await runMerge([shard(1, 1, { command: 'check', asked })])).errors).toEqual([sentence]);
  });
});

describe("a sharded depth-bounded search gives a single machine's result", () => {
  const typed = (line: string) => explore(line.split(' '), OF_STORE, terminal);

  test.each([
    ['models/two-phase --size 4 --depth 7', 0],
    ['models/two-phase --size 4 --depth 30', 0],
    ['models/two-phase --size 4 --depth 10 --variant forgets-a-vote', 1],
    ['store/put-versus-update --depth 8 --duplicates 1 --crashes 1', 1],
  ])('%s', async (line, exit) => {
    const shards = [1, 2, 3].map((part) => typed(`${line} --shard ${part}/3`).out);
    expect(new Set(shards.map((one) => JSON.parse(one).found.names.join())).size).toBe(3);
    expect(await runMerge(shards)).toEqual({ ...typed(line), exit });
    expect(await runMerge(shards, '--json')).toEqual(typed(`${line} --json`));
  });

  test('other searches cannot be sharded', () => {
    expect(typed('models/two-phase --shard 1/2').errors[0]).toContain(
      'Only a depth-bounded search',
    );
  });
});

describe('--shard', () => {
  test.each(['0/8', '9/8', '3', '3/', '-1/8', '1.5/8', '1/10001', ''])('rejects “%s”', (typed) => {
    const error = expect.stringContaining('--shard should be i/n');
    expect(parseFlags({ shard: typed })).toEqual({ ok: false, error });
  });

  test('rejects an unwritable output file before doing any work', () => {
    const error = expect.stringContaining('cannot be written');
    expect(parseFlags({ shard: '1/2', out: folder })).toEqual({ ok: false, error });
    expect(parseFlags({ out: 'a.json' })).toEqual({ ok: false, error: '--out needs --shard.' });
  });

  test('writes the file that it would print, and leaves no other', () => {
    const out = join(mkdtempSync(join(folder, 'out-')), '1.json');
    writeShard({ shard: { part: 1, of: 2 }, out }, WORK);
    expect(readFileSync(out, 'ascii')).toBe(`${ONE}\n`);
    expect(readdirSync(join(out, '..'))).toEqual(['1.json']);
  });
});

test('tallies add up in any order, with measurements in seed order', () => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.pairs)!;
  const lot = { variant: scenario.lesson.variants[0]!.id, parameters: {} };
  const tally = (first: number, last: number) =>
    serializeTally(tallyRuns(scenario, lot, { first, last }));
  const sum = serializeTally(sumTallies([tally(3, 3), tally(1, 2)]));
  expect(JSON.stringify(sum)).toBe(JSON.stringify(tally(1, 3)));
  expect(Object.values(sum.measured)[0]).toHaveLength(3);
});

function shard(part: number, of: number, work: Partial<ShardWork> = {}): string {
  return writeShard({ shard: { part, of }, out: null }, { ...WORK, ...work }).out;
}

function parseFlags(options: Readonly<Record<string, string>>) {
  return parseSharding({ values: new Map(Object.entries(options)) });
}

/** Merges the files as a.json, b.json and so on, and strips their folder from error messages. */
async function runMerge(files: readonly (string | Buffer)[], ...more: string[]) {
  const own = mkdtempSync(join(folder, 'shards-'));
  files.forEach((file, n) => writeFileSync(join(own, `${'abc'[n]}.json`), file));
  const library = { lessons: CATALOGUE, load: async () => OF_STORE };
  const result = await merge([join(own, '*.json'), ...more], library, terminal);
  return { ...result, errors: result.errors.map((one) => one.replaceAll(join(own, '/'), '')) };
}
