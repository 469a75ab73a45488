/** The title and the link of each kind of course step. No code of a step runs here. */
import { ASSIGNMENTS } from '../../../scenarios/assignments/all.ts?data';
import { CARDS } from '../../../scenarios/cards.ts';
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import { LIVE_CARDS } from '../../../scenarios/live-cards.ts?data';
import { MODEL_CARDS } from '../../../scenarios/models/model-cards.ts?data';
import { count } from '../../../sim-core/base/text/format.ts';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import { isModelId } from '../../../sim-core/spec/model-id.ts';
import { writeAssignmentLink, writeProtocolLink } from '../../../sim-core/teaching/code-step.ts';
import {
  isView,
  writeChallengeLink,
  writeStepLink,
  type LessonStep,
  type ProtocolStep,
  type Step,
} from '../../../sim-core/teaching/pack.ts';
import { countSketches, getSketchTitle } from '../../../sim-core/teaching/sketch-step.ts';
import { listSketchLinks } from '../../../sim-core/teaching/sketch-step.ts';
import { LAB_STAGE } from '../../model/run/stage.ts';

/** Everything that a `lesson` step can name. */
export const RUN_CARDS: readonly LessonCard[] = [...CARDS, ...MODEL_CARDS, ...LIVE_CARDS];

export interface StepTarget {
  readonly title: string;
  /** Null if this version of Lightcone does not have the target. */
  readonly href: string | null;
  /** The kind of step, unless it is a lesson or a challenge; or why it has no link. */
  readonly note: string;
  /** The lesson's question. */
  readonly question: string;
}

/** Packing a step's code for its link is too slow to repeat for every rendering. */
const cache = new WeakMap<Step, { readonly packId: string; readonly target: StepTarget | null }>();

/** Returns null for a heading or a teacher's question. */
export function getStepTarget(step: Step, packId: string): StepTarget | null {
  const known = cache.get(step);
  if (known?.packId === packId) return known.target;
  const target = findTarget(step, packId);
  cache.set(step, { packId, target });
  return target;
}

function findTarget(step: Step, id: string): StepTarget | null {
  if ('challenge' in step) {
    const card = CHALLENGES.find((one) => one.id === step.challenge);
    return card ? toTarget(card, writeChallengeLink(step), '') : toMissing(step.challenge);
  }
  if ('assignment' in step) {
    const card = 'source' in step ? step : ASSIGNMENTS.find((one) => one.id === step.assignment);
    if (!card) return toMissing(step.assignment);
    return toTarget(card, writeAssignmentLink({ id }, step), 'assignment');
  }
  if ('protocol' in step) return toTarget(step, writeProtocolLink(step), describeView(step));
  if ('sketch' in step) {
    const [href = null] = listSketchLinks({ id }, step);
    const note = 'rows' in step ? 'sketch' : count(countSketches(step), 'sketch');
    return { title: getSketchTitle(step), href, note, question: '' };
  }
  if (!('lesson' in step)) return null;
  const card = RUN_CARDS.find((one) => one.id === step.lesson);
  if (!card) return toMissing(step.lesson);
  const question = isView(step) ? '' : card.question;
  return { ...toTarget(card, writeStepLink(step), describeView(step)), question };
}

function toTarget({ title }: { readonly title: string }, href: string, note: string): StepTarget {
  return { title, href, note, question: '' };
}

function toMissing(title: string): StepTarget {
  return { title, href: null, note: 'not in this version of Lightcone', question: '' };
}

function describeView(step: LessonStep | ProtocolStep): string {
  if (!isView(step)) return '';
  const id = 'lesson' in step ? step.lesson : '';
  const { against, show, stage, screen = isLiveId(id) ? 'live' : 'lab' } = step.view ?? {};
  if (step.explore) return 'exploration';
  if (against) return 'comparison';
  if (screen === 'live') return 'live cluster';
  if (stage === LAB_STAGE) return show ?? 'run';
  return stage ?? show ?? (isModelId(id) ? 'model' : 'run');
}
