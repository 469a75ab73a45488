/**
 * Progress claims and measures: members that never resume, jobs that never run, and time stopped.
 */
import { allOf } from '../../base/numbers-in-words.ts';
import type { NodeId } from '../../base/names.ts';
import { timeWords } from '../../base/time.ts';
import { holds, unknown, violated, type Claim } from '../../checkers/claim.ts';
import { executedAtMostOnce } from '../../checkers/exactly-once.ts';
import { asData } from '../../checkers/kept.ts';
import { atEach } from '../../checkers/look.ts';
import type { Measure } from '../../checkers/measure.ts';
import { eventually, notYet } from '../../checkers/progress/eventually.ts';
import { shownOnly } from '../../checkers/shown-only.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { Beliefs, isBelief } from './beliefs.ts';
import {
  EXECUTED_TWICE,
  JOB_NEVER_RUN,
  MASTER_BELIEVES_ALL_IS_WELL,
  MEMBER_STANDS_FOR_EVER,
  RING_STOPPED_FOR_EVER,
  STOOD_STILL,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
} from './claim-words.ts';
import { jobNumber, MASTER } from './messages.ts';

/**
 * Tracks the faults that can make a stop permanent: a lost SYNC or a crash. The witness of a stuck
 * ring includes that fault, because the stops themselves were correct.
 */
class Blows {
  private readonly seen: number[] = [];

  see({ kind, type, index }: TraceEvent): void {
    if (kind === 'crash' || (kind === 'lose' && type === 'SYNC')) this.seen.push(index);
  }

  /** Returns the witness events for the given stopped members. */
  getWitness(standing: readonly TraceEvent[]): readonly number[] {
    const stops = standing.map(({ index }) => index);
    const first = Math.min(...stops);
    const blow = this.seen.find((index) => first < index) ?? first;
    return [...new Set([...stops, blow])].sort((a, b) => a - b);
  }
}

const NONE_STOPPED = 'No member was told to stop.';

/** A crashed member does not count as stopped. */
export function memberStandsForEver(): Claim {
  return {
    ...MEMBER_STANDS_FOR_EVER,
    memory: { eventKinds: ['believes', 'crash'], isAboutTheEnd: true },
    monitor() {
      const ring = new Beliefs('the ring');
      const blows = new Blows();
      let stops = 0;
      return {
        see(event) {
          ring.see(event);
          blows.see(event);
          if (isBelief(event, 'the ring', 'stands still')) stops++;
        },
        state: () => ring.state(),
        verdict({ cut }) {
          const standing = ring.findBelievers('stands still');
          const [first] = standing;
          if (!first) {
            const sentence = 'Every member that stopped later resumed.';
            return holds(stops === 0 ? NONE_STOPPED : sentence, stops);
          }
          const who = allOf(standing.map(({ node }) => node));
          const verb = standing.length === 1 ? 'has' : 'have';
          const sentence = `${who} ${verb} been stopped since ${timeWords(first.at)}.`;
          const witness = blows.getWitness(standing);
          return cut ? unknown(sentence, witness) : violated(sentence, witness, stops);
        },
      };
    },
  };
}

/** Members that never had to stop are not considered. */
export function ringStoppedForEver(): Claim {
  return {
    ...RING_STOPPED_FOR_EVER,
    memory: { eventKinds: ['believes', 'crash'], isAboutTheEnd: true },
    monitor() {
      const ring = new Beliefs('the ring');
      const blows = new Blows();
      let stops = 0;
      return {
        see(event) {
          blows.see(event);
          if (isBelief(event, 'the ring', 'stands still')) stops++;
          if (event.node !== MASTER || event.kind === 'crash') ring.see(event);
        },
        state: () => asData([ring, stops > 0]),
        verdict({ cut }) {
          const standing = ring.findBelievers('stands still');
          const going = ring.findBelievers('is at work');
          if (stops === 0) return holds(NONE_STOPPED, 0);
          if (standing.length === 0) return holds('No member is stopped at the end.', stops);
          const [first] = going;
          if (first) return holds(`${first.node} is working.`, stops, [first.index]);
          const witness = blows.getWitness(standing);
          const who = allOf(standing.map(({ node }) => node));
          const verb = standing.length === 1 ? 'is' : 'are';
          const sentence = `${who} ${verb} stopped at the end, and no other member is working.`;
          return cut ? unknown(sentence, witness) : violated(sentence, witness, stops);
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
      const missing = new Set(Array.from({ length: jobs }, (_, place) => place + 1));
      let last = -1;
      return {
        see(event) {
          const job = jobNumber(stated(event, 'executed')?.request);
          if (missing.delete(job)) last = event.index;
        },
        state: () => asData(missing),
        verdict(run) {
          if (missing.size === 0) return holds(`All ${jobs} jobs were run.`, jobs, [last]);
          return notYet(`${jobsNamed([...missing])} never run.`, run, { premises: 1 });
        },
      };
    },
  };
}

export function masterBelievesAllIsWell(): Claim {
  return {
    ...MASTER_BELIEVES_ALL_IS_WELL,
    memory: { eventKinds: ['believes', 'crash'], isAboutTheEnd: true },
    monitor() {
      const ring = new Beliefs('the ring');
      return {
        see: (event) => ring.see(event),
        state: () => ring.state(),
        verdict({ cut }) {
          const master = ring.of(MASTER);
          const [standing] = ring.findBelievers('stands still');
          if (master?.value !== 'is at work')
            return holds('The Master does not believe that the ring is running.', 0);
          if (!standing) return holds('The ring is running, as the Master believes.', 1);
          const belief = 'The Master believes that the ring is running';
          const sentence = `${belief}, but ${standing.node} is stopped.`;
          const witness = inOrder([standing.index, master.event.index]);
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
        see(event) {
          const job = jobNumber(stated(event, 'executed')?.request);
          if (job === 0) return;
          run.add(job);
          last = event.index;
        },
        state: () => asData(run),
        verdict({ cut }) {
          const missing = Array.from({ length: jobs }, (_, n) => n + 1).filter((n) => !run.has(n));
          if (missing.length === 0) return holds(`All ${jobs} jobs were run.`, jobs);
          const sentence = `${jobsNamed(missing)} never run.`;
          return cut ? unknown(sentence, [last]) : violated(sentence, [last], jobs);
        },
      };
    },
  };
}

/**
 * Counts only jobs. The servers of a replicated record also execute requests, which are ignored.
 */
export function executedTwice(): Claim {
  return shownOnly(executedAtMostOnce(EXECUTED_TWICE, 'anywhere'), (event) => {
    const executed = stated(event, 'executed');
    return !executed || jobNumber(executed.request) > 0;
  });
}

export function theResizeBegins(): Claim {
  const shown = atEach(['believes'], (event) =>
    isBelief(event, 'the ring', 'stands still')
      ? holds(`${event.node} stopped at ${timeWords(event.at)}.`, 1, [event.index])
      : null,
  );
  return eventually(THE_RESIZE_BEGINS, shown, NONE_STOPPED);
}

/**
 * Total time from stop to resume, or null if a member is still stopped at the end. New members are
 * excluded because they had no work.
 */
export function stoodStill(): Measure {
  return {
    ...STOOD_STILL,
    gauge() {
      const worked = new Set<NodeId>();
      const since = new Map<NodeId, number>();
      let sum = 0;
      return {
        see(event) {
          const { node, at } = event;
          if (stated(event, 'holds')) worked.add(node);
          if (isBelief(event, 'the ring', 'stands still') && worked.has(node)) since.set(node, at);
          if (event.kind !== 'crash' && !isBelief(event, 'the ring', 'is at work')) return;
          sum += at - (since.get(node) ?? at);
          since.delete(node);
        },
        value: () => (since.size === 0 ? sum : null),
      };
    },
  };
}

/** Returns "Job 8 was" or "Jobs 8 and 10 to 24 were". */
function jobsNamed(jobs: readonly number[]): string {
  const words: string[] = [];
  for (let from = 0, upTo = 0; from < jobs.length; from = upTo = upTo + 1) {
    while (jobs[upTo + 1] === (jobs[upTo] ?? 0) + 1) upTo++;
    const isRange = upTo - from > 1;
    const some = isRange
      ? [`${jobs[from]} to ${jobs[upTo]}`]
      : jobs.slice(from, upTo + 1).map(String);
    words.push(...some);
  }
  return jobs.length === 1 ? `Job ${words[0]} was` : `Jobs ${allOf(words)} were`;
}
