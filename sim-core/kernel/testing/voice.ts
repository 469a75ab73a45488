/** External test node that sends a story's messages at the given times. */
import type { Micros } from '../../base/time.ts';
import { chartOf, send } from '../chart.ts';
import type { Payload } from '../effects.ts';
import { defineNode, definePart, type NodeSpec } from '../part.ts';

export interface OutsideMessage {
  readonly at: Micros;
  /** `node/part` */
  readonly to: string;
  readonly type: string;
  /** The payload. A `request` field becomes the request id. */
  readonly fields: Payload;
}

export function voice(name: string, said: readonly OutsideMessage[]): NodeSpec {
  const moments = said.map((one, n) => ({ ...one, timer: `at${n}` }));
  const chart = chartOf<Record<never, never>, { readonly type: string }>()(
    ...moments.map(({ timer }) => timer),
  );
  const machine = chart.createMachine({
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
