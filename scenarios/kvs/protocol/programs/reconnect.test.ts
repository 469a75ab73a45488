/** Reconnecting programs, which miss the events published while they were disconnected. */
import { expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { runTiny } from '../../../../sim-core/testing/tiny.ts';
import { fluxClient, fluxInstance } from '../flux/index.ts';
import { kvsModules } from '../index.ts';
import { INITIAL_DOOR, keeper, watchman, type ResponseOrder } from './door.ts';
import { configReader, configWriter } from './reload.ts';

/** The subscriber's broker is down while the events are published. */
const outage = {
  script: [at(ms(5), crash('rank1')), at(ms(100), restart('rank1'))],
  network: { links: 'ordered', rules: [] },
} as const;

function listBeliefs(node: string, events: ReturnType<typeof runTiny>['events']): unknown[] {
  const stated = events.filter((one) => one.node === node && one.type === 'believes');
  return stated.map(({ data }) => (data as { readonly value: unknown }).value);
}

it.each<ResponseOrder>(['as they come', 'one by one', 'by number'])(
  'the watchman reads the key after reconnecting: %s',
  (order) => {
    const { events } = runTiny({
      nodes: [
        ...fluxInstance({
          size: 2,
          modules: (rank) => kvsModules(rank, { contents: INITIAL_DOOR }),
        }),
        fluxClient('keeper', { rank: 0, program: keeper(ms(20)) }),
        fluxClient('watchman', { rank: 1, program: watchman(order) }),
      ],
      ...outage,
    });
    expect(listBeliefs('watchman', events)).toEqual(['closed']);
  },
);

it('the reader reads the key after reconnecting', () => {
  const writer = configWriter({ says: 'event', reader: 'B', looks: false });
  const { events } = runTiny({
    nodes: [
      ...fluxInstance({ size: 2, modules: (rank) => kvsModules(rank) }),
      fluxClient('A', { rank: 0, program: writer }),
      fluxClient('B', { rank: 1, program: configReader('event', null) }),
    ],
    ...outage,
  });
  expect(listBeliefs('B', events)).toEqual(['new']);
});
