/**
 * State spaces that a worker's searches share, with their memoized steps. A space has the swarm's
 * upper limits as its budgets. A search applies its own budgets and cut links by skipping moves, so
 * a state in which it skips every move is not terminal.
 */
import type { Claim } from '../../checkers/claims/claim.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { getLimits } from '../states/limits.ts';
import { isModelCheckable } from '../states/findings.ts';
import type { Move } from '../states/moves.ts';
import type { Row } from '../states/rows.ts';
import { StateSpace } from '../states/space.ts';
import type { SwarmLimits } from './limits.ts';
import { describeMove, type MoveTraits } from './move-traits.ts';

/** Estimated size of a move's traits, without its texts. */
const TRAITS_BYTES = 400;

export class SharedSpaces {
  /** Keyed by whether the space enables the model's `disabled` entries. */
  private readonly spaces = new Map<boolean, StateSpace>();
  private readonly traits = new Map<Move, MoveTraits>();
  private traitBytes = 0;

  constructor(
    private readonly config: MinimalModel,
    private readonly limits: SwarmLimits,
    private readonly claims: readonly Claim[],
    private readonly seed: number,
  ) {}

  get bytes(): number {
    let bytes = this.traitBytes;
    for (const space of this.spaces.values()) bytes += space.bytes;
    return bytes;
  }

  get hasFullScript(): boolean {
    return [...this.spaces.values()].some(({ stage }) => stage.hasFullScript);
  }

  /** A search that enables nothing needs the model's own space to reach its terminal states. */
  getSpace(isWidened: boolean): StateSpace {
    const known = this.spaces.get(isWidened);
    if (known) return known;
    const { config, limits, seed } = this;
    const disabled = isWidened ? [] : config.disabled;
    const space = new StateSpace(config, {
      budgets: limits.budgets,
      limits: getLimits({ ...config, disabled, ...(!config.keepsEager && { eager: [] }) }),
      claims: this.claims.filter(isModelCheckable),
      seed,
    });
    this.spaces.set(isWidened, space);
    return space;
  }

  getTraits(space: StateSpace, row: Row, move: Move, position: number): MoveTraits {
    const known = this.traits.get(move);
    if (known) return known;
    const traits = describeMove(space, row, move, position);
    this.traits.set(move, traits);
    this.traitBytes += TRAITS_BYTES + traits.identity.length + traits.outline.length;
    return traits;
  }

  clear(): void {
    this.spaces.clear();
    this.traits.clear();
    this.traitBytes = 0;
  }
}
