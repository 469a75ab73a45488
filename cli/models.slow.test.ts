/** The commands treat a standalone model like a lesson. */
import { describe, expect, it } from 'vitest';
import { follow } from '../package/index.ts';
import { MODELS } from '../scenarios/models/all.ts';
import { SCENARIOS } from '../scenarios/models/scenarios.ts';
import { parseLink } from '../sim-core/spec/schema.ts';
import { byDepth } from '../sim-core/testing/depth.ts';
import { explore } from './commands/explore.ts';
import { loadLessonsAndModels } from './input/library.ts';
import { list } from './commands/list.ts';
import { replayLink } from './commands/replay.ts';
import { shrink } from './commands/shrink.ts';
import { runLightcone } from './testing/command.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 200, progress: () => undefined };

const check = (args: string[]) => runLightcone(['check', ...args, '--cores', '1']);
const exploreText = (line: string) => explore(line.split(' '), SCENARIOS, terminal).out;
const exploreJson = (line: string) => JSON.parse(exploreText(`${line} --json`));

it('lists the models with the lessons, and alone', async () => {
  const listIds = async (...names: string[]): Promise<string[]> => {
    const { out } = list([...names, '--json'], await loadLessonsAndModels(names), terminal);
    return JSON.parse(out).map(({ id }: { id: string }) => id);
  };
  const ids = MODELS.map(({ id }) => id);
  expect(await listIds('models')).toEqual(ids);
  expect(await listIds()).toEqual(expect.arrayContaining(['store/counter', ...ids]));
  expect(await listIds('store/counter', 'models/abd')).toEqual(['store/counter', 'models/abd']);
});

it('checks every variant of every model', async () => {
  const { out, exit } = await check(['models', '--seeds', byDepth('1', '10'), '--json']);
  const rows: { scenario: string; variant: string; ok: boolean }[] = JSON.parse(out);
  expect(rows.filter(({ ok }) => !ok)).toEqual([]);
  expect([...new Set(rows.map(({ scenario, variant }) => `${scenario} ${variant}`))]).toEqual(
    MODELS.flatMap(({ id, variants }) => variants.map((variant) => `${id} ${variant.id}`)),
  );
  expect(exit).toBe(0);
});

it('finds no violation among the ring’s late results', async () => {
  const args = [
    'models/ring-faults',
    '--variant',
    'late-results',
    '--seeds',
    byDepth('10', '60'),
    '--json',
  ];
  const { out, exit } = await check(args);
  expect(out).toContain('the-ring-finishes');
  expect(exit).toBe(0);
});

describe.each([
  'models/transaction-commit --variant aborts-late --size 2',
  'models/two-phase --variant forgets-a-vote',
  'models/two-phase --variant forgets-a-vote --size 4',
  'models/mc-paxos --variant forgets-promises',
  'models/paxos --variant forgets-promises --size 2',
  'models/chang-roberts --variant forwards-all --size 4',
  'models/election --variant forgets-its-vote',
  'models/abd --variant same-number',
  'models/paxos-register --variant proposes-its-own',
  'models/lamport-mutex --variant overtaking --size 2',
])('the counterexample of %s', (line) => {
  it('has a link that replays it exactly, and that shrinks to as many steps', () => {
    const [{ claim, run, steps }] = exploreJson(line).claims;
    const replayed = replayLink([run.link, '--json'], SCENARIOS, terminal);
    expect(replayed.errors).toEqual([]);
    const { fingerprint, verdicts } = JSON.parse(replayed.out);
    expect(run.link).toContain(`fp=${fingerprint}`);
    expect(verdicts).toMatchObject([{ claim, outcome: 'violated', witness: run.witness }]);
    const shrunk = JSON.parse(
      shrink([run.link, '--states', '0', '--json'], SCENARIOS, terminal).out,
    );
    expect(shrunk.steps).toHaveLength(steps.length);
    expect(/size=\d+/.exec(shrunk.link)?.[0]).toBe(/size \d+/.exec(line)?.[0].replace(' ', '='));
  });
});

it('keeps the size when the library follows a counterexample’s steps', async () => {
  const [{ claim, run }] = exploreJson('models/two-phase --variant forgets-a-vote --size 4').claims;
  const test = shrink([run.link, '--states', '0', '--test'], SCENARIOS, terminal).out;
  expect(test).toMatch(/parameters: \{ '?size'?: 4 \}/);
  const link = parseLink(run.link);
  if (!link.ok) throw new Error(link.error);
  expect(await follow(claim, link.value.spec)).toMatchObject({
    isViolated: true,
    isConclusive: true,
  });
});

it('points from a run without a violation to the model checker', () => {
  const { errors } = shrink(['#/models/election?variant=forgets-its-vote'], SCENARIOS, terminal);
  expect(errors.at(-1)).toContain('explore models/election --variant forgets-its-vote');
});

it('samples the seeds of a model of the given size', () => {
  const countStates = (size: number): number =>
    exploreJson(`models/chang-roberts --size ${size} --seeds 20`).coverage.known.states;
  expect(countStates(3)).toBe(137);
  expect(countStates(4)).toBeGreaterThan(137);
});

it.each([
  ['models/two-phase', 80, 288, 'models/two-phase --no-symmetry'],
  ['models/two-phase --size 4', 166, 288, 'models/two-phase --no-symmetry'],
  ['models/two-phase --size 5', 314, 8832, 'models/two-phase --size 5 --no-symmetry'],
  ['models/chang-roberts', 137, 137, 'models/chang-roberts'],
])('%s names the command that gives the published count', (line, states, count, args) => {
  const command = `lightcone explore ${args}`;
  expect(exploreJson(line)).toMatchObject({ states, published: { states: count, command } });
  const text = exploreText(line);
  expect(text).toMatch(new RegExp(`published +${count.toLocaleString('en')} states`));
  expect(text).toMatch(new RegExp(`to match +${command}\n`));
  expect(exploreJson(args).states).toBe(count);
});

it.each([
  ['', /reduction \(/],
  ['--size 4', /reduction, for size 3 \(/],
  ['--variant forgets-a-vote --losses 1', /for the variant as-published and the model’s own/],
])('says how the published configuration differs from “%s”', (flags, expected) => {
  const text = exploreText(`models/two-phase ${flags}`.trim());
  expect(text.replace(/\s+/g, ' ')).toMatch(expected);
});

it('names no count for a model that has none', () => {
  expect(exploreText('models/paxos --size 1')).not.toContain('published');
});
