/**
 * Deadlock detection. A deadlock is a cycle in the wait-for graph, and is reported at the fact that
 * closes it (Coffman, Elphick and Shoshani, "System Deadlocks", 1971: circular wait, the fourth
 * condition).
 */
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../claims/claim.ts';
import { count } from '../../base/text/format.ts';
import { stateUntilDecided } from '../claims/monitor-state.ts';
import { toWitness } from '../claims/stated.ts';
import {
  CALL_EVENTS,
  RESOURCE_EVENTS,
  WaitForGraph,
  type Cycle,
  type Edge,
  type WaitForOptions,
} from './wait-for.ts';

export function deadlockFree(info: ClaimInfo, options: WaitForOptions = {}): Claim {
  return {
    ...info,
    memory: { eventKinds: [...RESOURCE_EVENTS, ...CALL_EVENTS] },
    monitor(onBreach) {
      const graph = new WaitForGraph(options);
      let waits = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const change = graph.see(event);
          if (!change || change.type === 'gave back') return;
          if (change.type === 'waits') waits++;
          const cycle = violation && !onBreach ? null : graph.cycleThrough(change.by);
          const found = cycle && violated(describeCycle(cycle), buildWitness(cycle));
          violation = keepFirst(violation, found, onBreach, found?.witness.join());
        },
        state: () => stateUntilDecided(violation, graph),
        verdict() {
          if (violation) return { ...violation, premises: waits };
          const sentence = `${count(waits, 'wait')}, and no deadlock.`;
          return holds(waits === 0 ? 'Nothing had to wait.' : sentence, waits);
        },
      };
    },
  };
}

/** Describes a cycle: "A holds x and wants y; B holds y and wants x." */
function describeCycle(cycle: Cycle): string {
  const parts = cycle.map((edge, index) => describeEdge(cycle.at(index - 1) ?? edge, edge));
  return `${parts.join('; ')}.`;
}

/** Describes the second argument's edge. The first argument is the previous edge in the cycle. */
function describeEdge({ held }: Edge, { from, wait }: Edge): string {
  if ('request' in wait) return `${from} ${describeHeld(held)}waits for ${describeReply(wait)}`;
  if (held?.resource !== wait.resource)
    return `${from} ${describeHeld(held)}wants ${wait.resource}`;
  if (wait.again) return `${from} ${describeHeld(held)}wants ${wait.pool ? 'another' : 'it again'}`;
  const isUpgrade = 'asked' in held && held.mode === 'shared' && wait.mode === 'exclusive';
  return isUpgrade
    ? `${from} ${describeHeld(held)}wants it exclusively`
    : `${from} wants ${wait.resource}`;
}

function describeHeld(held: Edge['held']): string {
  if (held === null) return '';
  if (!('asked' in held)) return `is ahead in the queue for ${held.resource} and `;
  return `${held.mode === 'shared' ? 'shares' : 'holds'} ${held.resource} and `;
}

/** Describes an awaited reply: "B's reply to A#1". */
function describeReply({ of, request }: { readonly of: string; readonly request: string }) {
  // A request id may already name its target.
  return request.endsWith(` of ${of}`) ? `the result of ${of}` : `${of}'s reply to ${request}`;
}

function buildWitness(cycle: Cycle): number[] {
  const events = cycle.flatMap(({ wait, held }) => [wait.event, ...(held ? [held.event] : [])]);
  return toWitness(events);
}
