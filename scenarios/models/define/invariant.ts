/**
 * Invariants in the style of a TLA+ specification: predicates over variables. A claim cannot read a
 * state machine's state, so nodes emit a fact whenever the variable changes.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type Judgement,
} from '../../../sim-core/checkers/claims/claim.ts';
import { toWitness, readFact } from '../../../sim-core/checkers/claims/stated.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';

/**
 * A variable's values by owner, which is usually a node. Owners that still have the initial value
 * are omitted.
 */
export type Variable<Value> = { readonly [owner: string]: Value };

/** The values that crashes have erased, with their owners. */
type Erased<Value> = readonly (readonly [owner: string, value: Value])[];

/**
 * Creates the fact that the variable now has this value for this owner. Null restores the initial
 * value.
 */
export function becomes(owner: string, value: Json): Fact {
  return { fact: 'believes', about: owner, value };
}

/**
 * Creates an invariant claim. Its monitor stores only the variable, which is already part of the
 * specification's state, so checking the claim does not increase the state count. A crash erases
 * the values that its node has reported, and an invariant about the past must also read those.
 * @param findViolation returns a message if these values violate the invariant, otherwise null
 */
export function invariant<Value extends Json>(
  claimInfo: Pick<Claim, 'name' | 'sentence' | 'source'>,
  findViolation: (variable: Variable<Value>, erased: Erased<Value>) => string | null,
): Claim {
  return {
    ...claimInfo,
    kind: 'always',
    memory: { eventKinds: ['believes', 'crash'] },
    monitor(onBreach) {
      const variable: Record<string, Value> = {};
      const statedAt = new Map<string, number>();
      const statedBy = new Map<string, string>();
      const erased: [string, Value][] = [];
      const erasedAt: number[] = [];
      const erase = (node: string): void => {
        for (const [owner, value] of Object.entries(variable)) {
          if (statedBy.get(owner) !== node) continue;
          erased.push([owner, value]);
          erasedAt.push(statedAt.get(owner) ?? 0);
          delete variable[owner];
        }
      };
      let violation: Judgement | null = null;
      let isFalse = false;
      return {
        see(event) {
          if (event.kind === 'crash') erase(event.node);
          const fact = readFact(event, 'believes');
          if (fact === null || (violation !== null && !onBreach)) return;
          if (fact.value === null) delete variable[fact.about];
          // The cast is safe because a model reports only one variable, the one that its invariants
          // check.
          else variable[fact.about] = fact.value as Value;
          statedAt.set(fact.about, event.index);
          statedBy.set(fact.about, event.node);
          const sentence = findViolation(variable, erased);
          // A condition that stays false is still the same violation.
          if (sentence !== null && !isFalse) {
            const found = violated(sentence, toWitness([...erasedAt, ...statedAt.values()]));
            violation = keepFirst(violation, found, onBreach, event.index);
          }
          isFalse = sentence !== null;
        },
        state: () => (violation === null ? [{ ...variable }, [...erased]] : 'violated'),
        verdict: () =>
          violation ?? holds('The invariant holds in every state of this run.', statedAt.size),
      };
    },
  };
}
