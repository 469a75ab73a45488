/**
 * Claims and verdicts in words. What went wrong is told as what happened, and never as a claim that
 * is denied: its author's words for that (`guide.happened`), else the verdict's own sentence.
 * What a claim says is its name, or its author's words for it (`guide.claims`).
 *
 *     never     booked-twice             The seat was booked twice
 *               silent-conflict          It happened: a silent conflict
 *     always    reads-the-newest         B read roadster, though a newer car had been acknowledged
 *     holds     store-is-linearizable    store is linearizable
 *               silent-conflict          did not happen: a silent conflict
 */
import type { ToldVerdict } from './tone.ts';

type Named = Pick<ToldVerdict, 'claim' | 'kind' | 'happened' | 'words'>;
type Told = Named & Pick<ToldVerdict, 'outcome' | 'premises' | 'sentence'>;

/** What the run showed of a claim. */
export function verdictWords(verdict: Told): string {
  const words = markWords(verdict);
  const isNamed = verdict.happened !== undefined || verdict.kind === 'never';
  const isThing = verdict.outcome === 'violated' && isNamed && /^[a-z]/.test(words);
  return isThing ? `It happened: ${words}` : words;
}

/** The same beside its mark in a picture, which says by itself that it happened. */
export function markWords(verdict: Told): string {
  const { claim, kind, outcome, premises, sentence, happened } = verdict;
  const name = nameWords(verdict);
  if (outcome === 'unknown') return `${name}?`;
  if (outcome === 'holds') {
    if (premises === 0) return `not exercised in this run: ${name}`;
    return kind === 'never' ? `did not happen: ${name}` : name;
  }
  // The engine's own claim: no lesson lists it, and its name means nothing to a visitor.
  if (claim === 'run-is-bounded') return 'The run was cut off';
  return happened ?? (kind === 'never' ? name : sentence.split(/[;:] |\.(?= |$)/)[0] || name);
}

/** These words, then what is left to say: the verdict's own sentence. */
export function toldWith(words: string, { sentence }: Told): readonly [string, string] {
  if (sentence.startsWith(words)) return [words, sentence.slice(words.length)];
  return [`${words}${/^[a-z]/.test(words) ? ':' : '.'}`, ` ${sentence}`];
}

/** "The seat was booked twice. A has had it since 12 ms, and B has it as well." */
export function wholeVerdict(verdict: Told): string {
  return toldWith(verdictWords(verdict), verdict).join('');
}

/**
 * "The store did nothing wrong": some order of its calls explains every answer, and yet its clients
 * came to harm. Null where that is not so, or where a promise was broken too.
 */
export function innocentWords(verdicts: readonly ToldVerdict[]): string | null {
  const right = verdicts.find(({ claim, tone }) => tone === 'holds' && LINEARIZABLE.test(claim));
  const harm = verdicts.filter(({ tone }) => tone === 'violated');
  if (!right || harm.length === 0 || harm.some(({ kind }) => kind !== 'never')) return null;
  return `The ${spaced(right.claim.replace(LINEARIZABLE, ''))} did nothing wrong`;
}

export const LINEARIZABLE = /-is-linearizable$/;

/** As it goes on after a colon: "the seat was booked twice"; and `WATCH` stays as it is. */
function within(words: string): string {
  return words.replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase());
}

/** "Solved. The vote is split." Where a run solves its lesson's challenge, as plain text. */
export function solvedWords({ solved }: { readonly solved: string | null }): string | null {
  return solved && `Solved. ${solved.replaceAll('`', '')}`;
}

/** What a claim says: "every call is answered"; or what never happens: "a seat is sold twice". */
export function nameWords({ claim, kind, happened, words }: Named): string {
  return words ?? (happened && kind === 'never' ? within(happened) : spaced(claim));
}

/** "silent conflict": a claim by its name alone. */
export function spaced(claim: string): string {
  return claim.replaceAll('-', ' ');
}
