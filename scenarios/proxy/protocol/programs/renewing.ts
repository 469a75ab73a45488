/** Entry renewal. Renews the process's Redis entry three times per lifetime. Not part of MARO. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart } from '../../../shared/program/index.ts';
import { redis } from '../../../shared/redis/index.ts';
import type { Result } from '../nodes/calls.ts';
import type { ProxyOptions } from '../nodes/proxy.ts';

export function renewing(name: NodeId, options: ProxyOptions): Part {
  const { entry_lifetime: lifetime, group_name, component_type } = options;
  const interval = Math.floor(lifetime / 3);
  const key = `${group_name}:${component_type}:${name}`;
  const part = programPart<Record<never, never>, Result>({
    memory: {},
    begins: 'resting',
    timers: { interval: { low: interval, high: interval } },
    states: {
      resting: { waits: { interval: 'renewing' } },
      renewing: asks(
        () => redis({ type: 'PEXPIRE', key, milliseconds: lifetime / 1000 }),
        'resting',
      ),
    },
  });
  return { ...part, name: 'renewal' };
}
