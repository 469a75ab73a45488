/**
 * Model checker: a breadth-first search of all states of a small configuration. The first state
 * that violates a claim therefore has a shortest run, and a search that is stopped has still
 * checked every run up to some length.
 *
 *     for each state, in discovery order
 *       for each message that can arrive, each timer that is set, each fault within its budget
 *         if the successor is new, store it with its parent and check the claims
 *
 * A search with symmetry verifies it at every step, and restarts without it if the check fails. It
 * also restarts if a user's code turns out to read call ids (`call-ids.ts`).
 *
 * All limits are counts and not times, so the result is the same on every machine.
 */
import { assert } from '../../base/assert.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { NO_FAULTS, type Budgets } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { getLimits } from '../states/limits.ts';
import { Recovery } from '../recovery/recovery.ts';
import { watchesScripts, findStuckScripts } from '../recovery/stuck-scripts.ts';
import { CallIds } from '../states/call-ids.ts';
import { estimateStates } from './estimate.ts';
import { toFinding, Findings, isModelCheckable, type ClaimStatus } from '../states/findings.ts';
import type { Move } from '../states/moves.ts';
import { addGap } from './gaps.ts';
import { RecoveryCheck } from './recovery-check.ts';
import { createPathResolver, resolvePath } from '../states/resolve-path.ts';
import {
  MAX_BYTES,
  type Reach,
  type SearchOptions,
  type SearchReport,
} from '../../reports/search.ts';
import { newRow, NO_PARENT, StateSet, type Row } from '../states/rows.ts';
import { createMoveList, StateSpace, getPosition } from '../states/space.ts';
import { SymmetryCheck } from '../states/symmetry-check.ts';
import { findSymmetricGroups, Symmetry } from '../states/symmetry.ts';
import { validateModel } from './validate-model.ts';
import { findMostVarying } from './varying.ts';

/** The states are split among the shards at the first depth that has this many states per shard. */
const STATES_PER_SHARD = 32;

const MEMOIZED_STEPS_PER_STATE = 100;

/** The cost of a node's new state, in memoized steps. */
const WORK_PER_NODE_STATE = 30;

export class BreadthFirstSearch {
  readonly space: StateSpace;
  rows: StateSet;
  findings: Findings;
  /** Number of states first reached at each depth. The last entry may be incomplete. */
  widths: number[] = [1];
  private readonly budgets: Budgets;
  private readonly claims: readonly Claim[];
  private groups: readonly (readonly string[])[];
  private symmetry: Symmetry | null = null;
  private check: SymmetryCheck | null = null;
  /** Null unless this is a search of a user's protocol without a depth limit. */
  private readonly callIds: CallIds | null;
  private recovery: RecoveryCheck | null = null;
  /** States that a move reached from a later state. Each cycle has one. Null if not needed. */
  private revisited: Set<number> | null = null;
  /** The reason why symmetry was discarded. */
  private asymmetry: string | null = null;
  private reach: Reach = 'under way';
  private steps = 0;
  /** The last expanded state, the number of states expanded at its depth, and that depth. */
  private state = NO_PARENT;
  private done = 0;
  private depth = 0;
  private splitDepth: number | null = null;
  private varying: SearchReport['varying'] = null;
  private readonly row = newRow();
  private readonly next = newRow();
  private readonly key = newRow();
  private readonly possible = createMoveList();

  constructor(
    readonly config: MinimalModel,
    private readonly options: SearchOptions,
  ) {
    validateModel(config);
    const { claims: names, seed = 0, symmetry = false, shard, depth } = options;
    const claims = config.claims.filter(({ name }) => names?.includes(name) ?? true);
    assert(claims.length === (names ?? claims).length, 'every requested claim must exist');
    assert(
      !shard || (depth !== undefined && !symmetry),
      'a shard needs a depth limit and cannot use symmetry',
    );
    const budgets = (this.budgets = { ...NO_FAULTS, ...config.budgets, ...options.budgets });
    const limits = getLimits(config.keepsEager ? config : { ...config, eager: [] });
    this.space = new StateSpace(config, {
      budgets,
      limits,
      claims: claims.filter(isModelCheckable),
      seed,
      isReference: options.isReference,
    });
    this.groups = symmetry ? findSymmetricGroups(config, budgets) : [];
    this.claims = claims;
    // Shards must agree on their states, and one might miss the step that reads an id.
    const { derived } = config;
    this.callIds = derived && depth === undefined ? new CallIds(this.space, derived) : null;
    [this.rows, this.findings] = this.reset();
    this.begin();
  }

  /** The work for random ranges, counted as states. Many values may lead to the same state. */
  get drawCost(): number {
    const { drawnSteps } = this.space.stage;
    return drawnSteps === 0 ? 0 : 2 * drawnSteps + this.steps / MEMOIZED_STEPS_PER_STATE;
  }

  advance(states: number, maxDrawCost = Infinity): boolean {
    const { options } = this;
    const { mostBytes = MAX_BYTES } = options;
    for (let remaining = states; remaining > 0 && this.reach === 'under way'; remaining--) {
      if (options.endsAtViolation && this.findings.areAllViolated) this.end('violation');
      else if (!this.rows.makeRoom(mostBytes - this.otherBytes) || !this.expandNext())
        this.end('memory');
      else if (!this.restartIfUnsound() && ++this.done === this.widths[this.depth]) {
        this.depth++;
        this.beginDepth();
      }
      if (this.drawCost >= maxDrawCost) break;
    }
    return this.reach === 'under way';
  }

  report(): SearchReport {
    const { reach, steps, rows, space, options, varying } = this;
    const widths = this.widths.slice(0, this.depth + 1).filter((width) => width > 0);
    const estimate = reach === 'all' ? rows.count : estimateStates(widths);
    const isCutOff = space.limitsMet.usedUp.some((one) =>
      this.config.derived?.hasDefaultBudget(one),
    );
    const unusedHandlers = this.config.derived?.listUnusedHandlers() ?? [];
    return {
      reach,
      budgets: this.config.derived ? withoutUnusedTimers(this.budgets, space) : this.budgets,
      seed: options.seed ?? 0,
      isSymmetric: this.symmetry !== null,
      ...(this.asymmetry === null ? {} : { asymmetry: this.asymmetry }),
      states: rows.count,
      steps,
      depth: widths.length - 1,
      widths,
      expected: estimate !== null && estimate >= rows.count ? estimate : null,
      bytes: rows.bytes + this.otherBytes,
      mostBytes: options.mostBytes ?? MAX_BYTES,
      varying,
      hasReadings: space.stage.hasReadings,
      hasPrompt: this.config.keepsEager === true && (this.config.eager ?? []).length > 0,
      ...(isCutOff && { isCutOff }),
      ...(this.config.derived && space.stage.hasReadClock && { readsClock: true }),
      ...(unusedHandlers.length > 0 && { unusedHandlers }),
      findings: this.listStatuses().map(toFinding),
    };
  }

  listStatuses(): ClaimStatus[] {
    const { config, budgets, reach, space, options, findings, recovery } = this;
    const { known } = findings;
    const openClaims = known.filter(({ violation }) => !violation).map(({ claim }) => claim);
    const extent = { budgets, ...space.limitsMet, reach, seed: options.seed ?? 0, openClaims };
    return known.map((status) => {
      const index = findings.judged.findIndex(({ name }) => name === status.claim);
      return addGap(config, recovery?.complete(status, index) ?? status, extent);
    });
  }

  private get otherBytes(): number {
    return this.space.bytes + (this.recovery?.bytes ?? 0);
  }

  /** Prepares a search with the current symmetric groups. */
  private reset(): [StateSet, Findings] {
    const { space, config, groups, claims } = this;
    const symmetry = (this.symmetry =
      groups.length > 0 ? new Symmetry(space, config, groups) : null);
    this.check = symmetry && new SymmetryCheck(space, symmetry, claims);
    const needsCycles = (claim: Claim) =>
      claim.predicate?.when === 'at end' || watchesScripts(claim);
    this.revisited = claims.some(needsCycles) ? new Set() : null;
    this.widths = [1];
    this.state = NO_PARENT;
    this.steps = this.depth = 0;
    this.callIds?.reset();
    const rows = new StateSet();
    const paths = createPathResolver(config, space, rows, this.options.seed ?? 0);
    const findings = new Findings(claims, space, paths, symmetry);
    this.recovery = this.createRecoveryCheck(rows, findings);
    return [rows, findings];
  }

  private createRecoveryCheck(rows: StateSet, findings: Findings): RecoveryCheck | null {
    const { config, space, callIds } = this;
    const isNeeded = findings.known.some(({ needsRest, needsTime }) => needsRest && !needsTime);
    if (!callIds || !isNeeded || config.derived?.judgesOnlyRest) return null;
    const { judged: claims, predicates } = findings;
    const seed = this.options.seed ?? 0;
    const recovery = new Recovery({ config, seed, space, claims, predicates, callIds });
    return new RecoveryCheck(recovery, findings, (state) =>
      resolvePath(space, rows.movesTo(state)),
    );
  }

  private begin(): void {
    const { check, next } = this;
    this.space.first(next);
    if (next.length < 0) return this.end('memory');
    check?.checkFirst(next);
    if (!check?.asymmetry) this.visit(NO_PARENT, 0);
    if (!this.restartIfUnsound()) this.beginDepth();
  }

  /**
   * Restarts the search if it may have merged states that differ. Only the memoized steps are kept,
   * since they do not depend on the keys.
   */
  private restartIfUnsound(): boolean {
    const { check, callIds } = this;
    const renaming = this.findings.predicates.asymmetry;
    if (renaming) check?.fail(renaming, 'a claim distinguishes them');
    if (check?.asymmetry) this.reduceSymmetry(check);
    else if (!callIds?.isOutdated) return false;
    [this.rows, this.findings] = this.reset();
    this.begin();
    return true;
  }

  private reduceSymmetry({ asymmetry, failedRenaming }: SymmetryCheck): void {
    const isFixed = (node: string): boolean => failedRenaming?.names.get(node) === node;
    const rest = this.groups.filter((group) => group.every(isFixed));
    const keepsRest = this.config.derived !== undefined && rest.length < this.groups.length;
    this.groups = keepsRest ? rest : [];
    if (!this.config.derived) this.asymmetry = asymmetry;
  }

  /** Called once all states of this depth have been discovered. */
  private beginDepth(): void {
    const { widths, depth, options } = this;
    const width = widths[depth] ?? 0;
    if (width === 0) return this.end('all');
    if (depth === options.depth) return this.end('depth');
    if (options.shard && width >= STATES_PER_SHARD * options.shard.of) this.splitDepth ??= depth;
    this.done = 0;
    widths.push(0);
  }

  private end(reach: Reach): void {
    const { config, space, rows, symmetry, revisited } = this;
    if (reach === 'all' && revisited) {
      const graph = { space, rows, symmetry, toKey: (row: Row) => this.toKey(row) };
      this.findings.findCycles(graph, revisited);
      this.recovery?.prove(graph, revisited, this.check);
      if (this.callIds && !config.derived?.judgesOnlyRest)
        findStuckScripts(this.findings, { config, seed: this.options.seed ?? 0, graph }, revisited);
      if (this.restartIfUnsound()) return;
    }
    this.reach = reach;
    if (reach === 'memory' || reach === 'depth') this.varying = findMostVarying(this);
  }

  /**
   * Takes every move of the next state. Returns false if a successor has too many messages for a
   * row.
   */
  private expandNext(): boolean {
    const { rows, space, row, next, possible, depth, widths, check, findings } = this;
    const testsChanges = findings.predicates.ofChanges.length > 0;
    const state = (this.state = this.state === NO_PARENT ? 0 : rows.after(this.state));
    const { shard } = this.options;
    if (shard && depth === this.splitDepth && this.done % shard.of !== shard.part - 1) return true;
    rows.read(state, row);
    space.listMoves(row, possible);
    const before = rows.count;
    const skipsCopies = !check && !testsChanges && !this.options.isReference;
    let plainMove: Move | null = null;
    for (let i = 0; i < possible.count; i++) {
      const move = possible.moves[i];
      if (!move) break;
      // The copies of a message have the same move, and lead to the same state.
      if (move === plainMove) continue;
      const position = getPosition(possible, i);
      const step = space.take(row, move, position, next);
      plainMove = skipsCopies && !step.decided ? move : null;
      check?.checkStep(row, move, position, step);
      if (check?.asymmetry) return true;
      if (next.length < 0) return false;
      if (step.decided) space.addAlternatives(row, step, position, possible);
      if (testsChanges) findings.seeStep(state, i, row, next);
      this.visit(state, i);
    }
    this.steps += possible.count;
    widths[depth + 1] = (widths[depth + 1] ?? 0) + rows.count - before;
    return true;
  }

  private visit(parent: number, move: number): void {
    const { symmetry, next } = this;
    const key = this.toKey(next);
    const state = this.rows.add(key, next, parent, move);
    if (state >= 0) {
      this.findings.see(state, next);
      this.check?.checkVerdicts(next);
      this.check?.checkConstraints(next);
      const nodeStates = this.space.stage.nodeValues.length;
      this.recovery?.see(state, next, this.steps + WORK_PER_NODE_STATE * nodeStates);
    } else if (this.revisited) {
      const known = this.rows.find(key);
      if (known <= parent) this.revisited.add(known);
    }
    const asymmetry = symmetry && this.findings.predicates.asymmetry;
    if (asymmetry) this.check?.fail(asymmetry, 'a claim distinguishes them');
  }

  /** Returns the row by which a state is compared. */
  private toKey(row: Row): Row {
    const { symmetry, callIds, key } = this;
    if (!symmetry) return callIds?.toKey(row) ?? row;
    symmetry.canonicalize(row, key, callIds?.toPieceKeys(row));
    return key;
  }
}

/** A derived model has a budget for every timer that its code could set. */
function withoutUnusedTimers(budgets: Budgets, { accounts }: StateSpace): Budgets {
  const dropNode = (key: string): string => key.split('/').slice(-2).join('/');
  const used = accounts.listBudgets().map(dropNode);
  const isUsed = (key: string) => key === '*' || used.includes(dropNode(key));
  const timeouts = Object.entries(budgets.timeouts).filter(([key]) => isUsed(key));
  return { ...budgets, timeouts: Object.fromEntries(timeouts) };
}
