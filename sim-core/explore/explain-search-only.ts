/** The reason why seeds miss a violation that a search has found, and what to do about it. */
import type { Step } from '../kernel/schedule/interventions.ts';
import type { CheckRow } from '../lesson/check-row.ts';
import type { MinimalModel } from '../lesson/scenario.ts';
import { getStepNode } from './shrink/readability.ts';

const MID_STEP =
  'A node crashes in the middle of a step. Seeds need sim.crash with { midStep: true }.';

const RELY_ON_TIME = 'If the protocol may rely on that timing, give the claim { timed: true }';

const LONG_TIMERS = ', or name the timer in sim.explore({ longTimers })';

/** Returns '' if there is nothing to add to the counterexample's timing. */
export function explainSearchOnly(
  model: MinimalModel,
  row: CheckRow,
  steps: readonly Step[],
): string {
  const timing = row.example?.timing;
  if (timing?.isPossible === false) {
    if (row.expect !== 'holds' || timing.ignores === 'overlap') return '';
    if (timing.ignores === 'duration') return 'Seeds need a longer sim.duration.';
    const isAboutCrash = timing.ignores?.startsWith('crash');
    return `${RELY_ON_TIME}${isAboutCrash ? '' : LONG_TIMERS}.`;
  }
  const declared = model.nodes
    .filter(({ parts }) => parts[0]?.crashPoints?.chance)
    .flatMap(({ name }) => [name, `start ${name}`]);
  if (steps.some((step) => step.crashAt && !declared.includes(getStepNode(step)))) return MID_STEP;
  const lacksRate = (fate: string, faults: 'losses' | 'duplicates'): boolean =>
    steps.some((step) => 'fate' in step && step.fate === fate) && !model.derived?.hasRate(faults);
  if (lacksRate('lose', 'losses')) return 'It loses a message. Seeds need a lossRate.';
  if (lacksRate('duplicate', 'duplicates'))
    return 'It duplicates a message. Seeds need a duplicationRate.';
  if (!timing) return '';
  const faults = steps.filter((step) => 'fate' in step && step.fate !== 'deliver').length;
  if (faults > 1) return `It loses or duplicates ${faults} messages, which is rare.`;
  if (!steps.some(({ choices }) => choices?.length)) return 'Its order of events is rare.';
  return `It needs a rare choice or random draw${steps.length > 1 ? ', or a rare order' : ''}.`;
}
