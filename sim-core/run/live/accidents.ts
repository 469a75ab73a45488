/**
 * Claims of a user's protocol that hold by accident: nothing exercises them, or the protocol's
 * code fails later. No verdict shows these, so each takes another run.
 * The fixture's matchers refuse such a claim, and a saved test has an assertion that accepts it.
 */
import type { RunSpec } from '../../spec/spec.ts';
import type { PreparedRun } from '../prepare.ts';
import { runCluster, type RunResult } from '../run.ts';
import { findSteps } from '../../spec/steps.ts';
import { isFailure } from './decided.ts';
import { findIdleClaims } from './idle-claims.ts';
import { planEnd } from './plan-end.ts';

/** Each list has the names of claims that hold. */
export interface Accidents {
  /** Nothing exercises the claim, even if the run goes on to its end. */
  readonly idle: readonly string[];
  /** The run does not reach its end. */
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
    idle: [...findIdleClaims(prepared, ended, claims).keys()],
    failingLater: describeLaterFailure(ended) === null ? [] : claims,
  };
}

/** True for a timed run of a user's protocol. Lessons have claims of their own for their ends. */
export function isTimedProtocol(spec: RunSpec): boolean {
  return spec.code !== undefined && findSteps(spec) === null;
}

/** Says why a run that is not open does not reach its end, or returns null. */
export function describeLaterFailure({ verdicts, spec }: RunResult): string | null {
  if (!isTimedProtocol(spec)) return null;
  const failure = verdicts.find((one) => isFailure(one) || one.claim === 'run-is-bounded');
  if (!failure) return null;
  return `The run does not reach its end. ${failure.sentence} Fix the protocol’s code.`;
}
