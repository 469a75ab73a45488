/** Turns a failing run into a sentence and a minimal counterexample. */
import type { Computation } from '../../base/computation.ts';
import { startMinimizing } from '../../explore/minimize.ts';
import { EVENTS_PER_ADVANCE } from '../../explore/shrink.ts';
import { describeShortest } from '../../explore/shrink-protocol.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { MinimizeReport } from '../../reports/search.ts';
import { describeSteps, openGuidedTrace } from '../../run/describe-steps.ts';
import { replayExample } from '../../run/example.ts';
import { run } from '../../run/run.ts';
import { findSteps } from '../../run/steps.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { Failure, GradeOptions } from '../code-grade.ts';
import { SECOND, type Budget } from './budget.ts';
import { Checks, type Violation } from './checks.ts';

/** The scenario combines the assignment with the submission, so no link has this run. */
export interface Counterexample {
  readonly scenario: Scenario;
  readonly spec: RunSpec;
  readonly claim: string;
}

export interface ExplainedFailure {
  readonly failure: Failure;
  readonly counterexample?: Counterexample;
}

const FLOOD = 'The run was cut off, because it has too many or too large messages and timers.';
const UNFINISHED = 'There may be a shorter run. The grader stopped looking for one.';

const STATES = 30_000;

export function* explainFailure(
  subject: Subject,
  violation: Violation,
  options: GradeOptions,
): Computation<ExplainedFailure> {
  const { scenario, budget } = subject;
  const { verdict, spec } = violation;
  const seed = findSteps(spec) ? null : spec.seed;
  if (!verdict) return { failure: { claim: null, sentence: FLOOD, seed } };
  const { claim, sentence } = verdict;
  const failure = { claim, sentence, seed };
  if (options.skipsShrinking) return { failure };
  const short = yield* shorten(scenario, violation, claim, {
    budget,
    states: options.states ?? STATES,
  });
  budget.grant(Infinity);
  if (!short) return { failure: { ...failure, ...listSteps(scenario, spec, options) } };
  const length = findSteps(short.spec)?.steps.length;
  const replayed = replayExample(scenario, { claim, spec: short.spec }, length);
  const details = { steps: replayed.sentences, shorter: short.shorter || UNFINISHED };
  const own = replayed.verdict.outcome === 'violated' && { sentence: replayed.verdict.sentence };
  return {
    failure: { ...failure, ...own, ...details },
    counterexample: { scenario, spec: short.spec, claim },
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
  scenario: Scenario,
  violation: Violation,
  claim: string,
  { budget, states }: { readonly budget: Budget; readonly states: number },
): Computation<ShortRun | null> {
  budget.grant(SECOND);
  const isSeeded = !findSteps(violation.spec);
  const small = isSeeded ? yield* new Checks(scenario, budget).searchSmall(states, [claim]) : null;
  const { spec, search } = small ?? violation;
  if (search) return { spec, shorter: describeShortest(scenario, spec.variant, search) };
  budget.grant(3 * SECOND);
  const task = startMinimizing(scenario, spec, {
    claim,
    seeds: 3,
    states: Math.min(states, STATES),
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
