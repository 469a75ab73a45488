/**
 * FlowAPI's HTTP status codes by query state (`query_endpoints.py`). `awol` is not a state. It
 * means that the query's id is not in the lookup table. `error` means that the action failed.
 */
import type { QueryState } from './query-state.ts';

export type ReportedState = QueryState | 'awol' | 'error';

/** `POST /run` returns 202 Accepted unless the action fails, even if it starts nothing. */
export const RUN_STATUS = 202;

/** True if FlowMachine starts or restarts the query. Otherwise it only returns the id. */
export function startsWork(state: ReportedState): boolean {
  return state === 'awol' || state === 'known' || state === 'cancelled';
}

/** `GET /poll/id` */
export function pollStatus(state: ReportedState): number {
  switch (state) {
    case 'queued':
    case 'executing':
      return 202;
    case 'completed':
      return 303;
    case 'cancelled':
    case 'errored':
    case 'error':
      return 500;
    default:
      return 404;
  }
}

/** `GET /get/id` */
export function getStatus(state: ReportedState): number {
  switch (state) {
    case 'completed':
      return 200;
    case 'queued':
    case 'executing':
      return 202;
    case 'errored':
      return 403;
    case 'awol':
    case 'known':
      return 404;
    default:
      return 500;
  }
}

/** The error of a client's operation that gets a 404. */
export const NOT_FOUND = '404 FileNotFoundError';

/** Stands in for the status if the connection to FlowAPI fails. */
export const NO_RESPONSE = 0;
