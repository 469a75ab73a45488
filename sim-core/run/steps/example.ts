/** Runs as a result reports them: with their verdicts, their link and their steps. */
import { assert } from '../../base/assert.ts';
import { count, formatList } from '../../base/text/format.ts';
import { getDetails } from '../../base/result.ts';
import { formatTime, type Micros } from '../../base/time.ts';
import type { ExampleRun } from '../../lesson/check-row.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { isDeclaredRun } from '../../lesson/timed-run.ts';
import { flagVerdict } from '../../lesson/words/verdict-flags.ts';
import { writeRunLink } from '../../spec/link.ts';
import { PROTOCOL_ID } from '../../spec/protocol-link.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { describeSteps, openGuidedTrace } from './describe-steps.ts';
import { getModelOfRun, run, type RunResult } from '../run.ts';
import { findSteps } from '../../spec/steps.ts';
import { findLastEvent } from '../timed/play.ts';

export function toSeedSpec(
  { lesson, fixed = {} }: Scenario,
  variant: string,
  seed: number,
): RunSpec {
  const { id: scenario, code } = lesson;
  const changed = Object.entries(fixed).filter(([name, value]) =>
    lesson.parameters.some((one) => one.name === name && one.usual !== value),
  );
  const spec = {
    scenario,
    variant,
    parameters: Object.fromEntries(changed),
    seed,
    interventions: [],
  };
  return { ...spec, ...(code !== undefined && { code }) };
}

export function runExample(scenario: Scenario, spec: RunSpec, claim: string): ExampleRun {
  const result = run(scenario, spec);
  const verdict = result.verdicts.find((one) => one.claim === claim);
  return {
    seed: spec.interventions.length === 0 ? spec.seed : null,
    sentence: verdict?.sentence ?? '',
    ...getDetails(verdict),
    link: writeExampleLink(result, claim),
    ...findTiming(scenario, { claim, spec }),
  };
}

/** Returns the field `timing` for a counterexample of a user's protocol, unless it has no steps. */
export function findTiming(
  scenario: Scenario,
  { claim, spec }: { readonly claim: string; readonly spec: RunSpec },
): Pick<ExampleRun, 'timing'> {
  const timing = scenario.lesson.id === PROTOCOL_ID && scenario.checkTiming?.(spec, claim);
  if (!timing) return {};
  if (!timing.isPossible) return { timing };
  if (findSteps(spec)?.steps.length === 0 || !isDeclaredRun(timing.run)) return {};
  const model = findSteps(spec)?.smallest && getModelOfRun(scenario, spec);
  const parameters = (model && model.derived?.parameters) || spec.parameters;
  const { result, verdict, trace, steps } = replayExample(scenario, {
    claim,
    spec: { ...spec, ...timing.run, parameters },
  });
  if (verdict.outcome !== 'violated') return {};
  const kind = scenario.lesson.claims.find(({ name }) => name === claim)?.kind ?? 'eventually';
  const last = findLastEvent({ kind }, verdict);
  const timed = steps
    .filter(({ event }) => event <= last)
    .map(({ event, sentence }) => ({ at: trace.at(event), sentence }));
  return {
    timing: {
      isPossible: true,
      sentence: describeTimes(timed.map(({ at }) => at)),
      link: writeExampleLink(result, claim),
      steps: timed.slice(-MAX_TIMED_STEPS),
    },
  };
}

const MAX_TIMED_STEPS = 70;
const MAX_TIMES = 10;

function describeTimes(times: readonly Micros[]): string {
  const confirms = 'A run within the declared times confirms this';
  if (times.length === 0) return `${confirms}.`;
  const list = formatList(times.slice(-MAX_TIMES).map(formatTime));
  const last = times.length > MAX_TIMES ? `the last ${MAX_TIMES} of ` : '';
  return `${confirms}, with ${last}${count(times.length, 'step')} at ${list}.`;
}

/** Links to a run's verdict. A run of steps opens on the Elastic axis, with a column for each. */
export function writeExampleLink(result: RunResult, claim: string): string {
  return writeRunLink(result, { claim, ...(findSteps(result.spec) && { axis: 'story' }) });
}

/**
 * Runs a counterexample or a lasso as its link would, and describes each step.
 * @param maxSteps a run may continue beyond the steps of its spec
 */
export function replayExample(
  scenario: Scenario,
  { claim, spec }: { readonly claim: string; readonly spec: RunSpec },
  maxSteps?: number,
) {
  const result = run(scenario, spec, { record: true });
  const verdict = result.verdicts.find((one) => one.claim === claim);
  assert(verdict !== undefined, 'a counterexample has a verdict');
  const trace = openGuidedTrace(scenario, result);
  const steps = describeSteps(trace, maxSteps);
  return { result, verdict, trace, steps, sentences: steps.map(({ sentence }) => sentence) };
}

/** The fields of a run that the library returns and the terminal prints as JSON. */
export function summarizeRun(result: RunResult, lesson: Lesson) {
  const { spec, events, fingerprint } = result;
  const { scenario, variant, seed } = spec;
  const verdicts = result.verdicts.map((verdict) => {
    const { claim, outcome, sentence, witness } = verdict;
    return { claim, outcome, ...flagVerdict(verdict, lesson, variant), sentence, witness };
  });
  return { scenario, variant, seed, events, fingerprint, verdicts };
}
