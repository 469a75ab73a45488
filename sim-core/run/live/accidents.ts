/**
 * Claims of a user's protocol that hold by accident: nothing happens at the claim's nodes, or the
 * protocol fails after the end of the run. A verdict shows neither, so each takes another run. The
 * fixture's matchers refuse such a claim, and a saved test has the option that accepts it.
 */
import { assert } from '../../base/assert.ts';
import { NO_ERRORS } from '../../base/no-errors.ts';
import { formatTime, type Micros } from '../../base/time.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { mayMatch } from '../../spec/protocol-code.ts';
import { MAX_END, type RunSpec } from '../../spec/spec.ts';
import type { EventKind } from '../../trace/event.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import type { PreparedRun } from '../prepare.ts';
import { runCluster, type RunResult } from '../run.ts';
import { findSteps } from '../steps.ts';
import { planEnd } from './plan-end.ts';

/** Each list has the names of claims that hold. */
export interface Accidents {
  /** Nothing happens at the claim's nodes, even if the run goes on to its end. */
  readonly idle: readonly string[];
  /** A longer run violates the claim, or the run does not reach its end. */
  readonly failingLater: readonly string[];
}

export function listAccidents(prepared: PreparedRun): Accidents {
  const { cluster, spec } = prepared;
  if (spec.code === undefined) return { idle: [], failingLater: [] };
  const present = runCluster(cluster, spec, { record: true });
  // A saved test reaches the present with `until`, unless it has a list of steps.
  const { ends: _, open: __, ...endless } = spec;
  const opened = findSteps(spec) ? prepared : { ...prepared, spec: endless };
  const ended = spec.open
    ? runCluster(cluster, planEnd(opened, spec, present.ends), { record: true })
    : present;
  const claims = present.verdicts.filter((one) => one.outcome === 'holds').map((one) => one.claim);
  return {
    idle: [...findIdleSubjects(cluster, ended, claims).keys()],
    failingLater: claims.filter((claim) => describeLaterFailure(cluster, ended, [claim]) !== null),
  };
}

/**
 * Returns those of the claims whose nodes are all idle, each with its nodes.
 * @param ended a recorded run that is not open
 */
export function findIdleSubjects(
  cluster: Cluster,
  ended: RunResult,
  names: readonly string[],
): Map<string, readonly string[]> {
  const { idle, addressed } = readActivity(ended);
  const found = new Map<string, readonly string[]>();
  if (names.includes(NO_ERRORS) && idle.length === cluster.nodes.length) found.set(NO_ERRORS, idle);
  const watched = cluster.claims
    .filter(({ name }) => names.includes(name))
    .map((claim) => ({ claim, monitor: claim.monitor() }))
    .filter(({ monitor }) => monitor.listUnchangedSubjects);
  if (idle.length === 0 || watched.length === 0) return found;
  const claims = watched.map(({ claim, monitor }) => ({ ...claim, monitor: () => monitor }));
  runCluster({ ...cluster, claims }, ended.spec, { skipFingerprint: true });
  for (const { claim, monitor } of watched) {
    // A test may lose a message just to show that an event needs it.
    const isIdle = (node: string): boolean =>
      idle.includes(node) && !(claim.kind === 'never' && addressed.includes(node));
    const subjects = monitor.listUnchangedSubjects?.();
    if (subjects?.every(isIdle)) found.set(claim.name, subjects);
  }
  return found;
}

/** Lists the nodes that do nothing, and those to which a message is sent. */
function readActivity(result: RunResult): Record<'idle' | 'addressed', string[]> {
  assert(result.trace !== null, 'the run was recorded');
  const trace = openTrace(result.trace);
  const [active, addressed] = [new Set<number>(), new Set<number>()];
  for (let index = 0; index < trace.length; index++) {
    if (isActivity(trace, index)) active.add(trace.lane(index));
    if (trace.kind(index) === 'send') addressed.add(trace.peerLane(index));
  }
  const names = trace.nodes.map(({ name }) => name);
  return {
    idle: names.filter((_, lane) => !active.has(lane)),
    addressed: names.filter((_, lane) => addressed.has(lane)),
  };
}

/** True if a node's code handles an input in this event, or does something that others can see. */
export function isActivity(trace: Trace, index: number): boolean {
  const kind = trace.kind(index);
  if (kind === 'step') return !STARTS.includes(trace.kind(trace.cause(index)));
  return kind === 'send' || kind === 'begin' || kind === 'fact';
}

const STARTS: readonly EventKind[] = ['start', 'restart'];

/** True for a timed run of a user's protocol. Lessons have claims of their own for their ends. */
export function isTimedProtocol(spec: RunSpec): boolean {
  return spec.code !== undefined && findSteps(spec) === null;
}

/** Says why a run that is not open ends too soon for one of the claims, or returns null. */
export function describeLaterFailure(
  cluster: Cluster,
  { verdicts, ended, ends, spec }: RunResult,
  claims: readonly string[],
): string | null {
  if (!isTimedProtocol(spec)) return null;
  const failure = verdicts.find((one) => one.code === 'handler-error' || one.claim === BOUNDED);
  if (failure)
    return `The run does not reach its end. ${failure.sentence} Fix the protocol’s code.`;
  // An end that the test or the protocol has chosen stands, but the default one is arbitrary.
  if (ended !== 'planned' || !hasDefaultEnd(spec)) return null;
  const broken = judgeLonger(cluster, spec, ends).find(({ claim, kind, outcome, code }) => {
    const isViolated = kind !== 'eventually' && outcome === 'violated' && code === undefined;
    return isViolated && claims.includes(claim);
  });
  if (!broken) return null;
  return (
    `The run is cut off at ${formatTime(ends)}, and the verdict on “${broken.claim}” ` +
    `changes after that. ${broken.sentence} Set the length of the run with sim.duration.`
  );
}

const BOUNDED = 'run-is-bounded';

/** True for a run of a protocol whose end neither the test nor `sim.duration` has chosen. */
export function hasDefaultEnd({ code, ends }: RunSpec): boolean {
  return code !== undefined && ends === undefined && !mayMatch(code, [SETS_DURATION]);
}

/** A line that is commented out does not count. The line with the imported code does. */
const SETS_DURATION = /^(?![ \t]*\/\/(?!#)).*\bduration\(/m;

/** Returns the end of a run that lasts at least twice as long as one that ends at this time. */
export function getLaterEnd(cluster: Cluster, end: Micros): Micros {
  const extra = Math.max(end, cluster.ends ?? 0, LEAST_PATIENCE);
  return Math.min(end + extra, MAX_END);
}

/** A longer run gets at least this many more microseconds. */
const LEAST_PATIENCE = 10_000_000;

const laterVerdicts = new WeakMap<RunSpec, RunResult['verdicts']>();

/** Most checks of a busy protocol need this run, so it records nothing. */
function judgeLonger(cluster: Cluster, spec: RunSpec, end: Micros): RunResult['verdicts'] {
  const longer = { ...spec, ends: getLaterEnd(cluster, end) };
  const verdicts =
    laterVerdicts.get(spec) ?? runCluster(cluster, longer, { skipFingerprint: true }).verdicts;
  laterVerdicts.set(spec, verdicts);
  return verdicts;
}
