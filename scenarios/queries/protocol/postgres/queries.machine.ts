/** Backend processes. Each running query has its own process, which this part starts. */
import {
  begin,
  call,
  defineMachine,
  close,
  end,
  open,
  update,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type {
  Begin,
  Close,
  End,
  Open,
  PartCall,
} from '../../../../sim-core/kernel/parts/effects.ts';
import type { DurationRange } from './messages.ts';

type QueryRun = {
  readonly session: string;
  readonly what: string;
  readonly query: string;
  readonly takes: DurationRange;
};

type StarterState = { readonly started: number };

const starter = defineMachine<StarterState, QueryRun & { readonly type: 'run' }>()();

export const queriesMachine = starter.createMachine({
  id: 'queries',
  context: { started: 0 },
  on: { run: { actions: [open(start), update(count)] } },
});

function start(_context: StarterState, { session, what, query, takes }: QueryRun): Open {
  return { part: 'query', key: session, payload: { session, what, query, takes } };
}

function count({ started }: StarterState): StarterState {
  return { started: started + 1 };
}

export type Query = QueryRun;

const query = defineMachine<Query, { readonly type: 'runs' }>()('runs');

export const queryMachine = query.createMachine({
  id: 'query',
  context: ({ input: { opened } }) => opened as unknown as Query,
  initial: 'running',
  states: {
    running: {
      entry: begin(operation),
      after: {
        runs: { target: 'over', actions: [end(done), call(reportFinished), close(closeSelf)] },
      },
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

function reportFinished({ session }: Query): PartCall {
  return { part: 'postgres', type: 'ran', payload: { session } };
}

function closeSelf({ session }: Query): Close {
  return { part: 'query', key: session };
}
