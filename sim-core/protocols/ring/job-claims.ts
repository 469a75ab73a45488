/** Claims about jobs that hold even if members crash or are dropped. */
import type { NodeId } from '../../base/names.ts';
import { holds, unknown, violated, type Claim, type ClaimInfo } from '../../checkers/claim.ts';
import { firstBreach } from '../../checkers/first-breach.ts';
import { projectMap, serializeState } from '../../checkers/monitor-state.ts';
import { readFact } from '../../checkers/stated.ts';
import { jobName, jobNumber } from './messages.ts';
import { observeResults } from './results.ts';

const SOURCE = 'Summary of My Explorative Work on the RPC Library, RPC Protocol';

const JOB_SKIPPED: ClaimInfo = {
  name: 'job-skipped',
  kind: 'never',
  sentence: 'The ring finishes its last job and stops, but an earlier job has no result.',
  source: `${SOURCE}: “you dont want to lose any jobs”`,
};

const RERUN_WITHOUT_FAULT: ClaimInfo = {
  name: 'rerun-without-fault',
  kind: 'never',
  sentence: 'Two members run the same job, and neither has crashed or been dropped.',
  source: `${SOURCE}: “each operation … is not lost, or duplicated”`,
};

/**
 * For a ring whose record is a single server. A ring that stalls earlier does not violate it.
 * @param jobs numbered from 1
 */
export function jobSkipped(jobs: number): Claim {
  return {
    ...JOB_SKIPPED,
    memory: { eventKinds: ['committed'], isAboutTheEnd: true },
    monitor() {
      const results = observeResults(null);
      const recorded = new Set<number>();
      let lastEvent = -1;
      return {
        see(event) {
          const job = results.see(event)?.job;
          if (job === undefined) return;
          recorded.add(job);
          if (job === jobs) lastEvent = event.index;
        },
        state: () => serializeState(recorded),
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
