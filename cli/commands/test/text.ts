/** The output of `lightcone test`, and of a merge of its shards. */
import type {
  Latencies,
  NodeOutput,
  RunSize,
  TestReport,
} from '../../../programs/setup/options.ts';
import { mergeParts, toReport, type TestPart } from '../../../programs/report.ts';
import { HARD_SEED, nameSeed } from '../../../programs/run/hard-plan.ts';
import type { Settings } from '../../../programs/run/settings.ts';
import { getItem } from '../../../sim-core/base/checked.ts';
import { capitalise, countLarge, formatNumber } from '../../../sim-core/base/text/format.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import {
  commandResult,
  inputError,
  toJson,
  type CommandResult,
} from '../../terminal/command-result.ts';
import type { ShardSet, ShardWork } from '../../shards/shard-file.ts';
import {
  formatFacts,
  formatTable,
  indent,
  type Fact,
  type Terminal,
} from '../../terminal/terminal.ts';
import { formatVariant, type TypedCommand } from './arguments.ts';

/** Plain data. */
export interface TestQuestion {
  readonly workload: string;
  readonly settings: Settings;
  readonly runtime: TestReport['runtime'];
  readonly command: TypedCommand;
}

/** Shards must agree on the program's digest. Their commands may differ in its path. */
type TestShard = ShardWork<
  Omit<TestQuestion, 'command'> & { readonly program: string },
  TestPart & Pick<TestQuestion, 'command'>
>;

export type TestShards = ShardSet<TestShard>;

const EXITS = { holds: 0, violated: 1, unknown: 2 } as const;

const WAYS = {
  javascript:
    'JavaScript in virtual time, so every run replays exactly. A step takes no time, so this ' +
    'cannot find a slow handler or a bug in real I/O.',
  go:
    'Go in virtual time, so every run replays exactly. No goroutine is preempted and a step ' +
    'takes no time, so this cannot find a data race or a slow handler. --real-time can.',
  executable:
    'processes in real time, so a run neither replays nor shrinks, and a rare failure may be ' +
    'missed. JavaScript and Go source run in virtual time.',
};

const SPINNING =
  'A goroutine that spins until another one acts never ends in virtual time. Use --real-time.';

export function formatTest(
  part: TestPart,
  question: TestQuestion,
  isJson: boolean,
  terminal: Terminal,
): CommandResult {
  const concluded = toReport(part, question.runtime);
  if (!concluded.ok) return inputError(concluded);
  const report = concluded.value;
  const { workload, settings } = question;
  const command = formatRepeat(report, question);
  if (isJson)
    return commandResult(toJson({ ...report, workload, settings, command }), EXITS[report.outcome]);
  const harsher = formatVariant(question.command, suggestFlags(question, report.runs));
  const sections = [
    formatVerdict(report, terminal),
    ...(report.lastOutput ? [formatLastOutput(report.lastOutput, terminal)] : []),
    formatFacts(listFacts(report, question), terminal),
    report.outcome === 'holds'
      ? `Harsher flags may still find a bug:\n  ${harsher}`
      : `${describeRepeat(report)}\n  ${command}`,
  ];
  return commandResult(sections.filter((one) => one !== '').join('\n\n'), EXITS[report.outcome]);
}

/** Announces a failure before it is repeated and shrunk. Returns null if no run has failed. */
export function formatFinding(part: TestPart, question: TestQuestion): string | null {
  const report = toReport(part, question.runtime);
  if (!report.ok || report.value.type === null) return null;
  const { outcome, claim, seed, sentence } = report.value;
  const found = outcome === 'violated' ? `a violation of ${claim}` : 'a problem';
  return [
    `Found ${found}, with ${nameSeed(seed)}:`,
    indent(sentence.split('\n').map(printable).join('\n'), 2),
    `  ${formatRepeat(report.value, question)}`,
    'The full report follows. Ctrl+C skips it.\n',
  ].join('\n');
}

export function toShardWork(question: TestQuestion, digest: string, part: TestPart): TestShard {
  const { command, ...asked } = question;
  return { command: 'test', asked: { ...asked, program: digest }, found: { ...part, command } };
}

export function mergeTest({ asked, found }: TestShards, isJson: boolean, terminal: Terminal) {
  const { command } = getItem(found, 0);
  return formatTest(mergeParts(found), { ...asked, command }, isJson, terminal);
}

function formatRepeat(report: TestReport, { settings, command }: TestQuestion): string {
  // That no call succeeded is a verdict on all runs together.
  const [seed, runs] =
    report.type === 'never-succeeds' ? [settings.seed, report.runs] : [report.seed, 1];
  if (seed === HARD_SEED) return formatVariant(command, { 'test-count': runs });
  // The seeds that follow the hard plan have its recovery.
  const wait = settings.seed === HARD_SEED && { recovery: formatRecovery(settings) };
  return formatVariant(command, { ...wait, seed, 'test-count': runs });
}

function formatRecovery({ recovery, isRecoveryOpen }: Settings): string {
  return `${recovery}${isRecoveryOpen ? '+' : ''}`;
}

function formatVerdict(report: TestReport, { ink, width }: Terminal): string {
  const { outcome, claim, sentence, runs, seed } = report;
  const heading = {
    holds: ink.good(`✓ ${claim} holds in ${countLarge(runs, 'run')}.`),
    violated: ink.bad(`✕ ${claim} is violated, with ${nameSeed(seed)}.`),
    unknown: ink.unsure(`? ${claim} has no verdict, with ${nameSeed(seed)}.`),
  }[outcome];
  const prefix = outcome === 'holds' && runs > 1 ? `${capitalise(nameSeed(seed))}: ` : '';
  const lines = (prefix + sentence).split('\n').map((line) => [printable(line)]);
  return `${heading}\n${indent(formatTable(lines, width - 2), 2)}`;
}

function formatLastOutput({ node, stdout, stderr }: NodeOutput, { ink }: Terminal): string {
  const format = (stream: string, lines: readonly string[]): string[] =>
    lines.length === 0
      ? []
      : [
          ink.soft(`${node}’s last lines on standard ${stream}:`),
          ...lines.map((line) => `  ${printable(line.replaceAll('\t', '  '))}`),
        ];
  const lines = [...format('output', stdout.slice(-3)), ...format('error', stderr)];
  return indent(lines.length > 0 ? lines.join('\n') : `${node} printed nothing.`, 2);
}

function listFacts(report: TestReport, { workload, settings }: TestQuestion): Fact[] {
  const { outcome, original, shrunk } = report;
  const isFailed = outcome !== 'holds';
  const { nodeCount, concurrency, rate, timeLimit, latency, latencyDist, nemesis } = settings;
  const test = [
    workload,
    countLarge(nodeCount, 'node'),
    countLarge(concurrency, 'client'),
    `${rate} requests per second for ${timeLimit} s`,
    latency === 0 ? 'no latency' : `${latency} ms of ${latencyDist} latency`,
    nemesis.length === 0 ? 'no faults' : `nemesis ${nemesis.join(',')}`,
  ];
  return [
    [nameSeed(report.seed), isFailed && formatSize(original)],
    ['shrunk to', shrunk && formatSize(shrunk)],
    ['', shrunk && 'The verdict describes this run. Shrinking may renumber clients and nodes.'],
    ['test', test.join(', ')],
    ['faults', !isFailed && nemesis.length > 0 && describeFaults(report)],
    ...(['no-errors', 'run-is-bounded'].includes(report.claim) ? [] : listFigures(report)),
    ['ran as', WAYS[report.runtime]],
    ['advice', report.type === 'endless-loop' && report.runtime === 'go' && SPINNING],
    [
      'warning',
      report.repeats === false && 'A second run of this seed differed. Report this as a bug.',
    ],
    ...report.warnings.map((warning): Fact => ['warning', printable(warning)]),
  ];
}

function describeFaults({ faultSeconds, simulatedSeconds }: TestReport): string {
  if (faultSeconds.total === 0) return 'none, because a single node has no network';
  const format = (seconds: number) =>
    `${seconds < 100 ? Number(seconds.toPrecision(3)) : formatNumber(Math.round(seconds))} s`;
  const share = `${format(faultSeconds.total)} of ${format(simulatedSeconds)}`;
  return `in place for ${share}; the longest lasted ${format(faultSeconds.longest)}`;
}

function listFigures(report: TestReport): Fact[] {
  const perOperation = report.messagesPerOperation?.toFixed(2);
  return [
    ['messages', perOperation && `${perOperation} per operation, between servers`],
    ['latency', formatLatencies(report.latenciesMs)],
    ['stable latency', formatLatencies(report.stableLatenciesMs)],
  ];
}

function formatSize({ nodes, operations, faults, messages }: RunSize): string {
  const counts = { node: nodes, operation: operations, fault: faults, message: messages };
  return Object.entries(counts)
    .map(([noun, number]) => countLarge(number, noun))
    .join(', ');
}

function formatLatencies(latencies: Latencies | null): string | null {
  if (!latencies) return null;
  const format = (ms: number) =>
    `${ms < 10 ? Math.round(ms * 10) / 10 : formatNumber(Math.round(ms))} ms`;
  const { median, p95, p99, max } = latencies;
  return `median ${format(median)}, 95% ${format(p95)}, 99% ${format(p99)}, maximum ${format(max)}`;
}

function describeRepeat({ time }: TestReport): string {
  const what = time === 'virtual' ? 'repeats the run' : 'repeats the requests and faults';
  return `This command ${what}. With --open, it shows the figure.`;
}

/** Maelstrom's defaults are mild: one client per node, no latency and no faults. */
function suggestFlags({ workload, settings }: TestQuestion, runs: number) {
  const { nodeCount, concurrency, rate, latency, latencyDist, nemesis, nemesisInterval } = settings;
  const hasNetwork = nodeCount > 1 && workload !== 'echo';
  const add = (...faults: string[]) => ({ nemesis: [...new Set([...nemesis, ...faults])].join() });
  const harsher = {
    ...(concurrency < 2 * nodeCount && { concurrency: '2n' }),
    ...(rate < 20 && { rate: 20 }),
    ...(latency === 0 && { latency: 10 }),
    ...(latencyDist === 'constant' && { 'latency-dist': 'exponential' }),
    ...(hasNetwork && !nemesis.includes('partition') && add('partition')),
    ...(hasNetwork && nemesisInterval > 3 && { 'nemesis-interval': 3 }),
  };
  if (Object.keys(harsher).length > 0) return harsher;
  return { ...(hasNetwork && add('loss', 'duplicate')), 'test-count': 5 * runs };
}
