/**
 * Tests of repeat detection. Runs that would repeat forever are cut off, and runs that are merely
 * long are not.
 */
import { describe, expect, it } from 'vitest';
import type { Micros } from '../../base/time.ts';
import { restart } from '../../network/faults.ts';
import { asks, programPart, waits } from '../../../scenarios/shared/program/index.ts';
import { storeClient, storeServer } from '../../../scenarios/store/protocol/index.ts';
import { retryWrite } from '../../../scenarios/store/protocol/programs/retry-write.ts';
import { runTiny, type TinyWorld } from '../../testing/tiny.ts';
import { defineNode, type NodeSpec } from '../parts/part.ts';
import { at, type ScriptedFault } from '../schedule/script.ts';

const serverCrash = at(5, { type: 'crash', node: 'server' });

type RetryOptions = Partial<TinyWorld> & { readonly more?: readonly NodeSpec[] };

/** Client A writes to a crashed server with a 1 ms timeout and keeps retrying. */
function runRetries(script: readonly ScriptedFault[], { more = [], ...rest }: RetryOptions = {}) {
  const write = { alias: 'car', content: 'roadster', write: 'update' } as const;
  const program = retryWrite({ ...write, onSilence: 'write again', think: 0 });
  const timeout: Micros = 1000;
  const nodes = [
    storeClient('A', 'server', [program], timeout),
    storeServer('server', {}),
    ...more,
  ];
  const latency = { shape: 'fixed', micros: 10 } as const;
  const network = { links: 'unordered', rules: [{ type: 'latency', latency }] } as const;
  return runTiny({ nodes, network, script, ...rest }).outcome;
}

describe('a run whose results keep repeating', () => {
  it('is cut off after a few hundred repeats', () => {
    const { ended, bound, events } = runRetries([serverCrash]);
    expect(ended).toBe('repeats');
    expect(bound).toBeGreaterThan(0);
    expect(events).toBeLessThan(9000);
  });

  it('continues while something else is scheduled, and may then finish', () => {
    const serverRestart = at(30_000_000, restart('server'));
    expect(runRetries([serverCrash, serverRestart])).toMatchObject({ ended: 'quiet' });
  });

  it('continues while another node is active, however many steps it takes', () => {
    const steps = Array.from({ length: 40 }, (_, step) => [
      `${step}`,
      waits('work', `${step + 1}`),
    ]);
    const program = programPart<Record<never, never>, never>({
      memory: {},
      begins: '0',
      timers: { work: { low: 2_000_000, high: 2_000_000 } },
      states: { ...Object.fromEntries(steps), 40: {} },
    });
    const worker = defineNode('worker', 'workers', [program]);
    const { ended, at: end } = runRetries([serverCrash], { more: [worker] });
    expect(ended).toBe('repeats');
    expect(end).toBeGreaterThan(40 * 2_000_000);
  });

  it('continues while a polling client may still do something else', () => {
    const call = { request: { type: 'get', alias: 'car' } } as const;
    const get = () => ({ part: 'store', type: 'invoke', payload: call });
    const program = programPart<Record<never, never>, never>({
      memory: {},
      begins: '0',
      timers: { rest: { low: 60_000_000, high: 60_000_000 } },
      states: {
        0: asks(get, '1'),
        1: asks(get, '2'),
        2: asks(get, '3'),
        3: waits('rest', '4'),
        4: {},
      },
    });
    const writer = storeClient('W', 'server', [program], 400_000);
    expect(runRetries([serverCrash], { more: [writer] }).at).toBeGreaterThan(60_000_000);
  });

  it('continues to its planned end', () => {
    expect(runRetries([serverCrash], { ends: 2_000_000 })).toMatchObject({
      ended: 'planned',
      at: 2_000_000,
    });
  });
});
