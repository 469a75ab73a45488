/** A client whose session can expire: how it keeps it, and what it does without (thesis, 6.3). */
import { describe, expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { at } from '../../kernel/script.ts';
import { crash, restart } from '../../network/faults.ts';
import { watch } from '../../testing/tiny.ts';
import { counter, raftClient, raftServer } from './index.ts';

const SERVERS = ['S1', 'S2', 'S3'];

const EXPIRED = 'SESSION_EXPIRED';

describe('a client that thinks for longer than sessions last', () => {
  it('loses its session where another client is busy, and registers anew', () => {
    expect(told({})).toEqual([EXPIRED, EXPIRED, EXPIRED]);
  });

  it('keeps it by saying that it is there', () => {
    expect(told({ keepAlive: ms(100) })).toEqual(['ok', 'ok', 'ok']);
  });

  it('keeps it when its leader dies while it thinks', () => {
    const script = [at(ms(700), crash('S1'))];
    const slow = { thinks: 900, ends: 4000, keepAlive: ms(100), script };
    expect(told(slow)).toEqual(['ok', 'ok', 'ok']);
  });

  it('gets another one after it has died, and is not misled by an answer from before', () => {
    // Its KeepAlive is underway, and has the name that its next RegisterClient will have.
    const script = [at(ms(301), crash('A')), at(ms(302), restart('A'))];
    expect(told({ keepAlive: ms(100), script })).toEqual(['ok', 'ok', 'ok']);
  });
});

it('registers although it says again and again that it is there', () => {
  expect(told({ keepAlive: ms(3), thinks: 20, ends: 300 })).toContain('ok');
});

it('registers although every answer takes longer than its patience', () => {
  expect(told({ patience: ms(3), thinks: 20, ends: 300 })).toContain('ok');
});

/** How A's three commands end; sessions last for 300 ms. */
function told({ keepAlive, script = [], thinks = 500, ends = 2200, patience = ms(100) }) {
  const options = { servers: SERVERS, heartbeat: ms(50), machine: counter() };
  const add = { op: 'add', by: 1 };
  const client = { servers: SERVERS, patience: ms(100), registers: true };
  const a = { ...client, patience, think: exactly(thinks), commands: [add, add, add] };
  const b = { ...client, think: exactly(100), commands: [{ op: 'read' }], repeat: true };
  const { events } = watch({
    nodes: [
      ...SERVERS.map((name, place) => {
        const electionTimeout = exactly(150 + 200 * place);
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
