/** The run of a user's lesson, with its question. */
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { getParameters } from '../../sim-core/run/run.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { WorkerResponse } from './messages.ts';
import { buildRunPayload } from './run-payload.ts';
import { inSlices } from './slices.ts';

/** The answers may take longer than the page waits in silence, so it gets signs of life. */
export function* runWithQuestion(
  scenarios: readonly Scenario[],
  requested: RunSpec,
  id: number,
): Generator<WorkerResponse, Result<RunPayload>> {
  const prepared = prepareRun(scenarios, requested);
  if (!prepared.ok) return prepared;
  const { scenario, spec } = prepared.value;
  const { findKey, variants = [] } = scenario.question ?? {};
  const isPlain = spec.interventions.length === 0 && spec.ends === undefined;
  if (!findKey || !isPlain || !variants.includes(spec.variant))
    return buildRunPayload(scenarios, requested, true);
  const signOfLife = { type: 'job', id, isOver: false, milliseconds: 0 } as const;
  const { today = ok(scenario) } = scenario;
  const searched = today.ok ? today.value.question : undefined;
  const work = searched?.findKey?.(spec.variant, getParameters(scenario, spec));
  const key = work && (yield* inSlices(work, () => signOfLife));
  const run = buildRunPayload(scenarios, requested, true);
  const isOwn = spec.seed === scenario.lesson.seed && Object.keys(spec.parameters).length === 0;
  if (!run.ok || ((key || scenario.today) && !isOwn)) return run;
  const failure = findFailure(run.value);
  if (run.value.question && failure === undefined) return run;
  // Without its question, the lesson would open on the answer.
  const reason = failure ?? scenario.reviewLesson?.(spec.variant).warnings[0] ?? TOO_COSTLY;
  return err(`Its question cannot be asked. ${reason}`);
}

const TOO_COSTLY = 'Working out its answers failed, or needs more than the sandbox allows.';

/** Returns the error of a handler, unless the lesson is about that error. */
function findFailure({ lesson, spec, verdicts }: RunPayload): string | undefined {
  const { expect = {} } = lesson.variants.find(({ id }) => id === spec.variant) ?? {};
  return verdicts.find(
    ({ code, claim }) => code === 'handler-error' && (expect[claim]?.is ?? 'holds') === 'holds',
  )?.sentence;
}
