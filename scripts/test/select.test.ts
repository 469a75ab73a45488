/** The test runner's arguments. */
import { expect, it } from 'vitest';
import { selectTests } from './select.ts';
import { TIERS } from './stages.ts';

const select = (line) => selectTests(line.match(/\S+/g) ?? []);
const listStages = (line) => select(line).value.tiers.flatMap(({ stages }) => stages);

it.each([
  ['', ['quick']],
  ['slow cpu', ['slow']],
  ['long', ['quick', 'slow']],
])('runs whole tiers for “%s”', (line, names) => {
  expect(listStages(line)).toEqual(names.flatMap((name) => TIERS[name].stages));
});

it('runs only the stages that a word names', () => {
  expect(listStages('long lint format').map(({ name }) => name)).toEqual(['lint', 'format']);
});

it('repeats one file at the depth of another commit', () => {
  const file = 'scenarios/raft/sweep.slow.test.ts';
  expect(select(`slow --commit 1a2b3c4 ./${file}`).value).toMatchObject({
    depth: '1a2b3c4',
    tiers: [
      {
        command: 'npm run test:slow -- --commit 1a2b3c4',
        stages: [{ name: 'build' }, { name: 'slow unit tests', files: [file] }],
      },
    ],
  });
});

it('runs a family’s sweep and the loops over all lessons in full', () => {
  const { tiers, ...rest } = select('deep raft --shard 1/2').value;
  const files = tiers[0].stages.flatMap((stage) => stage.files ?? []);
  expect(rest).toMatchObject({ depth: 'raft', shard: '1/2' });
  expect(files).toContain('e2e/lessons/questions.test.ts');
  expect(files).toContain('scenarios/models/wide/wide.slow.test.ts');
  expect(files).not.toContain('e2e/lessons/classics.test.ts');
  expect(files.filter((file) => file.includes('/sweep.'))).toEqual([
    'scenarios/raft/sweep.slow.test.ts',
  ]);
});

it.each([
  ['lint tpyes', /^No stage matches “tpyes”/],
  ['deep rfat', /The families are: .*raft/],
  ['deep raft ring', /^Give one family/],
  ['deep --shard 3/2', /^--shard should be/],
  ['slow --commit HEAD', /^--commit should be/],
  ['none.test.ts', /^There is no file/],
  ['slow e2e/smoke.test.ts', /is in another tier/],
])('rejects “%s”', (line, message) => {
  expect(select(line).error).toMatch(message);
});
