/** Mistakes in a site that its author would otherwise learn of from a student. */
import { ASSIGNMENTS } from '../../scenarios/assignments/all.ts';
import { CARDS } from '../../scenarios/cards.ts';
import { CHALLENGES } from '../../scenarios/challenges/all.ts';
import { LIVE_CARDS } from '../../scenarios/live-cards.ts';
import { MODEL_CARDS } from '../../scenarios/models/model-cards.ts';
import { suggest } from '../../sim-core/base/text/nearest.ts';
import { quoted } from '../../sim-core/base/text/quoted.ts';
import { CODE_VERSION } from '../../sim-core/spec/protocol-link.ts';
import type { Pack } from '../../sim-core/teaching/pack.ts';

/** These are only warnings, because the page may have been built with further families. */
export function listUnknownSteps({ steps }: Pack): string[] {
  return steps.flatMap((step) => {
    if ('challenge' in step) return checkId(step.challenge, CHALLENGES);
    if ('assignment' in step && !('source' in step)) return checkId(step.assignment, ASSIGNMENTS);
    return 'lesson' in step ? checkId(step.lesson, [...CARDS, ...MODEL_CARDS, ...LIVE_CARDS]) : [];
  });
}

/** A step that is written by hand gets the old rules by mistake if it lacks the field. */
export function listUnmarkedSteps({ steps }: Pack): string[] {
  return steps.flatMap((step) => {
    if (!('protocol' in step) || (step.codeFormat ?? step.fingerprint) !== undefined) return [];
    const advice = `For today’s rules, add "codeFormat": ${CODE_VERSION} to it.`;
    return `The step ${quoted(step.protocol)} runs by the rules of an earlier release. ${advice}`;
  });
}

function checkId(id: string, known: readonly { readonly id: string }[]): string[] {
  const ids = known.map((one) => one.id);
  return ids.includes(id)
    ? []
    : [`Students cannot open the step ${quoted(id)}. ${suggest(id, ids)}`];
}
