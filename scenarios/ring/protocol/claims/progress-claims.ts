/**
 * Progress claims and measures: members that never resume, jobs that never run, and time stopped.
 */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { executedAtMostOnce } from '../../../../sim-core/checkers/exactly-once.ts';
import { serializeState } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { statelessObserver } from '../../../../sim-core/checkers/claims/observer.ts';
import { describeUnfinished, type Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import {
  eventually,
  judgeMissingEvent,
} from '../../../../sim-core/checkers/progress/eventually.ts';
import { withEventFilter } from '../../../../sim-core/checkers/claims/event-filter.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { Beliefs, isBelief } from './beliefs.ts';
import {
  EXECUTED_TWICE,
  JOB_NEVER_RUN,
  MASTER_BELIEVES_ALL_IS_WELL,
  MEMBER_STOPPED_FOREVER,
  RING_STOPPED_FOREVER,
  STOPPED_TIME,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
} from './claim-words.ts';
import { RING_STOPPED, jobNumber, MASTER } from '../nodes/messages.ts';

/**
 * Tracks the faults that can make a stop permanent: a lost SYNC or a crash. The witness of a stuck
 * ring includes that fault, because the stops themselves were correct.
 */
class FaultLog {
  private readonly seen: number[] = [];

  see({ kind, type, index }: TraceEvent): void {
    if (kind === 'crash' || (kind === 'lose' && type === 'SYNC')) this.seen.push(index);
  }

  /** Returns the witness events for the given stopped members. */
  getWitness(stopped: readonly TraceEvent[]): readonly number[] {
    const stops = stopped.map(({ index }) => index);
    const first = Math.min(...stops);
    const fault = this.seen.find((index) => first < index) ?? first;
    return [...new Set([...stops, fault])].sort((a, b) => a - b);
  }
}

const NONE_STOPPED = 'No member stopped for a resize.';

/** Violated if a member is still stopped at the end. A crashed member does not count as stopped. */
export function memberStoppedForever(): Claim {
  return {
    ...MEMBER_STOPPED_FOREVER,
    coordinator: MASTER,
    memory: { eventKinds: ['believes', 'crash'], isAboutTheEnd: true },
    monitor() {
      const ring = new Beliefs('the ring');
      const faults = new FaultLog();
      let stops = 0;
      return {
        eventKinds: ['believes', 'crash', 'lose'],
        see(event) {
          ring.see(event);
          faults.see(event);
          if (isBelief(event, 'the ring', RING_STOPPED)) stops++;
        },
        state: () => ring.state(),
        verdict(run) {
          const stopped = ring.findBelievers(RING_STOPPED);
          const [first] = stopped;
          if (!first) {
            const sentence = 'No member stays stopped until the end of the run.';
            return holds(stops === 0 ? NONE_STOPPED : sentence, stops);
          }
          const subjects = stopped.map(({ node }) => node);
          const who = formatList(subjects);
          const state =
            stopped.length === 1 ? 'has been stopped' : `are still stopped, ${first.node}`;
          const sentence = `${who} ${state} since ${formatRoundedTime(first.at)}.`;
          const witness = faults.getWitness(stopped);
          return judgeMissingEvent(sentence, run, { witness, subjects, premises: stops });
        },
      };
    },
  };
}

/**
 * Violated if members are stopped at the end and none has resumed. Members that never had to stop
 * are not considered.
 */
export function ringStoppedForever(): Claim {
  return {
    ...RING_STOPPED_FOREVER,
    memory: { eventKinds: ['believes', 'crash'], isAboutTheEnd: true },
    monitor() {
      const ring = new Beliefs('the ring');
      const faults = new FaultLog();
      let stops = 0;
      return {
        eventKinds: ['believes', 'crash', 'lose'],
        see(event) {
          faults.see(event);
          if (isBelief(event, 'the ring', RING_STOPPED)) stops++;
          if (event.part !== 'master' || event.kind === 'crash') ring.see(event);
        },
        state: () => serializeState([ring, stops > 0]),
        verdict(run) {
          const stopped = ring.findBelievers(RING_STOPPED);
          const running = ring.findBelievers('is at work');
          if (stops === 0) return holds(NONE_STOPPED, 0);
          if (stopped.length === 0)
            return holds('No member stays stopped until the end of the run.', stops);
          const [first] = running;
          if (first) return holds(`${first.node} is working.`, stops, [first.index]);
          const witness = faults.getWitness(stopped);
          const subjects = stopped.map(({ node }) => node);
          const who = formatList(subjects);
          const verb = stopped.length === 1 ? 'is' : 'are';
          const sentence = `${who} ${verb} stopped at the end, and no other member is working.`;
          return judgeMissingEvent(sentence, run, { witness, subjects, premises: stops });
        },
      };
    },
  };
}

/** @param jobs numbered from 1 */
export function theRingResumes(jobs: number): Claim {
  return {
    ...THE_RING_RESUMES,
    memory: { eventKinds: ['executed'] },
    monitor() {
      const missing = new Set(Array.from({ length: jobs }, (_, index) => index + 1));
      let last = -1;
      return {
        eventKinds: ['executed'],
        see(event) {
          const job = jobNumber(readFact(event, 'executed')?.request);
          if (missing.delete(job)) last = event.index;
        },
        state: () => serializeState(missing),
        verdict(run) {
          if (missing.size === 0) return holds(`All ${jobs} jobs were run.`, jobs, [last]);
          const subjects = [...missing].map((job) => `job ${job}`);
          const sentence = `${formatJobs([...missing])} never finished.`;
          return judgeMissingEvent(sentence, run, { subjects });
        },
      };
    },
  };
}

export function masterBelievesAllIsWell(): Claim {
  return {
    ...MASTER_BELIEVES_ALL_IS_WELL,
    coordinator: MASTER,
    memory: { eventKinds: ['believes', 'crash'], isAboutTheEnd: true },
    monitor() {
      const ring = new Beliefs('the ring');
      return {
        eventKinds: ['believes', 'crash'],
        see: (event) => ring.see(event),
        state: () => ring.state(),
        verdict({ cut }) {
          const master = ring.of(MASTER);
          const [stopped] = ring.findBelievers(RING_STOPPED);
          if (master?.value !== 'is at work')
            return holds('The Master does not believe that the ring is running.', 0);
          if (!stopped)
            return holds(
              'The Master believes that the ring is running, and no member waits to resume.',
              1,
            );
          const belief = 'The Master believes that the ring is running';
          const sentence = `${belief}, but ${stopped.node} is stopped.`;
          const witness = toWitness([stopped.index, master.event.index]);
          return cut ? unknown(sentence, witness) : violated(sentence, witness);
        },
      };
    },
  };
}

/** @param jobs numbered from 1 */
export function jobNeverRun(jobs: number): Claim {
  return {
    ...JOB_NEVER_RUN,
    memory: { eventKinds: ['executed'], isAboutTheEnd: true },
    monitor() {
      const run = new Set<number>();
      let last = -1;
      return {
        eventKinds: ['executed'],
        see(event) {
          const job = jobNumber(readFact(event, 'executed')?.request);
          if (job === 0) return;
          run.add(job);
          last = event.index;
        },
        state: () => serializeState(run),
        verdict({ cut }) {
          const missing = Array.from({ length: jobs }, (_, n) => n + 1).filter((n) => !run.has(n));
          if (missing.length === 0) return holds(`All ${jobs} jobs were run.`, jobs);
          const sentence = `${formatJobs(missing)} never run.`;
          const witness = last < 0 ? [] : [last];
          if (cut) return unknown(sentence, witness);
          return {
            ...violated(sentence, witness, jobs),
            subjects: missing.map((job) => `job ${job}`),
          };
        },
      };
    },
  };
}

/**
 * Violated if a job runs twice. Ignores the requests that the servers of a replicated record
 * execute.
 */
export function executedTwice(): Claim {
  return withEventFilter(executedAtMostOnce(EXECUTED_TWICE, 'anywhere'), (event) => {
    const executed = readFact(event, 'executed');
    return !executed || jobNumber(executed.request) > 0;
  });
}

export function theResizeBegins(): Claim {
  const observer = statelessObserver(
    ['believes'],
    (event) =>
      isBelief(event, 'the ring', RING_STOPPED)
        ? holds(`${event.node} stopped at ${formatRoundedTime(event.at)}.`, 1, [event.index])
        : null,
    { ignoresOtherEvents: true },
  );
  return eventually(THE_RESIZE_BEGINS, observer, NONE_STOPPED);
}

/**
 * Total time from each member's stop until it resumes or crashes. A member that is told to stop
 * again stays in the same stop. New members are excluded because they had no work.
 */
export function stoppedTime(): Measure {
  return {
    ...STOPPED_TIME,
    gauge() {
      const worked = new Set<NodeId>();
      const since = new Map<NodeId, number>();
      let total: number | null = null;
      return {
        eventKinds: ['holds', 'believes', 'crash'],
        see(event) {
          const { node, at } = event;
          if (readFact(event, 'holds')) worked.add(node);
          const start = since.get(node);
          if (start === undefined) {
            if (isBelief(event, 'the ring', RING_STOPPED) && worked.has(node)) since.set(node, at);
          } else if (event.kind === 'crash' || isBelief(event, 'the ring', 'is at work')) {
            total = (total ?? 0) + at - start;
            since.delete(node);
          }
        },
        value(end) {
          if (since.size === 0) return total ?? 'no working member stopped';
          const soFar = [...since.values()].reduce((sum, at) => sum + end.at - at, total ?? 0);
          return describeUnfinished(soFar, end);
        },
      };
    },
  };
}

/** Returns "Job 8 was" or "Jobs 8 and 10 to 24 were". */
export function formatJobs(jobs: readonly number[]): string {
  const ranges: string[] = [];
  for (let from = 0, upTo = 0; from < jobs.length; from = upTo = upTo + 1) {
    while (jobs[upTo + 1] === (jobs[upTo] ?? 0) + 1) upTo++;
    const isRange = upTo - from > 1;
    const labels = isRange
      ? [`${jobs[from]} to ${jobs[upTo]}`]
      : jobs.slice(from, upTo + 1).map(String);
    ranges.push(...labels);
  }
  return jobs.length === 1 ? `Job ${ranges[0]} was` : `Jobs ${formatList(ranges)} were`;
}
