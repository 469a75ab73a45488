/** Client behaviour when sessions can expire (thesis, 6.3). */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { runTiny } from '../../../sim-core/testing/tiny.ts';
import { counter, raftClient, raftServer } from './index.ts';

const SERVERS = ['S1', 'S2', 'S3'];

const EXPIRED = 'SESSION_EXPIRED';

describe('a client that is idle for longer than the session timeout', () => {
  it('loses its session if another client is busy, and registers again', () => {
    expect(getOutcomes({})).toEqual([EXPIRED, EXPIRED, EXPIRED]);
  });

  it('keeps its session by sending keep-alives', () => {
    expect(getOutcomes({ keepAlive: ms(100) })).toEqual(['ok', 'ok', 'ok']);
  });

  it('keeps its session if the leader crashes while it is idle', () => {
    const script = [at(ms(700), crash('S1'))];
    const slow = { thinks: 900, ends: 4000, keepAlive: ms(100), script };
    expect(getOutcomes(slow)).toEqual(['ok', 'ok', 'ok']);
  });

  it('gets a new session after a restart and ignores an earlier reply', () => {
    // A KeepAlive is in flight with the id that the next RegisterClient will have.
    const script = [at(ms(301), crash('A')), at(ms(302), restart('A'))];
    expect(getOutcomes({ keepAlive: ms(100), script })).toEqual(['ok', 'ok', 'ok']);
  });
});

it('registers although it sends frequent keep-alives', () => {
  expect(getOutcomes({ keepAlive: ms(3), thinks: 20, ends: 300 })).toContain('ok');
});

it('registers although every reply takes longer than its timeout', () => {
  expect(getOutcomes({ patience: ms(3), thinks: 20, ends: 300 })).toContain('ok');
});

/** Returns the outcomes of A's three commands. Sessions last 300 ms. */
function getOutcomes({ keepAlive, script = [], thinks = 500, ends = 2200, patience = ms(100) }) {
  const options = { servers: SERVERS, heartbeat: ms(50), machine: counter() };
  const add = { op: 'add', by: 1 };
  const client = { servers: SERVERS, patience: ms(100), registers: true };
  const a = { ...client, patience, think: exactly(thinks), commands: [add, add, add] };
  const b = { ...client, think: exactly(100), commands: [{ op: 'read' }], repeat: true };
  const { events } = runTiny({
    nodes: [
      ...SERVERS.map((name, index) => {
        const electionTimeout = exactly(150 + 200 * index);
        return raftServer(name, { ...options, electionTimeout, sessionTimeout: ms(300) });
      }),
      raftClient('A', keepAlive === undefined ? a : { ...a, keepAlive }),
      raftClient('B', b),
    ],
    network: {
      links: 'unordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: ms(1) } }],
    },
    script,
    interventions: [],
    ends: ms(ends),
  });
  const ended = events.filter(({ kind, node }) => kind === 'end' && node === 'A');
  return ended.map(({ why, data }) => (why === 'ok' ? 'ok' : data.error));
}

function exactly(time) {
  return { low: ms(time), high: ms(time) };
}
