/** Backend processes. Each running query has its own process, which this part starts. */
import { begin, call, chartOf, close, end, open, update } from '../../kernel/chart.ts';
import type { Begin, Close, End, Open, PartCall } from '../../kernel/effects.ts';
import type { Takes } from './messages.ts';

type Run = {
  readonly session: string;
  readonly what: string;
  readonly query: string;
  readonly takes: Takes;
};

type Started = { readonly started: number };

const starter = chartOf<Started, Run & { readonly type: 'run' }>()();

export const queriesChart = starter.createMachine({
  id: 'queries',
  context: { started: 0 },
  on: { run: { actions: [open(start), update(count)] } },
});

function start(_context: Started, { session, what, query, takes }: Run): Open {
  return { part: 'query', key: session, payload: { session, what, query, takes } };
}

function count({ started }: Started): Started {
  return { started: started + 1 };
}

export type Query = Run;

const query = chartOf<Query, { readonly type: 'runs' }>()('runs');

export const queryChart = query.createMachine({
  id: 'query',
  context: ({ input: { opened } }) => opened as unknown as Query,
  initial: 'running',
  states: {
    running: {
      entry: begin(operation),
      after: { runs: { target: 'over', actions: [end(done), call(ran), close(itself)] } },
    },
    over: {},
  },
});

function operation({ what, query: key }: Query): Begin {
  return { operation: what, key, args: { key } };
}

function done(): End {
  return { outcome: 'ok' };
}

function ran({ session }: Query): PartCall {
  return { part: 'postgres', type: 'ran', payload: { session } };
}

function itself({ session }: Query): Close {
  return { part: 'query', key: session };
}
