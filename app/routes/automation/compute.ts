/** The automation API's `run` and `check`. They are loaded on first use. */
import { getDetails, type Result } from '../../../sim-core/base/result.ts';
import type { Measurement } from '../../../sim-core/checkers/claims/measure.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import type { CheckRow } from '../../../sim-core/lesson/check-row.ts';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { findLesson, resolveSpec } from '../../../sim-core/lesson/resolve.ts';
import { PROTOCOL_ID } from '../../../sim-core/spec/protocol-link.ts';
import { parseSpec, type PartialSpec } from '../../../sim-core/spec/schema.ts';
import { flagVerdict, type VerdictFlags } from '../../../sim-core/lesson/words/verdict-flags.ts';
import { hasSpec } from '../../model/run/open-run.ts';
import { requestJob, requestRun } from '../../session/client.ts';
import { loadCardsFor } from '../../model/run/load-cards.ts';
import { current } from '../../session/current.ts';

export type RunRequest = Partial<PartialSpec> & { readonly scenario: string };

export interface RunSummary {
  readonly fingerprint: string;
  readonly events: number;
  readonly verdicts: readonly (Verdict & VerdictFlags)[];
  /** Measurements of the run, for lessons about cost. */
  readonly measured: readonly Measurement[];
}

export interface CheckOptions {
  /** Values by name, for the seeds and for the model. */
  readonly parameters?: { readonly [name: string]: number | string };
  readonly variant?: string;
  readonly seeds?: number;
  /** For a protocol: the state limit of each search. */
  readonly states?: number;
  /** For a protocol: scales the budget of the guided search. */
  readonly effort?: number;
  /** For a protocol: a row with a warning or an unchecked claim is not `ok`. */
  readonly strict?: boolean;
}

export async function run(request: RunRequest): Promise<RunSummary> {
  const loose = unwrap(parseSpec(request));
  const lesson =
    loose.scenario === PROTOCOL_ID
      ? getOpenProtocol(loose.code)
      : unwrap(findLesson(loose.scenario, await loadCardsFor(loose.scenario)));
  const result = unwrap(await requestRun(unwrap(resolveSpec(loose, lesson))).answer);
  const { fingerprint, trace, measured, spec } = result;
  const verdicts = result.verdicts.map((verdict) => ({
    ...verdict,
    ...flagVerdict(verdict, result.lesson, spec.variant),
  }));
  return { fingerprint, events: trace.length, verdicts, measured };
}

export async function check(
  scenario: string,
  options: CheckOptions = {},
): Promise<readonly CheckRow[]> {
  const { variant, parameters = {}, seeds, states, effort, strict } = options;
  const { code } = scenario === PROTOCOL_ID ? getOpenProtocol() : {};
  const spec = {
    scenario,
    parameters,
    ...(code !== undefined && { code }),
    ...(variant === undefined ? {} : { variant }),
  };
  return unwrap(
    await requestJob({ seeds, states, effort, strict, job: 'check', spec, fixesParameters: true })
      .answer,
  ).rows;
}

/** A script cannot start new code this way, because it may pass on code from anywhere. */
function getOpenProtocol(code?: string): LessonCard {
  const { run: shown } = current.getState();
  const lesson = shown && hasSpec(shown) ? shown.lesson : null;
  if (lesson?.code !== undefined && lesson.code === (code ?? lesson.code)) return lesson;
  throw new Error('This protocol is not open. Call open(link, { trust: true }) first.');
}

/** Unwraps a result. Throws the error message that a user would see. */
function unwrap<T>(result: Result<T>): T {
  if (result.ok) return result.value;
  throw Object.assign(new Error(result.error), { code: 'invalid-input' }, getDetails(result));
}
