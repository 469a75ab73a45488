/** Linearizability of every key of a history. Keys are independent, so each has its own verdict. */
import { capitalise, formatList, formatNumber } from '../../../base/text/format.ts';
import { getChecker } from '../../../checkers/consistency.ts';
import type { Judgement } from '../../../checkers/claims/claim.ts';
import { nameObject } from '../../../checkers/linearizability/explain.ts';
import type { HistoryOperation } from '../../../checkers/histories/history.ts';
import {
  getInitialState,
  type LinearizabilityOptions,
} from '../../../checkers/linearizability/linearizability.ts';
import { groupBy } from '../../../checkers/linearizability/linearizability-parts.ts';
import {
  judgeWithCulprit,
  type HistoryJudgement,
} from '../../../checkers/linearizability/linearizable.ts';
import type { AnyModel } from '../../../checkers/models/all.ts';
import { formatValue } from '../../../checkers/models/format-value.ts';
import type { HistoryFile } from '../../exchange/history-file.ts';
import { isExercised } from '../../exchange/history-warnings.ts';
import type { RecordedVerdict } from '../../exchange/recording/recording.ts';
import type { ImportOptions, ReportProgress } from '../source.ts';
import { compareNumbered } from './labels.ts';

export interface KeyVerdict extends HistoryJudgement {
  readonly key: string;
  /** "Key 2 is not linearizable". */
  readonly title: string;
  /** The first operation whose completion no order can explain. */
  readonly culprit?: HistoryOperation;
}

interface KeyFailure {
  readonly key: string;
  readonly line: number;
  readonly sentence: string;
}

/** For linearizability, each key of an imported history is checked separately. */
export function judgeObjects(
  file: HistoryFile,
  { consistency, budget }: Pick<ImportOptions, 'consistency' | 'budget'>,
  report?: ReportProgress,
): HistoryJudgement & { readonly failures: readonly KeyFailure[] } {
  const { model, operations, initial, origin } = file;
  const checker = getChecker(consistency);
  const quick = { budget, omitsEvidence: true };
  const keys = origin && checker.property === 'linearizable' ? judgeKeys(file, quick, report) : [];
  const failures = keys.flatMap(({ key, culprit, sentence }) =>
    culprit && origin ? [{ key, line: origin.lineOf(culprit.ended), sentence }] : [],
  );
  const find = (wanted: Judgement['outcome']) => keys.find(({ outcome }) => outcome === wanted);
  const worst =
    find('violated') ??
    find('unknown') ??
    keys[0] ??
    checker.judge(model, operations, { initial, budget });
  if (worst.outcome !== 'holds' || keys.length < 2) return { ...worst, failures };
  const sentence = `For each of the ${keys.length} keys, one order explains every response.`;
  return { ...worst, sentence, failures };
}

/** Returns the violations first, the earliest at the front. Each key gets the whole budget. */
export function judgeKeys(
  file: HistoryFile,
  options: Pick<LinearizabilityOptions, 'budget' | 'omitsEvidence'>,
  report?: ReportProgress,
): KeyVerdict[] {
  const { budget, omitsEvidence = false } = options;
  const model = { ...file.model, keyNoun: 'key' };
  const keys = [...groupBy(file.operations, ({ key }) => key)];
  const verdicts = keys.map(([key, operations], index): KeyVerdict => {
    const object = nameObject(model, key);
    report?.(`Checking ${object}`, index / keys.length);
    const initial = { [key]: getInitialState(model, key, file) };
    const { judgement, culprit } = judgeWithCulprit(model, operations, {
      budget,
      omitsEvidence,
      initial,
    });
    const title = `${capitalise(object)} ${PREDICATES[judgement.outcome]}`;
    if (judgement.outcome === 'holds' && !isExercised({ ...file, operations })) {
      return { ...judgement, key, title, premises: 0 };
    }
    if (!culprit) return { ...judgement, key, title };
    return { ...judgement, key, title, sentence: `${title}: ${judgement.sentence}`, culprit };
  });
  const rank = ({ culprit }: KeyVerdict): number => culprit?.ended ?? Number.MAX_SAFE_INTEGER;
  return verdicts.sort((a, b) => rank(a) - rank(b));
}

/** Returns one verdict per failing key, one for the undecided keys, and one for the others. */
export function toVerdicts(model: AnyModel, keys: readonly KeyVerdict[]): RecordedVerdict[] {
  const byOutcome = groupBy(keys, ({ outcome }) => outcome);
  const groups = [
    ...(byOutcome.get('violated') ?? []).map((one) => [one]),
    byOutcome.get('unknown') ?? [],
    byOutcome.get('holds') ?? [],
  ];
  const isUnchecked = keys.every(({ outcome, premises }) => outcome === 'holds' && premises === 0);
  return groups.flatMap((group, index): RecordedVerdict[] => {
    const [first] = group;
    if (!first) return [];
    const { key, culprit, mayNeed: _, ...judgement } = first;
    const claim = {
      claim: group.length === keys.length ? 'linearizable' : `linearizable-${index + 1}`,
      kind: 'always',
      promise: `Each ${key === '' ? 'operation' : 'operation on a key'} ${PROMISE}`,
      source: model.source,
    } as const;
    const merged = group.length > 1 ? mergeKeys(first, group, keys.length) : judgement;
    const title = isUnchecked ? NOTHING_CHECKED : merged.title;
    return [{ ...claim, ...merged, title, ...(culprit ? { culprit: culprit.begun } : {}) }];
  });
}

const PROMISE = 'takes effect at one instant between its invocation and its completion.';

const NOTHING_CHECKED = 'Linearizable, but no result was checked';

const PREDICATES = {
  holds: 'is linearizable',
  violated: 'is not linearizable',
  unknown: 'is undecided',
};

const MAX_NAMED_KEYS = 6;

function mergeKeys(first: KeyVerdict, group: readonly KeyVerdict[], total: number) {
  const { outcome } = first;
  const sorted = group.map(({ key }) => key).sort(compareNumbered);
  const names = sorted.slice(0, MAX_NAMED_KEYS).map(formatValue);
  if (group.length > names.length) names.push(`${formatNumber(group.length - names.length)} more`);
  const subject = `${group.length === total ? 'All ' : ''}${formatNumber(group.length)} keys`;
  const premises = group.reduce((sum, one) => sum + one.premises, 0);
  const title = `${subject} ${PREDICATES[outcome].replace('is', 'are')}`;
  const sentence =
    outcome === 'holds'
      ? `For each of the keys ${formatList(names)}, one order explains every response.`
      : `The keys ${formatList(names)} are undecided. ${first.sentence}`;
  return { outcome, title, sentence, premises, witness: outcome === 'holds' ? [] : first.witness };
}
