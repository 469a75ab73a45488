/** A run goes on until a fault has had its effect, although the usual messages still flow. */
import { expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { run } from '../run.ts';
import { getVerdict, loadBody } from '../../testing/user-protocol.ts';

const toSession = (durable, client) => `
  const c = sim.role('c', { state: { missed: 0, isOnline: true } });
  const s = sim.role('s', { state: { isOpen: false }, durable: ${JSON.stringify(durable)} });
  s.on('open', (me) => void (me.state.isOpen = true));
  s.on('ping', (me) => me.reply('pong', { ok: me.state.isOpen }));
  ${client}
  sim.atEnd('online', () => c.state.isOnline);`;

const HANDLERS = `c.onStart((me) => { me.send(s, 'open'); me.setTimer('ping', 500); });
  c.onTimer('ping', (me) => { if (++me.state.missed > 10) me.state.isOnline = false;
    me.send(s, 'ping'); me.setTimer('ping', 500); });
  c.on('pong', (me, { ok }) => { if (ok) me.state.missed = 0; });`;

const SCRIPT = `c.run((me) => { me.send(s, 'open');
  for (let missed = 0; missed < 10; missed++) { me.sleep(500);
    if (me.call(s, 'ping', {}, { reply: 'pong', timeout: 100 })?.body.ok) missed = 0; }
  me.state.isOnline = false; });`;

const CASES = [
  [[], 'violated'],
  [['isOpen'], 'holds'],
];

it.each(CASES)(
  'follows a script’s count after a declared crash (durable: %j)',
  (durable, outcome) => {
    const protocol = loadBody(`${toSession(durable, SCRIPT)} sim.crash(s, { at: 700, for: 100 });`);
    for (const seed of [1, 20])
      expect(getVerdict(protocol.run(seed), 'online').outcome).toBe(outcome);
  },
);

it.each(CASES)('follows missed beats after a user’s crash (durable: %j)', (durable, outcome) => {
  const { scenario, spec } = loadBody(toSession(durable, HANDLERS));
  const interventions = [
    { do: 'fault', at: ms(700), fault: { type: 'crash', node: 's' } },
    { do: 'fault', at: ms(800), fault: { type: 'restart', node: 's' } },
  ];
  expect(getVerdict(run(scenario, { ...spec, interventions }), 'online').outcome).toBe(outcome);
});
