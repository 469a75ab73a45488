/** The parts of a test, their merger, and the report. A merge of shards loads no program. */
import { countLarge, formatNumber } from '../sim-core/base/text/format.ts';
import { sum } from '../sim-core/base/lists.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import { groupBy } from '../sim-core/checkers/linearizability/linearizability-parts.ts';
import { isUntested } from '../sim-core/checkers/transactions/untested.ts';
import { countAll, findLackOfEvidence, findRefusal, getWarnings } from './evidence.ts';
import type { Latencies, TestReport } from './setup/options.ts';
import { NOT_RECOVERED } from './run/damage.ts';
import { measureLatencies, REQUESTS_SUCCEED, type RunSummary } from './run/judge.ts';
import { NO_LISTED_COMMIT } from './workloads/kafka.ts';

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
  if (type !== null && type !== NOT_RECOVERED) return conclusion;
  // A shrunk plan has too few requests to blame a program for the ones that fail.
  const refusal = first.isPlanGiven ? null : findRefusal(runs, first);
  if (refusal && (type === null || refusal.outcome === 'violated')) return refusal;
  const lack = outcome === 'holds' ? findLackOfEvidence(runs) : null;
  return lack === null ? conclusion : { ...conclusion, outcome: 'unknown', sentence: lack };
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

/** Keeps the first warning of each kind. */
function listWarnings(runs: readonly RunSummary[], { outcome, run }: Conclusion): string[] {
  const failing = countAll(runs).flatMap(({ name, calls, succeeded, ordinary, example }) => {
    const failed = calls - succeeded - ordinary;
    if (outcome !== 'holds' || (failed === 0 && succeeded > 0)) return [];
    const share = `${formatNumber(failed || calls)} of ${countLarge(calls, `${name} request`)}`;
    return { kind: `failed ${name}`, sentence: `${share} failed or timed out. ${example}` };
  });
  const shown = outcome === 'holds' ? runs : [run];
  const others = shown
    .flatMap(getWarnings)
    .filter((one) => !isUntested(one) && one.kind !== NO_LISTED_COMMIT.kind);
  const all = [...others, ...failing];
  const kinds = groupBy(all, ({ kind }) => kind);
  return [...kinds.values()].flatMap(([first]) => first?.sentence ?? []).slice(0, MAX_WARNINGS);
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
