/**
 * Job queue as a replicated state machine. It records each job's worker, progress and result. The
 * assignment number increases each time a job is assigned. It is a fencing token that distinguishes
 * a worker presumed crashed from the current owner.
 *
 *     add --> open --claim--> given, assignment 1 --finish--> has a result
 *              ^                      |
 *              +------suspect---------+     its steps are kept; the next claim is assignment 2
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { StateMachine } from '../nodes/state-machine.ts';

type Job = {
  /** The worker that owns the job, or null if the job is open. */
  readonly worker: NodeId | null;
  /** Number of times that the job has been assigned. */
  readonly assignment: number;
  /** The last step that a worker has reported. */
  readonly step: number;
  /** Null until the job is finished. */
  readonly result: Json;
};

type Jobs = { readonly [job: string]: Job };

export type JobCommand =
  | { readonly op: 'add'; readonly job: string }
  | { readonly op: 'claim'; readonly worker: NodeId }
  | {
      readonly op: 'progress';
      readonly job: string;
      readonly assignment: number;
      readonly step: number;
    }
  | {
      readonly op: 'finish';
      readonly job: string;
      readonly assignment: number;
      readonly result: Json;
    }
  /** Reopens this worker's jobs. */
  | { readonly op: 'suspect'; readonly worker: NodeId };

/** Response to `claim`: the assigned job and its last reported step. */
export type ClaimResponse = {
  readonly job: string | null;
  readonly assignment?: number;
  readonly step?: number;
};

/** Response to `add`, `progress` and `finish`. */
export type AcceptResponse = { readonly accepted: boolean };

/** Response to `suspect`. */
export type SuspectResponse = { readonly reopened: readonly string[] };

export interface JobOptions {
  /**
   * Accepts progress and results only from the job's current owner, and accepts only one result.
   * Default: true.
   */
  readonly fences?: boolean;
}

export function jobs({ fences = true }: JobOptions = {}): StateMachine {
  /** Applies a worker's report unless it is fenced off. */
  function report(state: Jobs, name: string, assignment: number, update: Partial<Job>) {
    const job = state[name];
    const isAccepted = job && (!fences || (job.assignment === assignment && isUnfinished(job)));
    return isAccepted ? change(state, name, update) : reject(state);
  }

  return {
    initial: {},
    apply(before, given) {
      // Clients of this state machine send only job commands.
      const state = before as Jobs;
      const command = given as JobCommand;
      switch (command.op) {
        case 'add':
          return state[command.job] ? reject(state) : change(state, command.job, NEW);
        case 'claim':
          return claim(state, command.worker);
        case 'progress':
          return report(state, command.job, command.assignment, { step: command.step });
        case 'finish':
          return report(state, command.job, command.assignment, { result: command.result });
        case 'suspect':
          return suspect(state, command.worker);
        default:
          return [state, null];
      }
    },
  };
}

const NEW: Job = { worker: null, assignment: 0, step: 0, result: null };

function isUnfinished({ result }: Job): boolean {
  return result === null;
}

function change(state: Jobs, name: string, update: Partial<Job>): readonly [Jobs, AcceptResponse] {
  return [{ ...state, [name]: { ...(state[name] ?? NEW), ...update } }, { accepted: true }];
}

function reject(state: Jobs): readonly [Jobs, AcceptResponse] {
  return [state, { accepted: false }];
}

/**
 * Assigns a job. A worker claims only when it is idle, so a job that it still owns was interrupted
 * by a crash and may be assigned to it again.
 */
function claim(state: Jobs, worker: NodeId): readonly [Jobs, ClaimResponse] {
  const found = Object.entries(state).find(([, job]) => {
    return isUnfinished(job) && (job.worker === null || job.worker === worker);
  });
  if (!found) return [state, { job: null }];
  const [name, { assignment: last, step }] = found;
  const assignment = last + 1;
  const [next] = change(state, name, { worker, assignment });
  return [next, { job: name, assignment, step }];
}

function suspect(state: Jobs, worker: NodeId): readonly [Jobs, SuspectResponse] {
  const reopened = Object.entries(state)
    .filter(([, job]) => isUnfinished(job) && job.worker === worker)
    .map(([name]) => name);
  const open = reopened.map((name) => [name, { ...(state[name] ?? NEW), worker: null }] as const);
  return [{ ...state, ...Object.fromEntries(open) }, { reopened }];
}
