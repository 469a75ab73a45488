/** Verdicts in a story. A checker's own sentence names the values that its claim read. */
import { getOwn } from '../../base/text/fields.ts';
import { capitalise } from '../../base/text/format.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { getRank, getTone, type Tone } from '../../lesson/words/verdict-tone.ts';
import type { Trace } from '../../trace/trace.ts';
import { fitsLabel, toClause, toLabel } from './beat.ts';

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

/** The stepper shows this much in two lines. */
const MAX_SENTENCE = 175;
/** The values that a claim read are worth a third line. */
const MAX_VALUE_LIST = 260;
/** A shorter clause, such as “A read 0”, does not say what is wrong. */
const FIRST_CLAUSE = /^[^:“"]{20,}(?=: )/;

/**
 * Returns one sentence: what happened, and the checker's details.
 * @param contrast says what is different without the edits, as a clause
 */
export function stateVerdict(trace: Trace, verdict: TonedVerdict, contrast = ''): string {
  const headline = findHeadline(trace, verdict);
  const whole = toOneSentence(verdict);
  const isLong = headline !== null && `${headline}${whole}${contrast}`.length > MAX_SENTENCE;
  const details = (isLong && FIRST_CLAUSE.exec(whole)?.[0]) || whole;
  const joint = details.includes(': ') ? ';' : ':';
  // “Q was accepted but never computed” needs no headline that ends in the same words.
  const isRepeat = headline === null || details.endsWith(headline.split(' ').slice(-4).join(' '));
  const statement = isRepeat ? details : `${headline}${joint} ${toClause(details)}`;
  return `${statement}${contrast && `; ${contrast}`}.`;
}

/** A quotation may have full stops of its own. */
const SENTENCE = /(?:“[^”]*”|"[^"]*"|.)+?(?:[.?!]$|\. (?=[A-Z])|$)/gsu;

/** Joins a checker's sentences. Of long ones, or an undecided claim's, only the first stays. */
function toOneSentence({ sentence, outcome }: Verdict): string {
  const [first = '', ...later] = (sentence.match(SENTENCE) ?? []).map((one) => {
    return one.trimEnd().replace(/[.?!]$/, '');
  });
  const isWhole = outcome !== 'unknown' && sentence.length <= MAX_SENTENCE;
  return [first, ...(isWhole ? later.map(toClause) : [])].join('; ');
}

/** Leaves out a long list of the values that a claim read. */
export function omitValues(verdict: TonedVerdict, limit = MAX_VALUE_LIST): TonedVerdict {
  const { headline, sentence } = verdict;
  const isLong = headline !== undefined && sentence.length > limit;
  return isLong ? { ...verdict, sentence: `The claim ${headline}.` } : verdict;
}

/** Says in a clause what the verdict is in the unedited run, where its outcome differs. */
export function describeTurn(trace: Trace, now: TonedVerdict, was: TonedVerdict, yours: string) {
  const isNamed = now.headline !== undefined || isLedByName(trace, now);
  const claim = isNamed ? 'the claim' : `the claim “${nameProperty(trace, now.claim)}”`;
  if (now.outcome !== 'holds' && was.outcome === 'holds') {
    if (now.outcome === 'violated' && isNotable(now) && !isNamed)
      return `the unedited run does not have this ${nameFinding(now)}`;
    return `without ${yours}, ${claim} ${was.premises > 0 ? 'holds' : 'is not exercised'}`;
  }
  return `without ${yours}, ${claim} is ${was.outcome === 'violated' ? 'violated' : 'undecided'}`;
}

export function nameFinding({ tone }: TonedVerdict): string {
  return tone === 'violated' ? 'problem' : 'outcome';
}

/** Names a violation of the unedited run that the edited run avoids. */
export function describeCure(trace: Trace, { claim, kind }: Verdict, yours: string): string {
  const happened = getOwn(trace.data.guide?.happened ?? {}, claim);
  return happened !== undefined || kind === 'never'
    ? `With ${yours}, this run avoids the outcome “${happened ?? nameClaim(trace, claim)}”.`
    : `With ${yours}, the claim “${nameClaim(trace, claim)}” is no longer violated.`;
}

export function describeExcuse(trace: Trace, { claim, sentence }: Verdict): string {
  return `The claim “${nameProperty(trace, claim)}” is not exercised: ${sentence}`;
}

/** A caption that says what happened, or else names the claim. */
export function labelVerdict(trace: Trace, verdict: TonedVerdict): string {
  const { claim, kind, outcome } = verdict;
  const name = nameClaim(trace, claim);
  if (outcome === 'unknown') return toLabel(`Undecided: ${nameProperty(trace, claim)}`);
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

/** A _never_ claim is named after the bad event, so "holds" would read as if that happened. */
function nameProperty(trace: Trace, claim: string): string {
  return getOwn(trace.data.guide?.didNotHappen ?? {}, claim) ?? nameClaim(trace, claim);
}

/** Returns the words that go before the checker's sentence. */
function findHeadline(trace: Trace, verdict: TonedVerdict): string | null {
  const { claim, outcome } = verdict;
  if (isLedByName(trace, verdict)) {
    return outcome === 'unknown'
      ? `The claim “${nameProperty(trace, claim)}” is undecided`
      : `The claim “${nameClaim(trace, claim)}” is violated`;
  }
  const happened = getOwn(trace.data.guide?.happened ?? {}, claim);
  if (happened === undefined || isSelfContained(trace, verdict)) return null;
  return /^[a-z]/.test(happened) ? `This is ${happened}` : happened;
}

/** True if the headline names the claim, because no other words say what is wrong. */
function isLedByName(trace: Trace, verdict: TonedVerdict): boolean {
  const { claim, kind, outcome, tone } = verdict;
  if (isSelfContained(trace, verdict)) return false;
  if (outcome === 'unknown') return true;
  const isEvent = kind === 'never' || Object.hasOwn(trace.data.guide?.happened ?? {}, claim);
  return tone === 'violated' && !isEvent && claim !== 'run-is-bounded';
}

function isSelfContained({ data }: Trace, { outcome, lasso }: Verdict): boolean {
  return outcome === 'holds' || lasso !== undefined || data.guide?.words?.isLiteral === true;
}
