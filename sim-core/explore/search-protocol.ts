/** Model checking of a user's protocol up to a number of states, so that it always ends. */
import { assert } from '../base/assert.ts';
import { count, formatList, formatNumber } from '../base/format.ts';
import type { Step } from '../kernel/interventions.ts';
import type { MinimalModel, Scenario } from '../lesson/scenario.ts';
import { withSteps } from '../run/steps.ts';
import type { RunSpec } from '../spec/spec.ts';
import type { SearchOptions, SearchReport } from '../reports/search.ts';
import { searchStates, type StateSearch } from './states/search.ts';
import { findMostVarying } from './states/varying.ts';

export interface BoundedSearchOptions extends Pick<SearchOptions, 'claims' | 'budgets'> {
  /** The search stops soon after it has found this many states. Its reach is then `under way`. */
  readonly states: number;
  /** Stops as soon as one of the claims is violated. */
  readonly endsAtFirst?: boolean;
}

/** Work that yields often. The yielded function describes the progress, which can be costly. */
export type ReportingWork<Value> = Generator<() => string, Value>;

export const DEFAULT_CHECK_STATES = 100_000;

const STATES_PER_ADVANCE = 500;

export function* searchProtocol(
  scenario: Scenario,
  variant: string,
  { states, endsAtFirst = false, ...options }: BoundedSearchOptions,
): ReportingWork<SearchReport> {
  const { seed } = scenario.lesson;
  const fixed = { seed, symmetry: true, endsAtViolation: true };
  const search = searchStates(getModel(scenario, variant), { ...options, ...fixed });
  const isFound = (): boolean =>
    search.findings.known.some(({ violation }) => violation !== null) &&
    search.report().findings.some(({ outcome }) => outcome === 'violated');
  while (search.advance(Math.min(states, STATES_PER_ADVANCE))) {
    if (search.rows.count >= states || (endsAtFirst && isFound())) {
      return { ...search.report(), varying: findMostVarying(search.space) };
    }
    yield () => `Searching ${variant}: ${describeProgress(search)}`;
  }
  return search.report();
}

/** Runs the work to completion. */
export function finish<Value>(
  work: ReportingWork<Value>,
  onProgress?: (describe: () => string) => void,
): Value {
  for (let next = work.next(); ; next = work.next()) {
    if (next.done) return next.value;
    onProgress?.(next.value);
  }
}

export function getModel(scenario: Scenario, variant: string): MinimalModel {
  const model = scenario.smallest?.(variant);
  assert(model !== undefined && model !== null, 'every variant of a protocol has a model');
  return model;
}

/** Returns the run that takes the steps of a finding. */
export function toModelSpec(
  { lesson }: Scenario,
  variant: string,
  steps: readonly Step[],
): RunSpec {
  const { id: scenario, code, seed } = lesson;
  const spec = { scenario, variant, parameters: {}, seed, interventions: [] };
  return withSteps({ ...spec, ...(code !== undefined && { code }) }, steps, { smallest: true });
}

/** "participants = 2 and rounds = 1", or '' if the model has no parameters. */
export function describeParameters(parameters: { readonly [name: string]: number } = {}): string {
  const settings = Object.entries(parameters).map(([name, value]) => `${name} = ${value}`);
  return settings.length === 0 ? '' : formatList(settings);
}

/** "server.log (1,200 values)". A field that starts with `$` belongs to the runtime. */
export function describeVarying({ field, values }: NonNullable<SearchReport['varying']>): string {
  const name = field
    .replace(/^(.*)\.\$runtime$/, 'the script, mailbox and timers of $1')
    .replace(/^(.*)\.\$.*$/, 'the history of $1');
  return `${name} (${count(values, 'value')})`;
}

export function describeProgress(search: StateSearch): string {
  const { states, depth, findings } = search.report();
  const found = findings.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim);
  const varying = findMostVarying(search.space);
  return [
    `${formatNumber(states)} states, depth ${depth}`,
    ...(varying ? [`growing most: ${describeVarying(varying)}`] : []),
    ...(found.length > 0 ? [`has a run for ${formatList(found)}`] : []),
  ].join('; ');
}
