/** External test node that sends a story's messages at the given times. */
import type { Micros } from '../../base/time.ts';
import { defineMachine, send } from '../parts/machine.ts';
import type { Payload } from '../parts/effects.ts';
import { defineNode, definePart, type NodeSpec } from '../parts/part.ts';

export interface OutsideMessage {
  readonly at: Micros;
  /** `node/part` */
  readonly to: string;
  readonly type: string;
  /** The payload. A `request` field becomes the request id. */
  readonly fields: Payload;
}

export function voice(name: string, messages: readonly OutsideMessage[]): NodeSpec {
  const moments = messages.map((one, n) => ({ ...one, timer: `at${n}` }));
  const machineSetup = defineMachine<Record<never, never>, { readonly type: string }>()(
    ...moments.map(({ timer }) => timer),
  );
  const machine = machineSetup.createMachine({
    id: 'voice',
    context: {},
    type: 'parallel',
    states: Object.fromEntries(
      moments.map(({ timer, to, type, fields: { request, ...payload } }) => [
        timer,
        {
          initial: 'waiting',
          states: {
            waiting: { after: { [timer]: 'done' } },
            done: { entry: send(() => ({ to, type, payload, request: String(request ?? '') })) },
          },
        },
      ]),
    ),
  });
  const timers = Object.fromEntries(moments.map(({ timer, at }) => [timer, { low: at, high: at }]));
  return defineNode(name, 'outside', [definePart({ name: 'voice', machine, timers, durable: [] })]);
}
