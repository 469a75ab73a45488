/** Evaluation of predicate claims (`checkers/claims/predicate.ts`) in the states of a search. */
import type { Json } from '../../base/json.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import type { ChangeTest, PredicateResult, StateTest } from '../../checkers/claims/predicate.ts';
import type { MessageView, NodeView, SystemView } from '../../trace/event.ts';
import { newRow, getValue, type Row } from './rows.ts';
import type { StateSpace } from './space.ts';
import type { Renaming, Symmetry } from './symmetry.ts';

/** A predicate, with its claim's index among the claims that the search checks. */
export interface StatePredicate {
  readonly index: number;
  readonly when: 'always' | 'at end' | 'at rest';
  readonly test: StateTest;
}

export interface ChangePredicate {
  readonly index: number;
  readonly test: ChangeTest;
  /** Results, by the value numbers of the node before and after the change. */
  readonly results: Map<string, PredicateResult>;
}

export class Predicates {
  readonly ofStates: readonly StatePredicate[];
  readonly ofChanges: readonly ChangePredicate[];
  /** The first renaming under which a true predicate was not true. */
  asymmetry: Renaming | null = null;
  readonly system: RowView;
  private readonly twin = newRow();

  constructor(
    private readonly claims: readonly Claim[],
    private readonly space: StateSpace,
    private readonly symmetry: Symmetry | null,
  ) {
    this.system = new RowView(space);
    this.ofStates = claims.flatMap(({ predicate }, index) => {
      if (!predicate || predicate.when === 'every step') return [];
      return [{ index, when: predicate.when, test: predicate.createTest() }];
    });
    this.ofChanges = claims.flatMap(({ predicate }, index) =>
      predicate?.when === 'every step' ? [{ index, test: predicate.test, results: new Map() }] : [],
    );
  }

  /**
   * With symmetry, a state stands for all its renamings, so a pass is verified in each.
   * @param isViolated true if the claim is known to be violated, so that only an error matters
   */
  testState(predicate: StatePredicate, row: Row, isViolated = false): PredicateResult {
    const { symmetry, twin } = this;
    const result = this.testRow(predicate, row);
    if (!passes(result, isViolated) || symmetry === null) return result;
    for (let i = 1; i < symmetry.renamings.length; i++) {
      const renaming = symmetry.renamings[i];
      if (!renaming) break;
      symmetry.write(row, renaming, twin);
      if (!passes(this.testRow(predicate, twin), isViolated)) this.asymmetry ??= renaming;
    }
    return true;
  }

  /** Takes the value numbers of a node before and after a step. */
  testChange(
    { test, results }: ChangePredicate,
    [before, after]: readonly [number, number],
    isViolated: boolean,
  ): PredicateResult {
    const key = `${before} ${after}`;
    const known = results.get(key);
    if (known !== undefined) return known;
    const { space, symmetry } = this;
    const view = (value: number): NodeView => space.stage.nodes.get(value).view;
    const result = test(view(before), view(after));
    results.set(key, result);
    if (!passes(result, isViolated) || symmetry === null) return result;
    const differing = symmetry.renamings.find((renaming) => {
      const rename = (value: number): NodeView => view(symmetry.renamed(value, renaming));
      return !passes(test(rename(before), rename(after)), isViolated);
    });
    this.asymmetry ??= differing ?? null;
    return true;
  }

  /** Lists the fields of nodes that the predicates read in this state. */
  listReads(row: Row): string[] {
    const { claims, space, system } = this;
    system.row = row;
    return claims.flatMap(({ predicate }, index) => {
      if (!predicate || predicate.when === 'every step') return [];
      const memory = space.memories.stateOf(getValue(row, space.memory), index);
      return predicate.listReads?.(system, memory) ?? [];
    });
  }

  /** Tests this state alone. */
  testRow({ index, test }: StatePredicate, row: Row): PredicateResult {
    const { space, system } = this;
    system.row = row;
    const memory: Json = space.memories.stateOf(getValue(row, space.memory), index);
    return test(system, memory);
  }
}

function passes(result: PredicateResult, isViolated: boolean): boolean {
  return isViolated ? typeof result !== 'object' : result === true;
}

/** A state of the search, as a claim sees it. */
export class RowView implements SystemView {
  row: Row = newRow();
  /** The number of nodes and of messages that claims have read, as a measure of their cost. */
  readonly reads = { nodes: 0, messages: 0 };

  constructor(private readonly space: StateSpace) {}

  getNode(index: number): NodeView {
    this.reads.nodes++;
    return this.space.stage.nodes.get(getValue(this.row, index)).view;
  }

  listMessages(): readonly MessageView[] {
    const { stage, surroundings, messages } = this.space;
    const { values, length } = this.row;
    this.reads.messages += 1 + length - messages;
    return [
      ...[...values.subarray(messages, length)].map((value) => stage.messages.get(value).view),
      ...[...values.subarray(0, surroundings)].flatMap((value) => stage.nodes.get(value).inbox),
    ];
  }

  getTime(): null {
    return null;
  }
}
