/**
 * Random sequences of actions on a scenario's first variant. Most stay within the fault model,
 * and most are repaired before they are finished. A sequence's link must replay, and the fault
 * model must explain each of its violations. Within the model, every claim must be decided.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { NO_ERRORS } from '../../../../sim-core/conventions/no-errors.ts';
import type { Verdict } from '../../../../sim-core/checkers/claims/claim.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { findTolerance, type Tolerance } from '../../../../sim-core/lesson/tolerance.ts';
import { findBreaches } from '../../../../sim-core/run/assumptions/breaches.ts';
import { diagnose } from '../../../../sim-core/run/assumptions/diagnose.ts';
import {
  listUserFaults,
  observeRun,
  recordFaults,
} from '../../../../sim-core/run/assumptions/user-faults.ts';
import type { LiveAction } from '../../../../sim-core/run/live/actions.ts';
import type { LivePlayer } from '../../../../sim-core/run/live/player.ts';
import { prepareRun } from '../../../../sim-core/run/prepare.ts';
import { runCluster } from '../../../../sim-core/run/run.ts';
import { writeLink } from '../../../../sim-core/spec/link.ts';
import { parseLink } from '../../../../sim-core/spec/schema.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import {
  createDraw,
  drawParameters,
  FAULT_TYPES,
  playAtRandom,
  repairAll,
  startLive,
  unwrap,
} from './play.ts';
import { isTolerated } from './tolerated-actions.ts';

export interface SequenceReport {
  readonly counts: Record<
    | 'sequences'
    | 'actions'
    | 'commands'
    | 'events'
    /** Sequences that broke no assumption of a safety claim. */
    | 'safe'
    /** Sequences that broke no assumption at all. */
    | 'within'
    /** Violations in finished runs that an assumption explains. */
    | 'explained'
    /**
     * Finished runs outside the model with an unknown outcome. A fault that lasts, such as loss,
     * can delay an answer beyond any end, so these are no failures.
     */
    | 'undecided',
    number
  >;
  /** The number of explained violations, by claim and assumption. */
  readonly explained: Record<string, number>;
  readonly failures: SequenceFailure[];
}

interface SequenceFailure {
  /** `checkSequences(scenario, 1, seed)` repeats the sequence. */
  readonly seed: number;
  readonly problem: string;
  readonly link: string;
}

const MIN_LENGTH = 4;
const MAX_LENGTH = 40;
/** A check uses at most this many seeds for each sequence that it needs. */
export const SEEDS_PER_SEQUENCE = 20;

/** Checks the sequences with the seeds from `first` on, until `count` were within the model. */
export function checkSequences(scenario: Scenario, count: number, first = 1): SequenceReport {
  const counts = { sequences: 0, actions: 0, commands: 0, events: 0, safe: 0, within: 0 };
  const report: SequenceReport = {
    counts: { ...counts, explained: 0, undecided: 0 },
    explained: {},
    failures: [],
  };
  // A sequence runs three times, and state machines are expensive to create.
  const clusters = new Map<string, Cluster>();
  const build: Scenario['build'] = (variant, parameters, texts) => {
    const key = JSON.stringify(parameters);
    const cluster = clusters.get(key) ?? scenario.build(variant, parameters, texts);
    clusters.set(key, cluster);
    return cluster;
  };
  const cached = { ...scenario, build };
  for (let seed = first; report.counts.within < count; seed++) {
    assert(seed < first + count * SEEDS_PER_SEQUENCE, 'enough sequences stay within the model');
    checkSequence(cached, seed, report);
    report.counts.sequences++;
  }
  return report;
}

function checkSequence(scenario: Scenario, seed: number, report: SequenceReport): void {
  const draw = createDraw(seed);
  const parameters = drawParameters(scenario, draw);
  const player = startLive(scenario, { seed, parameters });
  const fail = (problem: string) => {
    report.failures.push({ seed, problem, link: writeLink({ spec: player.spec, view: {} }) });
  };
  const tolerance = findTolerance(scenario, player.spec.variant);
  assert(tolerance !== null, 'a live system has a fault model');
  const nodes = player.view.status.nodes.map(({ name }) => name);
  const omitted = draw(2) === 0 ? [] : FAULT_TYPES.filter(() => draw(2) === 0);
  const isCareful = draw(6) > 0;
  const isAllowed = (action: LiveAction) =>
    !omitted.includes(action.type) && (!isCareful || isTolerated(tolerance, action, nodes));
  try {
    playAtRandom(player, draw, MIN_LENGTH + draw(MAX_LENGTH - MIN_LENGTH + 1), isAllowed);
    const open = checkOpen(scenario, player, fail);
    if (draw(8) > 0) repairAll(player);
    unwrap(player.finish());
    const finished = replay(scenario, player.spec, fail);
    const violated = listViolations(finished.result.verdicts).map(({ claim }) => claim);
    for (const { claim, sentence } of open.filter((one) => !violated.includes(one.claim)))
      fail(`${claim} was violated only while the run was open: ${sentence}`);
    addToReport(report, tolerance, finished, fail);
  } catch (error) {
    fail(`Internal error: ${error instanceof Error ? error.stack : String(error)}`);
  }
}

type Fail = (problem: string) => void;

/** Returns the violations of the open run. */
function checkOpen(scenario: Scenario, { spec, view }: LivePlayer, fail: Fail): Verdict[] {
  const { result } = replay(scenario, spec, fail);
  const listOutcomes = (verdicts: readonly Verdict[]) => verdicts.map((one) => one.outcome).join();
  if (result.fingerprint !== view.fingerprint) fail('The link replays with another fingerprint.');
  else if (listOutcomes(result.verdicts) !== listOutcomes(view.verdicts))
    fail('The link replays with other outcomes.');
  return listViolations(result.verdicts);
}

/** Runs a spec from its link, and diagnoses its violations. */
function replay(scenario: Scenario, spec: RunSpec, fail: Fail) {
  const link = unwrap(parseLink(writeLink({ spec, view: {} })));
  const prepared = unwrap(prepareRun([scenario], link.spec));
  const recorder = recordFaults();
  const options = { recorder, skipFingerprint: !spec.open };
  const result = runCluster(prepared.cluster, prepared.spec, options);
  if (result.notApplied.length > 0) fail('An action of the link matched nothing.');
  const errors = result.verdicts.filter(isError);
  for (const { sentence } of errors) fail(`Internal error: ${sentence}`);
  const diagnoses = errors.length > 0 ? [] : diagnose(prepared, result);
  const unexplained = diagnoses.flatMap(({ assumption, claims }) => (assumption ? [] : claims));
  for (const { claim, sentence } of result.verdicts)
    if (unexplained.includes(claim)) fail(`No assumption explains ${claim}: ${sentence}`);
  return { result, diagnoses, recorder };
}

function isError({ claim, code, outcome }: Verdict): boolean {
  if (code === 'handler-error' || code === 'claim-error') return true;
  return claim === NO_ERRORS && outcome === 'violated';
}

function listViolations(verdicts: readonly Verdict[]): Verdict[] {
  return verdicts.filter(({ outcome }) => outcome === 'violated');
}

function addToReport(
  { counts, explained }: SequenceReport,
  tolerance: Tolerance,
  { result, diagnoses, recorder }: ReturnType<typeof replay>,
  fail: Fail,
): void {
  const faults = listUserFaults(result, recorder);
  const run = observeRun(result, recorder);
  const isCovered = (claim: string) => findBreaches(tolerance, claim, faults, run).length === 0;
  const isSafe = tolerance.claims.safety.every(isCovered);
  counts.actions += result.spec.interventions.length;
  counts.commands += result.spec.interventions.filter((one) => one.do === 'command').length;
  counts.events += result.events;
  counts.safe += Number(isSafe);
  const isWithin = isSafe && tolerance.claims.progress.every(isCovered);
  counts.within += Number(isWithin);
  const undecided = result.verdicts.find(({ outcome }) => outcome === 'unknown');
  if (undecided && isWithin) fail(`${undecided.claim} is undecided: ${undecided.sentence}`);
  else if (undecided) counts.undecided++;
  for (const { claims, assumption } of diagnoses)
    for (const claim of assumption ? claims : []) {
      const key = `${claim}: ${assumption?.sentence}`;
      explained[key] = (explained[key] ?? 0) + 1;
      counts.explained++;
    }
}
