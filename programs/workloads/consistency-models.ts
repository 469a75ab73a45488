/** Elle's consistency models, which `--consistency-models` names, and their isolation levels. */
import { suggest } from '../../sim-core/base/nearest.ts';
import { quoted } from '../../sim-core/base/quoted.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { DEFAULT_LEVEL, isAtLeast, LEVELS } from '../../sim-core/checkers/transactions/levels.ts';
import type { Level } from '../../sim-core/checkers/transactions/levels.ts';

/** The models that equal each level. Repeatable read is one, because there are no predicates. */
const EQUAL: Record<Level, string> = {
  'read-uncommitted': 'read-uncommitted PL-1',
  'read-committed': 'read-committed PL-2',
  'snapshot-isolation': 'snapshot-isolation PL-SI',
  serializable: 'serializable conflict-serializable repeatable-read PL-2.99 PL-3',
  'strict-serializable': 'strict-serializable strong-serializable linearizable PL-SS',
};

/** The models below snapshot isolation in which Elle needs a transaction to read its own writes. */
const ATOMIC = 'read-atomic update-atomic causal-cerone prefix parallel-snapshot-isolation';

/** The other models, by the strongest level that Lightcone can check for each. */
const STRONGER: Record<Level, string> = {
  'read-uncommitted':
    'strong-read-uncommitted strong-session-read-uncommitted strong-PL-1 strong-session-PL-1 ' +
    'sequential causal PRAM monotonic-reads monotonic-writes read-your-writes writes-follow-reads',
  'read-committed':
    `${ATOMIC} consistent-view cursor-stability forward-consistent-view monotonic-atomic-view ` +
    'monotonic-snapshot-read monotonic-view strong-read-committed strong-session-read-committed ' +
    'update-serializable view-serializable session-serializable 1SR strong-PL-2 ' +
    'strong-session-PL-2 PL-2+ PL-2L PL-3U PL-CS PL-FCV PL-MSR',
  'snapshot-isolation': 'strong-session-snapshot-isolation strong-snapshot-isolation',
  serializable: 'strong-session-serializable',
  'strict-serializable': '',
};

export interface LevelChoice {
  readonly level: Level;
  readonly needsOwnWrites: boolean;
  /** One for each model that the level only approximates. */
  readonly warnings: readonly string[];
}

/** Returns the strongest level that one of the models implies. */
export function chooseLevel(models: readonly string[]): Result<LevelChoice> {
  const listModels = (level: Level): string[] => split(`${EQUAL[level]} ${STRONGER[level]}`);
  const known = LEVELS.flatMap(listModels);
  const unknown = models.find((model) => !known.includes(model));
  if (unknown !== undefined) {
    const names = known.filter((name) => !/[A-Z]/.test(name));
    return err(`There is no consistency model ${quoted(unknown)}. ${suggest(unknown, names)}`);
  }
  const isAsked = (model: string): boolean => models.includes(model);
  const level = LEVELS.findLast((one) => listModels(one).some(isAsked)) ?? DEFAULT_LEVEL;
  const approximated =
    level === 'strict-serializable' ? [] : Object.values(STRONGER).flatMap(split);
  return ok({
    level,
    needsOwnWrites: isAtLeast(level, 'snapshot-isolation') || split(ATOMIC).some(isAsked),
    warnings: approximated
      .filter(isAsked)
      .map((model) => `Only ${level} was checked, so a violation of ${model} may be missed.`),
  });
}

function split(names: string): string[] {
  return names.match(/\S+/g) ?? [];
}
