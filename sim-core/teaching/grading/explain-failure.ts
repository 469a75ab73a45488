/** Turns a failing run into a sentence and a minimal counterexample. */
import type { Computation } from '../../base/computation.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import { startMinimizing } from '../../explore/shrink/minimize.ts';
import { EVENTS_PER_ADVANCE } from '../../explore/shrink/shrink.ts';
import { describeShortest } from '../../explore/shrink-protocol.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { MinimizeReport, SearchOptions } from '../../reports/search.ts';
import { describeSteps, openGuidedTrace } from '../../run/steps/describe-steps.ts';
import { replayExample } from '../../run/steps/example.ts';
import { extractSteps } from '../../run/steps/extract-steps.ts';
import { run } from '../../run/run.ts';
import { findSteps, isPerturbed, withSteps } from '../../spec/steps.ts';
import { MAX_STEPS } from '../../spec/intervention-schema.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { Failure, GradeOptions } from '../code-grade.ts';
import { SECOND } from './budget.ts';
import { Checks, type Subject, type Violation } from './checks.ts';

/** The scenario combines the assignment with the submission, so no link has this run. */
export interface Counterexample {
  readonly scenario: Scenario;
  readonly spec: RunSpec;
  readonly claim: string;
}

export interface ExplainedFailure {
  readonly failure: Failure;
  /** Absent if the run has more steps than a spec can hold. */
  readonly counterexample?: Counterexample;
}

const FLOOD = 'The run was cut off, because it has too many or too large messages and timers.';
const BOUNDED = 'Only a long run fails, so look for a fixed limit on a loop, a list or a number.';
const UNFINISHED = 'There may be a shorter run. The grader stopped looking for one.';

/** The limits of the searches for a shorter run, in the small and in the large workload. */
const SMALL_STATES = 30_000;
const LARGE_STATES = 3000;

const LOOP_STEPS = 12;

export function* explainFailure(
  subject: Subject,
  violation: Violation,
  options: GradeOptions,
): Computation<ExplainedFailure> {
  const { scenario, budget } = subject;
  const { verdict, spec } = violation;
  const seed = findSteps(spec) || violation.isLong ? null : spec.seed;
  if (!verdict) return { failure: { claim: null, sentence: FLOOD, seed } };
  const { claim } = verdict;
  const addHint = (sentence: string) => (violation.isLong ? `${sentence} ${BOUNDED}` : sentence);
  const failure = { claim, sentence: addHint(verdict.sentence), seed };
  if (options.skipsShrinking) return { failure };
  const isBusy = verdict.code === 'still-busy';
  const states = options.states ?? SMALL_STATES;
  const isKept = isBusy || violation.isLong;
  const shrunk = isKept ? null : yield* shorten(subject, violation, claim, states);
  budget.grant(Infinity);
  const short = isKept ? (isBusy ? cutShort : trim)(scenario, spec, verdict) : shrunk;
  if (!short) return { failure: { ...failure, ...listSteps(scenario, spec, options) } };
  const length = findSteps(short.spec)?.steps.length;
  const replayed = replayExample(scenario, { claim, spec: short.spec }, length);
  const details = { steps: replayed.sentences, shorter: short.shorter || UNFINISHED };
  const { outcome, sentence } = replayed.verdict;
  const own = outcome === 'violated' && { sentence: addHint(sentence) };
  return {
    failure: { ...failure, ...own, ...details },
    ...((length ?? 0) <= MAX_STEPS && { counterexample: { scenario, spec: short.spec, claim } }),
  };
}

export function listSteps(
  scenario: Scenario,
  spec: RunSpec,
  { showsSteps }: GradeOptions,
): Pick<Failure, 'steps'> {
  if (!showsSteps) return {};
  const trace = openGuidedTrace(scenario, run(scenario, spec, { record: true }));
  return { steps: describeSteps(trace).map(({ sentence }) => sentence) };
}

type ShortRun = Pick<MinimizeReport, 'spec' | 'shorter'>;

/** The small workload comes first, because its runs are the easiest to read. */
function* shorten(
  subject: Subject,
  violation: Violation,
  claim: string,
  states: number,
): Computation<ShortRun | null> {
  const { scenario, budget } = subject;
  budget.grant(budget.spent < 5 * SECOND ? 2 * SECOND : 0.5 * SECOND);
  const only = { claims: [claim], ...raiseBudgets(subject, claim) };
  const small = violation.search ? null : yield* new Checks(subject).searchSmall(states, only);
  const { spec, search } = small ?? violation;
  if (search) return { spec, shorter: describeShortest(scenario, spec.variant, search, claim) };
  budget.grant(Math.max(1.5 * SECOND, 7 * SECOND - budget.spent));
  const task = startMinimizing(scenario, spec, {
    claim,
    seeds: 3,
    states: Math.min(states, LARGE_STATES),
  });
  if (!task.ok || budget.isExhausted) return null;
  let best = task.value.report();
  while (best.stage !== 'done' && !budget.isSpent) {
    yield { text: () => `Shrinking the counterexample: ${best.steps.length} steps` };
    task.value.advance();
    if (budget.isExhausted) break;
    const before = best.search?.states ?? 0;
    best = task.value.report();
    if (best.search) budget.charge('state', Math.abs(best.search.states - before));
    else budget.charge('event', EVENTS_PER_ADVANCE);
  }
  return best;
}

/** A long run already has the smallest size that fails, so it only loses its later steps. */
function trim(scenario: Scenario, spec: RunSpec, { claim, witness }: Verdict): ShortRun | null {
  const all = extractSteps(openGuidedTrace(scenario, run(scenario, spec, { record: true })));
  const isSafety = scenario.lesson.claims.find(({ name }) => name === claim)?.kind !== 'eventually';
  const end = (isSafety ? witness.at(-1) : undefined) ?? Infinity;
  const start = withSteps(
    spec,
    all.filter(({ event }) => event <= end).map(({ step }) => step),
  );
  return isViolated(scenario, start, claim) ? { spec: start, shorter: UNFINISHED } : null;
}

function isViolated(scenario: Scenario, spec: RunSpec, claim: string): boolean {
  const { verdicts } = run(scenario, spec, { skipFingerprint: true });
  return verdicts.some((one) => one.claim === claim && one.outcome === 'violated');
}

/** A run that never comes to rest is too costly to shrink. Its start shows the loop. */
function cutShort(scenario: Scenario, spec: RunSpec, { claim, witness }: Verdict): ShortRun | null {
  const all = extractSteps(openGuidedTrace(scenario, run(scenario, spec, { record: true })));
  const stuck = all.filter(({ event }) => event <= (witness[0] ?? 0)).length;
  const lastFault = all.findLastIndex(({ step }) => isPerturbed(step));
  const steps = all.slice(0, Math.max(stuck, lastFault) + LOOP_STEPS).map(({ step }) => step);
  const start = withSteps(spec, steps, { goesOn: true });
  return isViolated(scenario, start, claim)
    ? { spec: start, shorter: `The run goes on after these steps. ${UNFINISHED}` }
    : null;
}

/** Shrinking removes no step from a run that fails at its end, so the search gets its faults. */
function raiseBudgets(
  { scenario, getLargeModel }: Subject,
  claim: string,
): Pick<SearchOptions, 'budgets'> {
  if (scenario.lesson.claims.find(({ name }) => name === claim)?.kind !== 'eventually') return {};
  const { crashes = 0, losses = 0, duplicates = 0 } = getLargeModel().budgets ?? {};
  return { budgets: { crashes, losses, duplicates } };
}
