/**
 * The decision whether a verdict has evidence. `judge`, the library, the diagram and the exports
 * all take it from here. A checker's outcome becomes unknown if it rests on a gap in the file, on a
 * guess about its meaning, or on no tested result.
 *
 * A guess is weighed by checking its other reading, whose own guesses are weighed in turn. An
 * ordinary history has few guesses or none, so it is usually checked once.
 */
import { adviseAssuming, type Assumption } from '../../../checkers/claims/assumptions.ts';
import type { Judgement } from '../../../checkers/claims/claim.ts';
import { getChecker } from '../../../checkers/consistency.ts';
import { isMarkedFinal, isUndermined } from '../../../checkers/workloads/results.ts';
import type { Finding, Warning } from '../../../checkers/workloads/workload.ts';
import type { HistoryFile } from '../../exchange/history-file.ts';
import { explainUnexercised, isNeverUpdated } from '../../exchange/history-warnings.ts';
import type { Checkable, Gap, Guess } from '../checkable.ts';
import type { ImportOptions } from '../source.ts';
import { judgeObjects } from './judge.ts';
import { judgeWorkload } from './judge-workload.ts';

export type JudgeSettings = Pick<ImportOptions, 'consistency' | 'budget' | 'assume'>;

type Outcome = Judgement['outcome'];

/** What the checker found in the history as it was read. */
interface Checked {
  readonly outcome: Outcome;
  /** For objects: one for each key that is not linearizable. */
  readonly failures?: readonly unknown[];
  /** The remaining fields are for a workload. */
  readonly findings?: readonly Finding[];
  readonly doubts?: readonly Doubt[];
}

interface Doubt extends Pick<Warning, 'sentence' | 'settledBy'> {
  /** True if the sentence names the assumptions. */
  readonly hasAdvice?: boolean;
}

export interface Decision {
  readonly outcome: Outcome;
  /** Why the checker's outcome lacks evidence, and what settles it. Empty if it has evidence. */
  readonly reason: string;
  /** The assumptions that `reason` names. */
  readonly offered: readonly Assumption[];
  /** The gaps that cannot change the outcome. */
  readonly warnings: readonly string[];
}

export function decide(file: Checkable, checked: Checked, settings: JudgeSettings): Decision {
  const { gaps = [] } = file.doubts ?? {};
  const open = gaps.filter((gap) => {
    return isOpen(gap, settings) && mayChange(gap, file, checked, settings);
  });
  const doubts = [
    ...open.map(({ sentence, settledBy = HARMLESS }) => ({ sentence, settledBy })),
    ...listDoubts(file, checked, settings),
  ];
  return {
    outcome: doubts.length > 0 ? 'unknown' : checked.outcome,
    reason: doubts.map(describeDoubt).join(' '),
    offered: [...new Set(doubts.flatMap(({ settledBy = [] }) => settledBy))],
    warnings: gaps.filter((gap) => !open.includes(gap)).map(({ sentence }) => sentence),
  };
}

const HARMLESS: readonly Assumption[] = ['harmless-gaps'];

/** True if the gap could change some verdict, and no assumption settles it. */
export function isOpen(
  { undermines, settledBy = HARMLESS }: Gap,
  { assume = [] }: JudgeSettings,
): boolean {
  return undermines !== undefined && !settledBy.some((one) => assume.includes(one));
}

export function check(file: Checkable, settings: JudgeSettings): Checked {
  return 'model' in file ? judgeObjects(file, settings) : judgeWorkload(file);
}

/** Advice that a later doubt repeats is given only there. */
function describeDoubt(
  { sentence, settledBy = [], hasAdvice }: Doubt,
  index: number,
  all: Doubt[],
): string {
  const isRepeated = all.slice(index + 1).some((one) => one.settledBy?.[0] === settledBy[0]);
  return hasAdvice || settledBy.length === 0 || isRepeated
    ? sentence
    : `${sentence} ${adviseAssuming(settledBy)}`;
}

/** Lists all doubts except the gaps, which are the same in every reading. */
function listDoubts(file: Checkable, checked: Checked, settings: JudgeSettings): Doubt[] {
  const { outcome } = checked;
  const isPassed = 'model' in file && outcome === 'holds';
  const own = isPassed ? listUntested(file, settings) : (checked.doubts ?? []);
  const weigh = (guess: Guess): Doubt[] => {
    const other = guess.reread();
    const found = other && check(other, settings);
    const isSame = found?.outcome === outcome;
    if (other && isSame && (own.length > 0 || listDoubts(other, found, settings).length === 0))
      return [];
    const verb = !found || isSame || found.outcome === 'unknown' ? 'may change' : 'changes';
    const sentence = `The verdict ${verb} if ${guess.condition}. ${guess.detail}`;
    return [{ ...guess, sentence, hasAdvice: true }];
  };
  const { guesses = [] } = file.doubts ?? {};
  return [...guesses.filter((guess) => isUndermined(outcome, guess)).flatMap(weigh), ...own];
}

/** The sentence also answers a user who asks only whether the model allows the history. */
function listUntested(file: HistoryFile, { assume, consistency }: JudgeSettings): Doubt[] {
  const unexercised = explainUnexercised(file);
  if (unexercised !== null) return [{ sentence: unexercised }];
  if (assume?.includes('stored-writes') || !isNeverUpdated(file)) return [];
  const sentence =
    'Nothing was tested: no result shows an update. The history is ' +
    `${getChecker(consistency).property}, but a store that ignores updates would give the same ` +
    'results. Log a result that depends on an update, such as a read of a written value.';
  return [{ sentence, settledBy: ['stored-writes'] }];
}

/** A violation stands if the entries before the gap prove it, whatever follows them. */
function mayChange(gap: Gap, file: Checkable, checked: Checked, settings: JudgeSettings): boolean {
  if (!isUndermined(checked.outcome, gap)) return false;
  if (checked.outcome === 'holds' || gap.line === undefined || file.doubts?.isDisordered)
    return true;
  if (gap.line === Infinity) return !isIrrevocable(file, checked, settings);
  const start = file.doubts?.readBefore?.(gap.line);
  const found = start && check(start, settings);
  return (
    !found ||
    !isIrrevocable(start, found, settings) ||
    listDoubts(start, found, settings).length > 0
  );
}

/** The findings that a later operation could explain. */
const REVOCABLE = new Set([
  'no-serial-order',
  'unknown-account',
  'lost-write',
  'unseen-message',
  'skip-after-assign',
]);

/** True if the history has a violation that no continuation can remove. */
function isIrrevocable(file: Checkable, checked: Checked, settings: JudgeSettings): boolean {
  if (checked.outcome !== 'violated') return false;
  // Without real time, a read may return a write that begins later.
  if ('model' in file) return (settings.consistency ?? 'linearizable') === 'linearizable';
  return (checked.findings ?? []).some(({ type, culprit }) => {
    if (type === 'garbage-read')
      return file.level === 'strict-serializable' && !culprit.isBeginGuessed;
    if (type === 'lost-value' || type === 'wrong-final-read') return isMarkedFinal(culprit);
    return !REVOCABLE.has(type);
  });
}
