/** What is pending in a live run, and what Finish decides. */
import { expect, test } from 'vitest';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { excuseEarlyEnd } from '../../../sim-core/run/early-end.ts';
import { MAX_END } from '../../../sim-core/spec/spec.ts';
import { SCENARIOS } from '../../live-scenarios.ts';
import { startLive, unwrap } from './testing/play.ts';
import { playScript } from './testing/script.ts';

const find = (id) => SCENARIOS.find(({ lesson }) => lesson.id === `live/${id}`);
const repeat = (line, times) => Array(times).fill(line).join('; ');
const listUnmet = ({ verdicts }) =>
  verdicts
    .filter(({ outcome }) => outcome !== 'holds')
    .map(({ claim, outcome, code }) => `${claim} ${code ?? outcome}`);

test.each(SCENARIOS)('a new run of $lesson.id has nothing pending', (scenario) => {
  const player = startLive(scenario);
  expect(listUnmet(player.view)).toEqual([]);
  expect(listUnmet(unwrap(player.finish()))).toEqual([]);
});

test.each([
  ['store', `crash server; ${repeat('A get x', 25)}`],
  ['raft', repeat('A write 1', 20)],
  ['kvs', repeat('A put a 1', 60)],
  ['rpc', repeat('A audit', 12)],
])('Finish waits for a long queue in %s', (id, line) => {
  const { player } = playScript(find(id), [line]);
  expect(listUnmet(player.view)).not.toEqual([]);
  expect(listUnmet(unwrap(player.finish()))).toEqual([]);
  expect(player.spec.open).toBeUndefined();
});

test.each([
  ['rpc', ['deposit 1', seconds(3), 'deposit 1; crash S', seconds(60)], ['no-timeout']],
  ['ring', ['X submit', seconds(5), 'crash Master; crash Deputy; X submit'], []],
  ['kvs', ['isolate A; A get cpu', ms(1)], []],
])('unfinished work in %s is pending', (id, steps, bugs) => {
  const { player } = playScript(find(id), steps, bugs);
  expect(listUnmet(player.view)).toEqual([expect.stringMatching(/ pending$/)]);
});

test('a run stops early enough to be finished', () => {
  const player = startLive(find('store'));
  const { ends, limit } = unwrap(player.advance(MAX_END - seconds(1)));
  expect([ends, limit]).toEqual([seconds(3000), expect.stringContaining('simulated time')]);
  expect(unwrap(player.finish()).ends).toBe(ends + player.setup.settles);
});

test('a longer trial has room for the whole run, and excuses nothing if cut off early', () => {
  const { player } = playScript(find('raft'), ['isolate A; A write 1']);
  const { verdicts } = unwrap(player.finish());
  const run = { spec: player.spec, verdicts, notApplied: [], events: 400_000, ended: 'planned' };
  const limits = [];
  const judge = ({ bounds }) => {
    limits.push(bounds.events);
    return { ...run, verdicts: [{ outcome: 'holds' }], ended: 'events', ends: 1000 };
  };
  const judged = excuseEarlyEnd(run, find('raft').build('correct', {}, {}), judge);
  expect(listUnmet({ verdicts: judged })).toEqual(['every-command-ends violated']);
  expect(limits).toEqual([800_000]);
});
