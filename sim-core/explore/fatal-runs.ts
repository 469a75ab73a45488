/**
 * Runs that fail a row of `check` whatever its other runs show: an error in a claim's own code, and
 * an operation that is stuck although no fault occurred.
 */
import { CALLS_RETURN } from '../conventions/calls-return.ts';
import { count } from '../base/text/format.ts';
import { NO_ERRORS } from '../conventions/no-errors.ts';
import { isClaimError } from '../lesson/bug.ts';
import type { CheckRow, ExampleRun } from '../lesson/check-row.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { OutcomeCount } from '../reports/sample.ts';
import type { SearchReport } from '../reports/search.ts';
import { runExample, toSeedSpec } from '../run/steps/example.ts';
import { toModelSpec, type FoundSteps } from './exhaustive/search-protocol.ts';
import type { Tally } from './seeds/tally.ts';

export interface FatalSources {
  readonly tally: Tally;
  readonly search: SearchReport | null;
  /** The runs of all guided searches, which may have several for one claim. */
  readonly deep: readonly FoundSteps[];
}

export function failOnFatalRun(scenario: Scenario, row: CheckRow, found: FatalSources): CheckRow {
  const { fatal } = found.tally.claims[row.claim] ?? {};
  if (row.claim === CALLS_RETURN) return failIfStuck(scenario, row, fatal);
  const example = findSearchedError(scenario, row, found) ?? runFirst(scenario, row, fatal);
  if (!example) return row;
  const { disagreement: _, unchecked: __, ...rest } = row;
  const sentence = fatal ? `The claim has an error ${describeRuns(fatal, row)}.` : row.sentence;
  return { ...rest, ok: false, sentence, example };
}

/** Fails `no-errors` for an error that only a single run looks for (`run/undone-change.ts`). */
export function failOnSeed(scenario: Scenario, row: CheckRow, seed: number): CheckRow {
  if (row.claim !== NO_ERRORS || row.violated > 0) return row;
  return {
    ...row,
    ok: row.expect !== 'holds',
    sentence: `Violated with seed ${seed}.`,
    failingSeed: seed,
    example: runExample(scenario, toSeedSpec(scenario, row.variant, seed), NO_ERRORS),
  };
}

function failIfStuck(scenario: Scenario, row: CheckRow, fatal: OutcomeCount | undefined): CheckRow {
  const isSearched = row.search?.outcome === 'violated';
  const { disagreement: _, ...agreed } = row;
  // Any other open operation has a fault, or a busy run, and the search ignores those.
  if (!fatal && !isSearched) return agreed;
  const { observation, ...rest } = row;
  if (!observation) return row;
  const example = isSearched ? row.example : runFirst(scenario, row, fatal);
  return {
    ...rest,
    expect: 'holds',
    ok: false,
    ...(fatal && {
      sentence: `An operation never returns without a fault ${describeRuns(fatal, row)}.`,
      failingSeed: fatal.first ?? 0,
    }),
    ...(example && { example }),
  };
}

function findSearchedError(
  scenario: Scenario,
  { variant, claim }: CheckRow,
  { search, deep }: FatalSources,
): ExampleRun | undefined {
  const finding = search?.findings.find((one) => one.claim === claim);
  const error = finding?.outcome === 'holds' ? undefined : finding?.error;
  return [...(error ? [error] : []), ...deep.filter((one) => one.claim === claim)]
    .filter((one) => !('continuation' in one))
    .map(({ steps }) =>
      runExample(scenario, toModelSpec(scenario, variant, { claim, steps }), claim),
    )
    .find(isClaimError);
}

function runFirst(scenario: Scenario, row: CheckRow, fatal?: OutcomeCount): ExampleRun | undefined {
  const seed = fatal?.first ?? null;
  if (seed === null) return undefined;
  return runExample(scenario, toSeedSpec(scenario, row.variant, seed), row.claim);
}

function describeRuns({ times, first }: OutcomeCount, { runs }: CheckRow): string {
  return `in ${times} of ${count(runs, 'run')}, first with seed ${first}`;
}
