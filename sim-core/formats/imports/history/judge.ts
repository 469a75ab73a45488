/** Linearizability of every key of a history. Keys are independent, so each has its own verdict. */
import { capitalise, formatList, formatNumber } from '../../../base/format.ts';
import { nameObject } from '../../../checkers/explain.ts';
import type { HistoryOperation } from '../../../checkers/history.ts';
import { getInitialState, type LinearizabilityOptions } from '../../../checkers/linearizability.ts';
import { groupBy } from '../../../checkers/linearizability-parts.ts';
import { judgeWithCulprit, type HistoryJudgement } from '../../../checkers/linearizable.ts';
import type { AnyModel } from '../../../checkers/models/all.ts';
import { formatTyped, formatValue } from '../../../checkers/models/format-value.ts';
import type { HistoryFile } from '../../exchange/history-file.ts';
import { reviewHistory } from '../../exchange/history-warnings.ts';
import type { RecordedVerdict } from '../../exchange/recording/recording.ts';
import type { ReportProgress } from '../source.ts';
import { compareNumbered } from './labels.ts';

export interface KeyVerdict extends HistoryJudgement {
  readonly key: string;
  /** "Key 2 is not linearizable". */
  readonly title: string;
  /** The first operation whose completion no order can explain. */
  readonly culprit?: HistoryOperation;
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
    const judge = (initial: HistoryOperation['value']) =>
      judgeWithCulprit(model, operations, { budget, omitsEvidence, initial: { [key]: initial } });
    const initial = getInitialState(model, key, file);
    const { judgement, culprit } = judge(initial);
    const title = `${capitalise(object)} ${PREDICATES[judgement.outcome]}`;
    if (
      judgement.outcome === 'holds' &&
      !reviewHistory({ ...file, operations }, 'holds').exercised
    ) {
      return { ...judgement, key, title, premises: 0 };
    }
    if (!culprit) return { ...judgement, key, title };
    let sentence = `${title}: ${judgement.sentence}`;
    const needed = culprit.name === 'cas' ? (culprit.args['from'] ?? null) : culprit.value;
    const isCandidate = file.origin?.isInitialAssumed && model.holds(needed);
    if (isCandidate && judge(needed).judgement.outcome === 'holds') {
      sentence +=
        ` This depends on the assumed initial value: ${object} is linearizable if it starts ` +
        `as ${formatTyped(needed)}.`;
    }
    return { ...judgement, key, title, sentence, culprit };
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
