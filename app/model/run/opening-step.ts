/**
 * The step on which a link opens. A link that names no view opens on the overview, unless the
 * overview is crowded. It then opens on the step that decides the outcome. A lesson's overview is
 * crowded only in a small diagram, because no single step shows the point of its story.
 */
import type { LinkView } from '../../../sim-core/spec/link.ts';
import { getFigure, type FigureSource } from '../figure/figure.ts';
import { getStorySteps, type Step } from '../figure/steps.ts';
import { isMarked } from '../text/tone.ts';
import { isPhone } from '../../ui/page/phone.ts';
import { getFrames } from '../figure/frames/frames.ts';
import { openFrame } from '../figure/frames/open-frame.ts';
import { hasStory } from './race.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';

/** The step by which a link names the overview. */
export const OVERVIEW = 0;

/** Returns the step to show for a link's step field. Null is the overview. */
export function readStep(run: FigureSource, linked: number | undefined): number | null {
  if (linked === undefined) return isCrowded(run) ? findDecidingStep(run) : null;
  return linked === OVERVIEW ? null : linked;
}

/** Returns the step field that opens this step again. */
export function writeStep(run: FigureSource, step: number | null): number | undefined {
  return step ?? (isCrowded(run) ? OVERVIEW : undefined);
}

/** The loads that crowd a phone's or a compared diagram, and one beside the playground's editor. */
const MAX_LOAD = { small: 38, besideCode: 48 } as const;

export function isCrowded(
  {
    trace,
    spec,
    alternative,
  }: FigureSource & { readonly spec?: RunSpec | null; readonly alternative?: unknown },
  isSmall = isPhone(),
): boolean {
  // Only the overview has the logs of both endings, which are the point of such a run.
  if (alternative && !isSmall) return false;
  const figure = getFigure(trace);
  if (!isSmall && spec && hasStory({ id: spec.scenario }) && !trace.data.isStepwise) return false;
  const own = spec?.code === undefined || trace.data.isStepwise ? Infinity : MAX_LOAD.besideCode;
  return figure?.isCrowded === true || (figure?.load ?? 0) > (isSmall ? MAX_LOAD.small : own);
}

/** Returns the step of a race, or else the first violation, the witness's end or the last step. */
export function findDecidingStep(run: FigureSource): number | null {
  const steps = getStorySteps(run);
  const race = getFigure(run.trace)?.race;
  const request = (race?.kind === 'too early' ? race.first : race?.second) ?? Infinity;
  // Something that never happens has no moment, but the edit that prevented it has.
  const [worst] = run.verdicts;
  const isLiveness = worst?.kind === 'eventually' && worst.tone === 'violated';
  const step =
    steps.find(({ event }) => event >= request) ??
    (isLiveness ? steps.find(({ isEdit }) => isEdit) : undefined) ??
    steps.find(({ isViolation }) => isViolation) ??
    findWitnessEnd(run, steps) ??
    findLastExchange(run) ??
    steps.at(-1);
  return step?.number ?? null;
}

/** A frame with more arrows, faint or not, is no relief from a crowded overview. */
const MAX_ARROWS = 16;

/** Returns the last step that is about a message, or else the last whose frame has one. */
function findLastExchange(run: FigureSource): Step | undefined {
  const findWith = (messages: 'key' | 'near', most = Infinity) =>
    getFrames(run).findLast((frame) => {
      const figure = getFigure(openFrame(run, frame).trace)!;
      return figure[messages].size > 0 && figure.near.size + figure.faint.size <= most;
    });
  return (findWith('key', MAX_ARROWS) ?? findWith('key') ?? findWith('near'))?.steps.at(-1);
}

function findWitnessEnd(
  { trace, verdicts: [worst] }: FigureSource,
  steps: readonly Step[],
): Step | undefined {
  const end = worst && worst.tone !== 'holds' && isMarked(worst) ? worst.witness.at(-1) : undefined;
  // A crash is only the cause of the harm.
  if (end === undefined || trace.kind(end) === 'crash') return undefined;
  // A witness may end where a partition heals, which is after the harm.
  if (trace.lane(end) < 0) return steps.findLast(({ event }) => event < end);
  // A counterexample's step comes before its effects.
  if (trace.data.isStepwise) return steps.findLast(({ event }) => event <= end);
  return steps.find(({ event }) => event >= end);
}

/** The fields that choose a run or a screen, and say nothing about its figure. */
const RUN_FIELDS: ReadonlySet<string> = new Set<keyof LinkView>([
  'ask',
  'stage',
  'shownVariant',
  'shownSeed',
  'shownOutcome',
  'screen',
  'against',
  'embed',
  'theme',
]);

/** True if a link leaves the choice of the view to the page. */
export function namesNoView(view: LinkView): boolean {
  // The Elastic axis is the default, and that of every step.
  const fields = Object.keys(view).filter((field) => field !== 'axis' || view.axis !== 'story');
  return !view.against?.apart && fields.every((field) => RUN_FIELDS.has(field));
}
