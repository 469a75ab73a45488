/** A process that listens to news and has more to do: where it blocks, and what becomes of that. */
import { expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { judge } from '../../checkers/claim.ts';
import { playNodes } from '../zeromq/testing/puppet.ts';
import { heartbeatNotSent, shutdownHangs } from './health-claims.ts';
import { listener, monitor, publisher } from './index.ts';

const loop = (timeout) => ({ in: 'the main loop', timeout });
const thread = (ends) => ({ in: 'a thread', ends });

const FINE = { isTakenForDead: false, hangs: false };

it.each([
  [
    'its main loop waits for ever: it is taken for dead, and goes on',
    loop(null),
    { isTakenForDead: true, hangs: true, lastBeat: 0.2 },
  ],
  ['its main loop waits a while at a time: all is well', loop(ms(50)), { ...FINE, lastBeat: 1 }],
  [
    'a thread waits, and looks at a flag in between: it goes on',
    thread('by a flag'),
    { ...FINE, hangs: true, lastBeat: 1 },
  ],
  [
    'a thread waits until its context ends: all is well',
    thread('with the context'),
    { ...FINE, lastBeat: 1 },
  ],
])('%s', (_name, listening, expected) => {
  expect(healthOf(listening)).toEqual(expected);
});

/** After three numbers there is no news. After a second it is told to stop. */
function healthOf(listening) {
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
  const judged = judge([heartbeatNotSent('B'), shutdownHangs('B')]);
  for (const event of events) judged.see(event);
  const [dead, hangs] = judged.verdicts({ events: events.length, cut: false });
  const beats = events.filter(({ kind, type }) => kind === 'send' && type === 'heartbeat');
  return {
    isTakenForDead: dead.outcome === 'violated',
    hangs: hangs.outcome === 'violated',
    lastBeat: Math.round(beats.at(-1).at / 1e5) / 10,
  };
}
