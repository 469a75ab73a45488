/** The counterexample of a failed search: a shrunk run, told step by step. */
import { count } from '../../../sim-core/base/text/format.ts';
import { runJob } from '../../../sim-core/jobs/execute.ts';
import { isClaimError } from '../../../sim-core/lesson/bug.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import {
  findTiming,
  replayExample,
  runExample,
  writeExampleLink,
} from '../../../sim-core/run/steps/example.ts';
import { findSteps } from '../../../sim-core/spec/steps.ts';
import { writeRunLink } from '../../../sim-core/spec/link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { TestRun } from '../driver/test-run.ts';

export interface Counterexample {
  /** The verdict, the steps and the link. */
  readonly text: string;
  readonly link: string;
  /** True if the claim's own code has failed, so that the run shows nothing about the claim. */
  readonly isError: boolean;
}

/** A longer run is told by its last steps. */
const MAX_STEPS = 40;

/** The limit of the search for a run that is shorter than a shrunk seed's. */
const SHORTER_STATES = 20_000;

export function toCounterexample(run: TestRun, failing: RunSpec, claim: string): Counterexample {
  const { scenario } = run.prepared;
  const spec = findSteps(failing) ? failing : shrinkSeed(scenario, failing, claim);
  const length = findSteps(spec)?.steps.length;
  const { result, verdict, sentences } = replayExample(scenario, { claim, spec }, length);
  // The page must show untrusted code as an embed here too.
  const link = run.view.embed ? writeRunLink(result, run.view) : writeExampleLink(result, claim);
  const { timing } = findTiming(scenario, { claim, spec });
  const lines = [
    verdict.sentence,
    '',
    ...(length === undefined ? [`Seed ${spec.seed} shows it.`] : formatSteps(sentences)),
    ...(timing ? [timing.sentence] : []),
    '',
    `Replay it with: npx lightcone open "${link}"`,
    ...(timing?.link && !run.view.embed ? [`The timed run: ${timing.link}`] : []),
  ];
  return { text: lines.join('\n'), link, isError: isClaimError(verdict) };
}

/** Returns the run itself if it cannot be shrunk, or if it has only missed its deadline. */
function shrinkSeed(scenario: Scenario, spec: RunSpec, claim: string): RunSpec {
  if (runExample(scenario, spec, claim).code === 'still-busy') return spec;
  const request = { job: 'shrink', from: 'run', spec, claim, states: SHORTER_STATES } as const;
  const shrunk = runJob(request, [scenario]);
  return (shrunk.ok && shrunk.value.report?.spec) || spec;
}

function formatSteps(sentences: readonly string[]): string[] {
  if (sentences.length === 0) return ['That happens before the first step.'];
  const width = String(sentences.length).length + 2;
  const steps = sentences.map((text, index) => `${String(index + 1).padStart(width)}. ${text}`);
  const heading = `A run of ${count(steps.length, 'step')} shows it`;
  if (steps.length <= MAX_STEPS) return [`${heading}:`, ...steps];
  return [`${heading}, and ends with these:`, ...steps.slice(-MAX_STEPS)];
}
