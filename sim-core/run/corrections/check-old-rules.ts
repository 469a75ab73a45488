/** The comparison of `old-rules.ts`, for a front end that has loaded the code under both rules. */
import { ok, type Result } from '../../base/result.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { CorrectionReport } from './explain-correction.ts';
import { compareRules, type JudgedRun } from './old-rules.ts';
import { prepareRun } from '../prepare.ts';
import { runCluster, type RunResult } from '../run.ts';

/** Returns null for a run under today's rules, and if they give the same verdicts. */
export function checkOldRules(
  { lesson, today }: Scenario,
  { spec, verdicts }: RunResult,
): CorrectionReport | null {
  if (!today) return null;
  return compareRules({ lesson, spec, verdicts }, today.ok ? judge(today.value, spec) : today);
}

function judge(scenario: Scenario, requested: RunSpec): Result<JudgedRun> {
  const prepared = prepareRun([scenario], requested);
  if (!prepared.ok) return prepared;
  const { cluster, spec } = prepared.value;
  const { verdicts } = runCluster(cluster, spec);
  return ok({ lesson: scenario.lesson, spec, verdicts, guide: scenario.family?.guide });
}
