/** The conversion of a checker's result to the verdicts of a test. */
import { formatList } from '../../sim-core/base/text/format.ts';
import { groupBy } from '../../sim-core/checkers/linearizability/linearizability-parts.ts';
import { isUntested } from '../../sim-core/checkers/transactions/untested.ts';
import { isMarkedFinal, isOk, isUndermined } from '../../sim-core/checkers/workloads/results.ts';
import type { Finding, Workload } from '../../sim-core/checkers/workloads/workload.ts';
import type { WorkloadOperation } from '../../sim-core/checkers/workloads/workload.ts';
import type { WorkloadResult } from '../../sim-core/checkers/workloads/workload.ts';
import { toWorkloadVerdicts } from '../../sim-core/formats/imports/history/convert.ts';
import type { Operation, WorkloadCheck } from './workload.ts';

export function report(claim: string, checker: Workload, result: WorkloadResult): WorkloadCheck {
  const { findings, warnings, figures, extent = '' } = result;
  const verdicts = toWorkloadVerdicts(
    { workload: { ...checker, name: claim }, level: null },
    {
      ...result,
      extent,
      warnings: [],
      sentence: extent || result.sentence,
      findings: findings.map((finding) => ({ ...finding, key: '' })),
    },
  );
  const sentence = findings[0]?.sentence ?? result.sentence;
  const check = { verdicts, findings, sentence, warnings, figures };
  // Whether anything was tested is decided over all runs.
  const doubt = warnings.find((one) => isUndermined('holds', one) && !isUntested(one));
  if (!doubt || result.outcome !== 'holds') return check;
  const others = warnings.filter((one) => one !== doubt);
  return withholdPass({ ...check, warnings: others }, doubt.sentence);
}

/**
 * Removes the findings that a test does not count.
 * @param sentence describes the run if no finding remains
 */
export function omitFindings(
  result: WorkloadResult,
  types: readonly string[],
  sentence: string,
): WorkloadResult {
  const findings = result.findings.filter(({ type }) => !types.includes(type));
  if (findings.length === result.findings.length) return result;
  const outcome = findings.length > 0 ? 'violated' : 'holds';
  return { ...result, outcome, findings, sentence, extent: '' };
}

/** Returns the nodes whose last final operation did not succeed. A client stops once one does. */
export function listUnfinished(history: readonly Operation[]): string[] {
  const last = new Map(history.filter(isMarkedFinal).map((one) => [one.server, one]));
  return [...last.values()].filter((one) => !isOk(one)).map(({ server }) => server);
}

/** A workload with final requests. */
interface Finals {
  readonly claim: string;
  readonly checker: Workload;
  readonly request: 'read' | 'poll';
  /** The type of the finding that only says that an update has not arrived yet. */
  readonly missing: string;
}

/**
 * Reports a workload with final requests. Any other finding replaces a missing update, because no
 * wait repairs it. A pass needs every node's answer to its final request.
 */
export function reportFinals(
  { claim, checker, request, missing }: Finals,
  result: WorkloadResult,
  history: readonly Operation[],
): WorkloadCheck {
  if (result.findings.some(({ type }) => type !== missing))
    return report(claim, checker, omitFindings(result, [missing], ''));
  if (result.outcome === 'violated') return { ...report(claim, checker, result), mayRecover: true };
  const nodes = listUnfinished(history);
  if (nodes.length === 0 && history.some(isMarkedFinal)) return report(claim, checker, result);
  const cause =
    nodes.length === 0
      ? `The run has no final ${request}`
      : `The final ${request} of ${formatList(nodes)} did not succeed`;
  const sentence = `${cause}, so it is unknown whether an update is lost.`;
  const unknown = { outcome: 'unknown', sentence, extent: '', witness: [], warnings: [] } as const;
  return {
    ...report(claim, checker, { ...result, ...unknown }),
    mayRecover: true,
    isUnanswered: true,
  };
}

/** Turns a pass into the outcome unknown. */
export function withholdPass(check: WorkloadCheck, sentence: string): WorkloadCheck {
  const verdicts = check.verdicts.map((one) => ({ ...one, outcome: 'unknown' as const, sentence }));
  return { ...check, verdicts, sentence };
}

/** Adds the nodes that the clients called to each finding's sentence. */
export function nameServers(result: WorkloadResult, history: readonly Operation[]): WorkloadResult {
  const name = (finding: Finding): Finding => ({
    ...finding,
    sentence: addServers(finding.sentence, history, finding.witness),
  });
  return { ...result, findings: result.findings.map(name) };
}

/** Adds "c1 called n0, and c2 called n1." for the clients of the witness. */
export function addServers(
  sentence: string,
  history: readonly Operation[],
  witness: readonly WorkloadOperation[],
): string {
  if (history.every(({ server }) => server === history[0]?.server)) return sentence;
  const lanes = new Set(witness.map(({ lane }) => lane));
  const getServer = (lane: string) => history.find((one) => one.lane === lane)?.server ?? '';
  const calls = [...groupBy([...lanes], getServer)].map(
    ([server, clients]) => `${formatList(clients)} called ${server}`,
  );
  return calls.length === 0 ? sentence : `${sentence} ${calls.join(', and ')}.`;
}

/** Returns the node that an operation of the history called. */
export function findServer(history: readonly Operation[], { begun }: WorkloadOperation): string {
  return history.find((one) => one.begun === begun)?.server ?? 'a node';
}
