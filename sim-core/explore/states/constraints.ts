/**
 * The state constraints of a user's protocol. The space takes back a step that leads outside one,
 * so no search stores that state, checks it or continues from it.
 */
import type { StateTest } from '../../checkers/claims/predicate.ts';
import type { Constraint, LimitsMet } from '../../lesson/derived-model.ts';
import { PRIORITY } from './moves.ts';
import { RowView } from './predicates.ts';
import { copyRow, newRow, type Row } from './rows.ts';
import type { MoveList, StateSpace } from './space.ts';

export class Constraints {
  /** The state that was rejected last. */
  readonly rejected = newRow();
  private readonly tests: readonly { readonly label: string; readonly test: StateTest }[];
  private readonly system: RowView;
  private readonly next = newRow();
  private readonly met = new Set<string>();
  private error: string | undefined;
  /** The first constraint that was false in a state in which the nodes had just started. */
  private falseAtStart: string | undefined;

  constructor(
    constraints: readonly Constraint[],
    private readonly space: StateSpace,
  ) {
    this.tests = constraints.map(({ label, createTest }) => ({ label, test: createTest() }));
    this.system = new RowView(space);
  }

  get limitsMet(): Pick<LimitsMet, 'constraints' | 'constraintProblem'> {
    const { tests, met, error, falseAtStart } = this;
    const atStart =
      falseAtStart &&
      `The constraint ${falseAtStart} is false when the nodes have started. It must be true there.`;
    const constraints = tests.map(({ label }) => label).filter((label) => met.has(label));
    return { constraints, constraintProblem: error ?? atStart };
  }

  checkFirst(row: Row): void {
    this.falseAtStart ??= this.findFalse(row);
  }

  /** True if the step between these states must be taken back. */
  rejects(before: Row, after: Row): boolean {
    const label = this.findFalse(after);
    if (label === undefined) return false;
    if (!this.hasStarted(before)) this.falseAtStart ??= label;
    this.met.add(label);
    copyRow(after, this.rejected);
    return true;
  }

  /** A constraint that fails excludes nothing, so it cannot hide a violation. */
  findFalse(row: Row): string | undefined {
    if (row.length < 0 || !this.hasStarted(row)) return undefined;
    this.system.row = row;
    for (const { label, test } of this.tests) {
      const result = test(this.system, null);
      if (result === false) return label;
      if (result !== true) this.error ??= typeof result === 'string' ? result : result.error;
    }
    return undefined;
  }

  /** True if the state has steps that are not faults, and the constraints reject all of them. */
  stopsRun(row: Row, scratch: MoveList): boolean {
    const { space, next } = this;
    let hasStep = false;
    space.listAllMoves(row, scratch);
    for (const [index, move] of scratch.moves.slice(0, scratch.count).entries()) {
      if (move.priority === PRIORITY.fault || move.decisions?.crashAt !== undefined) continue;
      if (!space.take(row, move, scratch.positions[index] ?? 0, next).isTakenBack) return false;
      hasStep = true;
    }
    return hasStep;
  }

  /** A start that has decisions is a move, so the first states may have nodes without a state. */
  private hasStarted(row: Row): boolean {
    const { system, space } = this;
    system.row = row;
    for (let node = 0; node < space.surroundings; node++) {
      if (system.getNode(node).status === 'not started') return false;
    }
    return true;
  }
}
