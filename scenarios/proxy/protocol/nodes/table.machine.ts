/**
 * Register table state machine. It polls the table after every pushed message. A message that no
 * condition matches is reported as dropped, whereas the original ignores it silently.
 */
import type { EventExpression, TableError } from '../../conditions/condition.ts';
import * as tables from '../../conditions/register-table.ts';
import { call, defineMachine, fact, update } from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { definePart, type Part, type PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { Message } from './messages.ts';

export interface TableOptions {
  /** Conditions, by handler name. */
  readonly events: { readonly [handler: string]: EventExpression };
  /**
   * A snapshot of `peers_name` from when the table is created. It does not track peers that leave.
   */
  readonly peers: tables.Peers;
  readonly rules?: Partial<tables.Rules>;
}

/** A handler's name and its condition. */
type NamedEvent = readonly [name: string, event: EventExpression];

export type Table = tables.Table<Message> & {
  /** Handlers that are still to be registered. */
  readonly handlers: readonly NamedEvent[];
  /** Result of the last poll. */
  readonly batches: readonly tables.Batch<Message>[];
  readonly failure: TableError | null;
};

export interface PushCall {
  readonly type: 'push';
  readonly from: string;
  readonly message: Message;
}

interface SimpleCall {
  readonly type: 'register_event_handler' | 'clear';
  readonly from: string;
}

const { createMachine } = defineMachine<Table, PushCall | SimpleCall>()();

const tableMachine = createMachine({
  id: 'register table',
  context: ({ input }) => newTable(input),
  on: {
    register_event_handler: { actions: [update(registerEach), call(returnResult)] },
    push: { actions: [fact(reportUnmatched), update(pushAndGet), call(returnResult)] },
    clear: { actions: [update(clearAll), call(returnResult)] },
  },
});

/** Creates the `table` part of a process. */
export function registerTable({ events, peers, rules }: TableOptions): Part {
  // Events are passed as a list because registration order matters.
  const options = {
    events: Object.entries(events),
    peers,
    rules: { ...tables.DEFAULT_RULES, ...rules },
  };
  return definePart({
    name: 'table',
    machine: tableMachine,
    timers: {},
    durable: [],
    options: options as unknown as Payload,
  });
}

function newTable({ opened }: PartInput): Table {
  const { events, peers, rules } = opened as unknown as Pick<Table, 'peers' | 'rules'> & {
    readonly events: readonly NamedEvent[];
  };
  return { peers, rules, events: [], handlers: events, batches: [], failure: null };
}

function registerEach(table: Table): Partial<Table> {
  let now: tables.Table<Message> = table;
  for (const [name, event] of table.handlers) {
    const registered = tables.register(now, name, event);
    if (!registered.ok) return { events: now.events, failure: registered.error };
    now = registered.value;
  }
  return { events: now.events };
}

function pushAndGet(table: Table, { message }: PushCall): Partial<Table> {
  const { table: next, batches, error } = tables.poll(tables.push(table, message));
  return { events: next.events, batches, failure: error };
}

function clearAll(table: Table): Partial<Table> {
  return { events: tables.clear(table).events, batches: [] };
}

function reportUnmatched(table: Table, { message }: PushCall): readonly Fact[] {
  if (tables.isWanted(table, message)) return [];
  return [{ fact: 'dropped', to: 'table', why: 'no condition', for: message.session_id }];
}

function returnResult({ batches, failure }: Table, { from }: PushCall | SimpleCall): PartCall {
  const value = batches as unknown as Payload[string];
  const { error = '', code = 0 } = failure ?? {};
  return { part: from, type: 'result', payload: { value, error, code, message: null } };
}
