/** A run spec in, a run out: built, run, fingerprinted, judged and, if asked, recorded. */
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
  /** Left out: the soonest next. */
  readonly order?: Order;
  /** Of a run that goes by steps: one that finds nothing takes the soonest of its kind. */
  readonly isLoose?: boolean;
  /** A further recorder. */
  readonly recorder?: Recorder;
  /** One of thousands, run only to be judged: it has no fingerprint. */
  readonly isAnonymous?: boolean;
  /** Of an anonymous run that is not recorded: its messages have their data, and no `text`. */
  readonly isTerse?: boolean;
  /** Shown the world after each step of a run by the clock; false ends the run. */
  readonly afterStep?: (world: World) => boolean;
  /** In the place of the seed's. */
  readonly luck?: Choices;
}

export interface RunResult {
  readonly spec: RunSpec;
  readonly fingerprint: string;
  readonly events: number;
  /** Agenda entries that happened. */
  readonly happened: number;
  readonly ends: Instant;
  readonly ended: EndReason;
  readonly verdicts: readonly Verdict[];
  readonly measured: readonly Measured[];
  /** Interventions that found no message to act on; of steps, those that found nothing. */
  readonly notApplied: readonly Intervention[];
  /** Of a run that goes by steps. */
  readonly followed?: Followed;
  /** The model that the run's operations are judged by, if a claim names one. */
  readonly historyModel: HistoryModel | null;
  /** With `record` only. */
  readonly trace: TraceData | null;
}

/** Runs a spec that has been checked against its scenario. Same spec, same run, on every engine. */
export function run(scenario: Scenario, spec: RunSpec, options: RunOptions = {}): RunResult {
  return runBuilt(builtOf(scenario, spec), spec, options);
}

/**
 * The same variant under many seeds: its charts are built once. Gives what `run` would give, seed
 * by seed.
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

/** What a spec needs to say for its nodes to be built. */
type Building = Pick<RunSpec, 'variant' | 'parameters'> & Partial<Pick<RunSpec, 'interventions'>>;

/** The spec's variant, given every parameter of the lesson; its smallest, if the steps say so. */
export function builtOf(scenario: Scenario, spec: Building): Built {
  if (stepsOf(spec)?.smallest) {
    const smallest = scenario.smallest?.(spec.variant) ?? null;
    assert(smallest !== null, 'the steps are of a configuration that there is');
    return smallest;
  }
  return scenario.build(spec.variant, parametersOf(scenario, spec), textsOf(scenario, spec));
}

/** Every number of the lesson, with the spec's value or the usual one. */
export function parametersOf(scenario: Scenario, spec: Building): Parameters {
  return Object.fromEntries(settingsOf(scenario, spec).filter(isNumber));
}

/** Every text of it, likewise. */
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
  if (!options.isAnonymous) watchers.unshift(fingerprint);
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
    ...(options.isLoose ? { isLoose: true } : {}),
    choices: options.luck ?? keyedLuck(spec.seed),
    stepper: options.stepper ?? standardStepper(),
    recorder: combined(watchers),
    ...(options.isTerse ? { isTerse: true } : {}),
    ...(options.afterStep ? { afterStep: options.afterStep } : {}),
  });
  const met = boundOf(outcome);
  const ended = endOf(outcome, built);
  const cut = met !== null || ended === 'steps';
  const given = court.verdicts({ events: outcome.events, cut });
  const verdicts =
    ended === 'steps' && !options.isAnonymous ? upheld(given, built, spec, outcome) : given;
  return {
    spec,
    fingerprint: options.isAnonymous ? '' : fingerprint.digest(),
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

/** Steps have come to a quiet end where nothing is left but timers that never run out. */
function endOf({ ended, followed }: RunOutcome, built: Built | Smallest): EndReason {
  if (ended !== 'steps' || !followed || !('endless' in built)) return ended;
  const isEndless = isNamedIn(built.endless);
  return followed.pending.every((name) => isEndless({ name })) ? 'quiet' : ended;
}

/** So many events a stopped run is let go on, to see what becomes of its verdicts. */
const EVENTS_AHEAD = 5000;

/**
 * Some monitors take the last event for the end: to them a call that is still open waits for ever.
 * What a stopped run violates, and no longer does where it goes on, is not known yet.
 */
function upheld(verdicts: Verdict[], built: Built, spec: RunSpec, stopped: RunOutcome): Verdict[] {
  const claims = built.claims.filter((claim, place) => {
    return verdicts[place]?.outcome === 'violated' && !isSettledOnTheWay(claim);
  });
  if (claims.length === 0) return verdicts;
  const steps = stopped.followed?.taken.flatMap((one) => one?.step ?? []) ?? [];
  const bounds = { ...built.bounds, events: stopped.events + EVENTS_AHEAD };
  const ahead = stepsRun(spec, steps, { goesOn: true });
  const later = runBuilt({ ...built, claims, bounds }, ahead, { isAnonymous: true }).verdicts;
  return verdicts.map((verdict) => {
    const isMended = later.some(
      ({ claim, outcome }) => claim === verdict.claim && outcome === 'holds',
    );
    return isMended ? { ...verdict, ...unknown(TOO_EARLY) } : verdict;
  });
}

const TOO_EARLY = 'The run is stopped too early to tell.';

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

/** The bound that cut a run off; null for one that came to its end. */
export function boundOf({ ended }: Pick<RunOutcome, 'ended'>): keyof Bounds | null {
  return isBound(ended) ? ended : null;
}

/** Every scenario's claim, and so in no scenario's list: a run stays within its bounds. */
function cutOff(met: keyof Bounds, { bound, at }: RunOutcome, bounds: Bounds): Verdict {
  const limits = {
    time: `nothing may happen after ${timeWords(bounds.time)} of simulated time`,
    events: `it may not have more than ${bounds.events} events`,
    bytes: `what is said in it may not take more than ${bounds.bytes} bytes`,
    instances: `no more than ${bounds.instances} instances may be open at once`,
    repeats: `its last ${bounds.repeats} answers said nothing new, and nothing else was at work`,
  };
  const sentence = `The run was cut off after ${timeWords(at)}: ${limits[met]}.`;
  return { claim: 'run-is-bounded', kind: 'always', ...violated(sentence, [bound]) };
}
