/** A client program that makes calls at fixed times, regardless of the results. */
import type { Micros } from '../base/time.ts';
import { call, defineMachine, note, when } from '../kernel/parts/machine.ts';
import type { PartCall } from '../kernel/parts/effects.ts';
import { definePart, type Part } from '../kernel/parts/part.ts';
import type { Input } from '../kernel/parts/stepper.ts';

export interface TimedCall {
  readonly at: Micros;
  readonly call: PartCall;
}

/** @param describe returns the note to log for a call's result, or '' for none */
export function timedProgram(
  calls: readonly TimedCall[],
  describe: (result: Input) => string = () => '',
): Part {
  const moments = calls.map((timedCall, n) => ({ ...timedCall, timer: `at${n}` }));
  const names = moments.map(({ timer }) => timer);
  const builder = defineMachine<Record<never, never>, Input>()(...names);
  const text = (_: unknown, result: Input): string => describe(result);
  const machine = builder.createMachine({
    id: 'program',
    context: {},
    on: { result: { guard: when((_, result) => describe(result) !== ''), actions: note(text) } },
    type: 'parallel',
    states: Object.fromEntries(
      moments.map(({ timer, call: timedCall }) => [
        timer,
        {
          initial: 'waiting',
          states: {
            waiting: { after: { [timer]: 'asked' } },
            asked: { entry: call(() => timedCall) },
          },
        },
      ]),
    ),
  });
  const timers = Object.fromEntries(moments.map(({ timer, at }) => [timer, { low: at, high: at }]));
  return definePart({ name: 'program', machine, timers, durable: [] });
}
