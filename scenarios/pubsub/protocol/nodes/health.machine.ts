/**
 * Heartbeat sender. It runs on the thread that does the process's work, so a blocked thread sends
 * no heartbeats.
 *
 *   beating --period--> beating          beating --ended / send `stopped`--> over
 */
import { defineMachine, send } from '../../../../sim-core/kernel/parts/machine.ts';
import type { Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';

type Health = {
  /** Address to which heartbeats are sent. */
  readonly monitor: string;
};

/** The program's last call, when it exits. */
interface EndedCall {
  readonly type: 'ended';
}

export const healthMachine = defineMachine<Health, EndedCall>()('period').createMachine({
  id: 'health',
  context: ({ input: { opened } }: { readonly input: PartInput }) => ({
    monitor: String(opened['monitor']),
  }),
  initial: 'beating',
  states: {
    beating: {
      entry: send(heartbeat),
      after: { period: { target: 'beating', reenter: true } },
      on: { ended: { target: 'over', actions: send(stopped) } },
    },
    over: {},
  },
});

function heartbeat({ monitor }: Health): Outgoing {
  return { to: monitor, type: 'heartbeat' };
}

function stopped({ monitor }: Health): Outgoing {
  return { to: monitor, type: 'stopped' };
}
