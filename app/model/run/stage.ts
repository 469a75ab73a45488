/** Stages of a lesson, and the fields by which a link names a stage and its run. */
import { INTRODUCTIONS } from '../../../scenarios/cards.ts';
import type { PosedQuestion, Possibility } from '../../../sim-core/lesson/question.ts';
import { findIntroduction } from '../../../sim-core/lesson/introduction.ts';
import type { LinkView, ParsedLink } from '../../../sim-core/spec/link.ts';
import { startsWithQuestion } from '../../../sim-core/spec/link-fields.ts';
import { upgradeSpec } from '../../../sim-core/spec/protocol-link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { isSameData } from '../../ui/page/merge.ts';
import type { OpenRun } from './open-run.ts';
import type { ExampleRun, QuestionState } from './question-state.ts';
import { findFix } from './race.ts';
import { writeStep } from './opening-step.ts';

export type Stage = 'intro' | 'question' | 'answer' | 'fix';

const STAGE_OF_EXAMPLE = { introduction: 'intro', outcome: 'answer', variant: 'fix' } as const;

/** In a link with code: the run in the lab, with the lesson's story in place of the editor. */
export const LAB_STAGE = 'lab';

/** True if a link opens its code as a lesson, and not in the playground. */
export function isStudentsLink(link: ParsedLink): boolean {
  return link.spec.code !== undefined && startsWithQuestion(link);
}

/** True if a link opens a lesson's question, or a stage that needs the question. */
export function needsQuestion(link: ParsedLink): boolean {
  return startsWithQuestion(link) && !(isStudentsLink(link) && link.view.stage === LAB_STAGE);
}

export function getStage({ isRevealed, example }: QuestionState): Stage {
  if (example) return STAGE_OF_EXAMPLE[example.shows];
  return isRevealed ? 'answer' : 'question';
}

/** True before the answer, when the page must not reveal the outcome of the question's run. */
export function isOutcomeSecret(asking: QuestionState | null): boolean {
  return asking !== null && ['intro', 'question'].includes(getStage(asking));
}

/**
 * Returns the run that the fix stage shows for a variant. By default that is the fix. A lesson
 * without a fixed variant keeps its own run, and so does one that leaves the fix to the student.
 */
export function getVariantSpec(whole: OpenRun, variant?: string): RunSpec {
  if (whole.lesson.assignment) return whole.spec;
  const fix = findFix(whole);
  const id = variant ?? (fix?.variant ?? whole.variant).id;
  const { seed } = fix?.variant?.id === id ? fix : whole.spec;
  return { ...whole.spec, variant: id, seed };
}

/** The run that shows a possible outcome. */
export type Example = Omit<Extract<Possibility, { isPossible: true }>, 'isPossible'>;

/** A search has found any other run than the question's own, so that run has today's rules. */
export function getExampleSpec({ spec }: OpenRun, { seed, interventions = [] }: Example): RunSpec {
  const isOwn = seed === spec.seed && interventions.length === 0;
  return { ...(isOwn ? spec : upgradeSpec(spec)), seed, interventions };
}

export function showsExample(
  asking: QuestionState,
  { seed, interventions = [] }: Example,
): boolean {
  const { spec } = (asking.example ?? asking).whole;
  return spec.seed === seed && isSameData(spec.interventions, interventions);
}

/** Returns the choice whose run is on the screen, if only a search found that run. */
export function findSearchedOutcome(asking: QuestionState): number | null {
  const index = (asking.question.possibilities ?? []).findIndex(
    (one) => one.isPossible && one.interventions !== undefined && showsExample(asking, one),
  );
  return index < 0 ? null : index;
}

/** A seed alone would name a run with the old mark of the question's code. */
function findUpgradedOutcome(asking: QuestionState): number | null {
  const { example, whole, question } = asking;
  if (!example || example.whole.spec.code === whole.spec.code) return null;
  const index = question.possibilities?.findIndex((one) => {
    return one.isPossible && showsExample(asking, one);
  });
  return index === undefined || index < 0 ? null : index;
}

type StageFields = Pick<
  LinkView,
  'ask' | 'stage' | 'step' | 'shownVariant' | 'shownSeed' | 'shownOutcome'
>;

/** Omits the variant and the seed that the stage shows by default. */
export function writeStage(asking: QuestionState, step: number | null): StageFields {
  const stage = getStage(asking);
  if (stage === 'question') return { ask: true };
  const linked = writeStep((asking.example ?? asking).whole, step);
  const fields = { stage, ...(linked !== undefined && { step: linked }) };
  if (stage === 'intro') return fields;
  const shownOutcome = findSearchedOutcome(asking) ?? findUpgradedOutcome(asking);
  if (shownOutcome !== null) return { ...fields, shownOutcome };
  const { whole } = asking;
  const { variant, seed } = (asking.example ?? asking).whole.spec;
  const usual = stage === 'fix' ? getVariantSpec(whole, variant) : whole.spec;
  return {
    ...fields,
    ...(stage === 'fix' && variant !== getVariantSpec(whole).variant && { shownVariant: variant }),
    ...(seed !== usual.seed && { shownSeed: seed }),
  };
}

export interface LinkedStage {
  readonly isRevealed: boolean;
  /** The run to load, if the stage does not show the question's own. */
  readonly example?: { readonly shows: ExampleRun['shows']; readonly spec: RunSpec };
  /** Says what the link names and the lesson does not have. */
  readonly notice?: string;
}

/** @param whole the question's run */
export function readStage(whole: OpenRun, view: LinkView, question?: PosedQuestion): LinkedStage {
  const { stage, shownSeed: seed = whole.spec.seed } = view;
  if (stage === undefined) return { isRevealed: false };
  if (stage === 'fix') return readFix(whole, view);
  if (stage === 'answer' && view.shownOutcome !== undefined) {
    const outcome = question?.possibilities?.[view.shownOutcome];
    return outcome?.isPossible
      ? { isRevealed: true, example: { shows: 'outcome', spec: getExampleSpec(whole, outcome) } }
      : { isRevealed: true, notice: 'The link names an outcome that has no run to show.' };
  }
  if (stage === 'answer') {
    const example = { shows: 'outcome', spec: { ...whole.spec, seed } } as const;
    return { isRevealed: true, ...(seed !== whole.spec.seed && { example }) };
  }
  if (stage !== 'intro') {
    const options = 'The options are intro, answer, fix.';
    return { isRevealed: false, notice: `The link names the unknown stage “${stage}”. ${options}` };
  }
  return findIntroduction(whole.lesson.id, INTRODUCTIONS)
    ? { isRevealed: true, example: { shows: 'introduction', spec: whole.spec } }
    : { isRevealed: false, notice: 'The link names “How it works”, but this lesson has none.' };
}

function readFix(whole: OpenRun, { shownVariant, shownSeed }: LinkView): LinkedStage {
  if (!findFix(whole))
    return { isRevealed: true, notice: 'The link names the fix, but this run has none to show.' };
  const ids = whole.lesson.variants.map(({ id }) => id);
  const isUnknown = shownVariant !== undefined && !ids.includes(shownVariant);
  const spec = getVariantSpec(whole, isUnknown ? undefined : shownVariant);
  const options = `The options are ${ids.join(', ')}.`;
  return {
    isRevealed: true,
    example: { shows: 'variant', spec: { ...spec, seed: shownSeed ?? spec.seed } },
    ...(isUnknown && {
      notice: `The link names the unknown variant “${shownVariant}”. ${options}`,
    }),
  };
}
