/**
 * Claims about the jobs that a queue sends to its workers. The monitors track who sent each request
 * to whom, and who executed it.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count, formatEach } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import {
  holds,
  keepFirst,
  reportFirst,
  violated,
  type Claim,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { executedAtMostOnce } from '../../../../sim-core/checkers/exactly-once.ts';
import {
  serializeState,
  projectMap,
  stateUntilDecided,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  EXECUTED_TWICE,
  JOB_GIVEN_TO_A_BUSY_WORKER,
  JOB_GIVEN_TO_A_DEAD_WORKER,
  WORKERS_WAIT_FOREVER,
} from './claim-words.ts';

/** A queue and its workers. */
export interface Pool {
  readonly queue: NodeId;
  readonly workers: readonly NodeId[];
}

/** The event kinds that affect a job's status. */
const JOB_EVENTS = ['send', 'deliver', 'lose', 'crash', 'executed'] as const;

/** Tracks the jobs that each worker has been given and has not executed yet. */
class Jobs {
  private readonly left = new Map<NodeId, TraceEvent[]>();
  /** The in-flight job messages to each worker, oldest first. */
  private readonly inFlight = new Map<NodeId, TraceEvent[]>();
  /** The connection of each worker's newest socket. */
  private readonly sockets = new Map<NodeId, string>();
  /** The jobs for a socket that its worker has replaced. */
  readonly stranded: TraceEvent[] = [];
  given = 0;

  constructor(private readonly pool: Pool) {}

  of(worker: NodeId): readonly TraceEvent[] {
    return this.left.get(worker) ?? [];
  }

  see(event: TraceEvent): void {
    const { node, peer, kind } = event;
    if (isJobAssignment(event, this.pool)) {
      this.given++;
      this.left.set(peer, [...this.of(peer), event]);
      this.inFlight.set(peer, [...(this.inFlight.get(peer) ?? []), event]);
    }
    if (kind === 'send' && event.type === 'zmtp.ready' && this.pool.workers.includes(node))
      this.sockets.set(node, getConnection(event));
    if (kind === 'send') this.removeStranded(node === this.pool.queue ? peer : node);
    if (kind === 'crash') this.left.delete(node);
    const sent = kind === 'lose' || kind === 'deliver' ? this.arrive(event) : -1;
    // Forgets a job that is lost with its connection, so that it does not count as given to a dead
    // worker.
    if (kind === 'lose') this.settle(node, ({ index }) => index === sent);
    const done = readFact(event, 'executed');
    if (done) this.settle(node, ({ request }) => request === done.request);
  }

  state(): Json {
    const jobs = projectMap(this.inFlight, (inFlight, worker) => [
      inFlight.map(({ request }) => request),
      this.of(worker).map((given) => [given.request, inFlight.indexOf(given)]),
    ]);
    return serializeState([jobs, this.sockets]);
  }

  private removeStranded(worker: NodeId): void {
    const socket = this.sockets.get(worker) ?? '';
    for (const job of this.of(worker).filter((given) => getConnection(given) !== socket)) {
      this.stranded.push(job);
      this.settle(worker, (given) => given === job);
    }
  }

  /**
   * Returns the index of the send event for a delivered or lost message. If the event records no
   * cause, picks the oldest matching send, because connections are FIFO.
   */
  private arrive({ node, peer, request, cause }: TraceEvent): number {
    const inFlight = peer === this.pool.queue ? (this.inFlight.get(node) ?? []) : [];
    const index = inFlight.findIndex((given) => given.request === request);
    const [oldest] = index < 0 ? [] : inFlight.splice(index, 1);
    return cause >= 0 ? cause : (oldest?.index ?? -1);
  }

  /**
   * Removes the last matching job. If only one of two copies was executed, the first copy was lost.
   */
  private settle(worker: NodeId, matches: (given: TraceEvent) => boolean): void {
    const left = this.of(worker);
    const index = left.findLastIndex(matches);
    if (index >= 0) this.left.set(worker, left.toSpliced(index, 1));
  }
}

function isJobAssignment(
  { kind, node, peer, request }: TraceEvent,
  { queue, workers }: Pool,
): boolean {
  return kind === 'send' && request !== '' && node === queue && workers.includes(peer);
}

function isDroppedJob(event: TraceEvent): boolean {
  return event.part === 'backend' && event.request !== '' && readFact(event, 'dropped') !== null;
}

function getConnection({ data }: TraceEvent): string {
  return (data as { readonly connection?: string } | null)?.connection ?? '';
}

const NO_JOB = 'No worker was given a job.';

/** Example: "3 jobs, each given to an idle worker." */
function describeJobs(given: number, to: string): string {
  return `${formatEach(given, 'job', `given to ${to}`)}.`;
}

export function jobGivenToABusyWorker(pool: Pool): Claim {
  return {
    ...JOB_GIVEN_TO_A_BUSY_WORKER,
    memory: { eventKinds: JOB_EVENTS },
    monitor(onBreach) {
      const jobs = new Jobs(pool);
      let violation: Judgement | null = null;
      return {
        see(event) {
          const [earlier] = isJobAssignment(event, pool) ? jobs.of(event.peer) : [];
          if (earlier) {
            const { peer, request, index } = event;
            const sentence = `${peer} was given ${request} while it still had ${earlier.request}.`;
            violation = keepFirst(violation, violated(sentence, [earlier.index, index]), onBreach);
          }
          jobs.see(event);
        },
        state: () => stateUntilDecided(violation, jobs),
        verdict() {
          if (violation) return { ...violation, premises: jobs.given };
          const sentence = describeJobs(jobs.given, 'an idle worker');
          return holds(jobs.given === 0 ? NO_JOB : sentence, jobs.given);
        },
      };
    },
  };
}

/**
 * Violated if a ROUTER drops a job because the socket no longer exists, or if a worker replaces
 * the socket without reading the job.
 */
export function jobGivenToADeadWorker(pool: Pool): Claim {
  return {
    ...JOB_GIVEN_TO_A_DEAD_WORKER,
    memory: { eventKinds: [...JOB_EVENTS, 'dropped'] },
    monitor(onBreach) {
      const jobs = new Jobs(pool);
      const dropped: TraceEvent[] = [];
      return {
        see(event) {
          jobs.see(event);
          if (isDroppedJob(event)) dropped.push(event);
        },
        state: () => (dropped.length + jobs.stranded.length > 0 ? 'violated' : jobs.state()),
        verdict() {
          const lost = [...jobs.stranded, ...dropped].sort((a, b) => a.index - b.index);
          const first = reportFirst(lost, onBreach, (job) => {
            const { request, peer, index } = job;
            const gone = `The queue gave ${request} to a closed socket.`;
            const replaced = `The queue gave ${request} to a socket that ${peer} has replaced.`;
            return violated(dropped.includes(job) ? gone : replaced, [index]);
          });
          const sentence = describeJobs(jobs.given, 'a live worker');
          return first ?? holds(jobs.given === 0 ? NO_JOB : sentence, jobs.given);
        },
      };
    },
  };
}

export function executedTwice(): Claim {
  return executedAtMostOnce(EXECUTED_TWICE, 'anywhere');
}

/**
 * Violated if the queue receives requests after its last restart but assigns no job, although a
 * worker is alive.
 */
export function workersWaitForever(pool: Pool): Claim {
  return {
    ...WORKERS_WAIT_FOREVER,
    memory: { eventKinds: ['send', 'deliver', 'crash', 'restart', 'dropped'], isAboutTheEnd: true },
    monitor() {
      let restart: TraceEvent | null = null;
      let received: TraceEvent[] = [];
      let given = 0;
      const dead = new Set<NodeId>();
      return {
        see(event) {
          const { kind, node, peer, request } = event;
          if (kind === 'crash') dead.add(node);
          if (kind === 'restart') dead.delete(node);
          if (kind === 'restart' && node === pool.queue) {
            restart = event;
            received = [];
            given = 0;
          }
          if (isJobAssignment(event, pool) || isDroppedJob(event)) given++;
          const isRequest = kind === 'deliver' && node === pool.queue && request !== '';
          if (isRequest && !pool.workers.includes(peer)) received.push(event);
        },
        state: () => serializeState([dead, restart && [received.length > 0, given > 0]]),
        verdict() {
          const [first] = received;
          const when = restart ? 'its last restart' : 'a restart';
          if (!restart || !first) return holds(`The queue received no request after ${when}.`, 0);
          if (pool.workers.every((worker) => dead.has(worker)))
            return holds('No worker is alive.', 0);
          const since = `${pool.queue} restarted at ${formatRoundedTime(restart.at)}`;
          const jobs = `${count(given, 'job')} to its workers`;
          if (given > 0) return holds(`${since} and has given ${jobs}.`, received.length);
          const requests = count(received.length, 'request');
          const sentence = `${since}. It then received ${requests}, but gave out no job.`;
          return violated(sentence, [restart.index, first.index], received.length);
        },
      };
    },
  };
}
