/** Progress claims of a live ring, whose jobs and wanted list are not known in advance. */
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { holds, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { serializeState } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import {
  Reachability,
  REACHABILITY_EVENTS,
} from '../../../../sim-core/trace/faults/reachability.ts';
import { isBelief } from './beliefs.ts';
import { JOB_NEVER_RUN, THE_RING_RESUMES } from './claim-words.ts';
import { jobNumber, MASTER, RING_STOPPED } from '../nodes/messages.ts';
import { formatJobs } from './progress-claims.ts';

export function everyJobGetsAResult(): Claim {
  const eventKinds = ['committed'] as const;
  return {
    name: 'every-job-gets-a-result',
    kind: 'eventually',
    sentence: 'Every job that the record has accepted gets a result.',
    source: JOB_NEVER_RUN.source,
    memory: { eventKinds, isAboutTheEnd: true },
    monitor() {
      /** The event that submitted each job without a result. */
      const missing = new Map<number, number>();
      let jobs = 0;
      return {
        eventKinds,
        see(event) {
          const { store, key } = readFact(event, 'committed') ?? {};
          if (store === 'results') missing.delete(jobNumber(key));
          if (store !== 'jobs') return;
          // A batch is reported by its last job.
          while (jobs < jobNumber(key)) missing.set(++jobs, event.index);
        },
        state: () => serializeState([jobs, [...missing.keys()]]),
        verdict(run) {
          if (jobs === 0) return holds('No job was accepted.', 0);
          if (missing.size === 0)
            return holds(`${count(jobs, 'job')} got ${jobs === 1 ? 'a result' : 'results'}.`, jobs);
          const sentence = `${formatJobs([...missing.keys()])} accepted, but got no result.`;
          return judgeMissingEvent(sentence, run, { witness: [...missing.values()].slice(0, 1) });
        },
      };
    },
  };
}

/** @param first the initial member list */
export function everyResizeFinishes(first: readonly NodeId[]): Claim {
  const eventKinds = ['committed', 'believes', 'leads', ...REACHABILITY_EVENTS] as const;
  return {
    name: 'every-resize-finishes',
    kind: 'eventually',
    sentence:
      'The wanted members that can answer the Master form the ring, and none stays stopped.',
    source: THE_RING_RESUMES.source,
    memory: { eventKinds, isAboutTheEnd: true },
    monitor() {
      let wanted = first;
      /** The list of each member that has one, or null while the member is stopped. */
      const lists = new Map<NodeId, string | null>(first.map((name) => [name, formatList(first)]));
      const network = new Reachability();
      let master = { node: MASTER, term: 0 };
      let last = -1;
      return {
        eventKinds,
        see(event) {
          const { kind, node } = event;
          network.see(event);
          const term = readFact(event, 'leads')?.term ?? 0;
          if (term > master.term) master = { node, term };
          const committed = readFact(event, 'committed');
          const belief = readFact(event, 'believes');
          if (committed?.store === 'ring') wanted = toNames(committed.value);
          else if (belief?.about === 'members') lists.set(node, formatList(toNames(belief.value)));
          else if (isBelief(event, 'the ring', RING_STOPPED)) lists.set(node, null);
          else if (kind === 'crash') lists.delete(node);
          else if (kind !== 'restart') return;
          last = event.index;
        },
        state: () => serializeState([wanted, lists, master, JSON.stringify(network.standing)]),
        verdict(run) {
          const up = wanted.filter((name) => !network.isDown(name));
          const answering = up.filter(
            (name) => network.isRunning(name) && network.isConnected(name, master.node),
          );
          // The Master may drop a member that does not answer, but the claim does not require it.
          const running = findProblem(up, lists) === null ? up : answering;
          const problem = findProblem(running, lists);
          if (problem !== null) return judgeMissingEvent(problem, run, { witness: [last] });
          if (last < 0) return holds('The ring was never resized.', 0);
          return holds(`The ring has the members ${formatList(running)}.`, 1);
        },
      };
    },
  };
}

function toNames(value: unknown): readonly NodeId[] {
  return Array.isArray(value) ? value.map(String) : [];
}

function findProblem(
  running: readonly NodeId[],
  lists: ReadonlyMap<NodeId, string | null>,
): string | null {
  if (running.length === 0) return 'No wanted member can answer the Master.';
  const stopped = running.filter((name) => lists.get(name) === null);
  if (stopped.length > 0)
    return `${formatList(stopped)} ${stopped.length === 1 ? 'is' : 'are'} still stopped.`;
  const expected = formatList(running);
  const other = running.find((name) => lists.get(name) !== expected);
  if (other === undefined) return null;
  const list = lists.get(other);
  const actual = list ? `has the list ${list}` : 'is not in it';
  return `The ring should consist of ${expected}, but ${other} ${actual}.`;
}
