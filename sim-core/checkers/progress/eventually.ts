/** Claims that something happens: at some moment of the run, or by its end. */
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
import { gatherHistory, type HistoryOperation } from '../history.ts';
import { asData, keysOf, type Keepable } from '../kept.ts';
import { beginLook, memoryOf, type Look, type Looking } from '../look.ts';
import { inOrder } from '../stated.ts';

/**
 * @param shown makes a judge for a run; the first judgement that it gives stands
 * @param otherwise the judgement if it gives none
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

/** For claims about operations: each is looked at by itself, when it ends. */
export function onOperationEnd<Found>(
  shown: (ended: HistoryOperation) => Found | null,
): () => Look<Found | null> {
  return () => {
    const history = gatherHistory();
    return {
      looksAt: ['begin', 'end'],
      kept: () => history,
      see(event) {
        const ended = history.see(event);
        return ended === null ? null : shown(ended);
      },
    };
  };
}

/** Looks at the operations of one run as they end. */
export interface OperationTest {
  /** Whether this one shows it, for its client. */
  shows(ended: HistoryOperation): boolean;
  /** What it has to remember for that; left out: nothing. */
  kept?(): Keepable;
  fine(): string;
  /** @param who "A and B", whose operations did not show it */
  otherwise(who: string): string;
}

/** Every one of these clients has an operation that shows it; its last one is the witness. */
export function eachEventually(
  words: ClaimWords,
  clients: readonly NodeId[],
  shown: () => OperationTest,
): Claim {
  return {
    ...words,
    memory: { looksAt: ['begin', 'end'] },
    monitor() {
      const look = shown();
      const history = gatherHistory();
      const done = new Map<NodeId, number>();
      return {
        see(event) {
          const ended = history.see(event);
          if (ended && look.shows(ended)) done.set(ended.node, event.index);
        },
        kept: () =>
          clients.every((client) => done.has(client))
            ? 'holds'
            : asData([history, keysOf(done), look.kept?.()]),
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
 * It did not happen; in a run that was cut off it still might have.
 * @param shown what there was of it; where nothing was, it is seen at the end of the run
 */
export function notYet(
  sentence: string,
  { cut, events }: RunEnd,
  { witness = [], premises = 1 }: Partial<Pick<Judgement, 'witness' | 'premises'>> = {},
): Judgement {
  const seen = witness.length > 0 || events === 0 ? witness : [events - 1];
  return cut ? unknown(sentence, seen) : violated(sentence, seen, Math.max(1, premises));
}
