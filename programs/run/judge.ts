/** The verdict on a finished run, and its statistics. */
import { getFields } from '../../sim-core/base/fields.ts';
import { countLarge, formatNumber } from '../../sim-core/base/format.ts';
import { groupBy } from '../../sim-core/checkers/linearizability-parts.ts';
import type { Finding } from '../../sim-core/checkers/workloads/workload.ts';
import type { RecordedVerdict } from '../../sim-core/formats/exchange/recording/recording.ts';
import type { Latencies, NodeOutput, Plan, PlannedFault } from '../options.ts';
import type { RunSize, TestReport } from '../options.ts';
import type { WorkloadCheck } from '../workloads/workload.ts';
import { NO_REPLY, type ClientOperation } from './client.ts';
import { toMicros } from './plan.ts';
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
}

/** Plain data, which leaves a thread or goes into a shard. */
export interface RunSummary {
  readonly seed: number;
  readonly verdict: RunVerdict;
  /** False if the workload's checker had nothing that it could reject. */
  readonly isExercised: boolean;
  readonly isPlanGiven: boolean;
  readonly fingerprint: string;
  readonly size: RunSize;
  readonly requests: number;
  readonly steps: number;
  readonly micros: number;
  readonly faultMicros: TestReport['faultSeconds'];
  readonly latencies: Latencies | null;
  readonly stableLatencies: Latencies | null;
  readonly outcomes: readonly OperationCounts[];
  readonly lastOutput: NodeOutput | null;
  readonly warnings: readonly string[];
  /** The kind of each warning. */
  readonly warningKinds: readonly string[];
}

export interface OperationCounts {
  readonly name: string;
  readonly calls: number;
  readonly succeeded: number;
  /** Errors that a correct node gives in normal use. */
  readonly ordinary: number;
  /** Other failures during a fault of the hard plan, which leaves a node little time to work. */
  readonly excused: number;
  /** Describes a call that did not succeed, or is ''. */
  readonly example: string;
}

export const REQUESTS_SUCCEED = 'requests-succeed';

export const ERROR_TITLES: Readonly<Record<NodeErrorType, string>> = {
  crash: 'crashed',
  'not-json': 'printed text that is not JSON',
  'invalid-message': 'sent an invalid message',
  'invalid-reply': 'sent an invalid reply',
  'no-set-up-reply': 'did not start',
  'endless-loop': 'is in an endless loop',
  flood: 'floods the run',
  unsupported: 'needs real time',
  'large-integer': 'sent a very large integer',
};
/** These errors may be due to Lightcone's own limits, so they give no verdict. */
const UNDECIDED: readonly NodeErrorType[] = [
  'endless-loop',
  'flood',
  'unsupported',
  'large-integer',
];

export function judgeRun(run: Run): Judged {
  const { state, history, subject } = run;
  if (state.error) {
    const judged = judgeError(state.error);
    return { ...judged, summary: summarise(run, judged.verdict, null) };
  }
  const check = subject.workload.check(history.operations);
  const { findings } = check;
  const outcome = check.verdicts[0]?.outcome ?? 'unknown';
  const hint = [...(outcome === 'violated' ? state.staleReplies : [])]
    .map(([service, count]) => ` ${service} gave ${countLarge(count, 'stale reply')}, as it may.`)
    .join('');
  const sentence = check.sentence + hint;
  const verdicts = check.verdicts.map((one, index) =>
    index === 0 ? { ...one, sentence: one.sentence + hint } : one,
  );
  const { claim } = subject.workload;
  const type = outcome === 'violated' ? (findings[0]?.type ?? claim) : null;
  const verdict = { outcome, claim, type, sentence, signature: `${type}`, isShrinkable: true };
  const unavailable = outcome === 'violated' ? null : judgeAvailability(run);
  if (unavailable) return { ...unavailable, summary: summarise(run, unavailable.verdict, null) };
  return { verdict, verdicts, findings, summary: summarise(run, verdict, check) };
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

function judgeAvailability(run: Run): Omit<Judged, 'summary'> | null {
  const { subject, history } = run;
  const { availability, nemesis } = subject.settings;
  const isStopped = nemesis.includes('kill') || nemesis.includes('pause');
  const required = availability ?? (subject.workload.needsEveryReply && !isStopped ? 1 : 0);
  // A share is meant for faults that come and go, and the long one would decide it alone.
  const end = required < 1 ? findLongFault(run) : undefined;
  const calls = history.operations.filter(
    ({ request, planned }) => request !== null && (!end || (planned && planned.at < end.at)),
  );
  const failed = calls.filter(({ outcome }) => outcome !== 'ok');
  const [first] = failed;
  if (!first || (calls.length - failed.length) / calls.length >= required) return null;
  const when = end ? ' before the long fault' : '';
  const done = formatNumber(calls.length - failed.length);
  const share = `${done} of ${countLarge(calls.length, 'request')}${when}`;
  const percent = Math.round(required * 1e4) / 100;
  const sentence =
    required === 1
      ? `Every request must succeed, but ${describeFailure(first)}`
      : `${share} succeeded, but ${percent}% must. ${describeFailure(first)}`;
  const verdict: RunVerdict = {
    outcome: 'violated',
    claim: REQUESTS_SUCCEED,
    type: 'unavailable',
    sentence,
    signature: `unavailable ${first.code}`,
    // A few requests during one fault say nothing about a share of all requests.
    isShrinkable: required === 1,
  };
  return { verdict, verdicts: [toRequestVerdict(sentence, first)], findings: [] };
}

/** Only the hard plan has a fault that outlasts the time limit. */
function findLongFault({ plan, subject, options }: Run): PlannedFault | undefined {
  const end = toMicros(subject.settings.timeLimit);
  return options.isFullLength ? plan.faults.find(({ until }) => until > end) : undefined;
}

/** Faults that overlap count once. An error may have ended the run before the plan's end. */
function measureFaults({ faults }: Plan, elapsed: number): RunSummary['faultMicros'] {
  let [total, longest, covered] = [0, 0, 0];
  for (const { at, until } of faults.toSorted((a, b) => a.at - b.at)) {
    const end = Math.min(until, elapsed);
    total += Math.max(0, end - Math.max(at, covered));
    longest = Math.max(longest, end - at);
    covered = Math.max(covered, end);
  }
  return { total, longest };
}

function describeFailure(operation: ClientOperation): string {
  const { lane, name, server, code, error, errorText } = operation;
  if (error === NO_REPLY && errorText !== '') return `${lane}’s ${name} got no reply: ${errorText}`;
  if (error === NO_REPLY) return `${server} did not reply to ${lane}’s ${name} in time.`;
  const words = errorText === '' ? '.' : `: ${errorText}`;
  const reply = error === `error ${code}` ? error : `error ${code} (${error})`;
  return `${server} answered ${lane}’s ${name} with ${reply}${words}`;
}

function summarise(run: Run, verdict: RunVerdict, check: WorkloadCheck | null): RunSummary {
  const { state, plan, history, cluster } = run;
  const calls = history.operations.filter(({ request }) => request !== null);
  const durations = calls.flatMap(({ outcome, begunAt, endedAt }) =>
    outcome === 'ok' ? ((endedAt ?? 0) - (begunAt ?? 0)) / 1000 : [],
  );
  const { median, p95, p99, max } = getFields(check?.figures['stableLatenciesMs'] ?? null);
  const stable = { median: Number(median), p95: Number(p95), p99: Number(p99), max: Number(max) };
  // A node that gives no reply may have said why.
  const suspect =
    state.error?.node ?? calls.find((one) => one.outcome !== 'ok' && !one.isOrdinary)?.server;
  const server = run.servers.find(({ name }) => name === suspect);
  const warnings = [...state.warnings.values(), ...(check?.warnings ?? [])];
  const excuses = findLongFault(run) ? plan.faults : [];
  return {
    seed: plan.seed,
    verdict,
    isExercised: (check?.verdicts[0]?.premises ?? 0) > 0,
    isPlanGiven: !run.options.isFullLength,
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
    faultMicros: measureFaults(plan, run.elapsed),
    latencies: measureLatencies(durations),
    stableLatencies: median === undefined ? null : stable,
    outcomes: [...groupBy(calls, ({ name }) => name)].map(([name, all]) =>
      countOutcomes(name, all, excuses),
    ),
    lastOutput: server ? { node: server.name, ...server.output.readLast() } : null,
    warnings: warnings.map(({ sentence }) => sentence),
    warningKinds: warnings.map(({ kind }) => kind),
  };
}

function countOutcomes(
  name: string,
  calls: readonly ClientOperation[],
  excuses: readonly PlannedFault[],
): OperationCounts {
  const failed = calls.filter(({ outcome }) => outcome !== 'ok');
  const isExcused = ({ isOrdinary, planned, begunAt, endedAt }: ClientOperation): boolean => {
    if (isOrdinary || !planned) return false;
    const end = planned.at + (endedAt ?? 0) - (begunAt ?? 0);
    return excuses.some(({ at, until }) => at <= end && planned.at <= until);
  };
  const example = failed.find(({ isOrdinary }) => !isOrdinary) ?? failed[0];
  return {
    name,
    calls: calls.length,
    succeeded: calls.length - failed.length,
    ordinary: failed.filter(({ isOrdinary }) => isOrdinary).length,
    excused: failed.filter(isExcused).length,
    example: example ? describeFailure(example) : '',
  };
}

export function measureLatencies(values: readonly number[]): Latencies | null {
  if (values.length === 0) return null;
  const sorted = Float64Array.from(values).sort();
  const pick = (share: number): number =>
    sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
  return { median: pick(0.5), p95: pick(0.95), p99: pick(0.99), max: pick(1) };
}
