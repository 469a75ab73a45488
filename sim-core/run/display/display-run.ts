/**
 * Simulation of the run that the page displays. Records it, checks its claims and tells its story.
 */
import { ok, type Result } from '../../base/result.ts';
import { assert } from '../../base/assert.ts';
import type { HistoryModel, Verdict } from '../../checkers/claims/claim.ts';
import type { Measurement } from '../../checkers/claims/measure.ts';
import { freezeStepper, freezeRecorder } from '../../kernel/events/frozen.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { omitFaultModel } from '../../lesson/fault-model.ts';
import type { LinkKind } from '../../network/rules.ts';
import type { NotApplied } from '../../spec/intervention-key.ts';
import { extendRun } from './extend-run.ts';
import { isSolved, watchGoal } from './goal.ts';
import type { Beat, Lesson } from '../../lesson/lesson.ts';
import { listTolerances, type Tolerances } from '../../lesson/tolerance.ts';
import { diagnose, type Diagnosis } from '../assumptions/diagnose.ts';
import { prepareRun, type PreparedRun } from '../prepare.ts';
import { recordRunHistory } from '../../lesson/run-history.ts';
import { withQuestionParameters, type PosedQuestion } from '../../lesson/question.ts';
import { poseLessonQuestion } from './pose-question.ts';
import { getParameters, runCluster, type RunResult } from '../run.ts';
import { parseSpec } from '../../spec/schema.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { PartialSpec } from '../../spec/schema.ts';
import { PROTOCOL_ID } from '../../spec/protocol-link.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { findSteps } from '../../spec/steps.ts';
import type { LocatedBeat, WatchedRun } from '../story/beat.ts';
import { tellStory } from '../story/tell-story.ts';
import { watchStory } from '../../lesson/story.ts';
import { toNotApplied } from '../../lesson/words/describe-fault.ts';
import type { TraceData } from '../../trace/columns.ts';
import { openTrace } from '../../trace/trace.ts';
import { buildGuide } from '../../lesson/build-guide.ts';
import { findLaneOrder } from '../lanes/wiring.ts';

/** A run with everything that the page needs to display it. */
export interface RunPayload {
  /** The full lesson. Before the first run, the page has only its card. */
  readonly lesson: Lesson;
  readonly spec: RunSpec;
  readonly fingerprint: string;
  readonly verdicts: readonly Verdict[];
  readonly measured: readonly Measurement[];
  /** The model of the operations, if a claim declares one. */
  readonly historyModel?: HistoryModel;
  readonly trace: TraceData;
  /** For a user's protocol, the source line of each event (`Scenario.findSourceLines`). */
  readonly lines?: readonly number[];
  /** Protocol folders that contain the run's rules. */
  readonly protocols: readonly string[];
  /** Datagrams or connections. Determines which edits a message allows. */
  readonly links: LinkKind;
  /** The story of this run, in the order of its events. */
  readonly beats: readonly LocatedBeat[];
  readonly alternative?: AlternativeRun;
  /** True if the run solves the lesson's challenge. */
  readonly solved: boolean;
  readonly notApplied: readonly NotApplied[];
  /** The fault models of the lesson's variants. Omitted for a user's protocol. */
  readonly tolerates?: Tolerances;
  /** Why this variant's guarantees are violated. Omitted if none is. */
  readonly diagnoses?: readonly Diagnosis[];
  /** Notices about edits of a released link that were skipped. Omitted if there are none. */
  readonly skipped?: readonly string[];
  /**
   * The question to ask before the end is shown. Null if it was not requested, or if the run has no
   * suitable point at which to ask.
   */
  readonly question: PosedQuestion | null;
}

/** The run of the variant's `alternative`, with the same seed. An edited run has none. */
interface AlternativeRun {
  readonly trace: TraceData;
  /** The event of each beat of that variant's story, or -1. */
  readonly events: readonly number[];
}

export type { LocatedBeat };

interface DisplayOptions {
  readonly asks: boolean;
  readonly isFrozen: boolean;
  /** True to give the run a later end if an edit needs one. The payload's spec has that end. */
  readonly mayGoOn?: boolean;
}

/** Validates the spec like one from a link, because a script on the page can request anything. */
export function runForDisplay(
  scenarios: readonly Scenario[],
  requested: RunSpec,
  { asks, isFrozen, mayGoOn = false }: DisplayOptions,
): Result<RunPayload> {
  const parsed = parseSpec(requested);
  if (!parsed.ok) return parsed;
  const question = asks ? findQuestion(scenarios, parsed.value) : undefined;
  const prepared = prepareRun(scenarios, withQuestionParameters(question, parsed.value));
  if (!prepared.ok) return prepared;
  const { scenario, cluster, skipped } = prepared.value;
  const spec = mayGoOn ? extendRun(cluster, prepared.value.spec) : prepared.value.spec;
  const shown = { ...prepared.value, spec };
  const watch = watchStory(getStory(scenario, spec.variant));
  const goal = findSteps(spec) ? null : watchGoal(scenario, spec);
  const reader = question && recordRunHistory();
  const watcher: Recorder = {
    event(event, entered) {
      watch.see(event, entered);
      reader?.event(event, entered);
      goal?.see(event, entered);
    },
    changed: reader?.changed,
  };
  const result = runCluster(cluster, spec, {
    record: true,
    // A write to frozen shared data throws at its source.
    ...(isFrozen
      ? { stepper: freezeStepper(standardStepper()), recorder: freezeRecorder(watcher) }
      : { recorder: watcher }),
  });
  const trace = { ...addGuide(scenario, result), laneOrder: findLaneOrder(shown) };
  const { verdicts, measured } = result;
  const parameters = getParameters(scenario, spec);
  const played = reader?.played({ variant: spec.variant, parameters, verdicts, measured });
  const diagnoses = diagnose(shown, result);
  return ok({
    lesson: omitFaultModel(scenario.lesson),
    spec,
    fingerprint: result.fingerprint,
    verdicts: result.verdicts,
    measured: result.measured,
    ...(result.historyModel && { historyModel: result.historyModel }),
    trace,
    beats: tellStory({
      scenario,
      spec,
      claims: cluster.claims,
      edits: spec.interventions.filter((edit) => !result.notApplied.includes(edit)),
      run: { trace: openTrace(trace), verdicts, watch },
      runUnedited: () => runUnedited(shown),
    }),
    ...runAlternative(shown),
    ...(scenario.findSourceLines && { lines: scenario.findSourceLines(spec) }),
    protocols: scenario.family?.protocols ?? [],
    links: cluster.network.links,
    solved: goal !== null && isSolved(shown, goal, verdicts),
    notApplied: result.notApplied.map(toNotApplied),
    ...(spec.scenario !== PROTOCOL_ID && { tolerates: listTolerances(scenario) }),
    ...(diagnoses.length > 0 && { diagnoses }),
    ...(skipped.length > 0 && { skipped: skipped.map(({ sentence }) => sentence) }),
    question: played ? poseLessonQuestion(scenario, spec, played) : null,
  });
}

/** Returns the lesson's question, unless the run has edits or a text parameter. */
function findQuestion(
  scenarios: readonly Scenario[],
  { scenario: id, interventions, parameters, ends }: PartialSpec,
) {
  const isTyped = Object.values(parameters).some((value) => typeof value === 'string');
  if (interventions.length > 0 || ends !== undefined || isTyped) return undefined;
  return scenarios.find(({ lesson }) => lesson.id === id)?.question;
}

/** Runs the spec again without its edits, for the story to compare with. */
export function runUnedited({ scenario, spec, cluster }: PreparedRun): WatchedRun {
  const watch = watchStory(getStory(scenario, spec.variant));
  const options = { record: true, skipFingerprint: true, recorder: { event: watch.see } };
  const result = runCluster(cluster, { ...spec, interventions: [] }, options);
  return { trace: openTrace(addGuide(scenario, result)), verdicts: result.verdicts, watch };
}

function runAlternative({ scenario, spec }: PreparedRun): Pick<RunPayload, 'alternative'> {
  const variant = scenario.lesson.variants.find(({ id }) => id === spec.variant)?.alternative;
  if (!variant || spec.interventions.length > 0 || spec.ends !== undefined) return {};
  const prepared = prepareRun([scenario], { ...spec, variant });
  assert(prepared.ok, 'a variant’s alternative is a variant of its lesson');
  const { trace, verdicts, watch } = runUnedited(prepared.value);
  return { alternative: { trace: trace.data, events: watch.found(verdicts) } };
}

function addGuide(scenario: Scenario, { trace }: RunResult): TraceData {
  assert(trace !== null, 'a recorded run must have a trace');
  return { ...trace, ...(scenario.family && { guide: buildGuide(scenario) }) };
}

export function getStory({ lesson }: Scenario, variant: string): readonly Beat[] {
  return lesson.variants.find(({ id }) => id === variant)?.story ?? [];
}
