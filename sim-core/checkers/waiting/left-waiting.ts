/** Detection of resource requests that are still pending at the end of a run. */
import { formatRoundedTime } from '../../base/time.ts';
import { holds, unknown, violated, type Claim, type ClaimInfo } from '../claims/claim.ts';
import {
  RESOURCE_EVENTS,
  WaitForGraph,
  type ResourceRequest,
  type WaitForOptions,
} from './wait-for.ts';

/**
 * Violated if a party still waits for a resource at the end of the run. The run must therefore last
 * longer than any hold that is eventually released. A party that waits for itself or in a cycle
 * also counts as left waiting.
 */
export function leftWaiting(info: ClaimInfo, options: WaitForOptions = {}): Claim {
  return {
    ...info,
    memory: { eventKinds: RESOURCE_EVENTS, isAboutTheEnd: true },
    monitor() {
      const graph = new WaitForGraph(options);
      let requests = 0;
      return {
        see(event) {
          if (graph.see(event)?.type === 'waits') requests++;
        },
        state: () => graph.state(),
        verdict({ cut }) {
          const [waiting] = graph.pendingRequests;
          if (!waiting) {
            const many = `${requests} requests had to wait, but none forever.`;
            const sentence = requests === 1 ? 'One request had to wait, but not forever.' : many;
            return holds(requests === 0 ? 'No request had to wait.' : sentence, requests);
          }
          const witness = [waiting.event, ...graph.holdersOf(waiting.resource).map(getEvent)];
          const sentence = describeWait(graph, waiting);
          witness.sort((a, b) => a - b);
          return cut ? unknown(sentence, witness) : violated(sentence, witness, requests);
        },
      };
    },
  };
}

function getEvent({ event }: ResourceRequest): number {
  return event;
}

/** Describes the wait: "B has waited for lock since 12 ms, and A never releases it." */
function describeWait(graph: WaitForGraph, { by, resource, at }: ResourceRequest): string {
  const [holder] = graph.holdersOf(resource);
  const since = `${by} has waited for ${resource} since ${formatRoundedTime(at)}`;
  if (!holder) return `${since}, and it is never granted.`;
  if (holder.by === by) return `${since}, but already holds it.`;
  return `${since}, and ${holder.by} never releases it.`;
}
