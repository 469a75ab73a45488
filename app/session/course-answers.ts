/** The step of the open course to which an answer belongs. */
import { CARDS } from '../../scenarios/cards.ts';
import { decodeLink } from '../../sim-core/spec/decode-link.ts';
import { startsWithQuestion } from '../../sim-core/spec/link-fields.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { StudentAnswer } from '../../sim-core/teaching/answer.ts';
import { matchesProtocolStep, matchesStep } from '../../sim-core/teaching/match-step.ts';
import { course, listCodeStops, parseStopRun, pickFollowed } from './course.ts';

/** Returns the name of the open course's own lesson that asks about this run, or null. */
export function findAnswerName(spec: RunSpec): string | null {
  const stops = spec.code === undefined ? [] : listCodeStops(spec.code);
  const asking = stops.filter((one) => !one.kind && matchesProtocolStep(spec, parseStopRun(one)));
  return pickFollowed(asking)?.name ?? null;
}

/**
 * Handles a run that matches none of the open course's steps for its lesson. Returns the link of
 * such a step that is still unanswered, or null.
 */
export function findMissedStep(spec: RunSpec, answers: readonly StudentAnswer[]): string | null {
  if (spec.code !== undefined) return findMissedOwnLesson(spec, spec.code, answers);
  const card = CARDS.find(({ id }) => id === spec.scenario);
  const stops = course.getState().open?.stops.filter(({ lesson }) => lesson === card?.id) ?? [];
  if (!card || stops.some((stop) => matchesStep(spec, parseStopRun(stop), card))) return null;
  const lessonAnswers = answers.flatMap((one) =>
    'lesson' in one && one.lesson === card.id ? [one] : [],
  );
  const missed = stops.find((stop) => {
    const link = decodeLink(stop.href);
    if (stop.kind || !link.ok || !startsWithQuestion(link.value)) return false;
    return !lessonAnswers.some((answer) => matchesStep(answer, link.value.spec, card));
  });
  return missed?.href ?? null;
}

function findMissedOwnLesson(
  spec: RunSpec,
  code: string,
  answers: readonly StudentAnswer[],
): string | null {
  if (findAnswerName(spec) !== null) return null;
  const names = answers.flatMap((one) => ('protocol' in one ? [one.protocol] : []));
  const missed = listCodeStops(code).find(({ kind, name = '' }) => !kind && !names.includes(name));
  return missed?.href ?? null;
}
