/** Liveness claims: something must happen at some point in the run, or by its end. */
import type { NodeId } from '../../base/names.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
  type RunEnd,
} from '../claim.ts';
import { findStateMethod } from '../deprecated-fields.ts';
import { gatherHistory, type HistoryOperation } from '../history.ts';
import { asData, keysOf, type Keepable } from '../kept.ts';
import { beginLook, memoryOf, type Look, type Looking } from '../look.ts';
import { inOrder } from '../stated.ts';

/**
 * @param shown creates the observer for one run, whose first judgement is final
 * @param otherwise the verdict's sentence if the observer gives no judgement
 * @public
 */
export function eventually(
  words: ClaimWords,
  shown: Looking<Judgement | null>,
  otherwise: string,
): Claim {
  return {
    ...words,
    ...memoryOf(shown),
    monitor() {
      let found: Judgement | null = null;
      const look = beginLook(shown, () => found);
      return {
        ...look,
        see(event) {
          found ??= look.see(event);
        },
        verdict: (run) => found ?? notYet(otherwise, run),
      };
    },
  };
}

/** Creates an observer that checks each operation separately when it ends. */
export function onOperationEnd<Found>(
  shown: (ended: HistoryOperation) => Found | null,
): () => Look<Found | null> {
  return () => {
    const history = gatherHistory();
    return {
      eventKinds: ['begin', 'end'],
      state: () => history,
      see(event) {
        const ended = history.see(event);
        return ended === null ? null : shown(ended);
      },
    };
  };
}

/** A test that is applied to each operation of a run when it ends. */
export interface OperationTest {
  /** True if the operation satisfies the claim for its client. */
  shows(ended: HistoryOperation): boolean;
  /** Returns the state that the test needs. Omitted if the test is stateless. */
  state?(): Keepable;
  fine(): string;
  /** @param who the clients with no passing operation, such as "A and B" */
  otherwise(who: string): string;
}

/** Claims that every client has an operation that passes the test. The last one is the witness. */
export function eachEventually(
  words: ClaimWords,
  clients: readonly NodeId[],
  shown: () => OperationTest,
): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const look = shown();
      const history = gatherHistory();
      const done = new Map<NodeId, number>();
      return {
        see(event) {
          const ended = history.see(event);
          if (ended && look.shows(ended)) done.set(ended.node, event.index);
        },
        state: () =>
          clients.every((client) => done.has(client))
            ? 'holds'
            : asData([history, keysOf(done), findStateMethod(look)?.()]),
        verdict(run) {
          const witness = inOrder(done.values());
          const others = clients.filter((client) => !done.has(client));
          if (others.length === 0) return holds(look.fine(), clients.length, witness);
          return notYet(look.otherwise(others.join(' and ')), run, { witness, premises: 1 });
        },
      };
    },
  };
}

/**
 * Judges something that did not happen: violated, or unknown if the run was truncated.
 * The witness shows any partial progress. Without one, it is the last event of the run.
 */
export function notYet(
  sentence: string,
  { cut, events }: RunEnd,
  { witness = [], premises = 1 }: Partial<Pick<Judgement, 'witness' | 'premises'>> = {},
): Judgement {
  const seen = witness.length > 0 || events === 0 ? witness : [events - 1];
  return cut ? unknown(sentence, seen) : violated(sentence, seen, Math.max(1, premises));
}
