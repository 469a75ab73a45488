/**
 * Test program that calls its proxy at given times and stores the messages that it gets back. If
 * `reply` mutates a stored message, a second `reply` uses the mutated one.
 */
import {
  call,
  defineMachine,
  setTimer,
  update,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { definePart, type Part } from '../../../../sim-core/kernel/parts/part.ts';
import { makeProxy, type Message, type Result } from '../nodes/calls.ts';

/** A call and its time in microseconds. `about` names a message by the ID that it arrived with. */
export interface TimedCall {
  readonly at: number;
  readonly about?: string;
  readonly asks: (message: Message) => PartCall;
}

type Caller = {
  readonly next: number;
  readonly about: string;
  readonly held: { readonly [name: string]: Message };
};

export function caller(acts: readonly TimedCall[]): Part {
  const { createMachine } = defineMachine<Caller, Result | { readonly type: 'act' }>()();
  const acting = ({ next, held }: Caller): readonly PartCall[] => {
    const act = acts[next];
    return act ? [act.asks(held[act.about ?? ''] as Message)] : [];
  };
  const machine = createMachine({
    id: 'caller',
    context: { next: 0, about: '', held: {} },
    entry: [call(makeProxy), setTimer(() => ({ name: 'act', key: '' }))],
    on: {
      act: {
        actions: [
          call(acting),
          update(({ next }: Caller) => ({ next: next + 1, about: acts[next]?.about ?? '' })),
          setTimer(() => ({ name: 'act', key: '' })),
        ],
      },
      result: { actions: update(keep) },
    },
  });
  const wait = (context: object) => {
    const { next } = context as Caller;
    const pause = (acts[next]?.at ?? 1e12) - (acts[next - 1]?.at ?? 0);
    return { low: pause, high: pause };
  };
  return definePart({ name: 'program', machine, timers: { act: wait }, durable: [] });
}

function keep({ held, about }: Caller, { value, message }: Result): Partial<Caller> {
  const got = value as unknown as Message | null;
  const taken = typeof got?.message_id === 'string' ? { [got.message_id]: got } : {};
  return { held: { ...held, ...taken, ...(message ? { [about]: message } : {}) } };
}
