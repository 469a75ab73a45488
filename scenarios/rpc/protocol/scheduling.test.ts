/**
 * Tests of request scheduling. Four requests arrive at once. A's takes 400 ms and the others 100
 * ms, so the reply times reveal the schedule.
 */
import { describe, expect, it } from 'vitest';
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { runWorld } from '../../../sim-core/kernel/run-world.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { BOUNDS } from '../../../sim-core/kernel/world/world.ts';
import { proxy } from '../../shared/zeromq/proxy.ts';
import { rpcClient, rpcServer, rpcThreads } from './index.ts';

const exactly = (micros) => ({ low: micros, high: micros });
const work = { takes: [exactly(ms(100))], for: { A: exactly(ms(400)) } };

/** Returns each client's latency in tenths of a second, or `info` if it got no reply. */
function measureLatencies(server, servers) {
  const took = {};
  const clients = ['A', 'B', 'C', 'D'].map((name, index) =>
    rpcClient(name, { servers: [server], think: exactly(ms(50 + index)) }),
  );
  runWorld({
    nodes: [...clients, ...servers],
    network: {
      links: 'ordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: 100 } }],
    },
    script: [],
    interventions: [],
    bounds: BOUNDS,
    ends: seconds(2),
    choices: keyedRng(1),
    stepper: standardStepper(),
    recorder: {
      event({ kind, node, at, why, data }) {
        if (kind === 'begin') took[node] = -at;
        if (kind !== 'end') return;
        const own = why === 'ok' && data.value.number === 1;
        took[node] = own ? Math.round((took[node] + at) / 1e5) : why;
      },
    },
  });
  return took;
}

describe('four clients that call at once', () => {
  it('are served one after the other by a single-threaded server', () => {
    expect(measureLatencies('S/rep', [rpcServer('S', { work })])).toEqual({
      A: 4,
      B: 5,
      C: 6,
      D: 7,
    });
  });

  it('are served round-robin by a proxy, so C waits although a worker is idle', () => {
    const socket = { connects: ['S/backend'] };
    const workers = ['W1', 'W2'].map((name) => rpcServer(name, { work, socket }));
    const took = measureLatencies('S/frontend', [proxy('S'), ...workers]);
    expect(took).toEqual({ A: 4, B: 1, C: 5, D: 2 });
  });

  it('do not wait for each other if each has its own thread', () => {
    expect(measureLatencies('S/router', [rpcThreads('S', { work })])).toEqual({
      A: 4,
      B: 1,
      C: 1,
      D: 1,
    });
  });

  it('get the wrong reply or none if the threads share a socket', () => {
    const took = measureLatencies('S/router', [rpcThreads('S', { work, shareSocket: true })]);
    // All four addresses and B's result form one message to A. The other results have no address.
    expect(took).toEqual({ A: 1, B: 'info', C: 'info', D: 'info' });
  });
});
