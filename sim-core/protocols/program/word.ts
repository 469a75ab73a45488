/**
 * Direct client-to-client notification ("I am done") that bypasses the system under test. It is a
 * separate part because a program can only call its own node. The recipient's program gets the
 * input `updated`.
 */
import { address } from '../../base/names.ts';
import { call, chartOf, send } from '../../kernel/chart.ts';
import type { PartCall, Payload } from '../../kernel/effects.ts';
import { definePart, type Part } from '../../kernel/part.ts';

interface Tell {
  readonly type: 'tell';
  readonly who: readonly string[];
  readonly what?: Payload;
}

/**
 * Creates the call that notifies other clients. A `result` follows once the message is sent.
 *
 * @param what payload of the `updated` message
 */
export function tell(who: readonly string[], what?: Payload): PartCall {
  return { part: 'word', type: 'tell', payload: { who, ...(what && { what }) } };
}

export function word(): Part {
  const machine = chartOf<Record<never, never>, Tell>()().createMachine({
    id: 'word',
    context: {},
    on: { tell: { actions: [send(updated), call(said)] } },
  });
  return definePart({ name: 'word', machine, timers: {}, durable: [] });
}

function updated(_context: unknown, { who, what }: Tell) {
  return who.map((client) => ({
    to: address(client, 'program'),
    type: 'updated',
    ...(what && { payload: what }),
  }));
}

function said(): PartCall {
  return { part: 'program', type: 'result' };
}
