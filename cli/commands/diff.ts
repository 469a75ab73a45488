/** `lightcone diff <link> <link>`: compares two runs and describes their first difference. */
import { assert } from '../../sim-core/base/assert.ts';
import { isObject } from '../../sim-core/base/text/fields.ts';
import { formatTime } from '../../sim-core/base/time.ts';
import { ok, errIn, type Result } from '../../sim-core/base/result.ts';
import { explainCorrection } from '../../sim-core/run/corrections/explain-correction.ts';
import { writeRunLink } from '../../sim-core/spec/link.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { compareReplay } from '../../sim-core/spec/replay.ts';
import { runCluster, type RunResult } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { describeDifference } from '../../sim-core/trace/words/describe-event.ts';
import { firstDifference, type Difference } from '../../sim-core/trace/difference.ts';
import { openTrace, type Trace } from '../../sim-core/trace/trace.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import { toJson, inputError, type CommandResult } from '../terminal/command-result.ts';
import { readArguments } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { readLinkArgument } from '../input/link-argument.ts';
import { listRunWarnings } from '../terminal/report.ts';

export function diffLinks(args: readonly string[], scenarios: readonly Scenario[]): CommandResult {
  const read = readArguments(args, getOptions('diff'));
  if (!read.ok) return inputError(read);
  const [one, other, ...more] = read.value.names;
  if (one === undefined || other === undefined || more.length > 0) {
    return inputError('diff needs two links. Quote each, because the shell interprets # and &.');
  }
  const first = runLink(one, scenarios);
  if (!first.ok) return inputError(errIn('the first link', first));
  const second = runLink(other, scenarios);
  if (!second.ok) return inputError(errIn('the second link', second));
  return compare(first.value, second.value, read.value.switches.has('json'));
}

/** The recorded run of a link. */
interface LinkedRun {
  readonly result: RunResult;
  readonly trace: Trace;
  /** Warnings that the run no longer matches the link. */
  readonly warnings: readonly string[];
}

function runLink(text: string, scenarios: readonly Scenario[]): Result<LinkedRun> {
  const named = readLinkArgument([text]);
  if (!named.ok) return named;
  const { link, where } = named.value;
  // Two links may have different code under the same id.
  const own = scenarios.filter(({ lesson }) => (lesson.code ?? link.spec.code) === link.spec.code);
  const prepared = prepareRun(own, link.spec);
  if (!prepared.ok) return prepared;
  const result = runCluster(prepared.value.cluster, prepared.value.spec, { record: true });
  assert(result.trace !== null, 'a run that is to be compared was recorded');
  const replay = compareReplay(link, result.fingerprint, where);
  const correction = replay.same ? null : explainCorrection(link, prepared.value);
  const changed = replay.same === false ? [replay.sentence] : [];
  const warnings = [
    ...(link.notices ?? []),
    ...prepared.value.skipped.map(({ sentence }) => sentence),
    ...changed,
    ...(correction ? [correction.sentence] : []),
    ...listRunWarnings(result),
  ];
  return ok({ result, trace: openTrace(result.trace), warnings });
}

/** Runs with the same events but different fingerprints drew different random numbers. */
function compare(first: LinkedRun, second: LinkedRun, asJson: boolean): CommandResult {
  const difference = firstDifference(first.trace, second.trace);
  const one = first.result.fingerprint;
  const other = second.result.fingerprint;
  const same = one === other;
  const sentence = difference
    ? describeFirstDifference(difference)
    : same
      ? describeIdentical(first.result, second.result)
      : `The runs have the same events but different random draws: ${one}, ${other}.`;
  return {
    out: asJson
      ? toJson({ same, sentence, ...describeSides(first, second, difference) })
      : sentence,
    errors: [
      ...first.warnings.map((warning) => `In the first link: ${warning}`),
      ...second.warnings.map((warning) => `In the second link: ${warning}`),
    ],
    exit: same ? 0 : 1,
  };
}

function describeFirstDifference(difference: Difference): string {
  const { a, b } = difference;
  const one = readTimerLength(a);
  const other = readTimerLength(b);
  const isSameTimer = a && b && a.at === b.at && a.node === b.node && a.type === b.type;
  if (!isSameTimer || one === null || other === null || one === other) {
    return `First difference. ${describeDifference(difference, ['the first run', 'the second'])}`;
  }
  const timer = `at ${formatTime(a.at)}, ${a.node} sets its ${a.type} timer`;
  const lengths = `${formatTime(one)} in the first run and ${formatTime(other)} in the second`;
  return `First difference: ${timer} to ${lengths}.`;
}

/** Returns null unless the event sets a timer. */
function readTimerLength(event: TraceEvent | null): number | null {
  if (event?.kind !== 'timerSet' || !isObject(event.data)) return null;
  const length = event.data['length'];
  return typeof length === 'number' ? length : null;
}

/**
 * Describes runs with equal fingerprints. Their verdicts can still differ, because the fingerprint
 * excludes a node's internal state.
 */
function describeIdentical({ fingerprint, verdicts }: RunResult, second: RunResult): string {
  const other = verdicts.filter(({ claim, outcome }) => {
    return second.verdicts.some((one) => one.claim === claim && one.outcome !== outcome);
  });
  if (other.length === 0) return `The runs are identical: ${fingerprint}.`;
  const claims = other.map(({ claim }) => claim).join(', ');
  return (
    `The runs have the same messages and timers: ${fingerprint}. Their verdicts differ: ` +
    `${claims}.`
  );
}

function describeSides(first: LinkedRun, second: LinkedRun, difference: Difference | null) {
  const side = ({ result }: LinkedRun, event: TraceEvent | null) => {
    const { fingerprint, events } = result;
    return { link: writeRunLink(result), fingerprint, events, event };
  };
  return {
    first: side(first, difference?.a ?? null),
    second: side(second, difference?.b ?? null),
  };
}
