/** Violations that need a long timer to fire beside a heartbeat. */
import { expect, it } from 'vitest';
import { isDue } from '../../testing/depth.ts';
import { loadBody } from '../../testing/authoring/user-protocol.ts';

/** The shard aborts unless a commit arrives in time. `beat` is the type of the heartbeat. */
const commit = (fault, { beat = "'ping'", timeout = 5000, more = '' } = {}) => `
  const boss = sim.role('boss', { state: { end: '', beats: 0 }, durable: ['end'] });
  const shard = sim.role('shard', { state: { end: '', isAlone: false } });
  boss.onStart((me) => { if (!me.state.end) me.send(shard, 'prepare'); me.setTimer('beat', 20); });
  boss.onTimer('beat', (me) => { me.send(shard, ${beat}); me.setTimer('beat', 20); });
  boss.on('yes', (me) => {
    if (!me.state.end) me.send(shard, 'commit');
    me.state.end = 'commit';
  });
  shard.on('prepare', (me) => { me.setTimer('long', ${timeout}); me.reply('yes'); });
  shard.on('commit', (me) => { me.state.end = 'commit'; me.cancelTimer('long'); });
  shard.onTimer('long', (me) => void (me.state.end = 'abort'));
  ${more || "shard.on('ping', () => {}); sim.explore({ longTimers: ['long'] });"}
  ${fault}
  const disagree = () => boss.state.end === 'commit' && shard.state.end === 'abort';
  sim.always('agree', () => !shard.state.isAlone && !disagree());`;

const LOSS = 'sim.network({ lossRate: 0.001 }); sim.explore({ maxLosses: 1 });';

const REPEATS_COMMIT = "me.state.end || 'ping'";

it.each([
  ['a loss', LOSS],
  ['a duplicate', 'sim.explore({ maxDuplicates: 1 });'],
  ['a crash', 'sim.crash(boss, { midStep: true, for: 30, probability: 0.01 });'],
])('reports %s that an unrelated heartbeat does not repair', (_, fault) => {
  const { outcome, steps } = loadBody(commit(fault, { timeout: 600_000 })).find('agree');
  expect(outcome).toBe('violated');
  expect(steps.length).toBeLessThan(12);
  expect(loadBody(commit(fault, { beat: REPEATS_COMMIT, timeout: 100 })).find('agree')).toEqual(
    expect.objectContaining({ why: expect.stringContaining('No run within the declared times') }),
  );
});

if (isDue('partition beside a heartbeat')) {
  it('reports a partition that an unrelated heartbeat does not repair', () => {
    const fault = 'sim.partition(shard, { at: [0, 30], for: 30 });';
    const find = (settings) =>
      loadBody(commit(fault, settings)).find('agree', { budgets: { partitions: 1 } }).outcome;
    expect(find({})).toBe('violated');
    expect(find({ beat: REPEATS_COMMIT, timeout: 100 })).toBe('not judged');
  });
}

it('waits for a heartbeat that repairs the loss only after many rounds', () => {
  const beat = "++me.state.beats % 5 ? 'ping' : 'commit'";
  const find = (timeout) => loadBody(commit(LOSS, { beat, timeout })).find('agree').outcome;
  expect(find(70)).toBe('violated');
  expect(find(250)).toBe('not judged');
});

it('reports a loss beside a heartbeat that never repeats itself', () => {
  const beat = "'ping', { n: ++me.state.beats }";
  expect(loadBody(commit(LOSS, { beat, timeout: 60_000 })).find('agree').outcome).toBe('violated');
});

it('finds a real violation behind one that only the budget allows', () => {
  const more = `
    shard.on('ping', (me) => me.setTimer('silence', 100));
    shard.onTimer('silence', (me) => void (me.state.isAlone = true));
    sim.explore({ longTimers: ['long', 'silence'] });`;
  expect(loadBody(commit(LOSS, { more, timeout: 300 })).find('agree').outcome).toBe('violated');
});

it('adds no loss to confirm a counterexample', () => {
  const fault = `${LOSS} sim.explore({ maxTimeouts: { beat: 2 } });`;
  const body = commit(fault, { beat: REPEATS_COMMIT, timeout: 100 });
  expect(loadBody(body).find('agree').outcome).toBe('not judged');
});

it.each([
  [10, 1050, 1],
  [7, 750, 1],
  [40, 4050, 3],
])('does not fail a batch of %i samples for too many rounds', (samples, timeout, budget) => {
  const body = `const s = sim.role('s', { state: { n: 0, isRight: true } });
    s.onStart((me) => { me.setTimer('sample', 100); me.setTimer('upload', ${timeout}); });
    s.onTimer('sample', (me) => { me.state.n++; me.setTimer('sample', 100); });
    s.onTimer('upload', (me) => {
      me.cancelTimer('sample');
      me.state.isRight = me.state.n === ${samples};
    });
    sim.explore({ longTimers: ['upload'], maxTimeouts: { sample: ${budget} } });
    sim.always('right', () => s.state.isRight);`;
  expect(loadBody(body).find('right').outcome).toBe('not judged');
});
