/**
 * Process monitor. It declares a process dead when its heartbeats stop, and eventually asks it to
 * stop. The process then has a grace period (`grace`), after which it would be killed.
 *
 *   watching                                  stopping
 *     hearing --patience--> missing   --shift-->  --stopped / end--> over
 *        ^ |heartbeat           |     / begin,    --grace / end (fail)--> over
 *        +-+--------------------+       send `stop`
 */
import {
  begin,
  defineMachine,
  end,
  fact,
  send,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { Begin, End, Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';

type Monitor = {
  /** The monitored node. */
  readonly of: string;
};

interface HealthMessage {
  readonly type: 'heartbeat' | 'stopped';
}

export const monitorMachine = defineMachine<Monitor, HealthMessage>()(
  'patience',
  'shift',
  'grace',
).createMachine({
  id: 'monitor',
  context: ({ input: { opened } }: { readonly input: PartInput }) => ({
    of: String(opened['of']),
  }),
  initial: 'watching',
  states: {
    watching: {
      after: { shift: 'stopping' },
      initial: 'hearing',
      states: {
        hearing: {
          after: { patience: 'missing' },
          on: { heartbeat: { target: 'hearing', reenter: true } },
        },
        missing: {
          entry: fact(declareDead),
          on: { heartbeat: { target: 'hearing', actions: fact(declareAlive) } },
        },
      },
    },
    stopping: {
      entry: [begin(operation), send(stop)],
      after: { grace: { target: 'over', actions: end(stopTimedOut) } },
      on: { stopped: { target: 'over', actions: end(stopSucceeded) } },
    },
    over: {},
  },
});

function declareDead({ of }: Monitor): Fact {
  return { fact: 'believes', about: of, value: 'dead' };
}

function declareAlive({ of }: Monitor): Fact {
  return { fact: 'noticed', about: of, value: 'alive' };
}

function operation({ of }: Monitor): Begin {
  return { operation: 'stop', key: of, args: {} };
}

function stop({ of }: Monitor): Outgoing {
  return { to: `${of}/program`, type: 'stop' };
}

function stopSucceeded(): End {
  return { outcome: 'ok' };
}

function stopTimedOut(): End {
  return { outcome: 'fail', error: 'still running' };
}
