import { describe, expect, test } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { withCachedBuilds } from '../../testing/cached-builds.ts';
import { toScenario } from '../../shared/live/system.ts';
import { startLive, unwrap } from '../../shared/live/testing/play.ts';
import { ring } from './system.ts';

const scenario = withCachedBuilds(toScenario(ring));

/** A number waits for that many milliseconds. */
function play(steps, changes = {}) {
  const player = startLive(scenario, changes);
  for (const step of steps)
    unwrap(typeof step === 'number' ? player.advance(ms(step)) : player.act(step));
  return player;
}

/** Lists the notes and the results of commands. */
function listOutputs({ view }) {
  const trace = openTrace(view.trace);
  return Array.from({ length: trace.length }, (_, event) => trace.event(event))
    .filter(({ kind }) => kind === 'note' || kind === 'end')
    .map(({ data }) => data.value ?? data.error ?? data);
}

function listUnmet({ view }) {
  return view.verdicts.filter(({ outcome }) => outcome !== 'holds').map(({ claim }) => claim);
}

function suggest(index, { begins = 0, waits = 0 } = {}) {
  const { steps, bugs = ['correct'] } = ring.suggestions[index];
  const moves = steps.flatMap(({ lines, takes }) => [...lines, takes / 1000 + waits]);
  return play([begins, ...moves], { variant: bugs.join('.') });
}

describe.each([{}, { begins: 1075 }, { begins: 40, waits: 1500 }])('suggestions %j', (timing) => {
  test('a member crashes during a resize, and every job runs once', () => {
    const player = suggest(0, timing);
    const outputs = listOutputs(player);
    const drop = outputs.findIndex((text) => text.includes('It drops B'));
    const isResumed = outputs.slice(0, drop).some((text) => text.includes('has resumed'));
    expect([drop > 0, isResumed]).toEqual([true, 'waits' in timing]);
    expect(outputs.at(-1)).toBe('The ring has resumed with A, B, C and D.');
    expect(player.view.verdicts[0].sentence).toBe('12 requests were executed, each once.');
    expect(listUnmet(player)).toEqual([]);
  });

  test('Deputy takes over', () => {
    const player = suggest(1, timing);
    expect(listOutputs(player)).toContain('The ring has resumed with A and B.');
    expect(player.view.status.aliases.leader).toBe('Deputy');
    expect(listUnmet(player)).toEqual([]);
  });

  test('a dropped member records a second result', () => {
    expect(listUnmet(suggest(2, timing))).toEqual(
      expect.arrayContaining(['result-recorded-twice', 'two-member-lists-at-work']),
    );
  });
});

test('the last two suggestions lose one “catch up”, which only the bug does not resend', () => {
  const [fixed, buggy] = [suggest(3), suggest(4)].map(({ view }) => view.narration);
  for (const { history } of [fixed, buggy])
    expect(history.map(({ text }) => text)).toContain('You dropped the Master’s “catch up” to B.');
  expect(fixed.current.text).toBe('The resize ended with A, B, C and D. All 6 jobs are done.');
  expect(buggy.current.text).toBe('The resize is stuck: the Master waits for “caught up” from B.');
});

test.each([
  ['no-detector', ['add D; crash B', 3000], 'every-resize-finishes'],
  ['no-resend', ['add D', 260, 'isolate A', 100, 'heal', 3000], 'every-resize-finishes'],
  ['no-keys', ['submit', 60, 'drop Record X', 1500], 'handed-in-once-run-twice'],
  ['no-fencing', ['submit', 240, 'isolate C', 2500, 'heal', 1500], 'result-recorded-twice'],
])('only the bug %s fails', (variant, steps, claim) => {
  expect(listUnmet(play(steps, { variant }))).toContain(claim);
  expect(listUnmet(play(steps))).not.toContain(claim);
});

test('a job runs without a resize, and its client reports the result', () => {
  expect(listOutputs(play(['submit', 1200]))).toEqual(['job 1', 'Job 1 (C) is done.']);
});

test.each([2, 5])('a ring of %i removes and adds members again, also after restarts', (size) => {
  const round = ['batch 5; remove A', 1500, 'crash A; restart A; Y add A; Y add spare', 2000];
  const spare = 'ABCDEF'[size];
  const restarts = 'crash X; restart X; crash Record; restart Record';
  const steps = [...round.map((step) => step.replace?.('spare', spare) ?? step), restarts];
  const player = play([...steps, `remove ${spare}`, 1500, ...steps, 1000], {
    parameters: { size },
  });
  expect(listUnmet(player)).toEqual([]);
  expect(player.view.status.spares).toEqual([]);
});

test('the menus follow the commands, even before the record has them', () => {
  const listOffers = ({ view }) => view.status.offers.map(({ on, command }) => command.name + on);
  const player = play(['crash X']);
  expect(player.view.status.spares).toEqual(['D']);
  expect(listOffers(player)).toEqual(['removeA', 'removeB', 'removeC', 'addD']);
  expect(player.view.status.offers[0].command.node).toBe('Y');
  unwrap(player.act('remove A; remove B'));
  expect(listOffers(player)).toEqual(['addA', 'addB', 'addD']);
});

test.each([
  ['add A', 'A is already a member.'],
  ['crash Record; remove D', 'D is not a member.'],
  ['remove A; remove B; Y remove C', 'C is the last member. Add another first.'],
  ['batch 0', 'A batch should have from 1 to 24 jobs.'],
])('“%s” gets a hint', (line, error) => {
  expect(play([]).act(line)).toMatchObject({ ok: false, error });
});

test('a command ends if the ring is full or the record is down', () => {
  expect(listOutputs(play(['batch 24; submit', 200, 'crash Record; submit', 400]))).toEqual([
    'jobs 1 to 24',
    '24 jobs have no result yet. The ring accepts at most 24.',
    'no reply from Record',
  ]);
});
