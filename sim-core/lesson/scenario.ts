/** Scenario: a lesson together with the state machines that are needed to run it. */
import type { Trends } from '../conventions/courses.ts';
import type { DownLimit } from '../conventions/down-limits.ts';
import type { Range } from '../base/random/integers.ts';
import type { NodeId } from '../base/names.ts';
import { ok, type Problem, type Result } from '../base/result.ts';
import type { Micros } from '../base/time.ts';
import type { Claim, Verdict } from '../checkers/claims/claim.ts';
import type { Measure } from '../checkers/claims/measure.ts';
import type { NodeSpec } from '../kernel/parts/part.ts';
import type { Recorder } from '../kernel/events/recorder.ts';
import type { FaultDrawer, ScriptedFault } from '../kernel/schedule/script.ts';
import type { Stepper } from '../kernel/parts/stepper.ts';
import type { Bounds, WorldSpec } from '../kernel/world/world.ts';
import type { Network } from '../network/rules.ts';
import type { NodeView, TraceEvent } from '../trace/event.ts';
import type { Guide } from '../trace/guide.ts';
import type { Budgets } from './budgets.ts';
import type { LessonReview } from './check-row.ts';
import type { Constraint, DerivedModel } from './derived-model.ts';
import type { Family } from './family.ts';
import type { Lesson } from './lesson.ts';
import type { LiveOptions } from './live.ts';
import type { PublishedCounts } from './published.ts';
import type { Question } from './question.ts';
import type { SearchesByLesson, SearchesByVariant } from './stored-search.ts';
import type { TimingResult } from './timed-run.ts';
import type { Intervention, RunSpec, Settings, Step } from '../spec/spec.ts';

export interface Scenario {
  readonly lesson: Lesson;
  /** Omitted for a standalone scenario, as in a test. */
  readonly family?: Family;
  /** The prediction question. Every built-in lesson has one. */
  readonly question?: Question;
  /** For code with an old mark: the same source under today's rules (`quickjs/load-today.ts`). */
  readonly today?: Result<Scenario>;
  /** A known solution, for a challenge that is solved by an edit or a text. */
  readonly solution?:
    | { readonly seed: number; readonly change: Intervention }
    | { readonly seed: number; readonly texts: Texts };
  /**
   * Builds the cluster for a variant. The variant is always valid, and all the lesson's parameters
   * are given (see `buildCluster`).
   */
  build(variant: string, parameters: Parameters, texts: Texts): Cluster;
  /**
   * Returns a variant's minimal model, or null if it has none. All states of the model can be
   * enumerated, and so can all its interleavings unless it sets `onlyStates`. Only a standalone
   * model reads the parameters, which hold its size. In a protocol's model, `fixed` replaces the
   * `explore` values.
   */
  readonly minimalModel?: (
    variant: string,
    parameters?: Parameters,
    fixed?: Parameters,
  ) => MinimalModel | null;
  /** For a protocol: returns it with these values in every run and model. */
  readonly withParameters?: (fixed: Parameters) => Result<Scenario>;
  /** The values that a search has fixed (`run/fix-parameters.ts`). */
  readonly fixed?: Settings;
  /** For a standalone model: the state counts of other model checkers. */
  readonly published?: PublishedCounts;
  /**
   * A sentence that explains why a safety claim is only sampled. Used if a variant has no minimal
   * model, or if the model omits the claim.
   */
  readonly whyNoModel?: string | ((variant: string, claim: string) => string | null);
  /** Stored model checking results, if there are any. */
  readonly searched?: SearchesByVariant;
  /** Returns the error message if `build` would throw, or else null. */
  readonly findError?: (
    variant: string,
    parameters: Parameters,
    texts?: Texts,
  ) => Problem | string | null;
  /** For a user's protocol: warns of crashes, timers and operations that no seed exercises. */
  readonly findWarnings?: (variant: string, seeds: number) => ProtocolWarning[];
  /** For a user's protocol: reads its handlers and waits. Null if its source is not known. */
  readonly readInputs?: (spec: RunSpec) => Inputs | null;
  /** For a user's protocol: names the handlers, among these or all, that no seed runs. */
  readonly findUnusedHandlers?: (
    variant: string,
    seeds: number,
    among?: readonly string[],
  ) => string[];
  /** For a user's protocol that is a lesson: works out a variant's answers, and warns of gaps. */
  readonly reviewLesson?: (variant: string) => LessonReview;
  /** For a user's protocol: finds a seed that depends on data that a package has kept. */
  readonly findUndoneChange?: (
    variant: string,
    seeds: number,
  ) => (Problem & { readonly seed: number }) | null;
  /** For a user's protocol: warns of the first of these seeds whose run is busy but stalls. */
  readonly findStall?: (variant: string, seeds: readonly number[]) => string | null;
  /** For code in a sandbox: does work that does not count towards the sandbox's total. */
  readonly withoutTotal?: <Value>(work: () => Value) => Value;
  /** For a user's protocol: returns it with the claim that no operation is stuck. */
  readonly watchOperations?: () => Scenario;
  /** For a user's protocol: returns the source line of each event of a run, or 0. */
  readonly findSourceLines?: (spec: RunSpec) => readonly number[];
  /** For a user's protocol: compares a counterexample's steps with the declared timing. */
  readonly checkTiming?: (spec: RunSpec, claim: string) => TimingResult | null;
  /**
   * For a user's protocol: returns an error if its `longTimers` contradict its times, and false if
   * only a chance meeting with another wait breaks their assumption.
   */
  readonly checkLongTimers?: (variant: string) => Result<boolean>;
}

/** What a protocol's source says about the messages and timers of its nodes. */
export interface Inputs {
  /**
   * False only if the input can neither change these fields nor decide what happens next.
   * @param fields null for every field
   */
  canAffect(node: string, type: string, fields: readonly string[] | null): boolean;
}

export interface MinimalModel extends Cluster {
  /**
   * The state space is finite within the budgets, but the interleavings are infinite or too many.
   */
  readonly onlyStates?: true;
  /**
   * Timers that never fire during a search, in which no time passes: `part/timer`. Also messages
   * that never arrive: a type on one link (`S1>S2:ping`) or on all links (`>:ping`).
   */
  readonly disabled: readonly string[];
  /**
   * Steps that run as early as possible, because their order cannot affect other nodes: messages on
   * a link (`server>B`), one type on a link (`server>B:ready`), timers (`part/timer`), and calls
   * between a node's threads (`call server`). Do not list messages that a fault could affect.
   */
  readonly eager?: readonly string[];
  /**
   * By default, model checking also tries other orders of the `eager` steps, so it does not assume
   * that their order is irrelevant. Set this if that is too expensive. The result then says so.
   */
  readonly keepsEager?: true;
  /** Timers that fire only when nothing else can happen. They model very long waits. */
  readonly whenIdle?: readonly string[];
  /** Fault budgets for model checking. Defaults to `NO_FAULTS`. */
  readonly budgets?: Partial<Budgets>;
  /** Faults beyond `budgets` under which the claims should still hold. A swarm search adds them. */
  readonly tolerates?: Partial<Omit<Budgets, 'timeouts' | 'mortal'>>;
  /** Groups of symmetric nodes. They differ only in their names, and no claim names any of them. */
  readonly symmetric?: readonly (readonly NodeId[])[];
  /**
   * Message semantics. By default, delivery consumes a message.
   *
   * `kept`: messages form a set that only grows, as in most TLA+ specifications, so each can arrive
   * any number of times.
   *
   * `queued`: an ordered link is a queue that exists from the start, so its connection status does
   * not distinguish states. Do not use this if a connection can break.
   */
  readonly messages?: 'kept' | 'queued';
  /**
   * A state constraint, for models ported from a specification. If this returns true for any event
   * of a step, model checking discards the step as if it were not enabled. The step's message stays
   * in flight.
   */
  readonly stateConstraint?: (event: TraceEvent) => boolean;
  /** The constraints of a user's protocol. A step that leads outside one is discarded too. */
  readonly constraints?: readonly Constraint[];
  /** Present if the model was derived from a user's protocol. */
  readonly derived?: DerivedModel;
  /** The values that replace a protocol's `explore` values. The spec of each run has them. */
  readonly fixed?: Parameters;
  /** For a user's protocol: builds the model with the parameters of its seeded runs. */
  readonly forSeeds?: () => MinimalModel;
  /** Builds the model for the liveness search, if that needs other parameters or claims. */
  readonly forLiveness?: () => Result<MinimalModel>;
}

/**
 * Drops the claims that only a search of the model checks. Links to the model's runs never list
 * them, so their counterexamples are runs of the full cluster
 * (`explore/exhaustive/search-protocol.ts`).
 */
export function withoutRestClaims(model: MinimalModel): MinimalModel {
  const claims = model.claims.filter((claim) => !isRestClaim(claim));
  return claims.length === model.claims.length ? model : { ...model, claims };
}

/** True for a claim that is only about runs that come to rest without a fault. */
export function isRestClaim({ kind, predicate }: Claim): boolean {
  return kind === 'eventually' && predicate?.when === 'at rest';
}

/** Returns the model that the liveness search examines, and that its lassos run in. */
export function getLivenessModel(model: MinimalModel): Result<MinimalModel> {
  return model.forLiveness?.() ?? ok(model);
}

/**
 * Attaches the family to its scenarios and sorts them in lesson order. `validateFamily` reports
 * missing and unlisted scenarios.
 * @param searched the stored search results, by lesson
 */
export function scenariosOf(
  family: Family,
  scenarios: readonly Scenario[],
  searched: SearchesByLesson = {},
): readonly Scenario[] {
  const getIndex = ({ lesson }: Scenario) => family.lessons.indexOf(lesson);
  return scenarios
    .map((scenario) => ({ ...scenario, family, searched: searched[scenario.lesson.id] ?? {} }))
    .sort((a, b) => getIndex(a) - getIndex(b));
}

/** Numeric parameters by name. Each is an integer within the lesson's bounds. */
export type Parameters = { readonly [name: string]: number };

/** Text parameters by name, exactly as typed. */
export type Texts = { readonly [name: string]: string };

export interface Cluster {
  /** Nodes in lane order. */
  readonly nodes: readonly NodeSpec[];
  readonly network: Network;
  /** Timed and triggered faults. */
  readonly script: readonly ScriptedFault[];
  /** Draws more faults for each seed. */
  readonly drawFaults?: FaultDrawer | undefined;
  /** Nodes that some seed may crash or pause, although the script does not. */
  readonly mayStop?: readonly NodeId[];
  /** Runs, searches and shrinking keep these limits. A user's edit may exceed them. */
  readonly downLimits?: readonly DownLimit[] | undefined;
  /** Gives each seed its own options. The nodes keep their names and their order. */
  readonly forSeed?: (seed: number) => Required<Pick<Cluster, 'nodes' | 'disks'>>;
  /** For a user's protocol: true if these steps set the clocks as a seeded run could. */
  readonly hasDeclaredClocks?: (steps: readonly Step[]) => boolean;
  readonly claims: readonly Claim[];
  /** One entry for each measure that the lesson names. */
  readonly measures?: readonly Measure[];
  readonly bounds?: Partial<Bounds>;
  /**
   * End time, for a run that does not end by itself. Such a run counts as complete, not as cut off.
   */
  readonly ends?: Micros;
  /** For a protocol with packages: takes a run, and finds a step that reads a package's data. */
  readonly findUndone?: (run: () => void) => Problem | null;
  /** Present if `ends` is no deadline, but only the earliest end of a busy run. */
  readonly openEnd?: OpenEnd | undefined;
  /** If `ends` is a deadline: what tells a deadlock from a wait that would end after it. */
  readonly beyondEnd?: OpenEnd | undefined;
  /**
   * For a user's protocol: tells a slow job from a counter that only counts (`run/growth/`).
   * @param judged the share of the steps that it judges, by default the second half
   */
  readonly watchGrowth?: ((judged?: number) => GrowthWatcher) | undefined;
  /** Minimum duration. The run continues even if it is idle, and blocked callers keep waiting. */
  readonly lasts?: Micros;
  /** Duration of a disk sync. Defaults to zero. */
  readonly disks?: Range;
  /** If true, simultaneous events are ordered at random. By default they are ordered by name. */
  readonly ties?: boolean;
  /** Display names without which the trace cannot be read. A family's guide includes them. */
  readonly guide?: Guide;
  /** How the cluster behaves on the live screen. */
  readonly live?: LiveOptions;
}

export interface GrowthWatcher {
  watch(stepper: Stepper): Stepper;
  /** True if a value that has grown or shrunk in the watched steps may lead to something new. */
  mayProgress(): boolean;
  findTrends(): Trends;
}

/** A claim that has no verdict of its own. If it stays false, a busy run has a deadlock. */
export const NOT_STUCK = '$not-stuck';

/** What decides the end of a protocol's run without a deadline (`run/open-end/`). */
export interface OpenEnd {
  /** The claims about the end, and perhaps `NOT_STUCK`. */
  readonly claims: readonly Claim[];
  /** Returns the load of the node's scripts. A run should end at 1, and they fail beyond 1.4. */
  readonly measureScripts: (node: NodeView) => number;
  /** It never rests if its run without faults is still busy after this many more events. */
  readonly maxEventsToRest: number;
  /** Returns the cluster of the protocol's seeded runs. */
  readonly createCluster: () => Cluster;
  /** The same object for all clusters of one build. */
  readonly key: object;
  /** Supplied by the protocol, so that a worker that shows a lesson never loads this code. */
  readonly start: (
    cluster: Cluster & { readonly openEnd: OpenEnd },
    createWorld: (recorders: readonly Recorder[]) => WorldSpec,
    isTrial: boolean,
  ) => OpenEndedRun;
}

export interface OpenEndedRun {
  /** The cluster's claims. Those about the end share their monitors with the planner. */
  readonly claims: readonly Claim[];
  readonly recorder: Recorder;
  /** The fields that replace those of the run's world. */
  readonly end: Pick<WorldSpec, 'ends' | 'postponeEnd'>;
  /** Corrects a verdict of a run that is still busy, by what would happen later. */
  judge(verdict: Verdict, ends: Micros): Verdict;
}

/** Something that a protocol declares and no seed exercises, or code that a machine skips. */
export interface ProtocolWarning {
  readonly kind: 'crash' | 'timer' | 'operation';
  readonly sentence: string;
}
