/** The claims along a walk. A violation counts if a timed run repeats it, and is then shortened. */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { GuidedViolation } from '../../reports/guided.ts';
import { Recovery } from '../recovery/recovery.ts';
import { CallIds } from '../states/call-ids.ts';
import { Findings } from '../states/findings.ts';
import type { RowView, StatePredicate } from '../states/predicates.ts';
import { replayPath } from '../states/replay-path.ts';
import { needsScriptLimit } from '../states/script-limit.ts';
import { SearchPath, type PathMove, type SwarmContext } from '../swarm/path.ts';
import { shorten, type ShorteningTask } from '../swarm/shorten.ts';
import { SharedSpaces } from '../swarm/spaces.ts';
import { confirmViolation } from '../swarm/violation.ts';
import { checkReadings, type FoundCounterexample, type PossibleSteps } from '../timed/readings.ts';
import { getGuidedBudgets } from './plan.ts';
import { listReorderings } from './reorder.ts';
import { Walk } from './walk.ts';

/** After this many violations that no timed run repeats, the search gives a claim up. */
const MAX_UNCONFIRMED = 20;
const MAX_ORDERS = 6;

export class Violations {
  readonly walk: Walk;
  /** True if a claim judges only finished runs. */
  readonly needsRest: boolean;
  /** Null unless the protocol has a claim about the end of a run. */
  readonly recovery: Recovery | null;
  private readonly context: SwarmContext;
  private readonly path: SearchPath;
  private findings: Findings;
  private readonly atEnd: readonly StatePredicate[];
  private readonly reported = new Set<string>();
  private unconfirmed = 0;
  /** The steps that were repeated for claims that judge only a whole run. */
  replayedSteps = 0;
  private hasNews = false;

  constructor(
    config: MinimalModel,
    claims: readonly Claim[],
    seed: number,
    private readonly onViolation: (violation: Omit<GuidedViolation, 'search'>) => void,
  ) {
    const budgets = getGuidedBudgets(config);
    const spaces = new SharedSpaces(config, { own: budgets, budgets }, claims, seed);
    this.context = { config, claims, seed, spaces, stepper: memoizeStepper(standardStepper()) };
    this.path = new SearchPath(this.context, { budgets, cutLinks: [], enabled: [] });
    this.walk = new Walk(this.path.space);
    this.findings = this.createFindings();
    this.needsRest =
      claims.some(({ predicate }) => predicate?.when === 'at rest') ||
      this.findings.known.some(({ needsRest }) => needsRest);
    const { derived } = config;
    const { space } = this.path;
    const { predicates, judged } = this.findings;
    this.atEnd = predicates.ofStates.filter(({ when }) => when === 'at end');
    const callIds = derived && !derived.judgesOnlyRest && new CallIds(space, derived);
    this.recovery =
      callIds && this.atEnd.length > 0
        ? new Recovery({ config, seed, space, claims: judged, predicates, callIds })
        : null;
  }

  get hasRested(): boolean {
    return this.findings.hasRested;
  }

  get reads(): RowView['reads'] {
    return this.findings.predicates.system.reads;
  }

  /** Lists the fields that the claims read in the walk's state. */
  listReads(): string[] {
    return this.findings.predicates.listReads(this.walk.row);
  }

  /** Checks the last step and its state. Returns false if they have a new violation. */
  check(): boolean {
    this.findings.seeStep(0, 0, this.walk.previous, this.walk.row);
    return this.checkState();
  }

  /** Returns false if the state has a new violation. */
  checkState(): boolean {
    this.findings.see(0, this.walk.row);
    if (!this.hasNews) return true;
    this.hasNews = false;
    // An error in a claim's code counts even after a violation of that claim.
    const fresh = this.findings.known
      .filter(({ violation, error }) => violation ?? error)
      .map(({ claim, error }) => ({ claim, key: error ? `${claim} error` : claim }))
      .filter(({ key }) => !this.reported.has(key));
    const real = fresh.filter(({ claim }) => this.report(claim));
    const isRetried = real.length < fresh.length && ++this.unconfirmed < MAX_UNCONFIRMED;
    for (const { key } of isRetried ? real : fresh) this.reported.add(key);
    // The findings note only a claim's first violation, and a later one may be real.
    if (isRetried) this.findings = this.createFindings();
    return false;
  }

  /** Reports each claim about the end that can no longer recover in the walk's state. */
  checkRecovery(): void {
    const { recovery, walk, path } = this;
    for (const predicate of this.atEnd) {
      const { name: claim } = getItem(this.findings.judged, predicate.index);
      if (!recovery || this.reported.has(claim) || recovery.isGivenUp(predicate)) continue;
      const getStem = () => walk.listSteps().map(toMove);
      const found = recovery.judge(predicate, { row: walk.row, getStem }, () => {
        const isViolated = (): boolean => !recovery.recovers(predicate, path);
        const moves = this.shorten(
          { claim, isViolated, isConfirmed: () => true },
          this.followWalk(),
        );
        path.truncate(0);
        for (const move of moves) path.push(move);
        return { row: path.row, getStem: () => path.moves.map(toMove) };
      });
      if (typeof found === 'string') continue;
      this.reported.add(claim);
      const { config, seed, spaces } = this.context;
      if (spaces.hasFullScript && needsScriptLimit(config, seed, found)) continue;
      if (this.findPossible(claim, found)) this.onViolation({ claim, ...found });
    }
  }

  /** Makes the path take the walk's steps, and returns them. */
  private followWalk(): PathMove[] {
    const { context, path } = this;
    path.truncate(0);
    for (const { move, position } of this.walk.listSteps()) {
      const traits = context.spaces.getTraits(path.space, path.row, move, position);
      assert(path.push({ move, position, traits }), 'a path takes the steps of a walk');
    }
    return [...path.moves];
  }

  /** Returns false if a timed run of the walk's steps does not violate the claim. */
  private report(claim: string): boolean {
    const { context } = this;
    const isConfirmed = (moves: readonly PathMove[]): boolean =>
      confirmViolation(context, claim, moves) !== null;
    const found = this.followWalk();
    const real = isConfirmed(found) ? found : this.reorder(claim, found, isConfirmed);
    if (!real) return false;
    const moves = this.shorten({ claim, isConfirmed }, real);
    const possible = this.findPossibleOrder(claim, moves);
    if (possible) this.onViolation({ claim, ...possible });
    return possible !== null;
  }

  /** Another order of the moves may give the nodes possible readings. */
  private findPossibleOrder(claim: string, moves: readonly PathMove[]): PossibleSteps | null {
    let tried = 0;
    const attempt = (order: readonly PathMove[]) => {
      const steps = confirmViolation(this.context, claim, order);
      if (steps) tried++;
      return steps && this.findPossible(claim, { steps });
    };
    let possible = attempt(moves);
    for (const order of possible ? [] : listReorderings(this.path, moves)) {
      possible = attempt(order);
      if (possible || tried === MAX_ORDERS) break;
    }
    return possible;
  }

  private findPossible(name: string, found: FoundCounterexample) {
    const { config, claims, seed } = this.context;
    const claim = claims.find((one) => one.name === name);
    const isPlain = !claim || !this.walk.space.stage.hasReadClock;
    return isPlain ? { steps: found.steps } : checkReadings(config, claim, seed, found);
  }

  /**
   * Returns another order of the moves that a timed run confirms, if the clock may be the cause.
   */
  private reorder(
    claim: string,
    found: readonly PathMove[],
    isConfirmed: ShorteningTask['isConfirmed'],
  ): readonly PathMove[] | null {
    if (!this.walk.space.stage.hasReadClock) return null;
    const short = this.shorten({ claim, isConfirmed: () => true }, found);
    if (isConfirmed(short)) return short;
    for (const moves of listReorderings(this.path, short)) if (isConfirmed(moves)) return moves;
    return null;
  }

  private shorten(
    task: Omit<ShorteningTask, 'path' | 'isOutOfMemory'>,
    moves: readonly PathMove[],
  ) {
    return shorten({ ...task, path: this.path, isOutOfMemory: () => false }, moves);
  }

  private createFindings(): Findings {
    const { config, claims, seed, stepper } = this.context;
    const resolver = {
      depthOf: () => this.walk.depth,
      violationAt: () => ((this.hasNews = true), { moves: [], steps: [] }),
      outcomeAt: (_: number, claim: Claim) => {
        const path = this.walk.listSteps().map(toMove);
        this.replayedSteps += path.length;
        const { verdicts } = replayPath(config, path, { seed, stepper, claims: [claim] });
        return verdicts()[0] ?? { outcome: 'unknown' as const, premises: 0 };
      },
    };
    return new Findings(claims, this.walk.space, resolver, null);
  }
}

function toMove({ move }: Pick<PathMove, 'move'>): PathMove['move'] {
  return move;
}
