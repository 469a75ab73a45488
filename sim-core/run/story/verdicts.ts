/** Verdicts in a story. A checker's own sentence names the values that its claim read. */
import { getOwn } from '../../base/fields.ts';
import { capitalise } from '../../base/format.ts';
import type { Verdict } from '../../checkers/claim.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { getRank, getTone, type Tone } from '../../lesson/verdict-tone.ts';
import type { Trace } from '../../trace/trace.ts';
import { fitsLabel, toLabel } from './beat.ts';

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

/** Longer details are left to the verdict panel. */
const MAX_DETAILS = 130;
const VALUE_LIST = /^“.*?” is false(?: when the run ends)?(?=: )/;

/** Like `stateVerdict`, but without a long list of the values that a claim read. */
export function stateVerdictBriefly(trace: Trace, verdict: TonedVerdict): string {
  const head = VALUE_LIST.exec(verdict.sentence)?.[0];
  const isLong = head !== undefined && verdict.sentence.length > MAX_DETAILS;
  return stateVerdict(trace, isLong ? { ...verdict, sentence: `The claim ${head}.` } : verdict);
}

/** Says how a verdict differs from that of the unedited run. */
export function describeTurn(trace: Trace, now: TonedVerdict, was: TonedVerdict, yours: string) {
  const name = nameClaim(trace, now.claim);
  const isNamed = stateVerdictBriefly(trace, now).includes(`“${name}”`);
  const claim = isNamed ? 'the claim' : `the claim “${name}”`;
  if (now.outcome !== 'holds' && was.outcome === 'holds') {
    const isEvent = now.outcome === 'violated' && now.kind === 'never';
    const former = `${claim} ${was.premises > 0 ? 'holds' : 'is not exercised'}`;
    return `Without ${yours}, ${isEvent ? 'that does not happen' : former}.`;
  }
  if (was.outcome !== 'violated' || now.outcome === 'violated')
    return `Without ${yours}, the verdict on “${name}” is different.`;
  if (now.outcome === 'unknown') return `Without ${yours}, ${claim} is violated.`;
  const happened = getOwn(trace.data.guide?.happened ?? {}, was.claim);
  // The edit may only have put the run outside the claim's premise, so this speaks of the verdict.
  return happened !== undefined || was.kind === 'never'
    ? `With ${yours}, the checker no longer reports “${happened ?? name}”.`
    : `With ${yours}, the claim “${name}” is no longer violated.`;
}

/** Quotes the unedited run's verdict if the same violation has other nodes or values there. */
export function describeShiftedVerdict(now: Verdict, was: Verdict | undefined, yours: string) {
  const omitTimes = ({ sentence }: Verdict): string => sentence.replace(/[\d.]+ m?s\b/g, '');
  if (was?.outcome !== 'violated' || now.outcome !== 'violated') return '';
  // A list of the values that a claim read may differ in details that do not matter.
  if (VALUE_LIST.test(was.sentence)) return '';
  if (omitTimes(was) === omitTimes(now) || was.sentence.length > MAX_DETAILS) return '';
  return `Without ${yours}: ${was.sentence}`;
}

/** A caption that says what happened, or else names the claim. */
export function labelVerdict(trace: Trace, verdict: TonedVerdict): string {
  const { claim, kind, outcome } = verdict;
  const name = nameClaim(trace, claim);
  if (outcome === 'unknown') return toLabel(`Undecided: ${name}`);
  if (outcome === 'holds')
    return toLabel(`${kind === 'never' ? 'Not observed' : 'Holds'}: ${name}`);
  const happened = getOwn(trace.data.guide?.happened ?? {}, claim);
  const isEvent = kind === 'never';
  const event = trace.data.guide?.words?.isLiteral ? `Observed: ${name}` : name;
  const plain = isEvent ? event : `Violated: ${name}`;
  const labels = happened === undefined ? [plain] : [happened, plain];
  return toLabel(capitalise(labels.find(fitsLabel) ?? happened ?? plain));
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
