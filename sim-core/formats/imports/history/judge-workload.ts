/** The check of a workload. Each key is a separate instance of it. */
import { countLarge } from '../../../base/format.ts';
import { shorten } from '../../../base/packed.ts';
import { groupBy } from '../../../checkers/linearizability-parts.ts';
import { isUntested, mergeUntested } from '../../../checkers/transactions/untested.ts';
import type { Finding, WorkloadResult } from '../../../checkers/workloads/workload.ts';
import type { WorkloadFile } from '../checkable.ts';

export interface KeyFinding extends Finding {
  readonly key: string;
}

export interface WorkloadJudgement extends Omit<WorkloadResult, 'warnings'> {
  readonly warnings: readonly string[];
  readonly findings: readonly KeyFinding[];
}

export function judgeWorkload({ workload, operations, initial }: WorkloadFile): WorkloadJudgement {
  const groups = groupBy(operations, ({ key }) => key);
  const results = [...(groups.size > 0 ? groups : [['', []] as const])].map(([key, onKey]) => {
    const result = workload.check(onKey, { initial });
    const name = (text: string) => (groups.size > 1 ? `Key ${shorten(key, 40)}: ${text}` : text);
    const findings = result.findings.map((one) => ({ ...one, key, title: name(one.title) }));
    const isVacuous = result.premises === 0 && result.outcome === 'holds';
    return {
      ...result,
      findings,
      untested: result.warnings.filter(isUntested),
      warnings: [
        ...result.warnings.filter((one) => !isUntested(one)).map(({ sentence }) => sentence),
        ...(isVacuous ? [NOTHING_CHECKED] : []),
      ].map(name),
      sentence: name(result.extent || result.sentence),
    };
  });
  const find = (wanted: WorkloadResult['outcome']) =>
    results.find(({ outcome }) => outcome === wanted);
  const worst = find('violated') ?? find('unknown') ?? results[0]!;
  const premises = results.reduce((sum, one) => sum + one.premises, 0);
  const all = `The property holds for all ${countLarge(results.length, 'key')}.`;
  const exercised = results.filter((one) => one.premises > 0 || one.outcome !== 'holds');
  const untested = mergeUntested(exercised.map((one) => one.untested));
  return {
    ...worst,
    ...(worst.outcome === 'holds' && results.length > 1 && { sentence: all, figures: {} }),
    findings: results.flatMap(({ findings }) => findings),
    premises,
    warnings: [
      ...untested.map(({ sentence }) => sentence),
      ...results.flatMap(({ warnings }) => warnings),
    ].slice(0, MAX_WARNINGS),
  };
}

const NOTHING_CHECKED = 'Nothing was checked: no operation has a result that could be wrong.';
const MAX_WARNINGS = 10;
