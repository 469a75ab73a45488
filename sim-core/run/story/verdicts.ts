/** Verdicts in a story. A checker's own sentence names the values that its claim read. */
import { getOwn } from '../../base/fields.ts';
import { capitalise, formatList } from '../../base/format.ts';
import type { Verdict } from '../../checkers/claim.ts';
import { identifyViolation } from '../../checkers/same-violation.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { getRank, getTone, type Tone } from '../../lesson/verdict-tone.ts';
import type { Trace } from '../../trace/trace.ts';
import { fitsLabel, toClause, toLabel } from './beat.ts';
import type { Comparison } from './side-effects.ts';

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
/** The greatest length of two runs' details in one sentence. */
const MAX_BOTH = 120;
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
  const statement = headline === null ? details : `${headline}${joint} ${toClause(details)}`;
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
export function omitValues(verdict: TonedVerdict): TonedVerdict {
  const { headline, sentence } = verdict;
  const isLong = headline !== undefined && sentence.length > MAX_VALUE_LIST;
  return isLong ? { ...verdict, sentence: `The claim ${headline}.` } : verdict;
}

/** Says in a clause what the verdict is in the unedited run, where its outcome differs. */
export function describeTurn(trace: Trace, now: TonedVerdict, was: TonedVerdict, yours: string) {
  const name = nameProperty(trace, now.claim);
  const isNamed = now.headline !== undefined || isLedByName(trace, now);
  const claim = isNamed ? 'the claim' : `the claim “${name}”`;
  if (now.outcome !== 'holds' && was.outcome === 'holds') {
    const isEvent = now.outcome === 'violated' && now.kind === 'never';
    const former = `${claim} ${was.premises > 0 ? 'holds' : 'is not exercised'}`;
    return `without ${yours}, ${isEvent ? 'that does not happen' : former}`;
  }
  return `without ${yours}, ${claim} is ${was.outcome === 'violated' ? 'violated' : 'undecided'}`;
}

/**
 * Names, in one sentence, the violations of the unedited run that the edited run lacks. An edit may
 * only have put the run outside a claim's premise, so this speaks of the verdicts.
 */
export function describeCures(trace: Trace, former: readonly TonedVerdict[], yours: string) {
  const [events, claims]: [string[], string[]] = [[], []];
  for (const { claim, kind } of former) {
    const happened = getOwn(trace.data.guide?.happened ?? {}, claim);
    const isEvent = happened !== undefined || kind === 'never';
    (isEvent ? events : claims).push(`“${happened ?? nameClaim(trace, claim)}”`);
  }
  const subject =
    claims.length === 1 ? `claim ${claims[0]} is` : `claims ${formatList(claims)} are`;
  const clauses = [
    ...(events.length > 0 ? [`the checker no longer reports ${events.join(' or ')}`] : []),
    ...(claims.length > 0 ? [`the ${subject} no longer violated`] : []),
  ];
  return `With ${yours}, ${clauses.join(', and ')}.`;
}

/** Says in a clause that the unedited run violates the same claim, with other details. */
export function describeShiftedVerdict(
  { trace, unedited, yours }: Pick<Comparison, 'trace' | 'unedited' | 'yours'>,
  now: Verdict,
  was: Verdict,
): string {
  if (was.outcome !== 'violated' || now.outcome !== 'violated') return '';
  // A list of the values that a claim read may differ in details that do not matter.
  if (was.headline !== undefined) return '';
  // The story does not say the same thing twice.
  if (now.sentence === was.sentence) return '';
  const own = identifyViolation(now, trace);
  const former = identifyViolation(was, unedited);
  const listTimes = ({ witness }: Verdict, run: Trace) => witness.map((one) => run.at(one)).join();
  const hasOnlyMoved =
    own.exact === former.exact && listTimes(now, trace) !== listTimes(was, unedited);
  if (hasOnlyMoved) return '';
  const isBrief = now.sentence.length + was.sentence.length <= MAX_BOTH;
  if (isBrief) return `without ${yours}, ${toClause(toOneSentence(was))}`;
  if (own.similar === former.similar) return '';
  return `without ${yours}, the verdict is the same but its details differ`;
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
