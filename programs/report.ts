/** The parts of a test, their merger, and the report. A merge of shards loads no program. */
import { getItem } from '../sim-core/base/checked.ts';
import { countLarge, formatNumber } from '../sim-core/base/format.ts';
import { sum } from '../sim-core/base/lists.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import { groupBy } from '../sim-core/checkers/linearizability-parts.ts';
import { isUntested, mergeUntested } from '../sim-core/checkers/transactions/untested.ts';
import type { Warning } from '../sim-core/checkers/workloads/workload.ts';
import type { Latencies, TestReport } from './options.ts';
import { measureLatencies, REQUESTS_SUCCEED } from './run/judge.ts';
import type { OperationCounts, RunSummary } from './run/judge.ts';

export interface TestPart {
  /** In the order of their seeds, up to the first failure. */
  readonly runs: readonly RunSummary[];
  readonly explanations: readonly Explanation[];
}

/** A closer look at one run. */
export interface Explanation extends Pick<TestReport, 'seed' | 'repeats' | 'shrunk'> {
  /** The run that the figure shows. */
  readonly shown: Pick<RunSummary, 'verdict' | 'lastOutput'>;
  readonly recording: Result<string> | null;
}

/** The verdict on a whole test, and the run that shows it. */
export interface Conclusion extends Pick<TestReport, 'outcome' | 'claim' | 'type' | 'sentence'> {
  readonly run: RunSummary;
  /** The operation that never succeeded, if that is the verdict. */
  readonly refused?: string;
}

/** Fewer calls may all fail by chance, such as before a leader is elected. */
const ENOUGH_CALLS = 10;
/** Most calls of `cas` find another value. This many may all do so by chance, or rarely. */
const MISMATCHES = { often: 20, rarely: 100 };
const TOO_SHORT = {
  outcome: 'unknown',
  sentence: 'No run had a result that could be wrong. Raise the rate or the time limit.',
} as const;
const MAX_WARNINGS = 6;
/** The claims that every test has, besides its workload's. */
const COMMON_CLAIMS = ['no-errors', 'run-is-bounded', REQUESTS_SUCCEED];

export function endsTest({ verdict }: RunSummary): boolean {
  return verdict.type !== null;
}

export function mergeParts(parts: readonly TestPart[]): TestPart {
  const runs = parts.flatMap((part) => part.runs).sort((a, b) => a.seed - b.seed);
  const failure = runs.findIndex(endsTest);
  return {
    runs: failure < 0 ? runs : runs.slice(0, failure + 1),
    explanations: parts.flatMap(({ explanations }) => explanations),
  };
}

/** Returns null if there was no run. */
export function concludeRuns(runs: readonly RunSummary[]): Conclusion | null {
  const [first] = runs;
  if (!first) return null;
  const run =
    runs.find(endsTest) ??
    runs.find(({ verdict }) => verdict.outcome === 'unknown') ??
    runs.find(({ isExercised }) => isExercised) ??
    first;
  const { outcome, claim, type, sentence } = run.verdict;
  const conclusion = { outcome, claim, type, sentence, run };
  // A shrunk plan has too few requests to say anything about the ones that fail.
  if (type !== null || first.isPlanGiven) return conclusion;
  const isVacuous = outcome === 'holds' && !run.isExercised;
  return findRefusal(runs, first) ?? (isVacuous ? { ...conclusion, ...TOO_SHORT } : conclusion);
}

export function toReport(
  { runs, explanations }: TestPart,
  runtime: TestReport['runtime'],
): Result<TestReport> {
  const conclusion = concludeRuns(runs);
  if (!conclusion) return err('There was no run.');
  const { run, refused: _, ...verdict } = conclusion;
  if (verdict.type === 'unsupported') return err(`${verdict.sentence} Use --real-time.`);
  const explanation = explanations.find(({ seed }) => seed === run.seed);
  const shown = explanation?.shrunk ? explanation.shown : { ...run, verdict };
  const requests = sum(runs.map((one) => one.requests));
  const messages = sum(runs.map(({ size }) => size.serverMessages));
  const isAboutNode = verdict.outcome === 'unknown' || COMMON_CLAIMS.includes(verdict.claim);
  return ok({
    ...verdict,
    sentence: shown.verdict.sentence,
    time: runtime === 'executable' ? 'real' : 'virtual',
    runtime,
    runs: runs.length,
    seed: run.seed,
    repeats: explanation?.repeats ?? null,
    fingerprints: runs.map(({ fingerprint }) => fingerprint),
    simulatedSeconds: sum(runs.map(({ micros }) => micros)) / 1e6,
    faultSeconds: {
      total: sum(runs.map(({ faultMicros }) => faultMicros.total)) / 1e6,
      longest: runs.reduce((most, one) => Math.max(most, one.faultMicros.longest), 0) / 1e6,
    },
    messagesPerOperation: requests === 0 ? null : Math.round((100 * messages) / requests) / 100,
    latenciesMs: mergeLatencies(runs.flatMap(({ latencies }) => latencies ?? [])),
    stableLatenciesMs: mergeLatencies(runs.flatMap(({ stableLatencies }) => stableLatencies ?? [])),
    original: run.size,
    shrunk: explanation?.shrunk ?? null,
    lastOutput: isAboutNode ? shown.lastOutput : null,
    warnings: listWarnings(runs, conclusion),
  });
}

/** As in Maelstrom, each kind of operation must succeed at least once, here in any run. */
function findRefusal(runs: readonly RunSummary[], first: RunSummary): Conclusion | null {
  const all = countAll(runs);
  const common = { claim: REQUESTS_SUCCEED, run: first };
  const isMismatch = ({ name, calls, ordinary, excused }: OperationCounts) =>
    name === 'cas' && ordinary > 0 && ordinary + excused === calls;
  const isByChance = (one: OperationCounts) => isMismatch(one) && one.ordinary < MISMATCHES.often;
  const refused = all.filter((one) => one.succeeded === 0 && !isByChance(one));
  const [worst] = refused.sort((a, b) => b.calls - a.calls);
  if (!worst) return null;
  const { name, calls, excused, example } = worst;
  const isSure = calls - excused >= (isMismatch(worst) ? MISMATCHES.rarely : ENOUGH_CALLS);
  return {
    ...common,
    outcome: isSure ? 'violated' : 'unknown',
    type: isSure ? 'never-succeeds' : null,
    sentence: `No ${name} succeeded, in ${countLarge(calls, 'attempt')}. ${example}`,
    run: runs.find(({ outcomes }) => outcomes.some((one) => one.name === name)) ?? first,
    refused: name,
  };
}

function countAll(runs: readonly RunSummary[]): OperationCounts[] {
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
    example: all.find(({ example }) => example !== '')?.example ?? '',
  }));
}

/** Keeps the first warning of each kind. */
function listWarnings(runs: readonly RunSummary[], { outcome, run }: Conclusion): string[] {
  const failing = countAll(runs).flatMap(({ name, calls, succeeded, ordinary, example }) => {
    const failed = calls - succeeded - ordinary;
    if (outcome !== 'holds' || (failed === 0 && succeeded > 0)) return [];
    const share = `${formatNumber(failed || calls)} of ${countLarge(calls, `${name} request`)}`;
    return { kind: `failed ${name}`, sentence: `${share} failed or timed out. ${example}` };
  });
  const shown = outcome === 'holds' ? runs : [run];
  // A shrunk plan is too short to show that a program stores or replicates its writes.
  const full = shown.filter(({ isExercised, isPlanGiven }) => isExercised && !isPlanGiven);
  const untested = mergeUntested(full.map(getWarnings));
  const others = shown.flatMap(getWarnings).filter((one) => !isUntested(one));
  const all = [...untested, ...others, ...failing];
  const kinds = groupBy(all, ({ kind }) => kind);
  return [...kinds.values()].flatMap(([first]) => first?.sentence ?? []).slice(0, MAX_WARNINGS);
}

function getWarnings({ warnings, warningKinds }: RunSummary): Warning[] {
  return warnings.map((sentence, index) => ({ kind: getItem(warningKinds, index), sentence }));
}

function mergeLatencies(all: readonly Latencies[]): Latencies | null {
  if (all.length === 0) return null;
  const measure = (field: keyof Latencies) => measureLatencies(all.map((one) => one[field]));
  const pick = (field: keyof Latencies) => measure(field)?.median ?? 0;
  return {
    median: pick('median'),
    p95: pick('p95'),
    p99: pick('p99'),
    max: measure('max')?.max ?? 0,
  };
}
