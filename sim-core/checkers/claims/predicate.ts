/**
 * Predicates: claims that read states instead of events. Only a user's protocol has them. The model
 * checker applies a predicate to each state, so it adds no memory to the state space.
 */
import type { Json } from '../../base/json.ts';
import type { NodeView, SystemView } from '../../trace/event.ts';

export type Predicate =
  | {
      /** In every state, where a run ends, or where a run without a fault has come to rest. */
      readonly when: 'always' | 'at end' | 'at rest';
      /** Creates the test for one search. The test may cache its results. */
      createTest(): StateTest;
      /** Lists the fields of nodes that the test reads in this state. */
      listReads?(system: SystemView, memory: Json): readonly string[];
      /**
       * For a claim about deadlocks: returns the waits of a node that only other steps can end.
       * @param timers the labels of the node's timers
       */
      findBlocked?(node: NodeView, timers: readonly string[]): BlockedWaits | null;
    }
  | { readonly when: 'every step'; readonly test: ChangeTest };

export interface BlockedWaits {
  /** Changes when one of the waits makes progress. */
  readonly key: string;
  /** The types of message that they wait for. */
  readonly types: readonly string[];
  /** Present if the node may be an idle server. */
  describeDoubt?(): string;
}

/** @param memory the `state()` of the claim's monitor, as the same object for equal states */
export type StateTest = (system: SystemView, memory: Json) => PredicateResult;

/** Tests one change of one node. */
export type ChangeTest = (before: NodeView, after: NodeView) => PredicateResult;

/** True or false, why the model checker cannot evaluate the predicate, or its code's error. */
export type PredicateResult = boolean | string | { readonly error: string };
