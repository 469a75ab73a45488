/** Verdicts in a story. A checker's own sentence names the values that its claim read. */
import { getOwn } from '../../base/fields.ts';
import { capitalise } from '../../base/format.ts';
import type { Verdict } from '../../checkers/claim.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { getRank, getTone, type Tone } from '../../lesson/verdict-tone.ts';
import type { Trace } from '../../trace/trace.ts';
import { toLabel } from './beat.ts';

export interface TonedVerdict extends Verdict {
  readonly tone: Tone;
}

/** Returns the verdicts with their tones, the most severe first. */
export function rankVerdicts(
  { trace, verdicts }: { readonly trace: Trace; readonly verdicts: readonly Verdict[] },
  lesson: Lesson,
  variant: string,
): TonedVerdict[] {
  const { expect = {} } = lesson.variants.find(({ id }) => id === variant) ?? {};
  const isLiteral = trace.data.guide?.words?.isLiteral ?? false;
  return verdicts
    .map((one) => ({ ...one, isLiteral, tone: getTone(one, lesson, { expect }, isLiteral) }))
    .sort((a, b) => getRank(a) - getRank(b));
}

/** True if something happened that the claim watches for, or the checker could not decide. */
export function isNotable({ tone }: TonedVerdict): boolean {
  return tone !== 'holds' && tone !== 'absent' && tone !== 'untested';
}

/** Returns whole sentences: what happened, and the checker's details. */
export function stateVerdict(trace: Trace, verdict: TonedVerdict): string {
  const sentence = /[.?!]$/.test(verdict.sentence) ? verdict.sentence : `${verdict.sentence}.`;
  const headline = findHeadline(trace, verdict);
  return headline === null || sentence.includes(headline) ? sentence : `${headline}. ${sentence}`;
}

/** Says how a verdict differs from that of the unedited run. */
export function describeTurn(trace: Trace, now: TonedVerdict, was: TonedVerdict, yours: string) {
  const name = nameClaim(trace, now.claim);
  if (now.outcome !== 'holds' && was.outcome === 'holds') {
    const isEvent = now.outcome === 'violated' && now.kind === 'never';
    const former = was.premises > 0 ? 'the claim holds' : 'the claim is not exercised';
    return `Without ${yours}, ${isEvent ? 'that does not happen' : former}.`;
  }
  if (was.outcome !== 'violated' || now.outcome === 'violated')
    return `Without ${yours}, the verdict on “${name}” is different.`;
  if (now.outcome === 'unknown') return `Without ${yours}, the claim is violated.`;
  const happened = getOwn(trace.data.guide?.happened ?? {}, was.claim);
  return happened !== undefined || was.kind === 'never'
    ? `Only the run without ${yours} has the verdict “${happened ?? name}”.`
    : `Only the run without ${yours} violates the claim “${name}”.`;
}

export function labelVerdict(trace: Trace, verdict: TonedVerdict): string {
  const happened = getOwn(trace.data.guide?.happened ?? {}, verdict.claim);
  const isNamed = verdict.outcome === 'violated' && happened !== undefined;
  if (isNamed) return toLabel(capitalise(happened));
  return verdict.tone === 'violated' ? 'The claim is violated' : 'The verdict';
}

function nameClaim({ data: { guide } }: Trace, claim: string): string {
  const isLiteral = guide?.words?.isLiteral;
  return getOwn(guide?.claims ?? {}, claim) ?? (isLiteral ? claim : claim.replaceAll('-', ' '));
}

function findHeadline(trace: Trace, verdict: TonedVerdict): string | null {
  const { guide } = trace.data;
  const { claim, kind, outcome, tone, sentence, lasso } = verdict;
  if (outcome === 'holds' || lasso || guide?.words?.isLiteral) return null;
  const name = nameClaim(trace, claim);
  if (outcome === 'unknown') return `The claim “${name}” is undecided`;
  const happened = getOwn(guide?.happened ?? {}, claim);
  if (happened !== undefined) return /^[a-z]/.test(happened) ? `This is ${happened}` : happened;
  const isPlain = tone !== 'violated' || kind === 'never' || claim === 'run-is-bounded';
  return isPlain || sentence.includes(name) ? null : `The claim “${name}” is violated`;
}
