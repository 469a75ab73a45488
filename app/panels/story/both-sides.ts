/** Selection of the verdicts that summarise a run. */
import { verdictWords } from '../../words/claim-words.ts';
import { isMarked, type ToldVerdict } from '../../words/tone.ts';

/**
 * Returns all violations, or else the most severe conflict outcome, plus one claim that holds.
 *
 * Next to a violation, that claim is an `always` claim if possible. Otherwise it is the first that
 * the lesson lists. Unexercised claims and verdicts that another one subsumes are omitted.
 */
export function bothSides(verdicts: readonly ToldVerdict[]): readonly ToldVerdict[] {
  const violated = verdicts.filter(({ tone }) => tone === 'violated');
  const gravest = verdicts.find((verdict) => verdict.tone !== 'holds' && isMarked(verdict));
  const told = violated.filter((one) => !violated.some((other) => tellsMore(other, one)));
  const struck = told.length > 0 || !gravest ? told : [gravest];
  const holding = verdicts.filter(({ tone, premises }) => tone === 'holds' && premises > 0);
  const promise = struck.length > 0 && holding.find(({ kind }) => kind === 'always');
  const held = promise || holding[0];
  return held ? [...struck, held] : struck;
}

/**
 * True if `verdict` subsumes `than`: “An update was lost, and no client was told” and “An update
 * was lost”, about the same update.
 */
function tellsMore(verdict: ToldVerdict, than: ToldVerdict): boolean {
  const [words, fewer] = [verdictWords(verdict), verdictWords(than)];
  return verdict.sentence === than.sentence && words !== fewer && words.startsWith(fewer);
}
