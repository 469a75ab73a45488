/**
 * Text for claims and verdicts. A violation is described as an event (`guide.happened`, or else the
 * verdict's sentence), never as a negated claim. If a `never` claim holds, its text is
 * `guide.didNotHappen`. Other claims use `guide.claims` or their id.
 *
 *     never     booked-twice             The seat was booked twice
 *               silent-conflict          Observed: a silent conflict
 *     always    reads-the-newest         B read roadster, though a newer car had been acknowledged
 *     holds     store-is-linearizable    store is linearizable
 *               booked-twice             No seat was booked twice
 *               split-decision           Not observed: split decision
 */
import { omitHeadline } from '../../../sim-core/base/text/format.ts';
import { formatOutcome, type DisplayVerdict } from './tone.ts';

type ClaimNames = Pick<DisplayVerdict, 'claim' | 'kind' | 'happened' | 'words'>;
type VerdictText = ClaimNames &
  Pick<DisplayVerdict, 'outcome' | 'premises' | 'sentence' | 'didNotHappen' | 'title' | 'code'>;

/** Returns the verdict as a headline. */
export function describeVerdict(verdict: VerdictText): string {
  if (verdict.title) return verdict.title;
  const words = formatMarkLabel(verdict);
  const isNamed = verdict.happened !== undefined || verdict.kind === 'never';
  const isNounPhrase = verdict.outcome === 'violated' && isNamed && /^[a-z]/.test(words);
  return isNounPhrase ? `Observed: ${words}` : words;
}

/** Adds a full stop, except to an unknown verdict, which is a question. */
export function describeAsSentence(verdict: VerdictText): string {
  const words = describeVerdict(verdict);
  return words.endsWith('?') ? words : `${words}.`;
}

/** Returns the verdict as a label for its mark in the diagram, without the "Observed:" prefix. */
export function formatMarkLabel(verdict: VerdictText): string {
  const { claim, kind, outcome, premises, sentence, happened, title } = verdict;
  if (title) return title;
  const name = formatClaimName(verdict);
  if (verdict.code === 'pending') {
    const absence = kind === 'never' ? verdict.didNotHappen : undefined;
    return `Pending: ${absence ? uncapitalise(absence) : name}`;
  }
  if (outcome === 'unknown') return `${name}?`;
  if (outcome === 'holds') {
    if (premises === 0) return `not exercised in this run: ${name}`;
    return kind === 'never' ? (verdict.didNotHappen ?? `Not observed: ${name}`) : name;
  }
  // This claim is built into the engine, and its id means nothing to the user.
  if (claim === 'run-is-bounded') return 'The run was cut off';
  return happened ?? (kind === 'never' ? name : FIRST_CLAUSE.exec(sentence)?.[0] || name);
}

/** Shortens any author's sentence. A quotation may contain any punctuation. */
const FIRST_CLAUSE = /^(?:“[^”]*”|.)*?(?=[;:] |\.(?: |$)|$)/s;

/**
 * Returns the outcome and the claim's name, for display side by side. A `never` claim that holds is
 * phrased positively if possible: "holds" and "no update was lost".
 */
export function labelVerdict(verdict: DisplayVerdict): readonly [outcome: string, claim: string] {
  const { tone, kind, didNotHappen, title } = verdict;
  if (title && !verdict.lasso) return [formatOutcome(verdict), title];
  if (tone !== 'holds' || kind !== 'never')
    return [formatOutcome(verdict), formatClaimName(verdict)];
  return didNotHappen
    ? ['holds', uncapitalise(didNotHappen)]
    : ['not observed', formatClaimName(verdict)];
}

/** Returns the verdict's sentence, without the title if the sentence starts with it. */
export function omitTitle({ title, sentence }: VerdictText): string {
  return (title ? omitHeadline(sentence, `${title}: `) : null) ?? sentence;
}

/** Splits a verdict into the headline and the rest of its sentence, without repetition. */
export function splitVerdict(words: string, verdict: VerdictText): readonly [string, string] {
  const { sentence, outcome, kind } = verdict;
  const isClaimName = outcome === 'holds' && words === formatClaimName(verdict);
  for (const headline of isClaimName ? [words, `“${words}”`] : [words]) {
    const rest = omitHeadline(sentence, headline);
    if (rest !== null) return [headline, rest];
  }
  if (isClaimName) {
    // The sentence of an `eventually` claim often restates the claim, so it is set apart.
    return [`Holds: ${words}.`, kind === 'eventually' ? ` (${sentence})` : ` ${sentence}`];
  }
  return [words.endsWith('?') ? words : `${words}.`, ` ${sentence}`];
}

/**
 * Returns the headline and the sentence: "The seat was booked twice. A has had it since 12 ms, and
 * B has it as well."
 */
export function describeVerdictFully(verdict: VerdictText): string {
  return splitVerdict(describeVerdict(verdict), verdict).join('');
}

export const LINEARIZABLE = /-is-linearizable$/;

/** Lowercases the first letter for use mid-sentence. Leaves names such as `WATCH` unchanged. */
function uncapitalise(words: string): string {
  return words.replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase());
}

/** Returns plain text such as "Solved. The vote is split." if the run solves its challenge. */
export function describeSolution({ solved }: { readonly solved: string | null }): string | null {
  return solved && `Solved. ${solved.replaceAll('`', '')}`;
}

/** Returns a claim's display name. A `never` claim is named after the event that it forbids. */
export function formatClaimName({ claim, kind, happened, words }: ClaimNames): string {
  return words ?? (happened && kind === 'never' ? uncapitalise(happened) : formatClaimId(claim));
}

/** Replaces the hyphens in a claim's id: "silent conflict". */
export function formatClaimId(claim: string): string {
  return claim.replaceAll('-', ' ');
}
