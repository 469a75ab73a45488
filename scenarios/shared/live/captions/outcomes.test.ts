/** The outcome of a user's protocol, which declares nothing for it. */
import { expect, test } from 'vitest';
import { loadTrustedScenario } from '../../../../sim-core/authoring/source/load-trusted.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { createLiveServer } from '../../../../sim-core/run/live/server.ts';
import { narrateLesson } from '../../../../sim-core/run/live/captions/lessons/narrator.ts';
import { startLive, unwrap } from '../testing/play.ts';

function load(body: string) {
  const source = `import { protocol } from 'lightcone';
export default protocol('Test', (sim) => {${body}});`;
  return unwrap(loadTrustedScenario(source));
}

/** @param steps console lines, and milliseconds to wait */
function play(scenario, ...steps: (string | number)[]) {
  const player = startLive(scenario);
  for (const step of steps)
    unwrap(typeof step === 'string' ? player.act(step) : player.advance(ms(step)));
  const { current, stall = 'calm' } = player.view.narration;
  return { player, told: `${stall}: ${current.text} ${current.reason}`.trim() };
}

const commit = load(`
  const coordinator = sim.role('coordinator');
  const P = sim.role('P', { count: 2 });
  coordinator.run((me) => {
    me.send(P, 'prepare');
    me.gather(2, 'vote');
    me.sleep(50);
    me.send(P, 'decision');
  });
  P.run((me) => {
    me.receive('prepare');
    me.send(coordinator, 'vote');
    me.receive('decision');
    me.record('decided');
  });`);

test('scripts that a crash leaves waiting are blocked', () => {
  expect(play(commit, 40, 'crash coordinator', 500).told).toBe(
    '2 nodes are blocked: P1 and P2 wait for “decision”. The coordinator is down.',
  );
});

test('a resumed node ends the stall', () => {
  expect(play(commit, 'pause P1', 500).told).toMatch(
    /blocked: .* P1 is paused, and has not handled/,
  );
  expect(play(commit, 'pause P1', 500, 'resume P1', 500).told).toMatch(
    /^calm: P. recorded “decided”\. P1 was paused for a time/,
  );
});

test('a deadlock is told before the run is finished', () => {
  const deadlock = load(`
    const A = sim.role('A');
    const B = sim.role('B');
    A.run((me) => { me.send(B, 'x'); me.receive('y'); });
    B.run((me) => { me.receive('x'); me.receive('z'); me.send(A, 'y'); });`);
  expect(play(deadlock, 500).told).toBe(
    '2 nodes are blocked: The run is deadlocked. A waits for “y”. B waits for “z”.',
  );
});

const quorum = load(`
  const S = sim.role('S', { count: 3 });
  S.on('get', (me) => me.reply('value'));
  sim.role('C').run((me) => {
    me.sleep(10);
    me.invoke('read');
    me.send(S, 'get');
    me.gather(2, 'value');
    me.ok(1);
  });`);

test('a call that lacks only a minority is not stuck', () => {
  const { player, told } = play(quorum, 'pause S1', 500);
  expect(told).toBe('calm: C’s read returned 1. S1 is paused.');
  for (let at = 0; at < ms(50); at += 500)
    expect(unwrap(player.look(at)).narration.stall).toBeUndefined();
  expect(play(quorum, 'pause S1; crash S2', 500).told).toMatch(
    /^1 call is stuck: C’s read is stuck/,
  );
});

test('the outcome has a time of its own, at which playback and stepping stop', () => {
  const { player } = play(commit, 40, 'crash coordinator', 500);
  const { at } = player.view.narration.current;
  const before = unwrap(player.look(at - 1));
  expect([before.narration.current.isOutcome, before.nextAt]).toEqual([undefined, at]);
  const request = { spec: { ...player.spec, ends: at - 1 }, toNextCaption: true };
  const next = unwrap(createLiveServer()([commit], request, narrateLesson));
  expect([next.at, next.narration.current]).toEqual([at, player.view.narration.current]);
});

test('a message that a crash has lost stays the cause after the restart', () => {
  const deposit = load(`
    const client = sim.role('client');
    const bank = sim.role('bank');
    client.onStart((me) => me.setTimer('pay', 5));
    client.onTimer('pay', (me) => me.send(bank, 'deposit'));
    bank.on('deposit', (me) => me.reply('done'));
    client.on('done', (me) => me.record('answered'));
    sim.atEnd('answered', ({ marks }) => marks.length > 0);`);
  const { player, told } = play(deposit, 'crash bank', 100, 'restart bank', 100);
  const cause = 'The bank crashed, and lost the client’s “deposit”.';
  expect(told).toBe(`1 claim unmet so far: “answered” is false so far. ${cause}`);
  expect(unwrap(player.finish()).narration.current.reason).toContain(cause);
});
