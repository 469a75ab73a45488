/** Entries that a removed server receives. */
import { expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { runTiny } from '../../../sim-core/testing/tiny.ts';
import { raftClient, raftServer, register } from './index.ts';

const SERVERS = ['S1', 'S2', 'S3', 'S4'];

function exactly(time: number) {
  return { low: ms(time), high: ms(time) };
}

/** Returns the entries that S3 appends when an operator removes it. */
function getEntriesOfRemoved(tellsRemoved: boolean) {
  const options = { servers: SERVERS, machine: register(), changes: 'repaired', tellsRemoved };
  const commands = [{ op: 'RemoveServer', oldServer: 'S3' }];
  const { events } = runTiny({
    nodes: [
      ...SERVERS.map((name, index) => {
        const electionTimeout = exactly(150 + 150 * index);
        return raftServer(name, { ...options, electionTimeout, heartbeat: ms(50) } as const);
      }),
      raftClient('O', { servers: SERVERS, commands, think: exactly(300), patience: ms(5000) }),
    ],
    network: {
      links: 'unordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: ms(1) } }],
    },
    ends: ms(500),
  });
  expect(events.find(({ kind, node }) => kind === 'end' && node === 'O')?.why).toBe('ok');
  const appended = events.filter(({ kind, type }) => kind === 'fact' && type === 'appended');
  return appended.filter(({ node }) => node === 'S3').map(({ data }) => data);
}

it('a removed server does not receive the entry that removes it', () => {
  expect(getEntriesOfRemoved(false)).toMatchObject([{ index: 1, command: null }]);
});

it('with tellsRemoved, it receives the entry but not the news of its commit', () => {
  expect(getEntriesOfRemoved(true)).toMatchObject([
    { index: 1, command: null },
    { index: 2, configuration: { voters: ['S1', 'S2', 'S4'] } },
  ]);
});
