/**
 * The check of any of Elle's consistency models. A session model is a level with the order of each
 * process. Another model lies between two checks: it fails if the weaker one fails, and holds if
 * the stronger one holds. Between the two, the pass of the weaker check is undermined.
 */
import { formatList } from '../../base/text/format.ts';
import type { Warning, Workload, WorkloadResult } from '../workloads/workload.ts';
import { chooseLevel, listApproximated, splitModels, type Level } from './levels.ts';
import { createTransactionWorkload, UNTIMED } from './workload.ts';

interface ModelOptions {
  readonly budget?: number | undefined;
  /** True if the processes are guessed, so that their order means nothing. */
  readonly lacksProcesses?: boolean | undefined;
}

const SESSION_LEVELS = new Map<string, Level>([
  ['strong-session-read-uncommitted', 'read-uncommitted'],
  ['strong-session-PL-1', 'read-uncommitted'],
  ['strong-session-read-committed', 'read-committed'],
  ['strong-session-PL-2', 'read-committed'],
  ['strong-session-snapshot-isolation', 'snapshot-isolation'],
  ['strong-session-serializable', 'serializable'],
]);

/** The models that strong session snapshot isolation implies. */
const BELOW_SNAPSHOTS = splitModels(
  'read-atomic update-atomic causal-cerone prefix parallel-snapshot-isolation consistent-view ' +
    'cursor-stability forward-consistent-view monotonic-atomic-view monotonic-snapshot-read ' +
    'monotonic-view PL-2+ PL-2L PL-CS PL-FCV PL-MSR',
);

export function createModelWorkload(models: readonly string[], options: ModelOptions): Workload {
  const level = chooseLevel(models);
  const workload = createTransactionWorkload(level, options.budget);
  const check: Workload['check'] = (...input) => {
    const result = workload.check(...input);
    if (result.outcome !== 'holds') return result;
    const unproved: string[] = [];
    const approximated = listApproximated(models);
    for (const model of approximated) {
      const found = createUpperBound(model, options).check(...input);
      const exact = !options.lacksProcesses && SESSION_LEVELS.get(model);
      if (exact && found.outcome !== 'holds') return { ...found, model: `strong-session-${exact}` };
      if (!isProof(found)) unproved.push(model);
    }
    const proved = approximated.filter((model) => !unproved.includes(model));
    const more = proved.length > 0 ? ` It also satisfies ${formatList(proved)}.` : '';
    const warnings = unproved.map((model) => warnOfWeakerLevel(model, level));
    return {
      ...result,
      ...(proved.length > 0 && unproved.length === 0 && { model: [...new Set(models)].join() }),
      sentence: result.sentence + more,
      warnings: [...warnings, ...result.warnings],
    };
  };
  const asked = listApproximated(models).length > 0 ? formatList(models) : level;
  return { ...workload, noun: `transactions (${asked})`, check };
}

/** Returns the weakest check that implies the model. */
function createUpperBound(model: string, { budget, lacksProcesses }: ModelOptions): Workload {
  const hasRealTime = model.startsWith('strong-') && !SESSION_LEVELS.has(model);
  if (hasRealTime || lacksProcesses)
    return createTransactionWorkload('strict-serializable', budget);
  const bound = BELOW_SNAPSHOTS.includes(model) ? 'snapshot-isolation' : 'serializable';
  return createTransactionWorkload(SESSION_LEVELS.get(model) ?? bound, budget, true);
}

function isProof({ outcome, warnings }: WorkloadResult): boolean {
  return outcome === 'holds' && !warnings.includes(UNTIMED);
}

function warnOfWeakerLevel(model: string, level: Level): Warning {
  return {
    kind: `unchecked ${model}`,
    sentence:
      `Lightcone cannot decide ${model} for this history, which satisfies the weaker ${level}. ` +
      `Ask for ${level} if that is enough.`,
    undermines: 'holds',
  };
}
