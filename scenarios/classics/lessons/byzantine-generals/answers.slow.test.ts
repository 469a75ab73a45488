/** Known answers about the Byzantine generals problem. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  getVerdict,
  listEvents,
  loadSource,
} from '../../../../sim-core/testing/authoring/user-protocol.ts';

const three = loadSource(
  readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8'),
  'three-generals',
);
const OBEY = 'a-loyal-commander-is-obeyed';

it('three generals may disobey a loyal commander, but always agree', () => {
  expect(three.find(OBEY).outcome).toBe('violated');
  expect(three.find('loyal-lieutenants-agree').outcome).toBe('holds');
});

it('L1 receives the same from a lying lieutenant as from a lying commander', () => {
  const [first, second] = [6, 10].map((seed) => {
    const run = three.run(seed);
    const received = listEvents(run, 'deliver').filter(({ node }) => node === 'L1');
    return {
      traitor: listEvents(run, 'fact').find(({ data }) => data.shape === 'traitor').node,
      received: received.map(({ peer, type, data }) => `${peer} ${type} ${data.v}`),
      obeyed: getVerdict(run, OBEY).outcome,
    };
  });
  const received = ['C order attack', 'L2 relay retreat'];
  expect(first).toEqual({ traitor: 'L2', received, obeyed: 'violated' });
  expect(second).toEqual({ traitor: 'C', received, obeyed: 'holds' });
});
