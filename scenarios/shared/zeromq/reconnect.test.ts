/** Tests of a REP whose client reconnects before the reply. */
import { expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { recvFrom, sendTo, socket } from './index.ts';
import { play, puppet } from './testing/puppet.ts';

it.each([
  ['before', 10],
  ['after', 400],
])('drops the reply to a request that it read %s the reconnect', (_when, reads) => {
  const nodes = [
    puppet(
      'C',
      [socket('it', 'REQ', { connects: ['S/it'] })],
      [[5, sendTo('it', { as: 'request', body: 1 })]],
    ),
    puppet(
      'S',
      [socket('it', 'REP')],
      [
        [reads, recvFrom('it')],
        [500, sendTo('it', { as: 'reply', body: 1 })],
      ],
    ),
  ];
  const countReplies = (script) =>
    play(nodes, script, 600).events.filter(({ kind, type }) => kind === 'send' && type === 'reply')
      .length;
  expect(countReplies([])).toBe(1);
  expect(countReplies([at(ms(20), { type: 'reset', between: ['C', 'S'] })])).toBe(0);
});
