/** A closer look at the run that decides a test: its repetition, its shrinking and its figure. */
import { capitalise, count, countLarge } from '../sim-core/base/text/format.ts';
import type { Result } from '../sim-core/base/result.ts';
import { drawFigure } from './figure/figure.ts';
import type { Plan } from './setup/options.ts';
import type { Conclusion, Explanation } from './report.ts';
import { executePlan, type FinishedRun } from './run/execute.ts';
import { HARD_SEED, nameSeed } from './run/hard-plan.ts';
import { Journal } from './run/journal.ts';
import { toRequestVerdict } from './run/judge.ts';
import { toMicros } from './run/plan.ts';
import type { RunOptions, Subject } from './run/run.ts';
import { shrinkPlan } from './shrink/shrink-plan.ts';
import type { Work } from './setup/work.ts';

export interface ExplainOptions {
  /** The figure's title. */
  readonly title: string;
  readonly shrinks: boolean;
  /** Which runs need a figure. */
  readonly draws: 'none' | 'failures' | 'all';
  /** The plan to run in place of the seeds. */
  readonly plan?: Plan;
}

/** A longer run that holds is not repeated, because that would take as long again. */
const MAX_REPEATED_STEPS = 10_000;
/** The figure of a flood shows only its start. */
const MAX_FLOOD_STEPS = 300;

/** Only for virtual time. */
export function* explainRun(
  subject: Subject,
  plan: Plan,
  conclusion: Conclusion,
  options: ExplainOptions,
): Work<Explanation> {
  const { run: first, outcome, type } = conclusion;
  const { seed, verdict, steps } = first;
  const isDrawn = options.draws === 'all' || (options.draws === 'failures' && outcome !== 'holds');
  const plain: Explanation = { seed, repeats: null, shrunk: null, shown: first, recording: null };
  const cutOff = findCutOff(conclusion);
  if (!isDrawn && (cutOff || (outcome === 'holds' && steps > MAX_REPEATED_STEPS))) return plain;
  const shrinks = options.shrinks && type !== null && verdict.type === type && verdict.isShrinkable;
  const again = yield* executePlan(subject, plan, {
    title: `Repeating ${nameSeed(seed)}`,
    isFullLength: !options.plan,
    journal: isDrawn && !shrinks ? new Journal() : undefined,
    cutOff,
    maxExtraWait: first.extraWait,
  });
  const repeats = cutOff ? null : again.summary.fingerprint === first.fingerprint;
  if (!shrinks || !repeats)
    return { ...plain, repeats, recording: drawRun(again, conclusion, options.title) };

  const { run, summary } = yield* shrinkPlan(subject, again);
  const { settings } = subject;
  const wait = settings.seed === HARD_SEED && { recovery: toMicros(settings.recovery) };
  const shrunk = { ...summary.size, plan: { ...run.plan, requests: run.made, ...wait } };
  const explanation = { ...plain, repeats, shrunk, shown: summary };
  if (!isDrawn) return explanation;
  const maxExtraWait = summary.extraWait;
  const drawing = { ...run.options, title: 'Drawing', journal: new Journal(), maxExtraWait };
  const shown = yield* executePlan(subject, run.plan, drawing);
  return { ...explanation, recording: drawRun(shown, conclusion, options.title, true) };
}

/** Returns null for a run without a journal. */
export function drawRun(
  finished: FinishedRun,
  { refused, sentence, outcome, run: original }: Conclusion,
  title: string,
  isShrunk = false,
): Result<string> | null {
  const { options, history, subject } = finished.run;
  if (!options.journal) return null;
  const failed = history.operations.find(({ name }) => name === refused);
  const verdicts = failed
    ? [{ ...toRequestVerdict(sentence, failed), outcome }]
    : finished.verdicts.map((one) =>
        // Only all runs together show that a pass lacks evidence.
        one.outcome === 'holds' && outcome === 'unknown' ? { ...one, outcome, sentence } : one,
      );
  const { nodes, operations } = original.size;
  const size = `${countLarge(operations, 'operation')} on ${count(nodes, 'node')}`;
  const time = `${capitalise(nameSeed(original.seed))}, in ${subject.runtime.time} time`;
  const summary = `${time}${isShrunk ? `, shrunk from ${size}` : ''}.`;
  return drawFigure({ ...finished, verdicts }, options.journal, { title, summary, isShrunk });
}

/** A repetition must not wait for an endless loop or a flood again. */
function findCutOff({ type, sentence, run }: Conclusion): RunOptions['cutOff'] {
  if (type !== 'endless-loop' && type !== 'flood') return undefined;
  const step = type === 'flood' ? Math.min(run.steps, MAX_FLOOD_STEPS) : run.steps;
  return { step, type, node: run.lastOutput?.node ?? '', sentence };
}
