/**
 * The evidence for a pass, over all runs of a test. One run may test nothing by chance, but a test
 * in which no run tests anything has no verdict.
 */
import { getItem } from '../sim-core/base/checked.ts';
import { countLarge, formatNumber } from '../sim-core/base/text/format.ts';
import { sum } from '../sim-core/base/lists.ts';
import { groupBy } from '../sim-core/checkers/linearizability/linearizability-parts.ts';
import { mergeUntested } from '../sim-core/checkers/transactions/untested.ts';
import type { Warning } from '../sim-core/checkers/workloads/workload.ts';
import type { Conclusion } from './report.ts';
import { SLOW_ADVICE, type OperationCounts } from './run/availability.ts';
import { REQUESTS_SUCCEED, type RunSummary } from './run/judge.ts';
import { NO_LISTED_COMMIT } from './workloads/kafka.ts';

/** Fewer calls may all fail by chance, such as before a leader is elected. */
const ENOUGH_CALLS = 10;
/** Most calls of `cas` find another value. This many may all do so by chance, or rarely. */
const MISMATCHES = { often: 20, rarely: 100 };
const MORE_REQUESTS = 'Raise --rate or --time-limit.';

/** Returns why runs that all pass are no evidence, or null if they are. */
export function findLackOfEvidence(runs: readonly RunSummary[]): string | null {
  const all = countAll(runs);
  // A shrunk plan may be too short to test more than its bug. It only has to be served.
  const isShrunk = runs.every(
    ({ isPlanGiven, requests }) => isPlanGiven && requests < ENOUGH_CALLS,
  );
  if (isShrunk) {
    const unserved = all.find((one) => one.succeeded + one.ordinary + one.excused === 0);
    return unserved
      ? `Nothing was tested: no ${unserved.name} succeeded. ${unserved.example}`
      : null;
  }
  const exercised = runs.filter(({ isExercised }) => isExercised);
  if (exercised.length === 0)
    return `Nothing was tested: no run had a result that could be wrong. ${MORE_REQUESTS}`;
  // A run that happened to use one node says nothing about replication.
  const spanning = exercised.filter(({ spansNodes }) => spansNodes);
  const [untested] = mergeUntested((spanning.length > 0 ? spanning : exercised).map(getWarnings));
  if (untested) return untested.sentence;
  if (forgetsCommits(runs)) return NO_LISTED_COMMIT.sentence;
  const rare = all.find(isRarelyServed);
  if (!rare) return null;
  const calls = countLarge(rare.calls, `${rare.name} request`);
  const share = `${formatNumber(rare.succeeded)} of ${calls}`;
  return `Too little was tested: only ${share} succeeded. ${rare.example} ${MORE_REQUESTS}`;
}

/** As in Maelstrom, each kind of operation must succeed at least once, here in any run. */
export function findRefusal(runs: readonly RunSummary[], first: RunSummary): Conclusion | null {
  const all = countAll(runs);
  const common = { claim: REQUESTS_SUCCEED, run: first };
  const isMismatch = ({ name, calls, ordinary, excused }: OperationCounts) =>
    name === 'cas' && ordinary > 0 && ordinary + excused === calls;
  const isByChance = (one: OperationCounts) => isMismatch(one) && one.ordinary < MISMATCHES.often;
  const refused = all.filter((one) => one.succeeded === 0 && !isByChance(one));
  const [worst] = refused.sort((a, b) => b.calls - a.calls);
  if (!worst) return null;
  const { name, calls, excused, transient, example } = worst;
  const enough = isMismatch(worst) ? MISMATCHES.rarely : ENOUGH_CALLS;
  const isSure = calls - excused - transient >= enough;
  const advice = isSure ? '' : ` ${transient > 0 ? SLOW_ADVICE : MORE_REQUESTS}`;
  return {
    ...common,
    outcome: isSure ? 'violated' : 'unknown',
    type: isSure ? 'never-succeeds' : null,
    sentence: `No ${name} succeeded, in ${countLarge(calls, 'attempt')}. ${example}${advice}`,
    run: runs.find(({ outcomes }) => outcomes.some((one) => one.name === name)) ?? first,
    refused: name,
  };
}

export function countAll(runs: readonly RunSummary[]): OperationCounts[] {
  const groups = groupBy(
    runs.flatMap(({ outcomes }) => outcomes),
    ({ name }) => name,
  );
  return [...groups].map(([name, all]) => ({
    name,
    calls: sum(all.map(({ calls }) => calls)),
    succeeded: sum(all.map(({ succeeded }) => succeeded)),
    ordinary: sum(all.map(({ ordinary }) => ordinary)),
    excused: sum(all.map(({ excused }) => excused)),
    transient: sum(all.map(({ transient }) => transient)),
    example: all.find(({ example }) => example !== '')?.example ?? '',
  }));
}

export function getWarnings({ warnings, warningKinds }: RunSummary): Warning[] {
  return warnings.map((sentence, index) => ({ kind: getItem(warningKinds, index), sentence }));
}

/** A list of committed offsets may be stale, but not every list of every run. */
function forgetsCommits(runs: readonly RunSummary[]): boolean {
  const has = (kind: string) => (run: RunSummary) =>
    getWarnings(run).some((one) => one.kind === kind);
  return runs.some(has('stale-offset')) && runs.every(has(NO_LISTED_COMMIT.kind));
}

/** True for a handful of answers among ten times as many failures. */
function isRarelyServed({ calls, succeeded, ordinary }: OperationCounts): boolean {
  const served = succeeded + ordinary;
  return served < ENOUGH_CALLS && calls - served >= ENOUGH_CALLS * Math.max(1, served);
}
