/** The terminal never reports a pass without evidence, or a failure for correct behaviour. */
import { describe, expect, test } from 'vitest';
import { scenario as caches } from '../scenarios/kvs/lessons/two-caches/scenario.ts';
import { scenario as election } from '../scenarios/raft/lessons/election/scenario.ts';
import { scenario as counter } from '../scenarios/store/lessons/counter/scenario.ts';
import { scenario as owners } from '../scenarios/store/lessons/put-versus-update/scenario.ts';
import { explore } from './commands/explore.ts';
import { run } from './commands/run.ts';
import { shrink } from './commands/shrink.ts';
import { runLightcone } from './testing/command.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 300, progress: () => undefined };
const SCENARIOS = [caches, election, counter, owners];

const call = (command, line, scenarios = SCENARIOS) =>
  command(line.split(' '), scenarios, terminal);
const asJson = (command, line) => JSON.parse(call(command, `${line} --json`).out);
const named = (name) => (row) => row.claim === name;

const FIX = 'store/counter --variant compare-and-swap';

describe('a claim that was not exercised', () => {
  const IDLE = 'append-stream-is-a-prefix';

  test.each(['', ' --seeds 2'])(
    'is marked in explore%s, which exits with 2 if it was requested',
    (flags) => {
      const all = call(explore, `kvs/two-caches --variant ${caches.lesson.variants[1].id}${flags}`);
      expect(all.out).toMatch(new RegExp(`– +${IDLE} +not exercised\\. `));
      expect(all.exit).toBe(0);
      const asked = call(explore, `kvs/two-caches --claim ${IDLE}${flags} --json`);
      expect(JSON.parse(asked.out).claims).toMatchObject([{ claim: IDLE, exercised: false }]);
      expect(asked).toMatchObject({ exit: 2, errors: [`${IDLE} was not exercised.`] });
    },
  );

  test('makes explore exit with 2 if no claim was exercised', () => {
    const { out, exit, errors } = call(explore, `${FIX} --depth 0`);
    expect(out).not.toContain('✓');
    expect(errors[0]).toMatch(/^Nothing was checked: update-lost, /);
    expect(exit).toBe(2);
  });

  test('makes explore exit with 2 if the requested claim was not judged, or there is none', () => {
    const shallow = call(explore, 'store/counter --depth 3 --claim lost-silently');
    expect(shallow).toMatchObject({ exit: 2, errors: ['lost-silently was not judged.'] });
    const empty = {
      ...counter,
      minimalModel: (id) => ({ ...counter.minimalModel(id), claims: [] }),
    };
    expect(call(explore, FIX, [empty])).toMatchObject({
      exit: 2,
      errors: [expect.stringContaining('has no claim')],
    });
  });

  test('keeps its outcome in the JSON of a run', () => {
    const { verdicts } = asJson(run, 'kvs/two-caches');
    expect(verdicts.find(named(IDLE))).toMatchObject({ outcome: 'holds', exercised: false });
    expect(verdicts.find(named('root-seq-never-decreases'))).not.toHaveProperty('exercised');
    expect(call(run, 'kvs/two-caches').out).toMatch(new RegExp(`– not exercised +${IDLE} `));
  });
});

describe('an observation', () => {
  test.each(['', ' --seeds 10', ' --claim conflict-refused'])(
    'does not fail explore%s',
    (flags) => {
      const { out, exit } = call(explore, FIX + flags);
      expect(out).toMatch(/○ +conflict-refused +observation: does not happen in /);
      expect(out).not.toContain('✕');
      expect(exit).toBe(0);
      const claim = asJson(explore, FIX + flags).claims.find(named('conflict-refused'));
      expect(claim.observation).toBe(true);
    },
  );

  test('does not fail a run, and cannot be shrunk', () => {
    expect(call(run, `${FIX} --seed 3`).out).toMatch(/○ not observed +conflict-refused/);
    expect(call(shrink, '#/store/counter?variant=compare-and-swap&seed=3').exit).toBe(1);
  });

  test('is a failure in a variant that promises the claim', () => {
    const racing = {
      ...owners,
      minimalModel: () => owners.minimalModel('get-then-compare-and-swap'),
    };
    const line = 'store/put-versus-update --variant both-put --claim conflict-refused';
    expect(call(explore, line, [racing]).exit).toBe(1);
  });

  test('is declared per variant: a split vote fails only with equal timeouts', () => {
    const splitVote = (variant) =>
      asJson(run, `raft/election --variant ${variant}`).verdicts.find(named('split-vote'));
    expect(splitVote('three').observation).toBe(true);
    expect(splitVote('equal').observation).toBeUndefined();
  });
});

test('check says that a result is stored, and how to repeat the search', async () => {
  const checked = (line) => runLightcone(`check ${line} --cores 1`.split(' '));
  const { out } = await checked(`${FIX} --seeds 2`);
  expect(out).toMatch(/update-lost +never happens \(model-checked, \d+ states, stored\)/);
  expect(out).not.toMatch(/model-checked, [\d,]+ states(?!, stored\))/);
  expect(out).toContain(`lightcone explore ${FIX}`);
  expect(out).toContain('npm run update -- store/counter');
  const rows = JSON.parse((await checked(`${FIX} --seeds 2 --json`)).out);
  expect(rows.find(named('update-lost')).footing.onRecord).toBe(true);
});
