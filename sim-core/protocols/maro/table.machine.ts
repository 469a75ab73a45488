/**
 * Register table state machine. It polls the table after every pushed message. A message that no
 * condition matches is reported as dropped, whereas the original ignores it silently.
 */
import type { EventWritten, TableError } from '../../conditions/condition.ts';
import * as tables from '../../conditions/register-table.ts';
import { call, chartOf, fact, update } from '../../kernel/chart.ts';
import type { PartCall, Payload } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import { definePart, type Part, type PartInput } from '../../kernel/part.ts';
import type { Message } from './messages.ts';

export interface Handlers {
  /** Conditions, by handler name. */
  readonly events: { readonly [handler: string]: EventWritten };
  /**
   * A snapshot of `peers_name` from when the table is created. It does not track peers that leave.
   */
  readonly peers: tables.Peers;
  readonly rules?: Partial<tables.Rules>;
}

/** A handler's name and its condition. */
type Named = readonly [name: string, event: EventWritten];

type Table = tables.Table<Message> & {
  /** Handlers that are still to be registered. */
  readonly handlers: readonly Named[];
  /** Result of the last poll. */
  readonly batches: readonly tables.Batch<Message>[];
  readonly failure: TableError | null;
};

interface Pushed {
  readonly type: 'push';
  readonly from: string;
  readonly message: Message;
}

interface Plain {
  readonly type: 'register_event_handler' | 'clear';
  readonly from: string;
}

const { createMachine } = chartOf<Table, Pushed | Plain>()();

const tableChart = createMachine({
  id: 'register table',
  context: ({ input }) => newTable(input),
  on: {
    register_event_handler: { actions: [update(registerEach), call(answer)] },
    push: { actions: [fact(untaken), update(pushAndGet), call(answer)] },
    clear: { actions: [update(clearAll), call(answer)] },
  },
});

/** Creates the `table` part of a process. */
export function registerTable({ events, peers, rules }: Handlers): Part {
  // Events are passed as a list because registration order matters.
  const options = {
    events: Object.entries(events),
    peers,
    rules: { ...tables.USUAL_RULES, ...rules },
  };
  return definePart({
    name: 'table',
    machine: tableChart,
    timers: {},
    durable: [],
    options: options as unknown as Payload,
  });
}

function newTable({ opened }: PartInput): Table {
  const { events, peers, rules } = opened as unknown as Pick<Table, 'peers' | 'rules'> & {
    readonly events: readonly Named[];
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

function pushAndGet(table: Table, { message }: Pushed): Partial<Table> {
  const { table: next, batches, error } = tables.ask(tables.push(table, message));
  return { events: next.events, batches, failure: error };
}

function clearAll(table: Table): Partial<Table> {
  return { events: tables.clear(table).events, batches: [] };
}

function untaken(table: Table, { message }: Pushed): readonly Fact[] {
  if (tables.isWanted(table, message)) return [];
  return [{ fact: 'dropped', to: 'table', why: 'no condition', for: message.session_id }];
}

function answer({ batches, failure }: Table, { from }: Pushed | Plain): PartCall {
  const value = batches as unknown as Payload[string];
  const { error = '', code = 0 } = failure ?? {};
  return { part: from, type: 'result', payload: { value, error, code, message: null } };
}
