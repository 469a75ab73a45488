/**
 * The `heartbeat` module of rank 0, which publishes a periodic event. Modules do their housekeeping
 * when the event arrives, so the whole instance wakes at once and sleeps in between.
 *
 *   beating (publishes heartbeat.pulse) --period--> beating
 */
import type { Micros } from '../../../../../sim-core/base/time.ts';
import { call, defineMachine } from '../../../../../sim-core/kernel/parts/machine.ts';
import { definePart, type Part } from '../../../../../sim-core/kernel/parts/part.ts';
import { publish } from '../nodes/api.ts';

export const PULSE = 'heartbeat.pulse';

const heartbeatSetup = defineMachine<Record<never, never>, { readonly type: string }>()('period');

const machine = heartbeatSetup.createMachine({
  id: 'heartbeat',
  context: {},
  initial: 'beating',
  states: {
    beating: {
      entry: call(() => publish({ topic: PULSE })),
      after: { period: { target: 'beating', reenter: true } },
    },
  },
});

/** @param period 2 s in flux-core */
export function heartbeat(period: Micros): Part {
  const timers = { period: { low: period, high: period } };
  return definePart({ name: 'heartbeat', machine, timers, durable: [] });
}
