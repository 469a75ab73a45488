import { expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { runTiny } from '../../../../sim-core/testing/tiny.ts';
import { raftClient, raftServer, register } from '../index.ts';

it('a server that replies by index replies only to its own clients', () => {
  const servers = ['S1', 'S2', 'S3'];
  const options = { servers, heartbeat: ms(50), machine: register() };
  const { events } = runTiny({
    nodes: [
      ...servers.map((name, index) => {
        const wait = ms(150 + 200 * index);
        const electionTimeout = { low: wait, high: wait };
        return raftServer(name, { ...options, electionTimeout, mistake: 'answers by index' });
      }),
      raftClient('A', {
        servers,
        commands: [{ op: 'write', value: '1' }],
        think: { low: ms(200), high: ms(200) },
        patience: ms(100),
      }),
    ],
    ends: ms(400),
  });
  const replies = events.filter(({ kind, type }) => kind === 'send' && type === 'ClientReply');
  expect(replies.map(({ node }) => node)).toEqual(['S1']);
});
