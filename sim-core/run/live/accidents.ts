/**
 * Claims of a user's protocol that hold by accident: nothing exercises them, the protocol has a
 * flaw, or it fails after the end of the run. No verdict shows these, so each takes another run.
 * The fixture's matchers refuse such a claim, and a saved test has an assertion that accepts it.
 */
import { formatTime } from '../../base/time.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { mayMatch } from '../../spec/protocol-code.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { PreparedRun } from '../prepare.ts';
import { runCluster, type RunResult } from '../run.ts';
import { findSteps } from '../steps.ts';
import { findDeadlock, findFlaw } from './flaws.ts';
import { findIdleClaims } from './idle-claims.ts';
import { lookAhead } from './look-ahead.ts';
import { planEnd } from './plan-end.ts';

/** Each list has the names of claims that hold. */
export interface Accidents {
  /** Nothing exercises the claim, even if the run goes on to its end. */
  readonly idle: readonly string[];
  /** A longer run violates the claim, or the run does not reach its end. */
  readonly failingLater: readonly string[];
  /** Says why the run proves nothing about any claim. */
  readonly flaw?: string;
  /** Says what waits forever at the end of the run. */
  readonly deadlock?: string;
}

export function listAccidents(prepared: PreparedRun): Accidents {
  const { scenario, cluster, spec } = prepared;
  if (spec.code === undefined) return { idle: [], failingLater: [] };
  const present = runCluster(cluster, spec, { record: true });
  // A saved test reaches the present with `until`, unless it has a list of steps.
  const { ends: _, open: __, ...endless } = spec;
  const opened = findSteps(spec) ? prepared : { ...prepared, spec: endless };
  const ended = spec.open
    ? runCluster(cluster, planEnd(opened, spec, present.ends), { record: true })
    : present;
  const claims = present.verdicts.filter((one) => one.outcome === 'holds').map((one) => one.claim);
  const flaw = findFlaw(scenario, present);
  const deadlock = spec.open ? null : findDeadlock(scenario, spec);
  return {
    ...(flaw !== null && { flaw }),
    ...(deadlock !== null && { deadlock }),
    idle: [...findIdleClaims(prepared, ended, claims).keys()],
    failingLater: claims.filter((claim) => describeLaterFailure(cluster, ended, [claim]) !== null),
  };
}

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
  const { verdicts: later, isAtRest, unreached } = lookAhead(cluster, spec, ends);
  const broken = later.find(({ claim, kind, outcome, code }) => {
    const isFinal = (isAtRest || kind !== 'eventually') && code === undefined;
    return isFinal && outcome === 'violated' && claims.includes(claim);
  });
  const cut = `The run is cut off at ${formatTime(ends)}`;
  const remedy = 'Set the length of the run with sim.duration.';
  if (broken) {
    const change = `the verdict on “${broken.claim}” changes after that`;
    return `${cut}, and ${change}. ${broken.sentence} ${remedy}`;
  }
  if (!unreached) return null;
  const timer = `${unreached.node}’s timer “${unreached.type}”`;
  return `${cut}, and ${timer} is too far ahead to check what it does. ${remedy}`;
}

const BOUNDED = 'run-is-bounded';

/** True for a run of a protocol whose end neither the test nor `sim.duration` has chosen. */
export function hasDefaultEnd({ code, ends }: RunSpec): boolean {
  return code !== undefined && ends === undefined && !mayMatch(code, [SETS_DURATION]);
}

/** A line that is commented out does not count. The line with the imported code does. */
const SETS_DURATION = /^(?![ \t]*\/\/(?!#)).*\bduration\(/m;
