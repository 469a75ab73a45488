/**
 * Process monitor. It declares a process dead when its heartbeats stop, and eventually asks it to
 * stop. The process then has a grace period (`grace`), after which it would be killed.
 *
 *   watching                                  stopping
 *     hearing --patience--> missing   --shift-->  --stopped / end--> over
 *        ^ |heartbeat           |     / begin,    --grace / end (fail)--> over
 *        +-+--------------------+       send `stop`
 */
import { begin, chartOf, end, fact, send } from '../../kernel/chart.ts';
import type { Begin, End, Outgoing } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { PartInput } from '../../kernel/part.ts';

type Monitor = {
  /** The monitored node. */
  readonly of: string;
};

interface Sign {
  readonly type: 'heartbeat' | 'stopped';
}

export const monitorChart = chartOf<Monitor, Sign>()('patience', 'shift', 'grace').createMachine({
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
          entry: fact(takesForDead),
          on: { heartbeat: { target: 'hearing', actions: fact(findsAlive) } },
        },
      },
    },
    stopping: {
      entry: [begin(operation), send(stop)],
      after: { grace: { target: 'over', actions: end(unheard) } },
      on: { stopped: { target: 'over', actions: end(obeyed) } },
    },
    over: {},
  },
});

function takesForDead({ of }: Monitor): Fact {
  return { fact: 'believes', about: of, value: 'dead' };
}

function findsAlive({ of }: Monitor): Fact {
  return { fact: 'noticed', about: of, value: 'alive' };
}

function operation({ of }: Monitor): Begin {
  return { operation: 'stop', key: of, args: {} };
}

function stop({ of }: Monitor): Outgoing {
  return { to: `${of}/program`, type: 'stop' };
}

function obeyed(): End {
  return { outcome: 'ok' };
}

function unheard(): End {
  return { outcome: 'fail', error: 'still running' };
}
