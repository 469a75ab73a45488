/** Search limits as form fields, and the conversion of the entered values to search options. */
import {
  MEGABYTE,
  type ModelSummary,
  type SearchOptions,
} from '../../../../sim-core/reports/search.ts';
import { isMessage } from '../../../../sim-core/lesson/budgets.ts';
import type { DisplayNames } from '../../../../sim-core/trace/guide.ts';
import { formatTimerName } from '../../../model/text/format-data.ts';
import { DEFAULT_SEARCH_BYTES } from '../../../worker/job-messages.ts';
import { toMegabytes } from './results.ts';

export interface Limit {
  /** The limit's name in a link, after `check.`. */
  readonly name: string;
  readonly title: string;
  /** Default value, or Infinity if there is no limit. */
  readonly initial: number;
  readonly min: number;
  readonly max: number;
  /** Meaning of an empty field, or null if a value is required. */
  readonly empty: string | null;
}

/** Without a minimal model, a search is not expected to finish, so it needs a depth limit. */
const DEFAULT_DEPTH = 8;
const MAX_BUDGET = 99;
/** The budget of every timer that has no `timeouts.part/timer` of its own. */
export const TIMEOUTS = 'timeouts';

export function getLimits(
  { budgets, disabled, isMinimalModel }: ModelSummary,
  words?: DisplayNames,
): readonly Limit[] {
  const display = (timer: string) =>
    timer.replace(/[^/]+$/, (name) => formatTimerName(name, words));
  const { '*': others = Infinity, ...named } = budgets.timeouts;
  const timers = Object.entries(named);
  const hasExceptions = timers.length > 0 || !disabled.every(isMessage);
  const budget = (name: string, title: string, defaultValue: number): Limit => {
    return {
      name,
      title,
      initial: defaultValue,
      min: 0,
      max: MAX_BUDGET,
      empty: name.startsWith(TIMEOUTS) ? 'any' : null,
    };
  };
  const [depth, empty] = isMinimalModel ? [Infinity, 'any'] : [DEFAULT_DEPTH, null];
  const memory = toMegabytes(DEFAULT_SEARCH_BYTES);
  return [
    ...timers.map(([timer, most]) =>
      budget(`${TIMEOUTS}.${timer}`, `Max. timeouts (${display(timer)})`, most),
    ),
    budget(TIMEOUTS, hasExceptions ? 'Other timeouts' : 'Timeouts', others),
    budget('crashes', 'Crashes', budgets.crashes),
    budget('losses', 'Losses', budgets.losses),
    budget('duplicates', 'Duplicates', budgets.duplicates),
    budget('partitions', 'Partitions', budgets.partitions ?? 0),
    { name: 'depth', title: 'Depth in steps', initial: depth, min: 1, max: 9999, empty },
    { name: 'memory', title: 'Memory in MB', initial: memory, min: 1, max: 2048, empty: null },
  ];
}

/** Converts the name of a timer's limit to its key in `Budgets['timeouts']`. */
export function toTimerKey(limit: string): string {
  return limit.slice(TIMEOUTS.length + 1) || '*';
}

/** @param limits each limit's value by name: an integer within its bounds, or Infinity */
export function toSearchOptions(
  limits: ReadonlyMap<string, number>,
  symmetry: boolean,
): SearchOptions {
  const given = new Map([...limits].filter(([, value]) => value !== Infinity));
  const timers = [...limits]
    .filter(([name]) => name.startsWith(TIMEOUTS))
    .map(([name, most]) => [toTimerKey(name), most] as const);
  // A timer without a budget would get a more general one, so its lifted limit becomes the maximum.
  const isCovered = (timer: string): boolean =>
    timers.some(([key, most]) => most !== Infinity && (key === '*' || timer.endsWith(`/${key}`)));
  const timeouts = timers
    .filter(([timer, most]) => most !== Infinity || isCovered(timer))
    .map(([timer, most]) => [timer, most === Infinity ? MAX_BUDGET : most] as const);
  const depth = given.get('depth');
  return {
    budgets: {
      timeouts: Object.fromEntries(timeouts),
      crashes: given.get('crashes') ?? 0,
      losses: given.get('losses') ?? 0,
      duplicates: given.get('duplicates') ?? 0,
      partitions: given.get('partitions') ?? 0,
    },
    mostBytes: (given.get('memory') ?? 0) * MEGABYTE || DEFAULT_SEARCH_BYTES,
    // Match the CLI, so that both count the same states.
    ...(depth === undefined ? { symmetry, endsAtViolation: true } : { depth }),
  };
}
