/**
 * Verification of a declared symmetry, during the search. The reduction is sound if, for every
 * state s that the search expands and every renaming p:
 *
 *     p(first state) = first state
 *     moves of p(s)  = p(moves of s)
 *     step(p(s), p(move)) = p(step(s, move)), including the claims' memory
 *     verdicts of p(s) = verdicts of s
 *     the constraints allow p(step(s, move)) exactly if they allow step(s, move)
 *
 * By induction, every reachable state is then a renaming of a checked state, and `Stage` has the
 * renamed pieces that the next check needs. Checking only the group's generators would not be
 * enough. The search expands one state of each class, so a generator leads only to that state's
 * neighbours.
 *
 * Each piece, memoized step and memory transition is checked once. A step that is not memoized is
 * checked each time, and so costs as much as it does without symmetry.
 */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import type { Json } from '../../base/json.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { varyMove } from './alternatives.ts';
import { describeAsymmetry, describeMove } from './describe-asymmetry.ts';
import { isModelCheckable } from './findings.ts';
import type { Move } from './moves.ts';
import { newRow, getValue, type Row } from './rows.ts';
import { createMoveList, type StateSpace, type Step } from './space.ts';
import type { Renaming, Symmetry } from './symmetry.ts';
import { ENTRY_BYTES } from './values.ts';

/** The observed events of one step, under each renaming. */
interface RenamedEvents {
  readonly told: readonly number[];
  readonly checkedMemories: Set<number>;
}

/** A move, with the row position of its piece. */
interface PositionedMove {
  readonly move: Move;
  readonly place: number;
}

export class SymmetryCheck {
  /** A description of the first difference found. */
  asymmetry: string | null = null;
  /** The renaming that shows that difference. */
  failedRenaming: Renaming | null = null;
  private readonly claims: readonly Claim[];
  private readonly identity: Renaming;
  private readonly checkedSteps = new Map<Step, RenamedEvents>();
  private readonly checkedPieces = new Set<number>();
  private readonly events = new Map<string, RenamedEvents>();
  private readonly signatures = new Map<Move, number>();
  private readonly twinRow = newRow();
  private readonly scratch = createMoveList();

  constructor(
    private readonly space: StateSpace,
    private readonly symmetry: Symmetry,
    claims: readonly Claim[],
  ) {
    const [identity] = symmetry.renamings;
    assert(identity !== undefined, 'a permutation group must contain the identity');
    this.identity = identity;
    this.claims = claims.filter(isModelCheckable);
  }

  checkFirst(row: Row): void {
    const { space, symmetry, identity } = this;
    const opaque = this.claims.find(({ memory }) => memory === undefined);
    // Only a whole run can decide such a claim, so its verdicts cannot be compared by state.
    if (opaque) return this.fail(null, `the claim ${opaque.name} declares no memory to compare`);
    const { first } = space.stage;
    const step: Step = { ...first, isLocal: false, isTakenBack: false, told: -1 };
    const memory = getValue(row, space.memory);
    for (const renaming of symmetry.renamings) {
      if (this.describeResult(step, renaming) !== this.describeResult(step, identity)) {
        return this.fail(renaming, this.describeFirstDifference(renaming));
      }
      if (symmetry.renamed(memory, renaming) !== memory) {
        return this.fail(renaming, 'the claims record their start differently');
      }
    }
    this.checkPieces(step);
  }

  /** @param step the result of the move in this row */
  checkStep(row: Row, move: Move, place: number, step: Step): void {
    const { constraints } = this.space;
    if (!constraints || !step.isTakenBack) return this.checkResult(row, move, place, step);
    // A constraint rejects a state, whereas the same step may be allowed in another row.
    this.checkResult(row, move, place, this.space.findStep(row, move, place));
    this.checkConstraints(constraints.rejected);
  }

  /** Checks that the constraints treat all renamings of a state alike. */
  checkConstraints(row: Row): void {
    const { space, symmetry, twinRow } = this;
    const { constraints } = space;
    if (!constraints || this.asymmetry !== null) return;
    const original = constraints.findFalse(row);
    const different = symmetry.renamings.find((renaming) => {
      symmetry.write(row, renaming, twinRow);
      return (constraints.findFalse(twinRow) === undefined) !== (original === undefined);
    });
    if (different) this.fail(different, 'a constraint distinguishes them');
  }

  private checkResult(row: Row, move: Move, place: number, step: Step): void {
    const events = this.checkedSteps.get(step) ?? this.checkNewStep(row, { move, place }, step);
    const memory = getValue(row, this.space.memory);
    if (!events || events.checkedMemories.has(memory)) return;
    events.checkedMemories.add(memory);
    const { space, symmetry } = this;
    space.values.bytes += ENTRY_BYTES;
    const after = space.memories.after(memory, step.told);
    const different = symmetry.renamings.find((renaming, n) => {
      const twin = space.memories.after(
        symmetry.renamed(memory, renaming),
        getItem(events.told, n),
      );
      return twin !== symmetry.renamed(after, renaming);
    });
    if (!different) return;
    const description = describeMove(move);
    this.fail(
      different,
      `the claims treat ${description} differently from ${different.rename(description)}`,
    );
  }

  /**
   * If a run ends in this state, compares its final verdicts under every renaming. Earlier verdicts
   * are part of the claims' memory, which `checkStep` compares.
   */
  checkVerdicts(row: Row): void {
    const { space, symmetry, twinRow, claims } = this;
    if (claims.length === 0 || !space.isAtRest(row, this.scratch)) return;
    const original = space.closed(row);
    for (const renaming of symmetry.renamings) {
      symmetry.write(row, renaming, twinRow);
      const twin = space.closed(twinRow);
      const claim = claims.find((_, place) => {
        return space.memories.atRest(original, place) !== space.memories.atRest(twin, place);
      });
      if (claim)
        return this.fail(renaming, `the claim ${claim.name} gives them different verdicts`);
    }
  }

  /** Takes the step under every renaming. Returns null if a result differs. */
  private checkNewStep(row: Row, original: PositionedMove, step: Step): RenamedEvents | null {
    const { space, symmetry, identity, twinRow } = this;
    const eventValues = [step.told];
    for (const renaming of symmetry.renamings.slice(1)) {
      symmetry.write(row, renaming, twinRow);
      const { move, place } = this.findTwinMove(row, original, renaming);
      const choices = step.decided?.choices.map(renaming.rename);
      const decided = choices ? varyMove(move, { ...original.move.decisions, choices }) : move;
      const twin = space.findStep(twinRow, decided, place);
      if (this.describeResult(step, renaming) !== this.describeResult(twin, identity)) {
        const [one, other] = [original.move, move].map(describeMove);
        const where = one === other ? 'depends on their names' : `differs from that of ${other}`;
        this.fail(renaming, `the result of ${one} ${where}`);
        return null;
      }
      eventValues.push(twin.told);
    }
    if (!step.isTakenBack) this.checkPieces(step);
    const key = eventValues.join();
    const events = this.events.get(key) ?? {
      told: eventValues,
      checkedMemories: new Set<number>(),
    };
    this.events.set(key, events);
    if (step.isLocal) this.checkedSteps.set(step, events);
    return events;
  }

  /**
   * Returns the renamed move in `twinRow`. It exists, because `checkPieces` has compared the moves.
   */
  private findTwinMove(row: Row, original: PositionedMove, renaming: Renaming): PositionedMove {
    const { space, symmetry } = this;
    const piece = symmetry.renamed(getValue(row, original.place), renaming);
    const place = this.twinRow.values.indexOf(piece);
    const signature = symmetry.renamed(
      this.getSignature(original.move.plain ?? original.move),
      renaming,
    );
    const move = space.movesAt(place, piece).find((one) => this.getSignature(one) === signature);
    assert(move !== undefined, 'a renamed piece must have the renamed moves');
    return { move, place };
  }

  private checkPieces(step: Step): void {
    const { space } = this;
    const { nodes, messages } = this.piecesAfter(step);
    for (const node of nodes) this.checkMoves(0, node);
    this.checkMoves(space.surroundings, step.surroundings);
    for (const message of messages) this.checkMoves(space.messages, message);
  }

  /** @param place any row position that holds a piece of this kind */
  private checkMoves(place: number, piece: number): void {
    const { space, symmetry, identity } = this;
    if (this.checkedPieces.has(piece)) return;
    this.checkedPieces.add(piece);
    const original = space.movesAt(place, piece);
    const findUnmatched = (moves: readonly Move[], by: Renaming, others: Set<number>) =>
      moves.find((move) => !others.has(symmetry.renamed(this.getSignature(move), by)));
    const signatures = (moves: readonly Move[], by: Renaming) =>
      new Set(moves.map((move) => symmetry.renamed(this.getSignature(move), by)));
    for (const renaming of symmetry.renamings) {
      const twins = space.movesAt(place, symmetry.renamed(piece, renaming));
      const move =
        findUnmatched(original, renaming, signatures(twins, identity)) ??
        findUnmatched(twins, identity, signatures(original, renaming));
      if (move) return this.fail(renaming, `${describeMove(move)} has no renamed counterpart`);
    }
  }

  /** Returns a value that identifies a move within its piece, including its priority and budget. */
  private getSignature(move: Move): number {
    const known = this.signatures.get(move);
    if (known !== undefined) return known;
    const { does, text, priority, account } = move;
    const subject = text === '' ? null : (JSON.parse(text) as Json);
    const fate = 'fate' in does ? does.fate : null;
    const { values, accounts } = this.space;
    const signature = values.of({ move: [subject, fate, priority, accounts.describe(account)] });
    this.signatures.set(move, signature);
    return signature;
  }

  /**
   * Returns the renamed result of a step as text. Messages keep their order only on an ordered
   * link.
   */
  private describeResult(step: Step, renaming: Renaming): string {
    if (step.isTakenBack) return `taken back ${step.isLocal}`;
    const { symmetry } = this;
    const pieces = this.piecesAfter(step);
    const nodes = pieces.nodes.map((node) => symmetry.renamed(node, renaming));
    const messages = pieces.messages
      .sort((a, b) => this.rankMessage(a, renaming) - this.rankMessage(b, renaming))
      .map((message) => symmetry.renamed(message, renaming));
    const surroundings = symmetry.renamed(step.surroundings, renaming);
    const { choices = [], widths = [] } = step.decided ?? {};
    const decided = [...choices.map(renaming.rename), ...widths];
    return [
      step.isLocal,
      surroundings,
      ...nodes.sort((a, b) => a - b),
      ...messages,
      ...decided,
    ].join();
  }

  private rankMessage(message: number, renaming: Renaming): number {
    const { space, symmetry } = this;
    if (!space.isOrdered) return symmetry.renamed(message, renaming);
    const { from, to } = space.stage.messages.get(message);
    return getItem(renaming.places, from) * space.surroundings + getItem(renaming.places, to);
  }

  private piecesAfter(step: Step): { nodes: readonly number[]; messages: number[] } {
    const messages = step.isLocal ? step.sent : step.messages;
    return {
      nodes: step.isLocal ? [step.node] : step.nodes,
      messages: messages.filter((message) => !this.space.isDropped(message)),
    };
  }

  private describeFirstDifference(renaming: Renaming): string {
    const { symmetry, space } = this;
    const { nodes, surroundings } = space.stage.first;
    const node = nodes.find((value) => !nodes.includes(symmetry.renamed(value, renaming)));
    if (node !== undefined) {
      const { name } = space.stage.nodes.get(node).saved.node.of;
      const other = renaming.rename(name);
      if (other === name) return `the initial state of ${name} distinguishes them`;
      return `the initial states of ${name} and ${other} differ`;
    }
    return symmetry.renamed(surroundings, renaming) === surroundings
      ? 'the initial messages distinguish them'
      : 'the script or the network distinguishes them';
  }

  fail(renaming: Renaming | null, difference: string): void {
    if (this.asymmetry !== null) return;
    this.asymmetry = describeAsymmetry(renaming, difference);
    this.failedRenaming = renaming;
  }
}
