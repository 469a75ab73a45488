import { expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { runTiny } from '../../../../sim-core/testing/tiny.ts';
import { counter, raftClient, raftServer } from '../index.ts';

const SERVERS = ['S1', 'S2', 'S3'];

/** Returns the length of the longest log after a run, and the counter's value. */
function measureRun(seconds: number, snapshotAfter: number) {
  const options = { servers: SERVERS, machine: counter(), heartbeat: ms(50), snapshotAfter };
  const client = { servers: SERVERS, commands: [{ op: 'add', by: 1 }], repeat: true };
  const { trace } = runTiny({
    nodes: [
      ...SERVERS.map((name) => {
        return raftServer(name, { ...options, electionTimeout: { low: ms(150), high: ms(300) } });
      }),
      raftClient('A', { ...client, think: { low: 0, high: ms(10) }, patience: ms(500) }),
    ],
    network: {
      links: 'unordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: ms(1) } }],
    },
    ends: ms(1000 * seconds),
  });
  const contexts = SERVERS.map((_, lane) => {
    const states = trace.stateAt(
      trace.nodes.findIndex(({ name }) => name === SERVERS[lane]),
      trace.length - 1,
    );
    return states.parts[0].context;
  });
  return { longest: Math.max(...contexts.map(({ log }) => log.length)), sum: contexts[0].state };
}

it('snapshots keep a log from growing with the run', () => {
  const short = measureRun(1, 10);
  const long = measureRun(3, 10);
  expect(long.sum).toBeGreaterThan(2 * short.sum);
  expect(long.longest).toBeLessThan(25);
  expect(measureRun(3, 100_000).longest).toBeGreaterThan(long.sum);
});
