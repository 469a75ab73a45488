/**
 * flowclient (`client.py`). It submits a query, polls every second until it is redirected to the
 * result, and fetches the result. A 404 raises FileNotFoundError, and any other failure raises
 * FlowclientConnectionError.
 *
 *   submitting --202--> polling --202--> (1 s) --> polling --303--> getting --200--> done
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { End } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits, type Path } from '../../../shared/program/index.ts';
import { http } from '../nodes/http.machine.ts';
import { NO_RESPONSE, NOT_FOUND } from '../nodes/http.ts';

export interface FlowClientOptions {
  readonly query: string;
  /** Maximum number of attempts. */
  readonly tries: number;
}

/** Delays before the first attempt, between polls and before a retry. */
export type FlowClientTiming = Readonly<Record<'rest' | 'poll' | 'again', Range>>;

type Memory = { readonly tried: number };

interface HttpResult {
  readonly type: 'result';
  readonly status: number;
}

export function flowclient({ query, tries }: FlowClientOptions, timers: FlowClientTiming): Part {
  const is =
    (wanted: number) =>
    (_memory: Memory, { status }: HttpResult) =>
      status === wanted;
  const canRetry = ({ tried }: Memory) => tried < tries;
  const fails: readonly Path<Memory, HttpResult>[] = [
    { if: canRetry, ends: failed, go: 'resting2' },
    { ends: failed, go: 'done' },
  ];
  const begins = (operation: string) => () => ({ operation, key: query, args: { key: query } });
  const learns = ({ tried }: Memory) => ({ tried: tried + 1 });
  const starts = { begins: begins('run'), learns, go: 'handingIn' };
  const accepted = () => ({ outcome: 'ok' }) as const;
  return programPart<Memory, HttpResult>({
    memory: { tried: 0 },
    begins: 'resting',
    timers,
    states: {
      resting: { waits: { rest: starts } },
      resting2: { waits: { again: starts } },
      handingIn: asks(
        () => http('POST run', query),
        { if: is(202), ends: accepted, begins: begins('get'), go: 'polling' },
        ...fails,
      ),
      polling: asks(
        () => http('GET poll', query),
        { if: is(202), go: 'waiting' },
        { if: is(303), go: 'getting' },
        ...fails,
      ),
      waiting: waits('poll', 'polling'),
      getting: asks(
        () => http('GET get', query),
        { if: is(200), ends: () => ({ outcome: 'ok', value: 'a result' }), go: 'done' },
        ...fails,
      ),
      done: {},
    },
  });
}

function failed(_memory: Memory, { status }: HttpResult): End {
  if (status === NO_RESPONSE) return { outcome: 'fail', error: 'FlowclientConnectionError' };
  const error = status === 404 ? NOT_FOUND : `${status} FlowclientConnectionError`;
  return { outcome: 'fail', error };
}
