/** Tests of a subscriber that also has other work, for each place in which it can block. */
import { expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { createMonitors } from '../../../sim-core/checkers/claims/claim.ts';
import { playNodes } from '../../shared/zeromq/testing/puppet.ts';
import { heartbeatNotSent, shutdownHangs } from './claims/health-claims.ts';
import { listener, monitor, publisher } from './index.ts';

const loop = (timeout) => ({ in: 'the main loop', timeout });
const thread = (ends) => ({ in: 'a thread', ends });

const FINE = { isTakenForDead: false, hangs: false };

it.each([
  [
    'a blocked main loop is declared dead and does not stop',
    loop(null),
    { isTakenForDead: true, hangs: true, lastBeat: 0.2 },
  ],
  ['a polling main loop sends heartbeats and stops', loop(ms(50)), { ...FINE, lastBeat: 1 }],
  [
    'a thread that checks a flag between messages does not stop',
    thread('by a flag'),
    { ...FINE, hangs: true, lastBeat: 1 },
  ],
  [
    'a thread stops when its context is terminated',
    thread('with the context'),
    { ...FINE, lastBeat: 1 },
  ],
])('%s', (_name, listening, expected) => {
  expect(checkHealth(listening)).toEqual(expected);
});

/** P publishes only three numbers. M asks B to stop after one second. */
function checkHealth(listening) {
  const handshake = { by: 'subscriptions' };
  const events = playNodes(
    [
      publisher('P', { handshake, subscribers: 1, start: 0, news: 3, gap: ms(100) }),
      listener('B', { publisher: 'P', monitor: 'M', listening, period: ms(100) }),
      monitor('M', { of: 'B', patience: ms(300), shift: ms(1000), grace: ms(500) }),
    ],
    [],
    2000,
  );
  const monitors = createMonitors([heartbeatNotSent('B'), shutdownHangs('B')]);
  for (const event of events) monitors.see(event);
  const [dead, hangs] = monitors.verdicts({ events: events.length, cut: false });
  const beats = events.filter(({ kind, type }) => kind === 'send' && type === 'heartbeat');
  return {
    isTakenForDead: dead.outcome === 'violated',
    hangs: hangs.outcome === 'violated',
    lastBeat: Math.round(beats.at(-1).at / 1e5) / 10,
  };
}
