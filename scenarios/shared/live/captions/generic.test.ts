/** The generic captions, and those of a user’s protocol. */
import { expect, test } from 'vitest';
import { loadTrustedScenario } from '../../../../sim-core/authoring/source/load-trusted.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { createLiveServer } from '../../../../sim-core/run/live/server.ts';
import { tellFact } from '../../../../sim-core/run/live/captions/tell-nodes.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { store } from '../../../store/live/system.ts';
import { toScenario } from '../system.ts';
import { startLive, unwrap } from '../testing/play.ts';
import { playScript } from '../testing/script.ts';

const scenario = toScenario({ ...store, narrate: () => ({}) });

test.each([
  [['A put car red; B get bike'], 'A’s put of car and B’s get of bike start together.', ''],
  [['A put car red; A get car'], 'A’s “get car” is queued.', 'A’s put of car has to end first.'],
  [['pause A; A get car; crash A'], 'A crashed.', 'It lost its queued command “get car”.'],
  [['pause server; A get car'], 'A’s get of car waits.', 'A called the server, which is paused.'],
  [['pause server; A get a; A get b', ms(150)], 'A’s get of a', 'A’s next call still waits.'],
  [['A get car; hold A server'], 'still waits.', 'You are holding A’s request to the server.'],
  [['A put car red; A get car', ms(100)], 'A’s get of car returns red.', 'It took'],
  [['A update car red; B update car blue', ms(100)], 'succeeds.', 'was executed first.'],
])('%j is told as “%s”', (steps, text, reason) => {
  const { current } = playScript(scenario, steps).player.view.narration;
  expect(current?.text).toContain(text);
  expect(current?.reason).toContain(reason);
});

test('a finding gives way to a later command’s result, and an undo keeps its time', () => {
  const { player } = playScript(scenario, ['A put car red; A put car blue; A get car', ms(200)]);
  const { spec, view } = player;
  expect(view.narration.history.map(({ tone }) => tone)).toContain('refused');
  expect(view.narration.current?.text).toBe('A’s get of car returns red.');
  unwrap(player.act('crash B'));
  expect(player.view.narration.current?.text).toBe('B crashed.');
  player.spec = spec;
  expect(unwrap(player.look(view.at)).narration).toEqual(view.narration);
});

test('moving to the next caption stops exactly there, at the end and in the past', () => {
  const { spec } = playScript(scenario, ['A get car']).player;
  const server = createLiveServer();
  const next = unwrap(server([scenario], { spec, toNextCaption: true }));
  expect(next.narration.current).toMatchObject({ kind: 'result', at: next.ends });
  const later = { ...spec, ends: ms(500) };
  const past = unwrap(server([scenario], { spec: later, at: spec.ends, toNextCaption: true }));
  expect([past.at, past.ends]).toEqual([next.ends, ms(500)]);
});

test('commands that start together have one entry and one stop', () => {
  const { spec, view } = playScript(scenario, ['pause server; A get car; B get car']).player;
  expect(view.narration.history.map(({ text }) => text)).toEqual([
    'The server is paused.',
    'A’s get of car and B’s get of car start together.',
  ]);
  const next = unwrap(createLiveServer()([scenario], { spec, at: 0, toNextCaption: true }));
  expect(next.at).toBe(spec.ends);
});

test('finishing keeps a race on the screen', () => {
  const { player } = playScript(scenario, ['A update car red; B update car blue']);
  const { current } = unwrap(player.finish()).narration;
  expect(current?.text).toMatch(/^Finished/);
  expect(current?.race).toBeDefined();
});

const DEPOSIT = `import { protocol } from 'lightcone';
export default protocol('Deposit', (sim) => {
  const [client, bank] = [sim.role('client'), sim.role('bank')];
  client.onStart((me) => me.setTimer('pay', 5));
  client.onTimer('pay', (me) => me.send(bank, 'deposit'));
  bank.on('deposit', (me) => me.reply('done'));
  client.on('done', (me) => me.record('answered'));
});`;

test('a protocol’s messages and marks are told with their causes', () => {
  const player = startLive(unwrap(loadTrustedScenario(DEPOSIT)));
  const { history } = unwrap(player.advance(ms(200))).narration;
  expect(history.map(({ text, reason }) => `${text} ${reason}`)).toEqual([
    'The client sent “deposit” to the bank. The client’s “pay” timer had fired.',
    'The bank sent “done” to the client. The bank had received “deposit” from the client.',
    'The client recorded “answered”. The client had received “done” from the bank.',
  ]);
});

test('a mark has the phrase of its guide, if there is one', () => {
  const fields: Partial<TraceEvent> = { node: 'A1', type: 'marked', data: { label: 'promises' } };
  const event = fields as TraceEvent;
  const guide = { steps: { facts: { 'marked promises': 'makes its first promise' } } };
  expect(tellFact(event, guide)?.text).toBe('A1 makes its first promise.');
  expect(tellFact(event, {})?.text).toBe('A1 recorded “promises”.');
});

const QUEUE = `import { protocol } from 'lightcone';
export default protocol('Queue', (sim) => {
  sim.role('client').command('pay', { amount: 1 }, (me, { amount }) => {
    me.invoke('pay');
    if (amount === 0) return me.fail('nothing to pay');
    me.sleep(5);
    me.ok();
  });
});`;

test('each queued command of a protocol gets its own result', () => {
  const player = startLive(unwrap(loadTrustedScenario(QUEUE)));
  unwrap(player.act('pay 5; pay 0; pay 3'));
  const { history } = unwrap(player.advance(ms(20))).narration;
  expect(history.map(({ text }) => text.replace('The client’s ', ''))).toEqual([
    'pay of 5 has started.',
    '“pay 0” is queued.',
    '“pay 3” is queued.',
    'pay of 5 succeeds.',
    'pay of 0 fails (nothing to pay).',
    'pay of 3 succeeds.',
  ]);
});
