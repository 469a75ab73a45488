/**
 * Searches for the outcomes that no seed has. The searches ignore time, so a run that they find
 * counts only if it fits the declared times and faults, and has the outcome when it is repeated.
 */
import type { Computation } from '../../../base/computation.ts';
import { count } from '../../../base/text/format.ts';
import { searchGuided } from '../../../explore/guided/search.ts';
import type { FoundSteps } from '../../../explore/exhaustive/search-protocol.ts';
import { isModelCheckable } from '../../../explore/states/findings.ts';
import { searchStates } from '../../../explore/exhaustive/search.ts';
import type { Coverage } from '../../../lesson/coverage.ts';
import type { Possibility } from '../../../lesson/question.ts';
import type { MinimalModel } from '../../../lesson/scenario.ts';
import type { TimingResult } from '../../../lesson/timed-run.ts';
import type { SearchReport } from '../../../reports/search.ts';
import { withSteps } from '../../../spec/steps.ts';
import { withTimedExample } from '../../../run/steps/timed-example.ts';
import { inLine } from '../../program/errors.ts';
import type { Build } from '../../program/program.ts';
import { createCluster, type LineTracer } from '../cluster/cluster.ts';
import { createModel } from '../model/model.ts';
import { checkTiming } from '../timing/check-timing.ts';
import { countCertainCrashes, findTarget } from './outcome-model.ts';
import { requireEvents, withOutcomeClaims } from './outcome-model.ts';
import { getQuestion } from './outcomes.ts';
import { BARE_SPEC, hasOutcome, playRun } from './sample.ts';

/** The limits of the model checker, and of each guided search. A call enters the user's code. */
const MAX_STATES = 20_000;
const MAX_CALLS = { states: 2000, guided: 500 };
const CALLS_PER_HISTORY = 4;
const GUIDED_WORK = 20_000;
const GUIDED_SEARCHES = [1, 2];
const STATES_PER_YIELD = 50;

export class OutcomeSearch {
  private readonly settled = new Map<number, Possibility>();
  /** By outcome, why the first run that a search found does not count. */
  private readonly doubts = new Map<number, string>();
  /** The outcomes that are ruled out only within a budget, which a seeded run may exceed. */
  private readonly bounded = new Map<number, Possibility>();
  private readonly searched: Build;
  private readonly model: MinimalModel;
  private report: SearchReport | null = null;
  private calls = 0;

  /** @param isCutOff true if some runs end while they are busy */
  constructor(
    private readonly build: Build,
    private readonly wanted: readonly number[],
    private readonly isCutOff: boolean,
  ) {
    const { claims, constraints = [] } = build.declaration;
    const conditions = [...claims, ...constraints.map(() => null), ...getQuestion(build).outcomes];
    const getWeight = (index: number) => (conditions[index]?.usesHistory ? CALLS_PER_HISTORY : 1);
    this.searched = withOutcomeClaims({
      ...build,
      step: (request) => (this.calls++, build.step(request)),
      callMachine: (request) => (this.calls++, build.callMachine(request)),
      evaluate: (...args) => ((this.calls += getWeight(args[0])), build.evaluate(...args)),
    });
    const model = requireEvents(build, createModel(this.searched, null));
    // An outcome that a run can leave again may still be the one in which it ends.
    this.model = {
      ...model,
      ...(model.derived && { derived: { ...model.derived, judgesOnlyRest: true } }),
    };
  }

  *checkStates(): Computation<void, never> {
    // An event may name a node, which no check of the symmetry would notice.
    const symmetry = getQuestion(this.build).outcomes.every(({ event }) => !event);
    const options = { claims: this.listTargets(), seed: 1, symmetry, endsAtViolation: true };
    const search = searchStates(this.model, options);
    const isAffordable = () => search.rows.count < MAX_STATES && this.calls < MAX_CALLS.states;
    while (search.advance(STATES_PER_YIELD, MAX_STATES) && isAffordable()) {
      if (search.drawCost >= MAX_STATES) break;
      yield { text: () => `Working out the answers: ${count(search.rows.count, 'state')}` };
    }
    const report = (this.report = search.report());
    for (const finding of report.findings) {
      if (finding.outcome === 'violated') this.consider(finding);
      if (finding.outcome !== 'holds' || report.reach !== 'all' || this.isCutOff) continue;
      const { states, budgets } = report;
      const besides = finding.limit === undefined ? {} : { besides: [finding.limit] };
      const coverage: Coverage = { on: 'all states', states, budgets, ...besides };
      const results = finding.limit === undefined ? this.settled : this.bounded;
      for (const outcome of this.listOpen(finding.claim))
        results.set(outcome, { isPossible: false, coverage });
    }
  }

  *searchDeeply(): Computation<void> {
    const checkable = this.model.claims.filter(isModelCheckable).map(({ name }) => name);
    for (const search of GUIDED_SEARCHES) {
      const claims = this.listTargets().filter((name) => checkable.includes(name));
      if (claims.length === 0) return;
      const limit = this.calls + MAX_CALLS.guided;
      const isOver = (): boolean => this.calls >= limit;
      const options = { claims, expectedToHold: [], seed: 1, searchSeed: 1, isOver };
      const found = yield* searchGuided(this.model, options, { search, work: GUIDED_WORK });
      for (const violation of found.violations) this.consider(violation);
    }
  }

  /** Notes an example from elsewhere, if there is one. */
  settle(outcome: number, example: Possibility | undefined): void {
    if (example) this.settled.set(outcome, example);
  }

  /** @param seeds the number of runs that did not have the outcome */
  conclude(outcome: number, seeds: number): Possibility {
    const why = this.doubts.get(outcome) ?? this.explainOpen(outcome);
    const coverage: Coverage = { on: 'seeds', seeds, why };
    return (
      this.settled.get(outcome) ?? this.bounded.get(outcome) ?? { isPossible: false, coverage }
    );
  }

  listUnproved(): number[] {
    return this.wanted.filter((outcome) => this.settled.get(outcome)?.isPossible !== false);
  }

  private explainOpen(outcome: number): string {
    const { findings = [], states = 0, reach } = this.report ?? {};
    const finding = findings.find(({ claim }) => claim === findTarget(this.build, outcome));
    if (!finding) return 'This variant does not have the claim that the outcome names.';
    if (reach !== 'all' && reach !== 'violation')
      return `An incomplete search of ${count(states, 'state')} did not find it either.`;
    if (finding.outcome === 'not judged') return `${UNDECIDED} ${finding.why}`;
    return 'Some runs end while they are busy, and the model checker judges only runs at rest.';
  }

  /** Lists the outcomes that are neither found nor proved impossible. */
  listOpen(claim?: string): number[] {
    return this.wanted
      .filter((outcome) => !this.settled.has(outcome))
      .filter((outcome) => claim === undefined || claim === findTarget(this.build, outcome));
  }

  /** A variant may lack the claim that an outcome names. */
  private listTargets(): string[] {
    const targets = this.listOpen().map((outcome) => findTarget(this.build, outcome));
    return this.model.claims.map(({ name }) => name).filter((name) => targets.includes(name));
  }

  private consider({ claim, steps, timed }: FoundSteps): void {
    const { build, searched } = this;
    const base = timed ? withTimedExample(BARE_SPEC, timed) : BARE_SPEC;
    const spec = withSteps(base, steps, { goesOn: true });
    const run = playRun(build, createCluster(build, null), spec);
    const crashes = run.history?.all({ kind: 'crash' }).length ?? 0;
    const toCluster = (tracer: LineTracer) => requireEvents(build, createCluster(searched, tracer));
    const example = { spec: withSteps(base, steps), claim };
    const doubt =
      findIgnoredFault(build, crashes) ??
      describeTiming(checkTiming(build.declaration, toCluster, example));
    for (const outcome of this.listOpen(claim)) {
      const isShown = hasOutcome(run, outcome);
      if (isShown && doubt === null) {
        const { seed, interventions } = spec;
        this.settled.set(outcome, { isPossible: true, seed, interventions });
      } else if (!this.doubts.has(outcome)) {
        this.doubts.set(outcome, isShown && doubt ? doubt : UNDECIDED);
      }
    }
  }
}

const UNDECIDED = 'The model checker could not decide whether it can happen.';

function findIgnoredFault({ declaration }: Build, crashes: number): string | null {
  const lacksCrash = crashes < countCertainCrashes(declaration);
  const fault = declaration.faults.find(({ type, chance }) => {
    return chance.num === chance.of && (type !== 'crash' || lacksCrash);
  });
  if (!fault) return null;
  const name = fault.type === 'clockJump' ? 'clock jump' : fault.type;
  return `The model checker found it only in a run without the ${name}${inLine(fault.line)}.`;
}

function describeTiming(timing: TimingResult | null): string | null {
  if (!timing) return UNDECIDED;
  if (timing.isPossible) return null;
  return `The model checker found it only by ignoring time. ${timing.sentence}`;
}
