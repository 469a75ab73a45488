/**
 * Direct client-to-client notification ("I am done") that bypasses the system under test. It is a
 * separate part because a program can only call its own node. The recipient's program gets the
 * input `updated`.
 */
import { address } from '../../../sim-core/base/names.ts';
import { call, defineMachine, send } from '../../../sim-core/kernel/parts/machine.ts';
import type { PartCall, Payload } from '../../../sim-core/kernel/parts/effects.ts';
import { definePart, type Part } from '../../../sim-core/kernel/parts/part.ts';

interface NotifyCall {
  readonly type: 'tell';
  readonly who: readonly string[];
  readonly what?: Payload;
}

/**
 * Creates the call that notifies other clients. A `result` follows once the message is sent.
 *
 * @param what payload of the `updated` message
 */
export function notify(who: readonly string[], what?: Payload): PartCall {
  return { part: 'word', type: 'tell', payload: { who, ...(what && { what }) } };
}

export function notifier(): Part {
  const machine = defineMachine<Record<never, never>, NotifyCall>()().createMachine({
    id: 'word',
    context: {},
    on: { tell: { actions: [send(updated), call(sentResult)] } },
  });
  return definePart({ name: 'word', machine, timers: {}, durable: [] });
}

function updated(_context: unknown, { who, what }: NotifyCall) {
  return who.map((client) => ({
    to: address(client, 'program'),
    type: 'updated',
    ...(what && { payload: what }),
  }));
}

function sentResult(): PartCall {
  return { part: 'program', type: 'result' };
}
