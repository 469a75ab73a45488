import { expect, it } from 'vitest';
import { ms } from '../../../base/time.ts';
import { LivePlayer } from '../../../run/live/player.ts';
import {
  getVerdict,
  listEvents,
  loadBody,
  replayLink,
} from '../../../testing/authoring/user-protocol.ts';
import { toLink, unwrap } from '../../../testing/authoring/user-protocol.ts';

function goLive(body) {
  const { scenario, spec } = loadBody(body);
  const player = unwrap(LivePlayer.start([scenario], spec));
  const replay = () => replayLink(toLink(player.spec));
  const listNotes = () => listEvents(replay(), 'note').map(({ data }) => data.text ?? data);
  const getOutcome = (name) => player.view.verdicts.find(({ claim }) => claim === name).outcome;
  return { player, replay, listNotes, getOutcome };
}

const COUNTER = `
  const client = sim.role('client');
  const server = sim.role('server', { state: { sum: 0 } });
  client.command('add', { by: 1, how: ['fast', 'slow'] }, (me, { by, how }) => {
    me.note(how + ' ' + me.call(server, 'add', { by }, { reply: 'sum' }).body.sum);
  });
  server.on('add', (me, { by }) => me.reply('sum', { sum: (me.state.sum += by) }));
  sim.always('small', () => server.state.sum < 10);
  sim.atEnd('three', () => server.state.sum === 3);`;

it('runs commands that wait one after the other, and the link replays', () => {
  const { player, replay, listNotes } = goLive(COUNTER);
  unwrap(player.act('add 1 fast; add 2 slow'));
  unwrap(player.advance(ms(100)));
  expect(listNotes()).toEqual(['add starts when add has ended', 'fast 1', 'slow 3']);
  expect(replay().fingerprint).toBe(player.view.fingerprint);
  expect(player.act('add x fast').error).toContain('should be a whole number');
  expect(player.act('add 1 now').error).toContain('should be one of fast and slow');
});

it('reports an invariant at once, and a claim about the end only when the run is finished', () => {
  const { player, replay, getOutcome } = goLive(COUNTER);
  expect(getVerdict(replay(), 'three').code).toBe('pending');
  unwrap(player.act('add 3 fast'));
  unwrap(player.advance(ms(100)));
  expect([getOutcome('small'), getOutcome('three')]).toEqual(['holds', 'holds']);
  unwrap(player.act('add 9 fast'));
  unwrap(player.advance(ms(100)));
  expect([getOutcome('small'), getOutcome('three')]).toEqual(['violated', 'unknown']);
  unwrap(player.finish());
  expect(getOutcome('three')).toBe('violated');
});

it.each([
  ['run', ['go starts when the script has ended', 'slept', 'went']],
  ['repeat', ['went', 'slept']],
])('shares a node with a script that uses %s', (method, notes) => {
  const { player, listNotes } = goLive(`
    const node = sim.role('node');
    node.${method}((me) => { me.sleep(10); me.note('slept'); });
    node.command('go', (me) => me.note('went'));`);
  unwrap(player.act('go'));
  unwrap(player.advance(ms(15)));
  expect(listNotes()).toEqual(notes);
});

it.each([
  ["'put', (me, key) => {}", 'Declare a command’s arguments before its handler'],
  ["'put it', () => {}", 'should be one word'],
  ["'put', { key: 1.5 }, () => {}", 'The example of “key” should be an integer'],
  ["'put', { key: [] }, () => {}", 'The example of “key”'],
])('rejects role.command(%s)', (args, error) => {
  expect(() => loadBody(`sim.role('node').command(${args});`)).toThrow(error);
});

it('does not decide a claim about the end while a script is still busy', () => {
  const { player } = goLive(`
    const node = sim.role('node', { state: { isDone: false } });
    node.run((me) => { for (let n = 0; n < 50; n++) me.sleep(100); me.state.isDone = true; });
    sim.duration(1000);
    sim.atEnd('done', () => node.state.isDone);`);
  unwrap(player.advance(ms(1)));
  expect(getVerdict(unwrap(player.finish()), 'done').code).toBe('still-busy');
});
