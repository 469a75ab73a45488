/**
 * Run execution. Builds the cluster for a spec, simulates it, computes the fingerprint, evaluates
 * the claims and optionally records a trace.
 */
import { assert } from '../base/assert.ts';
import type { Choices } from '../base/choices.ts';
import { keyedLuck } from '../base/luck.ts';
import { timeWords, type Instant } from '../base/time.ts';
import { gaugeAll, type Measured } from '../checkers/measure.ts';
import { judge, unknown, violated, type HistoryModel, type Verdict } from '../checkers/claim.ts';
import { isSettledOnTheWay } from '../checkers/memory.ts';
import type { Intervention } from '../kernel/interventions.ts';
import type { Order } from '../kernel/order.ts';
import { isNamedIn } from '../kernel/orders.ts';
import { combined, type Recorder } from '../kernel/recorder.ts';
import { standardStepper, type Stepper } from '../kernel/stepper.ts';
import { isBound, runWorld } from '../kernel/run-world.ts';
import { BOUNDS } from '../kernel/world.ts';
import type { Bounds, EndReason, Followed, RunOutcome, World } from '../kernel/world.ts';
import type { NodeInfo, TraceData } from '../trace/columns.ts';
import { recordFingerprint } from '../trace/fingerprint.ts';
import { nodeInfo, recordTrace } from '../trace/record.ts';
import type { Built, Parameters, Scenario, Smallest, Texts } from './scenario.ts';
import type { RunSpec } from './spec.ts';
import { stepsOf, stepsRun } from './steps.ts';

export interface RunOptions {
  /** Keep a trace. */
  readonly record?: boolean;
  readonly stepper?: Stepper;
  /** Scheduling order. By default, the earliest event runs next. */
  readonly order?: Order;
  /**
   * In a step-by-step run, a step without an exact match takes the earliest pending step of its
   * kind.
   */
  readonly fuzzySteps?: boolean;
  /** An additional recorder. */
  readonly recorder?: Recorder;
  /** Skips the fingerprint, for bulk runs that need only verdicts. */
  readonly skipFingerprint?: boolean;
  /** Omits the `text` of messages but keeps their data. Requires `skipFingerprint` and no trace. */
  readonly skipPayloadText?: boolean;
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
  readonly measured: readonly Measured[];
  /** Interventions that matched nothing. For a step list, only the unmatched steps are included. */
  readonly notApplied: readonly Intervention[];
  /** Present only for a step-by-step run. */
  readonly followed?: Followed;
  /** The model that the run's history is checked against, if a claim names one. */
  readonly historyModel: HistoryModel | null;
  /** Null unless `record` is set. */
  readonly trace: TraceData | null;
}

/** Runs a validated spec. The same spec gives the same run on every JavaScript engine. */
export function run(scenario: Scenario, spec: RunSpec, options: RunOptions = {}): RunResult {
  return runBuilt(builtOf(scenario, spec), spec, options);
}

/**
 * Returns a function that runs the spec with any seed. The results equal those of `run`, but the
 * state machines are built only once.
 */
export function runner(
  scenario: Scenario,
  spec: RunSpec,
  options: RunOptions = {},
): (seed: number) => RunResult {
  const built = builtOf(scenario, spec);
  const stepper = standardStepper();
  return (seed) => runBuilt(built, { ...spec, seed }, { stepper, ...options });
}

/** The fields of a spec that determine its cluster. */
type Building = Pick<RunSpec, 'variant' | 'parameters'> & Partial<Pick<RunSpec, 'interventions'>>;

/**
 * Builds the cluster for the spec's variant, or the minimal model if the spec's steps require it.
 */
export function builtOf(scenario: Scenario, spec: Building): Built {
  if (stepsOf(spec)?.smallest) {
    const smallest = scenario.smallest?.(spec.variant) ?? null;
    assert(smallest !== null, 'the variant has the minimal model that the steps require');
    return smallest;
  }
  return scenario.build(spec.variant, parametersOf(scenario, spec), textsOf(scenario, spec));
}

/** Returns all numeric parameters, with defaults filled in. */
export function parametersOf(scenario: Scenario, spec: Building): Parameters {
  return Object.fromEntries(settingsOf(scenario, spec).filter(isNumber));
}

/** Returns all text parameters, with defaults filled in. */
function textsOf(scenario: Scenario, spec: Building): Texts {
  return Object.fromEntries(settingsOf(scenario, spec).filter(isText));
}

type Setting<Value = number | string> = readonly [name: string, value: Value];

function settingsOf({ lesson }: Scenario, { parameters }: Building): Setting[] {
  return lesson.parameters.map(({ name, usual }) => [name, parameters[name] ?? usual]);
}

function isNumber(setting: Setting): setting is Setting<number> {
  return typeof setting[1] === 'number';
}

function isText(setting: Setting): setting is Setting<string> {
  return typeof setting[1] === 'string';
}

export function runBuilt(built: Built, spec: RunSpec, options: RunOptions = {}): RunResult {
  const fingerprint = recordFingerprint();
  const court = judge(built.claims);
  const tracer = options.record ? recordTrace(lanesOf(built)) : null;
  const gauges = gaugeAll(built.measures ?? []);
  const watchers: Recorder[] = [{ event: court.see }];
  if (!options.skipFingerprint) watchers.unshift(fingerprint);
  if (built.measures) watchers.push({ event: gauges.see });
  if (tracer) watchers.push(tracer);
  if (options.recorder) watchers.push(options.recorder);
  const bounds = { ...BOUNDS, ...built.bounds };
  const outcome = runWorld({
    nodes: built.nodes,
    network: built.network,
    script: built.script,
    interventions: spec.interventions,
    ...(options.order ? { order: options.order } : {}),
    bounds,
    ...(built.ends === undefined ? {} : { ends: built.ends }),
    ...(built.lasts === undefined ? {} : { lasts: built.lasts }),
    ...(built.disks ? { disks: built.disks } : {}),
    ...(built.ties ? { ties: true } : {}),
    ...(options.fuzzySteps ? { fuzzySteps: true } : {}),
    choices: options.rng ?? keyedLuck(spec.seed),
    stepper: options.stepper ?? standardStepper(),
    recorder: combined(watchers),
    ...(options.skipPayloadText ? { skipPayloadText: true } : {}),
    ...(options.afterStep ? { afterStep: options.afterStep } : {}),
  });
  const met = boundOf(outcome);
  const ended = endOf(outcome, built);
  const cut = met !== null || ended === 'steps';
  const given = court.verdicts({ events: outcome.events, cut });
  const verdicts =
    ended === 'steps' && !options.skipFingerprint ? upheld(given, built, spec, outcome) : given;
  return {
    spec,
    fingerprint: options.skipFingerprint ? '' : fingerprint.digest(),
    events: outcome.events,
    happened: outcome.happened,
    ends: outcome.at,
    ended,
    verdicts: met ? [...verdicts, cutOff(met, outcome, bounds)] : verdicts,
    measured: gauges.measured(),
    notApplied: notAppliedIn(spec, outcome),
    ...(outcome.followed && { followed: outcome.followed }),
    historyModel: built.claims.find((claim) => claim.historyModel)?.historyModel ?? null,
    trace: tracer?.finish(outcome.at, fingerprint.marks) ?? null,
  };
}

/** A step-by-step run counts as quiescent if only disabled timers and messages are pending. */
function endOf({ ended, followed }: RunOutcome, built: Built | Smallest): EndReason {
  if (ended !== 'steps' || !followed || !('disabled' in built)) return ended;
  const isEndless = isNamedIn(built.disabled);
  return followed.pending.every((name) => isEndless({ name })) ? 'quiet' : ended;
}

/** Number of events by which a stopped run is continued to confirm its violations. */
const EVENTS_AHEAD = 5000;

/**
 * Downgrades a stopped run's violation to unknown if it disappears when the run continues. Some
 * monitors treat the last event as the end of the run, so an open call seems to wait forever.
 */
function upheld(verdicts: Verdict[], built: Built, spec: RunSpec, stopped: RunOutcome): Verdict[] {
  const claims = built.claims.filter((claim, place) => {
    return verdicts[place]?.outcome === 'violated' && !isSettledOnTheWay(claim);
  });
  if (claims.length === 0) return verdicts;
  const steps = stopped.followed?.taken.flatMap((one) => one?.step ?? []) ?? [];
  const bounds = { ...built.bounds, events: stopped.events + EVENTS_AHEAD };
  const ahead = stepsRun(spec, steps, { goesOn: true });
  const later = runBuilt({ ...built, claims, bounds }, ahead, { skipFingerprint: true }).verdicts;
  return verdicts.map((verdict) => {
    const isMended = later.some(
      ({ claim, outcome }) => claim === verdict.claim && outcome === 'holds',
    );
    return isMended ? { ...verdict, ...unknown(TOO_EARLY) } : verdict;
  });
}

const TOO_EARLY = 'The run stopped too early to decide.';

function notAppliedIn({ interventions }: RunSpec, { acted, followed }: RunOutcome): Intervention[] {
  return interventions
    .filter((one) => !acted.has(one))
    .map((one) => {
      if (one.do !== 'steps') return one;
      return { ...one, steps: one.steps.filter((_, place) => followed?.taken[place] === null) };
    });
}

function lanesOf({ nodes }: Built): NodeInfo[] {
  return nodes.map(nodeInfo);
}

/** Returns the bound that cut a run off, or null if the run finished. */
export function boundOf({ ended }: Pick<RunOutcome, 'ended'>): keyof Bounds | null {
  return isBound(ended) ? ended : null;
}

/** Returns the violation of the implicit claim that every run stays within its bounds. */
function cutOff(met: keyof Bounds, { bound, at }: RunOutcome, bounds: Bounds): Verdict {
  const limits = {
    time: `it reached the limit of ${timeWords(bounds.time)} of simulated time`,
    events: `it reached the limit of ${bounds.events} events`,
    bytes: `its event data reached the limit of ${bounds.bytes} bytes`,
    instances: `it reached the limit of ${bounds.instances} open instances`,
    repeats: `its last ${bounds.repeats} replies were repeats, and nothing else was in progress`,
  };
  const sentence = `The run was cut off after ${timeWords(at)}: ${limits[met]}.`;
  return { claim: 'run-is-bounded', kind: 'always', ...violated(sentence, [bound]) };
}
