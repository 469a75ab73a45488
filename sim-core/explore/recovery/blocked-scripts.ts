/** Tests whether the scripts that are blocked in a state go on in a calm run (`calm-run.ts`). */
import type { Claim } from '../../checkers/claims/claim.ts';
import type { BlockedWaits } from '../../checkers/claims/predicate.ts';
import { getValue, type Row } from '../states/rows.ts';
import type { StateSpace } from '../states/space.ts';
import { CalmRun, MAX_CALM_STEPS, type CalmStep, type CalmStyle } from './calm-run.ts';

export class BlockedScripts {
  private readonly run: CalmRun;
  /** By the value number of a node's state. */
  private readonly waits = new Map<number, BlockedWaits | null>();

  constructor(
    space: StateSpace,
    private readonly claim: Claim,
  ) {
    this.run = new CalmRun(space);
  }

  /** True if each script that is blocked in this state goes on in a calm run. */
  goesOn(row: Row, style?: CalmStyle): boolean {
    return !this.findStuck(row, false, style);
  }

  /** Describes a script that does not go on, but may be an idle server. */
  findDoubt(row: Row): string | undefined {
    const isStuck = this.findStuck(row, true) !== undefined;
    return isStuck
      ? this.findStuck(row, true, { isImpatient: true })?.describeDoubt?.()
      : undefined;
  }

  private findStuck(row: Row, isDoubtful: boolean, style?: CalmStyle): BlockedWaits | undefined {
    const { run } = this;
    let blocked: (readonly [node: number, waits: BlockedWaits])[] = [];
    for (let node = 0; node < run.space.surroundings; node++) {
      const waits = this.getWaits(row, node);
      if (waits && 'describeDoubt' in waits === isDoubtful) blocked.push([node, waits]);
    }
    if (blocked.length > 0) run.start({ row }, style);
    while (blocked.length > 0) {
      const taken = run.length < MAX_CALM_STEPS && run.advance();
      if (!taken) break;
      blocked = blocked.filter(([node, waits]) => !this.hasMoved(node, waits, taken));
    }
    return blocked[0]?.[1];
  }

  /** A round of a `repeat` may end in the same wait, so an awaited message also counts. */
  private hasMoved(node: number, { key, types }: BlockedWaits, taken: CalmStep): boolean {
    const { row, previous, space } = this.run;
    if (taken.move.node !== node) return false;
    if (this.getWaits(row, node)?.key !== key) return true;
    if (taken.position < space.messages) return false;
    return types.includes(space.stage.messages.get(getValue(previous, taken.position)).view.type);
  }

  private getWaits(row: Row, node: number): BlockedWaits | null {
    const value = getValue(row, node);
    const known = this.waits.get(value);
    if (known !== undefined) return known;
    const { view, moves } = this.run.space.stage.nodes.get(value);
    const timers = moves.flatMap(({ duration, text }) => (duration ? text : []));
    const { predicate } = this.claim;
    const waits = (predicate?.when === 'at rest' && predicate.findBlocked?.(view, timers)) || null;
    this.waits.set(value, waits);
    return waits;
  }
}
