/** The verdict on a finished run, and its statistics. */
import { getFields } from '../../sim-core/base/text/fields.ts';
import { countLarge } from '../../sim-core/base/text/format.ts';
import type { Finding } from '../../sim-core/checkers/workloads/workload.ts';
import type { RecordedVerdict } from '../../sim-core/formats/exchange/recording/recording.ts';
import type { Latencies, NodeOutput, Plan } from '../setup/options.ts';
import type { RunSize, TestReport } from '../setup/options.ts';
import type { WorkloadCheck } from '../workloads/workload.ts';
import { countOutcomes, findShortfall } from './availability.ts';
import type { OperationCounts, Shortfall } from './availability.ts';
import { checkHistory } from './check-history.ts';
import type { ClientOperation } from './client.ts';
import { assessDamage, NOT_RECOVERED } from './damage.ts';
import type { NodeError, NodeErrorType } from './run-state.ts';
import type { Run } from './run.ts';

interface RunVerdict extends Pick<TestReport, 'outcome' | 'claim' | 'type' | 'sentence'> {
  /** Equal for two failures of the same kind. */
  readonly signature: string;
  /** False if a correct program could fail a smaller plan in the same way. */
  readonly isShrinkable: boolean;
}

export interface Judged {
  readonly verdict: RunVerdict;
  /** For the figure, the worst first. They refer to the events of the history. */
  readonly verdicts: readonly RecordedVerdict[];
  readonly findings: readonly Finding[];
  readonly summary: RunSummary;
  /** True if later final reads can change the verdict. */
  readonly isWorthWaiting?: boolean;
  /** True if the verdict lacks only the answers to some final requests. */
  readonly isUnanswered?: boolean;
}

/** Plain data, which leaves a thread or goes into a shard. */
export interface RunSummary {
  readonly seed: number;
  readonly verdict: RunVerdict;
  /** False if the workload's checker had nothing that it could reject. */
  readonly isExercised: boolean;
  readonly isPlanGiven: boolean;
  /** True if calls to several nodes succeeded. */
  readonly spansNodes: boolean;
  readonly fingerprint: string;
  readonly size: RunSize;
  readonly requests: number;
  readonly steps: number;
  readonly micros: number;
  /** How long the final reads waited beyond the recovery. */
  readonly extraWait: number;
  readonly faultMicros: TestReport['faultSeconds'];
  readonly latencies: Latencies | null;
  readonly stableLatencies: Latencies | null;
  readonly outcomes: readonly OperationCounts[];
  readonly lastOutput: NodeOutput | null;
  readonly warnings: readonly string[];
  /** The kind of each warning. */
  readonly warningKinds: readonly string[];
}

export const REQUESTS_SUCCEED = 'requests-succeed';

const UNANSWERED_ADVICE =
  'Give a slow node longer with --reply-timeout, or demand answers with --availability total.';

export const ERROR_TITLES: Readonly<Record<NodeErrorType, string>> = {
  crash: 'crashed',
  'not-json': 'printed text that is not JSON',
  'invalid-message': 'sent an invalid message',
  'invalid-reply': 'sent an invalid reply',
  'no-set-up-reply': 'did not start',
  'slow-set-up': 'has not started',
  'endless-loop': 'is in an endless loop',
  flood: 'floods the run',
  unsupported: 'needs real time',
  'large-integer': 'sent a very large integer',
};
/** These errors may be due to Lightcone's own limits, so they give no verdict. */
const UNDECIDED: readonly NodeErrorType[] = [
  'slow-set-up',
  'endless-loop',
  'flood',
  'unsupported',
  'large-integer',
];

export function judgeRun(run: Run): Judged {
  const { state, subject } = run;
  if (state.error) {
    const judged = judgeError(state.error);
    return { ...judged, summary: summarise(run, judged.verdict, null) };
  }
  const check = checkHistory(subject.workload, run.history.operations, run.finalRound.start);
  const judged = judgeCheck(run, check);
  const shortfall = judged.verdict.outcome === 'violated' ? null : findShortfall(run);
  if (shortfall) return judgeShortfall(run, shortfall, check);
  return { ...judged, summary: summarise(run, judged.verdict, check) };
}

function judgeCheck(run: Run, check: WorkloadCheck): Omit<Judged, 'summary'> {
  const { settings, workload } = run.subject;
  const { findings } = check;
  const found = check.verdicts[0]?.outcome ?? 'unknown';
  const damage = check.mayRecover && settings.isRecoveryOpen ? assessDamage(run, check) : null;
  const isOpen = damage?.isLasting === false;
  const outcome = isOpen ? 'unknown' : found;
  const hint = [...(found === 'violated' ? run.state.staleReplies : [])]
    .map(([service, count]) => ` ${service} gave ${countLarge(count, 'stale reply')}, as it may.`)
    .join('');
  const verdicts = check.verdicts.map((one, index) =>
    index === 0 ? { ...one, outcome, sentence: one.sentence + hint } : one,
  );
  const { claim } = workload;
  const violation = outcome === 'violated' ? (findings[0]?.type ?? claim) : null;
  const type = isOpen ? NOT_RECOVERED : violation;
  const isUnanswered = check.isUnanswered === true;
  const reason = isUnanswered ? ` ${UNANSWERED_ADVICE}` : violation && damage?.reason;
  const sentence = check.sentence + (reason ?? '') + hint;
  return {
    verdict: { outcome, claim, type, sentence, signature: `${type}`, isShrinkable: !isOpen },
    verdicts,
    findings,
    isUnanswered,
    isWorthWaiting: damage?.isWorthWaiting === true,
  };
}

/** Returns the figure's verdict for a claim about all requests, at one that did not succeed. */
export function toRequestVerdict(sentence: string, failed?: ClientOperation): RecordedVerdict {
  return {
    claim: REQUESTS_SUCCEED,
    kind: 'always',
    outcome: 'violated',
    title: 'Requests fail',
    sentence,
    premises: 1,
    witness: failed ? [failed.begun, failed.ended] : [],
    ...(failed && { culprit: failed.begun }),
  };
}

function judgeError({ type, node, sentence, signature }: NodeError): Omit<Judged, 'summary'> {
  const isDecided = !UNDECIDED.includes(type);
  const common = {
    outcome: isDecided ? 'violated' : 'unknown',
    claim: isDecided ? 'no-errors' : 'run-is-bounded',
    sentence,
  } as const;
  const title = `${node} ${ERROR_TITLES[type]}`;
  return {
    verdict: { ...common, type, signature, isShrinkable: isDecided },
    verdicts: [{ ...common, kind: 'always', title, witness: [], premises: 1 }],
    findings: [],
  };
}

function judgeShortfall(run: Run, shortfall: Shortfall, check: WorkloadCheck): Judged {
  const { sentence, example, isDecided, isTotal } = shortfall;
  const outcome = isDecided ? 'violated' : 'unknown';
  const verdict: RunVerdict = {
    outcome,
    claim: REQUESTS_SUCCEED,
    type: isDecided ? 'unavailable' : null,
    sentence,
    signature: isDecided ? `unavailable ${example.code}` : '',
    // A few requests during one fault say nothing about a share of all requests.
    isShrinkable: isTotal,
  };
  return {
    verdict,
    verdicts: [{ ...toRequestVerdict(sentence, example), outcome }],
    findings: [],
    summary: summarise(run, verdict, isDecided ? null : check),
  };
}

/** Faults that overlap count once. An error may have ended the run before the plan's end. */
function measureFaults({ faults }: Plan, elapsed: number): RunSummary['faultMicros'] {
  let total = 0;
  let longest = 0;
  let covered = 0;
  for (const { at, until } of faults.toSorted((a, b) => a.at - b.at)) {
    const end = Math.min(until, elapsed);
    total += Math.max(0, end - Math.max(at, covered));
    longest = Math.max(longest, end - at);
    covered = Math.max(covered, end);
  }
  return { total, longest };
}

function summarise(run: Run, verdict: RunVerdict, check: WorkloadCheck | null): RunSummary {
  const { state, plan, history, cluster } = run;
  const calls = history.operations.filter(({ request }) => request !== null);
  const served = calls.filter(({ outcome }) => outcome === 'ok');
  const durations = served.map(({ begunAt, endedAt }) => ((endedAt ?? 0) - (begunAt ?? 0)) / 1000);
  const { median, p95, p99, max } = getFields(check?.figures['stableLatenciesMs'] ?? null);
  const stable = { median: Number(median), p95: Number(p95), p99: Number(p99), max: Number(max) };
  // A node that gives no reply may have said why.
  const suspect =
    state.error?.node ?? calls.find((one) => one.outcome !== 'ok' && !one.isOrdinary)?.server;
  const server = run.servers.find(({ name }) => name === suspect);
  const warnings = [...state.warnings.values(), ...(check?.warnings ?? [])];
  return {
    seed: plan.seed,
    verdict,
    isExercised: (check?.verdicts[0]?.premises ?? 0) > 0,
    isPlanGiven: !run.options.isFullLength,
    spansNodes: served.some(({ server: other }) => other !== served[0]?.server),
    fingerprint: state.fingerprint,
    size: {
      nodes: plan.nodeCount,
      operations: history.operations.length,
      faults: plan.faults.length,
      messages: state.messages,
      serverMessages: state.serverMessages,
    },
    requests: state.requests,
    steps: state.steps,
    micros: cluster.now,
    extraWait: run.extraWait,
    faultMicros: measureFaults(plan, run.elapsed),
    latencies: measureLatencies(durations),
    stableLatencies: median === undefined ? null : stable,
    outcomes: countOutcomes(run, calls),
    lastOutput: server ? { node: server.name, ...server.output.readLast() } : null,
    warnings: warnings.map(({ sentence }) => sentence),
    warningKinds: warnings.map(({ kind }) => kind),
  };
}

export function measureLatencies(values: readonly number[]): Latencies | null {
  if (values.length === 0) return null;
  const sorted = Float64Array.from(values).sort();
  const pick = (share: number): number =>
    sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
  return { median: pick(0.5), p95: pick(0.95), p99: pick(0.99), max: pick(1) };
}
