/**
 * Deadlock detection. A deadlock is a cycle in the wait-for graph, and is reported at the fact that
 * closes it (Coffman, Elphick and Shoshani, "System Deadlocks", 1971: circular wait, the fourth
 * condition).
 */
import { holds, violated, type Claim, type ClaimWords, type Judgement } from '../claim.ts';
import { count } from '../../base/numbers-in-words.ts';
import { keptUntil } from '../kept.ts';
import { inOrder } from '../stated.ts';
import {
  CALLING,
  SHARING,
  WaitFor,
  type Cycle,
  type Edge,
  type WaitForOptions,
} from './wait-for.ts';

export function deadlockFree(words: ClaimWords, options: WaitForOptions = {}): Claim {
  return {
    ...words,
    memory: { eventKinds: [...SHARING, ...CALLING] },
    monitor() {
      const graph = new WaitFor(options);
      let waits = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const change = graph.see(event);
          if (!change || change.type === 'gave back') return;
          if (change.type === 'waits') waits++;
          const cycle = broken ? null : graph.cycleThrough(change.by);
          if (cycle) broken = violated(deadlockWords(cycle), witnessOf(cycle));
        },
        state: () => keptUntil(broken, graph),
        verdict() {
          if (broken) return { ...broken, premises: waits };
          const sentence = `${count(waits, 'wait')}, and no deadlock.`;
          return holds(waits === 0 ? 'Nothing had to wait.' : sentence, waits);
        },
      };
    },
  };
}

/** Describes a cycle: "A holds x and wants y; B holds y and wants x." */
function deadlockWords(cycle: Cycle): string {
  const parts = cycle.map((edge, place) => partWords(cycle.at(place - 1) ?? edge, edge));
  return `${parts.join('; ')}.`;
}

/** @param before the previous edge in the cycle */
function partWords({ held }: Edge, { from, wait }: Edge): string {
  if ('request' in wait) return `${from} ${hasWords(held)}waits for ${answerWords(wait)}`;
  if (held?.resource !== wait.resource) return `${from} ${hasWords(held)}wants ${wait.resource}`;
  if (wait.again) return `${from} ${hasWords(held)}wants ${wait.pool ? 'another' : 'it again'}`;
  const isMore = 'asked' in held && held.mode === 'shared' && wait.mode === 'exclusive';
  return isMore
    ? `${from} ${hasWords(held)}wants it exclusively`
    : `${from} wants ${wait.resource}`;
}

function hasWords(held: Edge['held']): string {
  if (held === null) return '';
  if (!('asked' in held)) return `is ahead in the queue for ${held.resource} and `;
  return `${held.mode === 'shared' ? 'shares' : 'holds'} ${held.resource} and `;
}

/** Describes an awaited reply: "B's reply to A#1". */
function answerWords({ of, request }: { readonly of: string; readonly request: string }) {
  // A request id may already name its target.
  return request.endsWith(` of ${of}`) ? `the result of ${of}` : `${of}'s reply to ${request}`;
}

function witnessOf(cycle: Cycle): number[] {
  const events = cycle.flatMap(({ wait, held }) => [wait.event, ...(held ? [held.event] : [])]);
  return inOrder(events);
}
