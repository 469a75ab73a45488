/**
 * Run execution. Builds the cluster for a spec, simulates it, computes the fingerprint, evaluates
 * the claims and optionally records a trace.
 */
import { assert } from '../base/assert.ts';
import type { Choices } from '../base/random/choices.ts';
import { borrowRealm } from '../conventions/realm.ts';
import { keyedRng } from '../base/random/rng.ts';
import { formatRoundedTime, formatTime, type Instant } from '../base/time.ts';
import { createGauges, type Measurement } from '../checkers/claims/measure.ts';
import {
  createMonitors,
  unknown,
  violated,
  type HistoryModel,
  type Verdict,
} from '../checkers/claims/claim.ts';
import { isViolationFinal } from '../checkers/claims/memory.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import type { Scheduler } from '../kernel/schedule/scheduler.ts';
import { matchNames } from '../kernel/schedule/match-names.ts';
import { combineRecorders, type Recorder } from '../kernel/events/recorder.ts';
import { standardStepper, type Stepper } from '../kernel/parts/stepper.ts';
import { isBound, runWorld } from '../kernel/run-world.ts';
import { BOUNDS } from '../kernel/world/world.ts';
import type { Bounds, EndReason, FollowedSteps, RunOutcome } from '../kernel/world/world.ts';
import type { World, WorldSpec } from '../kernel/world/world.ts';
import { getEndMargin, type ClaimRead, type NodeInfo, type TraceData } from '../trace/columns.ts';
import { recordFingerprint } from '../trace/recorder/fingerprint.ts';
import { nodeInfo } from '../trace/recorder/record.ts';
import { recordRun } from '../trace/recorder/record-run.ts';
import type { Cluster, Parameters, Scenario, MinimalModel, Texts } from '../lesson/scenario.ts';
import { getLivenessModel, withoutRestClaims, type OpenEndedRun } from '../lesson/scenario.ts';
import { hasOldRules } from '../spec/protocol-link.ts';
import type { RunSpec } from '../spec/spec.ts';
import { excuseAbsentNodes } from './absent-nodes.ts';
import { excuseEarlyEnd } from './early-end.ts';
import { addLassoVerdicts } from './lasso/judge-lasso.ts';
import { markPending } from './pending.ts';
import { applyNoFaults } from './own-faults.ts';
import { findSteps, withSteps } from '../spec/steps.ts';
import { failOnUndoneChange } from './undone-change.ts';

export interface RunOptions {
  /** Keep a trace. */
  readonly record?: boolean;
  readonly stepper?: Stepper;
  /** Scheduling order. By default, the earliest event runs next. */
  readonly order?: Scheduler;
  /**
   * In a step-by-step run, a step that matches nothing exactly is matched to the earliest pending
   * message or timer of its kind. So is an intervention at a fixed time.
   */
  readonly fuzzySteps?: boolean;
  /** An additional recorder. */
  readonly recorder?: Recorder;
  /** Skips the fingerprint, for bulk runs that need only verdicts. */
  readonly skipFingerprint?: boolean;
  /** Omits the `text` of messages and calls, not their data. Needs `skipFingerprint`, no trace. */
  readonly skipPayloadText?: boolean;
  /** Allows verdicts with incomplete sentences and witnesses, for runs that count outcomes. */
  readonly outcomesOnly?: boolean;
  /** Gives monitors and gauges only the events that they declare. Their family sets the default. */
  readonly skipsUnreadEvents?: boolean;
  /** Called after each step of a timed run. Returning false ends the run. */
  readonly afterStep?: (world: World) => boolean;
  /** Replaces the RNG derived from the seed. */
  readonly rng?: Choices;
}

export interface RunResult {
  readonly spec: RunSpec;
  readonly fingerprint: string;
  readonly events: number;
  /** Number of event queue entries that were executed. */
  readonly happened: number;
  readonly ends: Instant;
  readonly ended: EndReason;
  readonly verdicts: readonly Verdict[];
  readonly measured: readonly Measurement[];
  /** Interventions that matched nothing. For a step list, only the unmatched steps are included. */
  readonly notApplied: readonly Intervention[];
  /** Present only for a step-by-step run. */
  readonly followed?: FollowedSteps;
  /** The model that the run's history is checked against, if a claim names one. */
  readonly historyModel: HistoryModel | null;
  /** Null unless `record` is set. */
  readonly trace: TraceData | null;
}

/** Runs a validated spec. The same spec gives the same run on every JavaScript engine. */
export function run(scenario: Scenario, spec: RunSpec, options: RunOptions = {}): RunResult {
  const skipsUnreadEvents = scenario.family?.declaresEvents ?? false;
  return runCluster(buildCluster(scenario, spec), spec, { skipsUnreadEvents, ...options });
}

/**
 * Returns a function that runs the spec with any seed. The results equal those of `run`, but the
 * state machines are built only once.
 */
export function createSeedRunner(
  scenario: Scenario,
  spec: RunSpec,
  options: RunOptions = {},
): (seed: number) => RunResult {
  const cluster = buildCluster(scenario, spec);
  const stepper = standardStepper();
  const all = { stepper, skipsUnreadEvents: scenario.family?.declaresEvents ?? false, ...options };
  return (seed) => runCluster(cluster, { ...spec, seed }, all);
}

/** The fields of a spec that determine its cluster. */
type ClusterSpec = Pick<RunSpec, 'variant' | 'parameters'> &
  Partial<Pick<RunSpec, 'interventions' | 'seed' | 'code'>>;

/**
 * Builds the cluster for the spec's variant, or the minimal model if the spec's steps require it.
 */
export function buildCluster(scenario: Scenario, spec: ClusterSpec): Cluster {
  const steps = findSteps(spec);
  if (steps?.smallest) {
    const minimalModel = getModelOfRun(scenario, spec);
    assert(minimalModel !== null, 'the variant has the minimal model that the steps require');
    if (steps.loop === undefined) return withoutRestClaims(minimalModel);
    const livenessModel = getLivenessModel(minimalModel);
    assert(livenessModel.ok, 'the variant has the model that the lasso requires');
    return livenessModel.value;
  }
  const cluster = scenario.build(
    spec.variant,
    getParameters(scenario, spec),
    getTexts(scenario, spec),
  );
  return applySeed(cluster, spec);
}

/** Returns the minimal model, with the values that the spec's steps were found with. */
export function getModelOfRun(scenario: Scenario, spec: ClusterSpec): MinimalModel | null {
  const parameters = getParameters(scenario, spec);
  return scenario.minimalModel?.(spec.variant, parameters, getFixedParameters(spec)) ?? null;
}

/** In a run of a protocol's model, the spec's parameters replace the `explore` values. */
export function getFixedParameters(spec: ClusterSpec): Parameters | undefined {
  if (!findSteps(spec)?.smallest || hasOldRules(spec.code)) return undefined;
  const settings: Setting[] = Object.entries(spec.parameters);
  const numbers = settings.filter(isNumber);
  return numbers.length > 0 ? Object.fromEntries(numbers) : undefined;
}

function applySeed(cluster: Cluster, { seed }: ClusterSpec): Cluster {
  return cluster.forSeed && seed !== undefined ? { ...cluster, ...cluster.forSeed(seed) } : cluster;
}

/** Returns all numeric parameters, with defaults filled in. */
export function getParameters(scenario: Scenario, spec: ClusterSpec): Parameters {
  return Object.fromEntries(getSettings(scenario, spec).filter(isNumber));
}

/** Returns all text parameters, with defaults filled in. */
export function getTexts(scenario: Scenario, spec: ClusterSpec): Texts {
  return Object.fromEntries(getSettings(scenario, spec).filter(isText));
}

type Setting<Value = number | string> = readonly [name: string, value: Value];

function getSettings({ lesson }: Scenario, { parameters }: ClusterSpec): Setting[] {
  return lesson.parameters.map(({ name, usual }) => [name, parameters[name] ?? usual]);
}

function isNumber(setting: Setting): setting is Setting<number> {
  return typeof setting[1] === 'number';
}

function isText(setting: Setting): setting is Setting<string> {
  return typeof setting[1] === 'string';
}

export function runCluster(built: Cluster, spec: RunSpec, options: RunOptions = {}): RunResult {
  const cluster = applyEnd(built, spec);
  const take = (): RunResult => borrowRealm(() => simulate(cluster, spec, options));
  const result = options.skipFingerprint ? take() : failOnUndoneChange(cluster, take);
  // A link with code keeps its verdicts, which have the code `still-busy` if it ends early.
  if (spec.code !== undefined || options.rng || spec.open) return result;
  if (spec.interventions.length === 0) return result;
  const { stepper, fuzzySteps = false } = options;
  const again = { skipFingerprint: true, fuzzySteps, ...(stepper && { stepper }) };
  const withoutAbsent = (other: Cluster, judged: RunResult): RunResult => {
    const verdicts = excuseAbsentNodes(judged, other, (edited, claims, recorder) => {
      const watched = { ...again, ...(recorder && { recorder }) };
      return simulate({ ...other, claims }, edited, watched).verdicts;
    });
    return { ...judged, verdicts };
  };
  const own = withoutAbsent(cluster, result);
  if (result.ended !== 'planned') return own;
  const judge = (other: Cluster, edited: RunSpec) =>
    withoutAbsent(other, simulate(other, edited, again));
  return { ...own, verdicts: excuseEarlyEnd(own, built, judge) };
}

/** A run reaches the spec's end even if it is idle, unless it stops after a list of steps. */
function applyEnd(cluster: Cluster, spec: RunSpec): Cluster {
  const { ends } = spec;
  if (ends === undefined) return cluster;
  const steps = findSteps(spec);
  const fixed = { ...cluster, ends, openEnd: undefined, beyondEnd: undefined };
  return steps && !steps.goesOn ? fixed : { ...fixed, lasts: ends };
}

/** Every run's world and bounds have the same fields, so that the kernel sees one object shape. */
export function createWorldSpec(
  built: Cluster,
  spec: RunSpec,
  options: RunOptions,
  recorders: readonly Recorder[],
): WorldSpec {
  const cluster = applyNoFaults(built, spec.interventions);
  const { time, events, bytes, instances, repeats } = { ...BOUNDS, ...cluster.bounds };
  const { nodes, disks } = applySeed(cluster, spec);
  return {
    nodes,
    network: cluster.network,
    script: cluster.script,
    drawFaults: cluster.drawFaults,
    downLimits: cluster.downLimits,
    interventions: spec.interventions,
    order: options.order,
    bounds: { time, events, bytes, instances, repeats },
    ends: cluster.ends,
    postponeEnd: undefined,
    lasts: cluster.lasts,
    isOpen: spec.open,
    disks,
    ties: cluster.ties,
    fuzzySteps: options.fuzzySteps,
    choices: options.rng ?? keyedRng(spec.seed),
    stepper: options.stepper ?? standardStepper(),
    recorder: combineRecorders(recorders),
    skipPayloadText: options.skipPayloadText,
    afterStep: options.afterStep,
  };
}

function simulate(cluster: Cluster, spec: RunSpec, options: RunOptions): RunResult {
  const fingerprint = options.skipFingerprint ? null : recordFingerprint();
  const open = openRun(cluster, spec, options);
  const monitors = createMonitors(open?.claims ?? cluster.claims);
  const tracer = options.record ? recordRun(getLanes(cluster)) : null;
  const gauges = createGauges(cluster.measures ?? []);
  const watchers: Recorder[] = options.skipsUnreadEvents
    ? [...monitors.listRecorders(options.outcomesOnly ?? false), ...gauges.listRecorders()]
    : [monitors.recorder, { event: gauges.see }];
  if (fingerprint) watchers.unshift(fingerprint);
  if (tracer) watchers.push(tracer);
  if (options.recorder) watchers.push(options.recorder);
  if (open) watchers.push(open.recorder);
  const world = createWorldSpec(cluster, spec, options, watchers);
  const outcome = runWorld(open ? { ...world, ...open.end } : world);
  const { bounds } = world;
  const exceeded = getExceededBound(outcome);
  const ended = getEndReason(outcome, cluster);
  const cut = exceeded !== null || ended === 'steps' || spec.open === true;
  const { events, lastEventAt } = outcome;
  const own = spec.ends !== undefined && { isBusy: ended === 'planned' };
  const isAtRest = ended === 'quiet' && !cut;
  const found = monitors.verdicts({
    events,
    cut,
    lastEventAt,
    isOpen: spec.open === true,
    isAtRest,
    ...own,
  });
  const isBusy = open && ended === 'planned';
  const judged = isBusy ? found.map((one) => open.judge(one, outcome.at)) : found;
  const initial = spec.open ? markPending(judged, cluster.claims) : judged;
  const confirmed =
    ended === 'steps' && !options.skipFingerprint
      ? confirmViolations(doubtIfDiverged(initial, outcome, options), cluster, spec, outcome)
      : initial;
  const verdicts = options.skipFingerprint
    ? confirmed
    : addLassoVerdicts(confirmed, cluster, spec, outcome);
  return {
    spec,
    fingerprint: fingerprint?.digest() ?? '',
    events: outcome.events,
    happened: outcome.happened,
    ends: outcome.at,
    ended,
    verdicts: exceeded ? [...verdicts, createCutOffVerdict(exceeded, outcome, bounds)] : verdicts,
    measured: gauges.measured({ at: outcome.at, isAtRest }),
    notApplied: findNotApplied(spec, outcome),
    ...(outcome.followed && { followed: outcome.followed }),
    historyModel: cluster.claims.find((claim) => claim.historyModel)?.historyModel ?? null,
    trace: tracer && {
      ...tracer.finish(outcome.at, fingerprint?.marks ?? []),
      ...(cluster.guide && { guide: cluster.guide }),
      ...describeForDiagram(spec, outcome.at, monitors.listReads()),
    },
  };
}

/** Returns null unless the run follows the clock, and its spec has not chosen its end. */
function openRun(cluster: Cluster, spec: RunSpec, options: RunOptions): OpenEndedRun | null {
  const openEnd = cluster.openEnd ?? cluster.beyondEnd;
  const steps = findSteps(spec);
  if (!openEnd || options.order || spec.open || (steps && !steps.goesOn)) return null;
  const { afterStep: _, ...same } = options;
  return openEnd.start(
    { ...cluster, openEnd },
    (recorders) => createWorldSpec(cluster, spec, same, recorders),
    options.skipFingerprint === true && spec.interventions.length > 0,
  );
}

/** The diagram has no room for more values. */
const MAX_READS = 100;

/** A lesson's timed run shows only what the lesson chose, as more could answer its question. */
function describeForDiagram(
  spec: RunSpec,
  ends: Instant,
  claimReads: readonly ClaimRead[],
): Partial<TraceData> {
  const isStepwise = findSteps(spec) !== null;
  const showsReads = claimReads.length > 0 && (isStepwise || spec.code !== undefined);
  const shown = {
    ...(isStepwise && { isStepwise }),
    ...(showsReads && { claimReads: claimReads.slice(0, MAX_READS) }),
  };
  return { ...shown, ends: (ends + getEndMargin(shown)) as Instant }; // Whole microseconds.
}

/** A step-by-step run counts as quiescent if only disabled timers and messages are pending. */
function getEndReason({ ended, followed }: RunOutcome, cluster: Cluster | MinimalModel): EndReason {
  if (ended !== 'steps' || !followed || !('disabled' in cluster)) return ended;
  const isDisabled = matchNames(cluster.disabled);
  return followed.pending.every((name) => isDisabled({ name })) ? 'quiet' : ended;
}

/** A run that has missed a step and then stopped has tested neither its steps nor the protocol. */
function doubtIfDiverged(verdicts: Verdict[], { followed }: RunOutcome, options: RunOptions) {
  if (options.fuzzySteps || !followed?.taken.includes(null)) return verdicts;
  return verdicts.map((verdict): Verdict => {
    const { claim, kind, outcome } = verdict;
    return outcome === 'holds' ? { claim, kind, ...unknown(DIVERGED) } : verdict;
  });
}

const DIVERGED = 'The run no longer matches its steps, and stopped too early to decide.';

/** Number of events by which a stopped run is continued to confirm its violations. */
const LOOKAHEAD_EVENTS = 5000;

/**
 * Downgrades a stopped run's violation to unknown if it disappears when the run continues. Some
 * monitors treat the last event as the end of the run, so an open call seems to wait forever.
 */
function confirmViolations(
  verdicts: Verdict[],
  cluster: Cluster,
  spec: RunSpec,
  stopped: RunOutcome,
): Verdict[] {
  const claims = cluster.claims.filter((claim, index) => {
    return verdicts[index]?.outcome === 'violated' && !isViolationFinal(claim);
  });
  if (claims.length === 0) return verdicts;
  const steps = stopped.followed?.taken.flatMap((one) => one?.step ?? []) ?? [];
  const bounds = { ...cluster.bounds, events: stopped.events + LOOKAHEAD_EVENTS };
  const ahead = withSteps(spec, steps, { goesOn: true });
  const later = runCluster({ ...cluster, claims, bounds }, ahead, {
    skipFingerprint: true,
  }).verdicts;
  return verdicts.map((verdict) => {
    const holdsLater = later.some(
      ({ claim, outcome }) => claim === verdict.claim && outcome === 'holds',
    );
    const { headline: _headline, subjects: _subjects, ...rest } = verdict;
    return holdsLater ? { ...rest, ...unknown(TOO_EARLY) } : verdict;
  });
}

const TOO_EARLY = 'The run stopped too early to decide.';

function findNotApplied(
  { interventions }: RunSpec,
  { acted, followed }: RunOutcome,
): Intervention[] {
  return interventions
    .filter((one) => !acted.has(one))
    .map((one) => {
      if (one.do !== 'steps') return one;
      return { ...one, steps: one.steps.filter((_, index) => followed?.taken[index] === null) };
    });
}

function getLanes({ nodes }: Cluster): NodeInfo[] {
  return nodes.map(nodeInfo);
}

/** Returns the bound that cut a run off, or null if the run finished. */
export function getExceededBound({ ended }: Pick<RunOutcome, 'ended'>): keyof Bounds | null {
  return isBound(ended) ? ended : null;
}

/** Returns the violation of the implicit claim that every run stays within its bounds. */
function createCutOffVerdict(
  exceeded: keyof Bounds,
  { bound, at }: RunOutcome,
  bounds: Bounds,
): Verdict {
  const limits = {
    time: `it reached the limit of ${formatTime(bounds.time)} of simulated time`,
    events: `it reached the limit of ${bounds.events} events`,
    bytes: `its event data reached the limit of ${bounds.bytes} bytes`,
    instances: `it reached the limit of ${bounds.instances} open instances`,
    repeats: `its last ${bounds.repeats} results were repeats, and nothing else was in progress`,
  };
  const sentence = `The run was cut off after ${formatRoundedTime(at)}: ${limits[exceeded]}.`;
  return { claim: 'run-is-bounded', kind: 'always', ...violated(sentence, [bound]) };
}
