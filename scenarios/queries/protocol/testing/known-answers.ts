/**
 * Known-answer tables for the tests: the results of FlowKit's real classes, and the status codes of
 * its HTTP endpoints.
 */

/** Accepted events and their target states, by state. All other events are rejected. */
export const TRANSITIONS = `
  known        queue queued
  queued       execute executing, cancel cancelled
  executing    finish completed, error errored, cancel cancelled
  completed    reset resetting
  cancelled    reset resetting
  errored      reset resetting
  resetting    finish_resetting known, error reset_failed
  reset_failed reset resetting
`;

/**
 * Call sequences of several owners. Each owner has its own machine object, which is created at its
 * first step. Steps that start with `!` are faults. `look` creates a new object and reads the
 * state.
 */
export const SEQUENCES = `
  two equal requests: one owner
    A queue             queued
    B queue             queued, refused
    A execute           executing
    B execute           executing, refused
    A finish            completed
    B finish            completed, refused
  execute without queue is rejected
    A execute           known, refused
    A queue             queued
    A execute           executing
  cancel while queued: the job finds it cancelled
    A queue             queued
    X cancel            cancelled
    A execute           cancelled, refused
  cancel before finish: finish is rejected
    A queue             queued
    A execute           executing
    X cancel            cancelled
    A finish            cancelled, refused
  finish before cancel: cancel is rejected
    A queue             queued
    A execute           executing
    A finish            completed
    X cancel            completed, refused
  an error persists until the query is reset
    A queue             queued
    A execute           executing
    A error             errored
    B queue             errored, refused
    B execute           errored, refused
    X reset             resetting
    X finish_resetting  known
    B queue             queued
  evicted result
    A queue             queued
    A execute           executing
    A finish            completed
    X reset             resetting
    X finish_resetting  known
    B execute           known, refused
    B queue             queued
  two resets: one owner
    A queue             queued
    A execute           executing
    A finish            completed
    X reset             resetting
    Y reset             resetting, refused
    X finish_resetting  known
    Y finish_resetting  known, refused
  queue during a reset is rejected
    A queue             queued
    A execute           executing
    A finish            completed
    X reset             resetting
    B queue             resetting, refused
    X finish_resetting  known
  cancel, run again: the old owner's finish counts for the new one
    A queue             queued
    A execute           executing
    X cancel            cancelled
    B reset             resetting
    B finish_resetting  known
    B queue             queued
    B execute           executing
    A finish            completed
    B finish            completed, refused
  cancel, run again: the old owner's error hits the new one
    A queue             queued
    A execute           executing
    X cancel            cancelled
    B reset             resetting
    B finish_resetting  known
    B queue             queued
    B execute           executing
    A error             errored
    B finish            errored, refused
  cancel in the queue, run again: the old job takes the new turn
    A queue             queued
    X cancel            cancelled
    B reset             resetting
    B finish_resetting  known
    B queue             queued
    A execute           executing
    B execute           executing, refused
  Redis emptied while executing, with no read since
    A queue             queued
    A execute           executing
    ! flush
    A finish            ResponseError
  Redis emptied while executing, followed by a read
    A queue             queued
    A execute           executing
    ! flush
    B look              known
    A finish            known, refused
    B queue             queued
    B execute           executing
  the first builder crashed after writing the state: every event is rejected
    ! half-built
    A queue             known, refused
    A execute           known, refused
    A look              known
`;

/**
 * Columns: the state, the status of `run`, whether `run` starts the query, and the statuses of
 * `poll` and `get`.
 */
export const HTTP_STATUSES = `
  awol          202 starts   404 404
  known         202 starts   404 404
  queued        202 nothing  202 202
  executing     202 nothing  202 202
  completed     202 nothing  303 200
  cancelled     202 starts   500 500
  errored       202 nothing  500 403
  resetting     202 nothing  404 500
  reset_failed  202 nothing  404 500
`;
