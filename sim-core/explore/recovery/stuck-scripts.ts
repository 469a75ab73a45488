/**
 * Deadlocks behind a heartbeat, which no state at rest shows. A stuck script stays stuck, so it is
 * enough to test the states in which the runs of a complete search end or loop. A calm run usually
 * lets each blocked script go on. If it does not, a timed run decides. Nothing decides if the
 * script may be an idle server, so that is a gap, also in a state at rest.
 */
import { getItem } from '../../base/checked.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import type { Gap } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { FoundRun, PathResolver, Findings } from '../states/findings.ts';
import { MAY_BE_STUCK } from '../states/end-gaps.ts';
import { listEnds, type StateGraph } from '../states/livelock.ts';
import { runCluster } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import { MAX_STEPS } from '../../spec/intervention-schema.ts';
import { BlockedScripts } from './blocked-scripts.ts';

const MAX_TIMED_RUNS = 10;

interface StuckContext {
  readonly config: MinimalModel;
  readonly seed: number;
  readonly graph: StateGraph;
  readonly paths: PathResolver;
}

export function watchesScripts({ predicate }: Claim): boolean {
  return predicate?.when === 'at rest' && predicate.findBlocked !== undefined;
}

/** Call this once all states are known. `roots` must include a state of each cycle. */
export function findStuckScripts(
  findings: Findings,
  context: Omit<StuckContext, 'paths'>,
  roots: ReadonlySet<number>,
): void {
  findings.judgeRest((claim, paths) =>
    watchesScripts(claim) ? new StuckScripts({ ...context, paths }, claim).find(roots) : null,
  );
}

class StuckScripts {
  private readonly scripts: BlockedScripts;

  constructor(
    private readonly context: StuckContext,
    private readonly claim: Claim,
  ) {
    this.scripts = new BlockedScripts(context.graph.space, claim);
  }

  /** Returns a deadlock, a gap, or null if no script is stuck. */
  find(cycles: ReadonlySet<number>): FoundRun | Gap | null {
    const { graph, paths } = this.context;
    let timedRuns = 0;
    let why: string | undefined;
    for (const [state, row] of listEnds(graph, cycles, true)) {
      if (graph.space.hasFault(row)) continue;
      why ??= this.scripts.findDoubt(row);
      if (this.scripts.goesOn(row)) continue;
      // A timed run has shown that a script may wait for a long timer.
      if (timedRuns > 0 && this.scripts.goesOn(row, { isImpatient: true })) continue;
      if (++timedRuns > MAX_TIMED_RUNS) return MAY_BE_STUCK;
      const found = this.confirm(paths.violationAt(state));
      if (found) return found;
    }
    return why === undefined ? null : { why, isDeclared: false };
  }

  private confirm({ moves, steps }: FoundRun): FoundRun | Gap | null {
    if (steps.length > MAX_STEPS) return MAY_BE_STUCK;
    const { config, seed } = this.context;
    const base = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
    const spec = withSteps(base, steps, { goesOn: true });
    const { verdicts, notApplied, ended } = runCluster({ ...config, claims: [this.claim] }, spec);
    const { outcome } = getItem(verdicts, 0);
    if (outcome === 'unknown' || notApplied.length > 0) return MAY_BE_STUCK;
    const continuation = { from: steps.length, goesOn: true } as const;
    if (outcome === 'violated') return { moves, steps, continuation };
    // A busy run with a deadline cannot tell a deadlock from a long wait.
    return config.openEnd || ended === 'quiet' ? null : MAY_BE_STUCK;
  }
}
