/** Claims about jobs that hold even if members crash or are dropped. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
  type ClaimInfo,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { projectMap, serializeState } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { StateMachine } from '../../../raft/protocol/index.ts';
import { Beliefs } from './beliefs.ts';
import { RING_STOPPED, jobName, jobNumber } from '../nodes/messages.ts';
import { formatJobs } from './progress-claims.ts';
import { observeResults } from './results.ts';

const SOURCE = 'Summary of My Explorative Work on the RPC Library, RPC Protocol';

const JOB_SKIPPED: ClaimInfo = {
  name: 'job-skipped',
  kind: 'never',
  sentence: 'The ring finishes its last job and stops, but an earlier job has no result.',
  source: `${SOURCE}: “you dont want to lose any jobs”`,
};

const THE_RING_FINISHES: ClaimInfo = {
  name: 'the-ring-finishes',
  kind: 'eventually',
  sentence: 'Every job gets a result, and no member of the final list stays stopped.',
  source: JOB_SKIPPED.source,
};

const RERUN_WITHOUT_FAULT: ClaimInfo = {
  name: 'rerun-without-fault',
  kind: 'never',
  sentence: 'Two members run the same job, and neither has crashed or been dropped.',
  source: `${SOURCE}: “each operation … is not lost, or duplicated”`,
};

/**
 * A ring that stalls earlier does not violate it.
 * @param jobs numbered from 1
 * @param record the state machine that Raft replicates, or null for a single server
 */
export function jobSkipped(jobs: number, record: StateMachine | null = null): Claim {
  return {
    ...JOB_SKIPPED,
    memory: { eventKinds: ['committed', 'applied'], isAboutTheEnd: true },
    monitor() {
      const results = observeResults(record);
      const recorded = new Set<number>();
      let lastEvent = -1;
      return {
        eventKinds: results.eventKinds,
        see(event) {
          const job = results.see(event)?.job;
          if (job === undefined) return;
          recorded.add(job);
          if (job === jobs) lastEvent = event.index;
        },
        state: () => serializeState([results.state(), recorded]),
        verdict({ cut }) {
          if (lastEvent < 0) return holds('The last job has no result.', 0);
          let missing = 1;
          while (recorded.has(missing)) missing++;
          if (jobs < missing) return holds(`All ${jobs} jobs have results.`, jobs);
          const sentence = `${jobName(jobs)} has a result, but ${jobName(missing)} has none.`;
          return cut ? unknown(sentence, [lastEvent]) : violated(sentence, [lastEvent]);
        },
      };
    },
  };
}

/** @param members the final member list */
export function theRingFinishes(
  jobs: number,
  members: readonly NodeId[],
  record: StateMachine | null = null,
): Claim {
  const eventKinds = ['committed', 'applied', 'believes', 'crash'] as const;
  return {
    ...THE_RING_FINISHES,
    memory: { eventKinds, isAboutTheEnd: true },
    monitor() {
      const results = observeResults(record);
      const ring = new Beliefs('the ring');
      const missing = new Set(Array.from({ length: jobs }, (_, index) => index + 1));
      return {
        eventKinds,
        see(event) {
          if (members.includes(event.node)) ring.see(event);
          const result = results.see(event);
          if (result) missing.delete(result.job);
        },
        state: () => serializeState([results.state(), missing, ring]),
        verdict(run) {
          const [stopped] = ring.findBelievers(RING_STOPPED);
          if (stopped) return judgeMissingEvent(`${stopped.node} is still stopped.`, run);
          if (missing.size === 0) return holds(`All ${jobs} jobs have results.`, jobs);
          return judgeMissingEvent(`${formatJobs([...missing])} never recorded.`, run);
        },
      };
    },
  };
}

export function rerunWithoutFault(): Claim {
  return firstBreach(RERUN_WITHOUT_FAULT, 'A job ran on only one healthy member', () => {
    const failed = new Set<NodeId>();
    /** The last healthy member that ran each job. */
    const runs = new Map<number, { readonly node: NodeId; readonly event: number }>();
    return {
      eventKinds: ['executed', 'crash', 'noticed'],
      state: () => [failed, projectMap(runs, ({ node }) => node)],
      see(event) {
        const { node, index } = event;
        if (event.kind === 'crash') failed.add(node);
        const noticed = readFact(event, 'noticed');
        if (noticed?.about === 'silence') failed.add(String(noticed.value));
        const job = jobNumber(readFact(event, 'executed')?.request);
        if (job === 0 || failed.has(node)) return null;
        const earlier = runs.get(job);
        runs.set(job, { node, event: index });
        if (!earlier || failed.has(earlier.node)) return 'fine';
        const sentence = `${earlier.node} ran ${jobName(job)}, and then ${node} ran it again.`;
        return violated(sentence, [earlier.event, index]);
      },
    };
  });
}
