/** Lightcone's verdict on one history, with its warnings, as `judge` reports it. */
import type { Fields } from '../../../base/text/fields.ts';
import { appliesToObjects, getChecker, nameVerdict } from '../../../checkers/consistency.ts';
import type { HistoryJudgement } from '../../../checkers/linearizability/linearizable.ts';
import type { HistoryFile } from '../../exchange/history-file.ts';
import { isExercised } from '../../exchange/history-warnings.ts';
import { hasTransactions, type Checkable, type WorkloadFile } from '../checkable.ts';
import type { ReportProgress } from '../source.ts';
import { decide, type JudgeSettings } from './decide.ts';
import { judgeObjects } from './judge.ts';
import { judgeWorkload, type KeyFinding } from './judge-workload.ts';
import { reportProof, type ReportedProof } from './proof.ts';

export const VALIDITY = { holds: 'valid', violated: 'not valid', unknown: 'unknown' } as const;

export interface HistoryVerdict
  extends Pick<HistoryJudgement, 'outcome' | 'witness' | 'mayNeed'>, ReportedProof {
  /** Such as `linearizable`, `not valid`, `unknown`, or the name of one of Elle's models. */
  readonly verdict: string;
  readonly operations: number;
  readonly sentence: string;
  /** False if no operation has a result that the checker could reject. */
  readonly exercised: boolean;
  readonly warnings: readonly string[];
  /** Only for a sketch with a `?`: the values that it can have. */
  readonly values?: readonly string[];
  /** Only for another tool's format: what was recognised and assumed, and each failure. */
  readonly summary?: string;
  readonly failures?: readonly Failure[];
  /** Only for a workload: its name, the checked property, and its counts. */
  readonly workload?: string;
  readonly property?: string;
  readonly figures?: Fields;
}

/** A key that is not linearizable, or one kind of violation in a workload. */
export interface Failure {
  readonly key: string;
  /** The line of the completion that is wrong. */
  readonly line: number;
  readonly sentence: string;
  /** The remaining fields are only for a workload. */
  readonly type?: string;
  readonly title?: string;
  readonly witness?: readonly WitnessedOperation[];
  /** For transactions: the levels that forbid the anomaly, and one sentence per edge. */
  readonly rulesOut?: readonly string[];
  readonly cycle?: readonly string[];
}

interface WitnessedOperation {
  /** The line of the completion, or of the invocation if there is none. */
  readonly line: number;
  readonly process: string;
  /** For a transaction: its name in the sentences, and its steps. */
  readonly name?: string;
  readonly text?: string;
}

/** Returns an error message if the consistency model does not apply to the history. */
export function findUnsupported(file: Checkable, consistency: string | undefined): string | null {
  if (consistency === 'weak-causal' && hasTransactions(file))
    return 'weak-causal applies to reads and writes, and this history has transactions.';
  if (consistency === undefined || hasTransactions(file)) return null;
  if (!appliesToObjects(consistency))
    return `${consistency} applies to transactions, and this history has none.`;
  if ('model' in file) {
    const { model, operations, origin } = file;
    const locate = origin && ((event: number): string => `line ${origin.lineOf(event)}`);
    return getChecker(consistency).validate?.(model, operations, locate) ?? null;
  }
  return (
    `This history is checked as ${file.workload.noun}, which has no choice of consistency. ` +
    'Omit the consistency, or name the model of an object, such as set or counter.'
  );
}

/** `findUnsupported` must have accepted the history. */
export function judgeCheckable(
  file: Checkable,
  settings: JudgeSettings,
  report?: ReportProgress,
): HistoryVerdict {
  return 'model' in file ? reportObjects(file, settings, report) : reportWorkload(file, settings);
}

function reportObjects(
  file: HistoryFile,
  settings: JudgeSettings,
  report?: ReportProgress,
): HistoryVerdict {
  const { origin } = file;
  const checked = judgeObjects(file, settings, report);
  const { outcome, reason, warnings } = decide(file, checked, settings);
  const { sentence, witness, mayNeed, failures } = checked;
  return {
    outcome,
    verdict: nameVerdict(getChecker(settings.consistency), outcome),
    operations: origin?.operations ?? file.operations.length,
    sentence: reason || sentence,
    witness: origin || reason ? [] : witness,
    ...(mayNeed === undefined ? {} : { mayNeed }),
    exercised: isExercised(file),
    warnings,
    ...(outcome === 'holds' && reportProof(file, settings)),
    ...(origin && { summary: origin.summary, failures: reason ? [] : failures }),
  };
}

function reportWorkload(file: WorkloadFile, settings: JudgeSettings): HistoryVerdict {
  const { workload, level, origin } = file;
  const checked = judgeWorkload(file);
  const { outcome, reason, warnings } = decide(file, checked, settings);
  const { sentence, premises, findings, figures } = checked;
  const model = checked.model ?? level;
  const named =
    model === null ? null : { holds: model, violated: `not ${model}`, unknown: 'unknown' };
  return {
    outcome,
    verdict: (named ?? VALIDITY)[outcome],
    operations: origin.operations,
    sentence: reason || sentence,
    witness: [],
    exercised: premises > 0 || checked.outcome === 'violated',
    warnings: [...checked.warnings, ...warnings],
    summary: origin.summary,
    failures: reason ? [] : findings.map((finding) => toFailure(finding, origin.lineOf)),
    workload: workload.name,
    property: workload.property,
    figures,
  };
}

function toFailure(finding: KeyFinding, lineOf: (event: number) => number): Failure {
  const { key, type, title, sentence, culprit, labels, rulesOut, cycle } = finding;
  const getLine = ({ begun, ended }: KeyFinding['culprit']) => lineOf(Math.max(begun, ended));
  const witness = finding.witness.map((one, index) => {
    return { line: getLine(one), process: one.process, ...labels?.[index] };
  });
  return {
    key,
    line: getLine(culprit),
    sentence,
    type,
    title,
    witness,
    ...(rulesOut && { rulesOut }),
    ...(cycle && { cycle: cycle.map((edge) => edge.sentence) }),
  };
}
