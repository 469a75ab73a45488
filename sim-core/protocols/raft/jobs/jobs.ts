/**
 * Jobs, as a state machine: which there are, who has each, how far it has come, and its result.
 * Each time that a job is given away its assignment grows, so a worker that was taken for dead can
 * be told from the one that has the job now.
 *
 *     add --> open --claim--> given, assignment 1 --finish--> has a result
 *              ^                      |
 *              +------suspect---------+     its steps are kept; the next claim is assignment 2
 */
import type { Json } from '../../../base/json.ts';
import type { NodeId } from '../../../base/names.ts';
import type { StateMachine } from '../state-machine.ts';

type Job = {
  /** Null: it is open. */
  readonly worker: NodeId | null;
  /** How often it has been given away. */
  readonly assignment: number;
  /** Up to this step it is done, as far as its workers have said. */
  readonly step: number;
  /** Null as long as there is none. */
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
  /** The jobs of this worker are open again. */
  | { readonly op: 'suspect'; readonly worker: NodeId };

/** To `claim`: the job that it gets, with the last step that is known to be done. */
export type Claimed = {
  readonly job: string | null;
  readonly assignment?: number;
  readonly step?: number;
};

/** To `add`, `progress` and `finish`. */
export type Accepted = { readonly accepted: boolean };

/** To `suspect`. */
export type Reopened = { readonly reopened: readonly string[] };

export interface JobOptions {
  /**
   * Progress and results count only from the worker that has the job now, and only one result does.
   * Usual: true.
   */
  readonly fences?: boolean;
}

export function jobs({ fences = true }: JobOptions = {}): StateMachine {
  /** What a worker says of its job, if it is heeded. */
  function report(state: Jobs, name: string, assignment: number, news: Partial<Job>) {
    const job = state[name];
    const isHeeded = job && (!fences || (job.assignment === assignment && isUnfinished(job)));
    return isHeeded ? change(state, name, news) : refused(state);
  }

  return {
    initial: {},
    apply(before, given) {
      // Clients of this machine give it no other commands.
      const [state, command] = [before as Jobs, given as JobCommand];
      switch (command.op) {
        case 'add':
          return state[command.job] ? refused(state) : change(state, command.job, NEW);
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

function change(state: Jobs, name: string, news: Partial<Job>): readonly [Jobs, Accepted] {
  return [{ ...state, [name]: { ...(state[name] ?? NEW), ...news } }, { accepted: true }];
}

function refused(state: Jobs): readonly [Jobs, Accepted] {
  return [state, { accepted: false }];
}

/** A worker that asks has no job in hand: what it had before it died, it can have again. */
function claim(state: Jobs, worker: NodeId): readonly [Jobs, Claimed] {
  const found = Object.entries(state).find(([, job]) => {
    return isUnfinished(job) && (job.worker === null || job.worker === worker);
  });
  if (!found) return [state, { job: null }];
  const [name, { assignment: last, step }] = found;
  const assignment = last + 1;
  const [next] = change(state, name, { worker, assignment });
  return [next, { job: name, assignment, step }];
}

function suspect(state: Jobs, worker: NodeId): readonly [Jobs, Reopened] {
  const reopened = Object.entries(state)
    .filter(([, job]) => isUnfinished(job) && job.worker === worker)
    .map(([name]) => name);
  const open = reopened.map((name) => [name, { ...(state[name] ?? NEW), worker: null }] as const);
  return [{ ...state, ...Object.fromEntries(open) }, { reopened }];
}
