/** Conversion of a parsed history to a draft with verdicts. */
import { capitalise } from '../../../base/text/format.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { findConsistency, isCausal, listConsistencies } from '../../../checkers/consistency.ts';
import type { Finding, WorkloadOperation } from '../../../checkers/workloads/workload.ts';
import type { RecordedVerdict } from '../../exchange/recording/recording.ts';
import type { Checkable, Gap, WorkloadFile } from '../checkable.ts';
import type { DraftEvent } from '../draft.ts';
import { NO_MODEL, type Conversion, type DoubtChoice } from '../source.ts';
import type { ImportOptions, ReportProgress } from '../source.ts';
import { explainUnchecked, listOffered, prepareCheck, type Check } from './check.ts';
import { decide, isOpen, type Decision } from './decide.ts';
import { drawVerdicts } from './draw-verdicts.ts';
import type { History } from './history.ts';
import { judgeWorkload, type WorkloadJudgement } from './judge-workload.ts';
import { readAsItLooks } from './respell.ts';
import { describeHistory } from './summary.ts';
import { findUnsupported } from './verdict.ts';

export interface HistoryConversion extends Conversion {
  /** For a workload, the finding behind each violated verdict. */
  readonly findings: readonly Finding[];
}

export function convertHistory(
  read: History,
  options: ImportOptions,
  report: ReportProgress,
): Result<HistoryConversion> {
  const assumed = readAsItLooks(read, options);
  if (!assumed.ok) return assumed;
  const history = assumed.value;
  const check = prepareCheck(history, options);
  if (!check.ok) return check;
  return buildConversion(
    history,
    { offered: listOffered(history), check: check.value },
    options,
    report,
  );
}

/** Returns an error unless the check supports the consistency model. */
function refuseConsistency(
  check: Check | null,
  { consistency }: ImportOptions,
): Result<never> | null {
  const known = findConsistency(consistency);
  if (!known.ok) return known;
  if (!check && (consistency === 'sequential' || isCausal(consistency))) {
    return err(
      `${capitalise(consistency ?? '')} consistency needs a model, such as register. Name one.`,
    );
  }
  const unsupported = check && findUnsupported(check.file, consistency);
  return unsupported ? err(unsupported) : null;
}

/** Draws a history, and judges it if it has a check. */
export function buildConversion(
  history: History,
  { offered, check }: { readonly offered: readonly string[]; readonly check: Check | null },
  options: ImportOptions,
  report: ReportProgress,
): Result<HistoryConversion> {
  const refusal = refuseConsistency(check, options);
  if (refusal) return refusal;
  const drawn = { content: 'history', ...history.draw(), isLogical: history.isLogical } as const;
  if (!check) {
    const reason = options.model === NO_MODEL ? '' : ` ${explainUnchecked(history, offered)}`;
    const summary = `${describeHistory(history)}.${reason}`;
    const doubts = toDoubtChoice(history.gaps, { reason: '', offered: [] }, options);
    const notices = [...history.gaps.map(({ sentence }) => sentence), ...history.notices];
    return ok({
      draft: { ...drawn, summary, notices, verdicts: recordGaps(doubts.gaps) },
      choices: { model: { chosen: NO_MODEL, offered }, doubts },
      findings: [],
    });
  }
  const { file, summary, choice } = check;
  const checked = judgeForDiagram(check, history, options, report);
  const decision = decide(file, checked, options);
  const { verdicts, findings } = decision.reason
    ? { verdicts: [toUndecided(checked.verdicts, file, decision)], findings: [] }
    : checked;
  const { gaps = [] } = file.doubts ?? {};
  const all = [
    decision.reason ? [decision.reason] : [],
    decision.warnings,
    history.notices,
    file.notices,
    checked.warnings,
  ];
  const notices = [...new Set(all.flat())];
  const doubts = toDoubtChoice(gaps, decision, options);
  const { consistency: chosen = 'linearizable' } = options;
  const consistency = 'model' in file && {
    consistency: { chosen, offered: listConsistencies(file.model, file.operations) },
  };
  return ok({
    draft: { ...drawn, events: nameWitnesses(drawn.events, findings), summary, verdicts, notices },
    choices: { model: { ...choice, ...consistency, offered }, doubts },
    findings,
  });
}

function toDoubtChoice(
  gaps: readonly Gap[],
  { reason, offered }: Pick<Decision, 'reason' | 'offered'>,
  { assume = [] }: ImportOptions,
): DoubtChoice {
  const open = gaps.filter((gap) => isOpen(gap, { assume }));
  const settling = open.flatMap(({ settledBy = ['harmless-gaps'] as const }) => settledBy);
  return {
    reason,
    assumed: assume,
    offered: [...new Set([...offered, ...settling])],
    gaps: open.map(({ sentence }) => sentence),
  };
}

/** A recording stores verdicts but no notices, and must not pass for a whole history. */
function recordGaps(gaps: readonly string[]): RecordedVerdict[] {
  if (gaps.length === 0) return [];
  const claim = { claim: 'whole-history', kind: 'always', outcome: 'unknown' } as const;
  const title = 'A part of the file was not read';
  return [{ ...claim, title, sentence: gaps.join(' '), witness: [], premises: 0 }];
}

/** Replaces the checker's verdicts. The witness remains, and shows what is in doubt. */
function toUndecided(
  verdicts: readonly RecordedVerdict[],
  file: Checkable,
  { reason }: Decision,
): RecordedVerdict {
  const { evidence: _, culprit: _culprit, cycle: _cycle, ...first } = verdicts[0] ?? NO_CALLS;
  const claim = 'model' in file ? first.claim.replace(/-\d+$/, '') : first.claim;
  return { ...first, claim, outcome: 'unknown', title: 'The verdict is unknown', sentence: reason };
}

const NO_CALLS: RecordedVerdict = {
  claim: 'linearizable',
  kind: 'always',
  outcome: 'holds',
  sentence: '',
  witness: [],
  premises: 0,
};

/** Adds the names that sentences use, such as T3, to the labels. A cycle draws its own names. */
export function nameWitnesses(
  events: readonly DraftEvent[],
  findings: readonly Finding[],
): readonly DraftEvent[] {
  const names = new Map(
    findings.flatMap(({ cycle, witness, labels = [] }) =>
      cycle ? [] : labels.map(({ name }, index) => [witness[index]?.begun, name] as const),
    ),
  );
  for (const { from } of findings.flatMap(({ cycle = [] }) => cycle)) names.delete(from);
  if (names.size === 0) return events;
  return events.map((event, index) =>
    names.has(index) ? { ...event, label: `${names.get(index)}: ${event.label}` } : event,
  );
}

function judgeForDiagram(
  { file }: Check,
  history: History,
  options: ImportOptions,
  report: ReportProgress,
) {
  if ('workload' in file) {
    report(`Checking ${file.workload.noun}`);
    const judged = judgeWorkload(file);
    return { ...judged, verdicts: toWorkloadVerdicts(file, judged) };
  }
  const verdicts = drawVerdicts(file, history.draw().events, options, report);
  // The worst verdict comes first.
  return { outcome: verdicts[0]?.outcome ?? 'holds', verdicts, findings: [], warnings: [] };
}

/** Returns one verdict for each finding, or else one for the whole history. */
export function toWorkloadVerdicts(
  { workload, level }: Pick<WorkloadFile, 'workload' | 'level'>,
  { outcome, findings, sentence, extent, premises, witness, model }: WorkloadJudgement,
): RecordedVerdict[] {
  const { name, noun, property: promise, source } = workload;
  const claim = level ?? name;
  const common = { kind: 'always', outcome, promise, source, premises } as const;
  if (findings.length === 0) {
    const state = outcome === 'unknown' ? 'undecided' : premises > 0 ? 'valid' : 'nothing to check';
    const subject = (model ?? level)?.replaceAll('-', ' ') ?? noun.replace(/^an? /, '');
    const title = `${capitalise(subject)}: ${state}`;
    return [{ ...common, claim, title, sentence, witness: listEvents(witness) }];
  }
  return findings.map(({ title, cycle, culprit, ...finding }, index) => ({
    ...common,
    claim: index === 0 ? claim : `${claim}-${index + 1}`,
    title,
    sentence:
      extent !== '' && findings.every(({ key }) => key === finding.key)
        ? `${finding.sentence} ${sentence}`
        : finding.sentence,
    witness: listEvents(finding.witness),
    culprit: culprit.begun,
    ...(cycle && { cycle }),
  }));
}

function listEvents(operations: readonly WorkloadOperation[]): number[] {
  const events = operations.flatMap(({ begun, ended }) => (ended < 0 ? [begun] : [begun, ended]));
  return events.sort((a, b) => a - b);
}
