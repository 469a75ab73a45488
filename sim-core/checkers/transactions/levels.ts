/**
 * Isolation levels, and the anomalies that rule them out (Adya, "Weak Consistency: A Generalized
 * Theory and Optimistic Implementations for Distributed Transactions", 1999).
 * This file has the only table of their names, which `test`, `judge` and a run's log share.
 */
import { suggest } from '../../base/text/nearest.ts';
import { quoted } from '../../base/text/quoted.ts';

/** From the weakest. Each level forbids every anomaly that an earlier level forbids. */
export const LEVELS = [
  'read-uncommitted',
  'read-committed',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
] as const;

export type Level = (typeof LEVELS)[number];

export const DEFAULT_LEVEL: Level = 'strict-serializable';

/** Elle's models that equal each level. Repeatable read is one, because there are no predicates. */
const EQUAL: Record<Level, string> = {
  'read-uncommitted': 'read-uncommitted PL-1',
  'read-committed': 'read-committed PL-2',
  'snapshot-isolation': 'snapshot-isolation PL-SI',
  serializable: 'serializable conflict-serializable repeatable-read PL-2.99 PL-3',
  'strict-serializable': 'strict-serializable strong-serializable linearizable PL-SS',
};

/** Elle's other models, by the strongest level that Lightcone can check for each. */
const STRONGER: Record<Level, string> = {
  'read-uncommitted':
    'strong-read-uncommitted strong-session-read-uncommitted strong-PL-1 strong-session-PL-1 ' +
    'sequential causal PRAM monotonic-reads monotonic-writes read-your-writes writes-follow-reads',
  'read-committed':
    'read-atomic update-atomic causal-cerone prefix parallel-snapshot-isolation ' +
    'consistent-view cursor-stability forward-consistent-view monotonic-atomic-view ' +
    'monotonic-snapshot-read monotonic-view strong-read-committed strong-session-read-committed ' +
    'update-serializable view-serializable session-serializable 1SR strong-PL-2 ' +
    'strong-session-PL-2 PL-2+ PL-2L PL-3U PL-CS PL-FCV PL-MSR',
  'snapshot-isolation': 'strong-session-snapshot-isolation strong-snapshot-isolation',
  serializable: 'strong-session-serializable',
  'strict-serializable': '',
};

/** Returns the strongest level that one of the models implies. An unknown model implies none. */
export function chooseLevel(models: readonly string[]): Level {
  const isAsked = (model: string): boolean => models.includes(model);
  return LEVELS.findLast((one) => listModels(one).some(isAsked)) ?? DEFAULT_LEVEL;
}

/** Returns the models that may not follow from their level. */
export function listApproximated(models: readonly string[]): string[] {
  if (chooseLevel(models) === 'strict-serializable') return [];
  const exact = Object.values(EQUAL).flatMap(splitModels);
  return [...new Set(models)].filter((model) => !exact.includes(model));
}

/** Returns an error message if one of the models is unknown. */
export function findUnknownModel(models: readonly string[]): string | null {
  const known = listAllModels();
  const unknown = models.find((model) => !known.includes(model));
  if (unknown === undefined) return null;
  const names = known.filter((name) => !/[A-Z]/.test(name));
  return `There is no consistency model ${quoted(unknown)}. ${suggest(unknown, names)}`;
}

export function listAllModels(): string[] {
  return LEVELS.flatMap(listModels);
}

/** Splits a list of models, as a flag has it. */
export function splitModels(names: string): string[] {
  return names.match(/[^\s,:]+/g) ?? [];
}

function listModels(level: Level): string[] {
  return splitModels(`${EQUAL[level]} ${STRONGER[level]}`);
}

export function isAtLeast(level: Level, other: Level): boolean {
  return LEVELS.indexOf(level) >= LEVELS.indexOf(other);
}

/** Returns a level and all stronger ones. */
export function listFrom(level: Level): Level[] {
  return LEVELS.slice(LEVELS.indexOf(level));
}

/** The weakest level that forbids each kind of cycle. */
export const CYCLE_LEVELS = {
  G0: 'read-uncommitted',
  G1c: 'read-committed',
  'G-single': 'snapshot-isolation',
  'G-nonadjacent': 'snapshot-isolation',
  'G2-item': 'serializable',
} as const satisfies Record<string, Level>;

export type CycleType = keyof typeof CYCLE_LEVELS;
