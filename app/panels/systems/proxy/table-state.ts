/** The state of MARO's register table. The panel runs the table's own rules on it. */
import { DEFAULT_RULES } from '../../../../scenarios/proxy/conditions/register-table.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { PushCall } from '../../../../scenarios/proxy/protocol/shown-data.ts';
import type { RegisterTable } from '../../../../scenarios/proxy/protocol/shown-data.ts';
import { read, type Shape, type Shaped } from '../../../model/shapes/shape.ts';

export const PUSH = {
  message: { source: 'string', tag: 'json', message_id: 'string' },
} satisfies Shape<PushCall>;

export type Message = Shaped<typeof PUSH.message>;
export type Condition = RegisterTable['events'][number]['condition'];

const TABLE = {
  peers: { '*': ['string'] },
  rules: {},
  events: [{ name: 'string', condition: 'json', queues: { '*': [PUSH.message] } }],
  handlers: [['json']],
  // The events that the last message fired.
  batches: [{ name: 'string' }],
  failure: { error: 'string', about: 'string', why: 'string' },
} satisfies Shape<RegisterTable>;

export function readTable(context: Json) {
  const { rules, events, handlers, failure, ...table } = read(TABLE, context);
  return {
    ...table,
    rules: { ...DEFAULT_RULES, ...rules },
    events: events.map((event) => ({ ...event, condition: readCondition(event.condition) })),
    handlers: handlers.map(([name, event = null]) => ({ name: read('string', name), event })),
    failure: failure.error ? failure : null,
  };
}

function readCondition(data: Json): Condition {
  const { operation, parts, ...unit } = read(
    {
      operation: 'string',
      parts: ['json'],
      unit: 'string',
      source: 'string',
      tag: 'string',
      amount: 'number',
    },
    data,
  );
  const isGroup = operation === 'AND' || operation === 'OR';
  return isGroup ? { operation, parts: parts.map(readCondition) } : unit;
}
