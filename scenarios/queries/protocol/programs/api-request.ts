/**
 * Handler of one HTTP request in FlowAPI (`query_endpoints.py`). `poll` and `get` send FlowMachine
 * two requests over one socket. The first fetches the query's parameters for the permission check,
 * and the second is the action itself.
 *
 *   asking --sent--> waiting --reply--> asking (the action itself) --> waiting --> answered
 *                       | timeout, if set: retry over a new socket
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Address } from '../../../../sim-core/base/names.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { programPart, type ProgramState } from '../../../shared/program/index.ts';
import {
  callSocket,
  recvFrom,
  sendTo,
  type Received,
  type SentInput,
} from '../../../shared/zeromq/index.ts';
import type { Endpoint } from '../nodes/http.machine.ts';
import { getStatus, pollStatus, RUN_STATUS, type ReportedState } from '../nodes/http.ts';

/** The names of FlowMachine's actions. */
export type Action = 'run_query' | 'poll_query' | 'get_query_params' | 'get_sql_for_query_result';

type Memory = {
  readonly key: string;
  readonly endpoint: Endpoint;
  readonly query: string;
  readonly to: Address;
  readonly about: string;
  readonly isAllowed: boolean;
};

const INITIAL_MEMORY: Memory = {
  key: '',
  endpoint: 'POST run',
  query: '',
  to: '' as Address,
  about: '',
  isAllowed: false,
};

/** Permission to see a result depends on the query's parameters, so they are fetched first. */
function needsPermission({ endpoint, isAllowed }: Memory, received: Received | SentInput): boolean {
  const isKnown = received.type === 'received' && !['awol', 'error'].includes(readState(received));
  return endpoint !== 'POST run' && !isAllowed && isKnown;
}

/** @param timeout the timeout for FlowMachine's reply, or null to wait forever as FlowAPI does */
export function apiRequest(timeout: Range | null): Part {
  const waiting: ProgramState<Memory, Received | SentInput> = {
    asks: ({ key }) => recvFrom(`req#${key}`),
    on: {
      received: [
        { if: needsPermission, learns: () => ({ isAllowed: true }), go: 'asking' },
        { go: 'answered', asks: respond },
      ],
    },
    ...(timeout ? { waits: { patience: 'renewing' } } : {}),
  };
  const part = programPart<Memory, Received | SentInput>({
    memory: INITIAL_MEMORY,
    begins: 'asking',
    timers: timeout ? { patience: timeout } : {},
    states: {
      asking: { asks: sendAction, on: { sent: 'waiting' } },
      waiting,
      ...(timeout
        ? {
            renewing: {
              asks: [
                ({ key }: Memory) => callSocket(`req#${key}`, 'close'),
                ({ key }: Memory) => callSocket(`req#${key}`, 'open'),
                sendAction,
              ],
              on: { sent: 'waiting' },
            },
          }
        : {}),
      answered: {},
    },
  });
  return { ...part, name: 'request', instances: true };
}

const ACTIONS: Readonly<Record<Endpoint, Action>> = {
  'POST run': 'run_query',
  'GET poll': 'poll_query',
  'GET get': 'get_sql_for_query_result',
};

function sendAction({ key, endpoint, query, isAllowed, about }: Memory): PartCall {
  const as = endpoint === 'POST run' || isAllowed ? ACTIONS[endpoint] : 'get_query_params';
  return sendTo(`req#${key}`, { as, body: { query }, about });
}

/** Returns the query state in FlowMachine's reply, or `awol` for an unknown query. */
function readState({ body }: Received): ReportedState {
  return (body as { readonly state: ReportedState }).state;
}

function respond({ key, endpoint, to, about }: Memory, received: Received): PartCall {
  const state = readState(received);
  const status =
    endpoint === 'POST run' && state !== 'error'
      ? RUN_STATUS
      : endpoint === 'GET poll'
        ? pollStatus(state)
        : getStatus(state);
  return { part: 'api', type: 'answer', payload: { key, status, to, about } };
}
