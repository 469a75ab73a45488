/** The check of a workload. Each key is a separate instance of it. */
import { countLarge } from '../../../base/text/format.ts';
import { shorten } from '../../../conventions/packed.ts';
import { groupBy } from '../../../checkers/linearizability/linearizability-parts.ts';
import { isUntested, mergeUntested } from '../../../checkers/transactions/untested.ts';
import { isUndermined } from '../../../checkers/workloads/results.ts';
import type { Finding, Warning, WorkloadResult } from '../../../checkers/workloads/workload.ts';
import type { WorkloadFile } from '../checkable.ts';

export interface KeyFinding extends Finding {
  readonly key: string;
}

export interface WorkloadJudgement extends Omit<WorkloadResult, 'warnings'> {
  readonly warnings: readonly string[];
  readonly findings: readonly KeyFinding[];
}

interface DoubtedJudgement extends WorkloadJudgement {
  /** The reasons why the outcome lacks evidence. They are not among the warnings. */
  readonly doubts: readonly Warning[];
}

export function judgeWorkload(file: WorkloadFile): DoubtedJudgement {
  const results = checkEachKey(file);
  const find = (wanted: WorkloadResult['outcome']) =>
    results.find(({ outcome }) => outcome === wanted);
  const proved = results.filter(({ outcome, warnings }) => {
    return outcome === 'violated' && !warnings.some((one) => isUndermined(outcome, one));
  });
  const worst = proved[0] ?? find('violated') ?? find('unknown') ?? results[0]!;
  const premises = results.reduce((sum, one) => sum + one.premises, 0);
  const all = `The property holds for all ${countLarge(results.length, 'key')}.`;
  const exercised = results.filter((one) => one.premises > 0 || one.outcome !== 'holds');
  const warnings = [
    ...mergeUntested(exercised.map((one) => one.untested)),
    ...results.flatMap((one) => one.warnings),
  ];
  const candidates = worst.outcome === 'holds' ? warnings : worst.warnings;
  const doubts = candidates.filter((one) => isUndermined(worst.outcome, one));
  const others = warnings.filter((one) => !doubts.includes(one));
  return {
    ...worst,
    ...(worst.outcome === 'holds' && results.length > 1 && { sentence: all, figures: {} }),
    findings: (proved.length > 0 ? proved : results).flatMap(({ findings }) => findings),
    premises,
    warnings: others.slice(0, MAX_WARNINGS).map(({ sentence }) => sentence),
    doubts: doubts.slice(0, MAX_WARNINGS),
  };
}

/** Leaves out the warnings that an assumption settles. */
function checkEachKey({ workload, operations, initial, assume }: WorkloadFile) {
  const groups = groupBy(operations, ({ key }) => key);
  const checked = [...(groups.size > 0 ? groups : [['', []] as const])].map(([key, onKey]) => {
    return { key, ...workload.check(onKey, { initial, assume }) };
  });
  const undermines = checked.some(({ premises }) => premises > 0) ? undefined : 'holds';
  const vacuous: Warning = { kind: 'nothing-checked', sentence: NOTHING_CHECKED, undermines };
  return checked.map(({ key, ...result }) => {
    const name = (text: string) => (groups.size > 1 ? `Key ${shorten(key, 40)}: ${text}` : text);
    const isVacuous = result.premises === 0 && result.outcome === 'holds';
    const open = [...result.warnings, ...(isVacuous ? [vacuous] : [])].filter(
      ({ settledBy = [] }) => !settledBy.some((one) => assume.includes(one)),
    );
    return {
      ...result,
      findings: result.findings.map((one) => ({ ...one, key, title: name(one.title) })),
      untested: open.filter(isUntested),
      warnings: open
        .filter((one) => !isUntested(one))
        .map((one) => ({ ...one, sentence: name(one.sentence) })),
      sentence: name(result.extent || result.sentence),
    };
  });
}

const NOTHING_CHECKED =
  'Nothing was checked: no result could have shown a lost or wrong update. Log more results.';
const MAX_WARNINGS = 10;
