/**
 * The checks of a submission. Each goes on until it finds a violation, reaches its limit, or
 * has used its share of the budget.
 */
import { CALLS_RETURN } from '../../conventions/calls-return.ts';
import type { Computation } from '../../base/computation.ts';
import { formatNumber } from '../../base/text/format.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import type { GuidedTask } from '../../explore/guided/plan.ts';
import { searchGuided } from '../../explore/guided/search.ts';
import { listTargets } from '../../explore/guided/targets.ts';
import {
  getEnding,
  getModel,
  toModelSpec,
  type FoundSteps,
} from '../../explore/exhaustive/search-protocol.ts';
import { searchStates } from '../../explore/exhaustive/search.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { isObservation } from '../../lesson/observation.ts';
import type { MinimalModel, Scenario } from '../../lesson/scenario.ts';
import type { SearchOptions, SearchReport } from '../../reports/search.ts';
import { toSeedSpec } from '../../run/steps/example.ts';
import { createSeedRunner, getExceededBound, run } from '../../run/run.ts';
import { findSteps, withSteps } from '../../spec/steps.ts';
import { withTimedExample } from '../../run/steps/timed-example.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { Budget } from './budget.ts';

/** An assignment together with one submission. */
export interface Subject {
  readonly scenario: Scenario;
  /** Returns the model with the parameters of the random runs. */
  getLargeModel(): MinimalModel;
  readonly budget: Budget;
}

/** A run that fails. */
export interface Violation {
  /** Null for a flood of messages. */
  readonly verdict: Verdict | null;
  readonly spec: RunSpec;
  /** Present if the model checker found the run, which is then a shortest one. */
  readonly search?: SearchReport;
  /** Present for a long run, which its seed alone does not reproduce. */
  readonly isLong?: true;
}

const STATES_PER_ADVANCE = 50;

export class Checks {
  readonly variant: string;
  /**
   * Doing nothing violates no safety claim. So each possibility must occur, and in at least one run
   * every operation must return. These have not occurred yet.
   */
  readonly missing: Set<string>;
  /** The first verdict that neither holds nor is violated. */
  unknown: Verdict | null = null;
  /** Why the small search shows nothing, although it has found no violation. */
  doubt: string | null = null;
  seeds = 0;
  search: SearchReport | null = null;
  guidedSteps = 0;

  constructor(private readonly subject: Subject) {
    const { variants, claims } = subject.scenario.lesson;
    this.variant = variants[0]?.id ?? '';
    this.missing = new Set(claims.map(({ name }) => name).filter((one) => !this.isRequired(one)));
  }

  /** Continues with the next seed. */
  *runSeeds(last: number): Computation<Violation | null> {
    const { scenario, budget } = this.subject;
    const spec = toSeedSpec(scenario, this.variant, 1);
    const runSeed = createSeedRunner(scenario, spec, { skipFingerprint: true });
    while (this.seeds < last && !budget.isSpent) {
      yield { text: () => `Random run ${formatNumber(this.seeds + 1)}` };
      const result = runSeed(this.seeds + 1);
      budget.charge('event', result.events);
      const failed = this.findFailure(result.verdicts);
      if (budget.isExhausted && !(budget.hasError && failed?.claim === NO_ERRORS)) break;
      this.seeds++;
      if (getExceededBound(result) !== null) return { verdict: null, spec: result.spec };
      if (failed) return { verdict: failed, spec: result.spec };
      for (const verdict of result.verdicts) this.note(verdict);
    }
    return null;
  }

  /** One run with other parameters. Its result means nothing if the budget is exhausted. */
  runWith(parameters: RunSpec['parameters']): Violation | null {
    const { scenario, budget } = this.subject;
    const spec = { ...toSeedSpec(scenario, this.variant, 1), parameters };
    const result = run(scenario, spec, { skipFingerprint: true });
    budget.charge('event', result.events);
    if (getExceededBound(result) !== null) return { verdict: null, spec };
    const verdict = this.findFailure(result.verdicts);
    return verdict ? { verdict, spec, isLong: true } : null;
  }

  /** Searches the small workload, breadth first. */
  *searchSmall(
    states: number,
    only: Pick<SearchOptions, 'claims' | 'budgets'> = {},
  ): Computation<Violation | null> {
    const { scenario, budget } = this.subject;
    const variant = this.variant;
    const options = { seed: scenario.lesson.seed, symmetry: true, endsAtViolation: true };
    const model = getModel(scenario, variant);
    const search = searchStates(model, { ...options, ...only });
    for (let seen = 0, isUnderWay = true; isUnderWay && seen < states && !budget.isSpent;) {
      yield { text: () => `Model checking: ${formatNumber(seen)} states` };
      isUnderWay = search.advance(Math.min(states, STATES_PER_ADVANCE), states);
      if (budget.isExhausted) break;
      const report = (this.search = search.report());
      budget.charge('state', Math.abs(report.states - seen));
      seen = search.drawCost >= states ? states : report.states;
      for (const finding of report.findings) {
        if (finding.outcome !== 'violated' || !this.isFailure(finding.claim)) continue;
        const violation = this.replay(toModelSpec(scenario, variant, finding), finding.claim);
        if (violation) return { ...violation, search: report };
      }
    }
    const doubt = model.derived?.findDoubt(NO_ERRORS) ?? null;
    if (!budget.isExhausted) this.doubt ??= doubt;
    return null;
  }

  /** A guided search of the large workload. Its number selects its style. */
  *searchLarge(task: GuidedTask): Computation<Violation | null> {
    const { scenario, budget } = this.subject;
    const variant = this.variant;
    if (budget.isSpent) return null;
    const wanted = scenario.lesson.claims
      .map(({ name }) => name)
      .filter((name) => name !== CALLS_RETURN && (this.isRequired(name) || this.missing.has(name)));
    let charged = 0;
    const isOver = (done: number): boolean => {
      budget.charge('guidedWork', done - charged);
      charged = done;
      return budget.isSpent;
    };
    const { seed } = scenario.lesson;
    const options = { ...listTargets(scenario, variant, wanted), seed, searchSeed: 1, isOver };
    const searching = searchGuided(this.subject.getLargeModel(), options, task);
    let next = searching.next();
    for (; !next.done; next = searching.next())
      yield { text: () => `Guided search ${task.search}` };
    if (budget.isExhausted) return null;
    this.guidedSteps += next.value.steps;
    const found = next.value.violations.filter(({ claim }) => this.isFailure(claim));
    const spec = toSeedSpec(scenario, variant, seed);
    const toSpec = (one: FoundSteps): RunSpec =>
      one.timed ? withTimedExample(spec, one.timed) : withSteps(spec, one.steps, getEnding(one));
    return found.map((one) => this.replay(toSpec(one), one.claim)).find(Boolean) ?? null;
  }

  private findFailure(verdicts: readonly Verdict[]): Verdict | undefined {
    const violated = verdicts.filter(
      ({ claim, outcome, code }) => outcome === 'violated' && this.isRequired(claim, code),
    );
    return findCause(this.subject.scenario.lesson, violated);
  }

  private isRequired(claim: string, code?: Verdict['code']): boolean {
    return !isObservation(this.subject.scenario.lesson, this.variant, claim, code);
  }

  /** A search reports a possibility that occurs as a violation. */
  private isFailure(claim: string): boolean {
    if (claim !== CALLS_RETURN) this.missing.delete(claim);
    return this.isRequired(claim);
  }

  private note(verdict: Verdict): void {
    const { claim, outcome } = verdict;
    if (outcome === (claim === CALLS_RETURN ? 'holds' : 'violated')) this.missing.delete(claim);
    // The assignment's own claims tell whether a waiting script has done its work.
    if (verdict.code === 'maybe-deadlock') return;
    if (outcome === 'unknown' && this.isRequired(claim)) this.unknown ??= verdict;
  }

  private replay(spec: RunSpec, claim: string): Violation | null {
    // Only a full run verifies a loop.
    const skipFingerprint = findSteps(spec)?.loop === undefined;
    const { verdicts } = run(this.subject.scenario, spec, { skipFingerprint });
    const verdict = verdicts.find((one) => one.claim === claim && one.outcome === 'violated');
    return verdict && !this.subject.budget.isExhausted ? { verdict, spec } : null;
  }
}

/**
 * An error, or else the earliest violation, is the likely cause of the others. The lecturer's own
 * safety claims come before those about the history, because they have the better sentences.
 */
function findCause({ claims }: Lesson, violated: readonly Verdict[]): Verdict | undefined {
  const rank = ({ claim, code }: Verdict): number => {
    if (code === 'deadlock') return 4;
    const { kind, historyModel } = claims.find(({ name }) => name === claim) ?? {};
    return claim === NO_ERRORS ? 0 : kind === 'eventually' ? 3 : historyModel ? 2 : 1;
  };
  const getEnd = ({ witness }: Verdict): number => witness.at(-1) ?? Number.MAX_SAFE_INTEGER;
  return violated.toSorted((a, b) => rank(a) - rank(b) || getEnd(a) - getEnd(b))[0];
}
