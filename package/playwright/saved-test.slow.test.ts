/** “Save as a test” and the fixture `scenario` together: a saved test repeats its run exactly. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SCENARIOS } from '../../scenarios/live-scenarios.ts';
import { createDraw, playAtRandom, startLive } from '../../scenarios/shared/live/testing/play.ts';
import { writeSavedTest } from '../../sim-core/run/live/saved-test.ts';
import { parseLink } from '../../sim-core/spec/schema.ts';
import { unwrap } from '../input-error.ts';
import { replay, save } from './testing/saved.ts';
import { openStrict } from './testing/strict.ts';

const fault = (at, type, fields) => ({ do: 'fault', at, fault: { type, ...fields } });

test.each(SCENARIOS.map((one) => [one.lesson.id, one]))('%s at random', async (_, scenario) => {
  for (const seed of [1, 2]) {
    const player = startLive(scenario, { seed });
    playAtRandom(player, createDraw(seed), 12);
    if (seed === 2) unwrap(player.finish());
    const text = writeSavedTest({ ...player.view, spec: player.spec });
    expect(text).not.toContain('interventions');
    expect(await replay(text)).toEqual(player.spec);
  }
});

test.each([
  ['classics/quorums', 'write z'],
  [new URL('../../examples/starter.ts', import.meta.url), 'deposit 5'],
])('%s with a command, before and after its end', async (what, line) => {
  const scenario = await openStrict(what, { until: '3ms' });
  await scenario.perform(line);
  const { link: early } = scenario;
  await scenario.finish();
  for (const link of [early, scenario.link]) {
    // The saved source has one more line break.
    const { code: _, ...spec } = unwrap(parseLink(link)).spec;
    expect(await replay(await save(link, { trust: true }))).toMatchObject(spec);
  }
});

test('the title names no observation', () => {
  const player = startLive(SCENARIOS.find(({ lesson }) => lesson.id === 'live/store'));
  unwrap(player.act('put a 1; put a 2'));
  const text = writeSavedTest({ ...unwrap(player.finish()), spec: player.spec });
  expect(text).toContain("toHappen('conflict-refused')");
  expect(text).toContain("toAvoid('acknowledged-write-lost'");
  expect(text).toContain('live/store violates no claim');
});

test('a write that nobody reads after a crash is saved as unexercised', async () => {
  const player = startLive(SCENARIOS.find(({ lesson }) => lesson.id === 'live/store'));
  unwrap(player.act('put a 1'));
  unwrap(player.advance(1_000_000));
  unwrap(player.act('crash server'));
  const text = writeSavedTest({ ...unwrap(player.finish()), spec: player.spec });
  expect(text).toContain("toAvoid('acknowledged-write-lost', { allowUnexercised: true })");
  await replay(text);
});

test('an edited lesson has a line for each action, and its other edits in the spec', async () => {
  const message = { from: 'A', to: 'server', n: 0, copy: 0 };
  const interventions = [
    fault(2000, 'pause', { node: 'B' }),
    { do: 'delay', by: 500, type: 'get', ...message },
    fault(9500, 'resume', { node: 'B' }),
  ];
  const text = await save({ scenario: 'store/counter', seed: 7, interventions });
  expect(text).toMatchInlineSnapshot(`
    "import { expect, test } from 'lightcone/playwright';

    test('store/counter shows update-lost', async ({ scenario }) => {
      await scenario.open('store/counter', {
        variant: 'get-and-update', seed: 7, until: '1.999ms',
        interventions: [
          { do: 'delay', by: 500, from: 'A', to: 'server', type: 'get', n: 0, copy: 0 },
        ],
      });
      await scenario.pause('B');
      await scenario.advance('7.499ms');
      await scenario.resume('B');
      await scenario.finish();

      expect(scenario).toHappen('update-lost');
      expect(scenario).toHappen('lost-silently');
      expect(scenario).toHold('everybody-counts');
      expect(scenario).toHold('store-is-linearizable');
      expect(scenario).toHold('sessions-are-kept');
      expect(scenario).toHold('exactly-once');
      // Remove this line to accept other runs with the same verdicts.
      expect(scenario.fingerprint).toBe('1e2d2254c12b6ce6');
    });
    "
  `);
  await replay(text);
});

test.each([
  ['no edits', {}],
  ['faults at one time', { interventions: ['A', 'B'].map((node) => fault(9, 'pause', { node })) }],
  ['a fault without an action', { interventions: [fault(9, 'clockStep', { node: 'A', by: 5 })] }],
  ['steps', { interventions: [{ do: 'steps', steps: [{ fault: { type: 'pause', node: 'A' } }] }] }],
  [
    'a fault without effect',
    { interventions: [fault(9, 'heal'), fault(99, 'pause', { node: 'A' })] },
  ],
  ['its own faults off', { scenario: 'raft/forgotten-vote', interventions: [{ do: 'noFaults' }] }],
  ['a lesson that is still live', { ends: 5000, open: true }],
  ['its own end', { ends: 5000 }],
  [
    'a command that the console would refuse',
    {
      scenario: 'live/raft',
      interventions: [{ do: 'command', at: 9, node: 'B', name: 'remove', args: ['S6'] }],
      ends: 9,
      open: true,
    },
  ],
  ['no actions yet', { scenario: 'live/raft', ends: 5000, open: true }],
  ['no end', { scenario: 'live/raft', interventions: [fault(9, 'crash', { node: 'S1' })] }],
])('a run with %s', async (_, fields) => {
  const spec = { scenario: 'store/counter', ...fields };
  expect(await replay(await save(spec))).toMatchObject(spec);
});

test('a user’s text and code are escaped', async () => {
  const text = '\'"`${a}\\ \u2028*/';
  const command = { do: 'command', at: 9, node: 'A', name: 'write', args: [text] };
  const spec = { scenario: 'live/raft', interventions: [command], ends: 9, open: true };
  expect(await replay(await save(spec))).toMatchObject(spec);
  const starter = readFileSync(new URL('../../examples/starter.ts', import.meta.url), 'utf8');
  const source = `${starter}// \` \${a} \\`;
  const interventions = [fault(9, 'pause', { node: 'bank' })];
  const saved = await save({ source }, { interventions });
  expect(await replay(saved)).toMatchObject({ interventions });
});

test('a test that 0.3.0 saved without a read passes after the edit in its error', async () => {
  const file = '../../compatibility/testdata/files-f44e75c/live-raft.spec.ts.txt';
  const text = readFileSync(new URL(file, import.meta.url), 'utf8');
  await expect(replay(text)).rejects.toThrow(/register-is-linearizable.*allowUnexercised/);
  const edited = text.replace("linearizable'", '$&, { allowUnexercised: true }');
  expect(await replay(edited)).toMatchObject({ scenario: 'live/raft' });
});
