/**
 * Changes to the open run: another variant, seed or parameter, and edits with undo and redo.
 *
 * An edit is an intervention in the run spec. The run is recomputed, and the previous run stays
 * visible behind it until dismissed. An edit at or near the end makes the run go on.
 */
import { err, type Result } from '../../sim-core/base/result.ts';
import { isExtended, withoutExtension } from '../../sim-core/lesson/edited-end.ts';
import { resolveSpec } from '../../sim-core/lesson/resolve.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import { withoutEdits, type RunSpec } from '../../sim-core/spec/spec.ts';
import { prefersReducedMotion } from '../ui/page/motion.ts';
import { hasSpec, openRun, type OpenRun } from '../model/run/open-run.ts';
import { arriveAfterChange, arriveAfterIntervention, showSequel, startOver } from './arrive.ts';
import { nextComparedSpec } from './compared-spec.ts';
import { findContinuation, stopAfterSteps } from './counterexample-steps.ts';
import { current, type RunRequest } from './current.ts';
import {
  pushEdit,
  redoEdit,
  undoEdit,
  type EditHistory,
  type HistoryStep,
  type Interventions,
  type RunEdits,
} from './undo/history.ts';
import { player } from './player.ts';
import { presenting, presentView } from './presenting.ts';
import { storeHistory } from './undo/stored-history.ts';
import { showNewRun } from './show-run.ts';
import { notifyNavigated, request } from './visit.ts';

/** The fields that can differ between two runs of one lesson. */
export type SpecChange = Partial<Omit<RunSpec, 'scenario'>>;

/**
 * Opens the same lesson with another variant, seed or parameters.
 * @param arrive computes the new view state; the default keeps the playhead time
 */
export async function vary(
  change: (spec: RunSpec) => SpecChange,
  arrive = arriveAfterChange,
): Promise<void> {
  const latest = getLatestRequest();
  if (!latest) return;
  const { left, history } = latest;
  const changed = change(latest.spec);
  // The end that a user has set belongs to the edits.
  const spec = { ...(changed.interventions ? withoutEdits(latest.spec) : latest.spec), ...changed };
  // A released link's late edits stay as they are, until the user makes an edit.
  const mayGoOn = isExtended(spec) || (history.before.length > 0 && spec.ends === undefined);
  await requestToEnd({ spec: withoutExtension(spec), history, mayGoOn }, (shown) => {
    const run = openRun(shown);
    current.setState(({ comparedSpec }) => ({
      comparedSpec: comparedSpec && nextComparedSpec(run.spec, comparedSpec, left.spec),
    }));
    const place = current.getState().place === 'explore' ? 'explore' : 'lab';
    showNewRun(run, arrive(run, player.getState(), left), place);
    // The edits carry over to the new run, so their history does too.
    keepHistory(run.spec, history, mayGoOn);
    notifyNavigated();
  });
}

/**
 * Sets a text parameter and recomputes the run. Returns an error if the lesson rejects the value.
 * The run itself interprets the text.
 */
export function setText(name: string, text: string): Result<RunSpec> {
  const latest = getLatestRequest();
  if (!latest) return err('There is no open run to change.');
  const { spec, left } = latest;
  const requested = resolveSpec(
    { ...spec, parameters: { ...spec.parameters, [name]: text } },
    left.lesson,
  );
  if (requested.ok) void vary(() => ({ parameters: requested.value.parameters }));
  return requested;
}

/** Opens another variant from the beginning and without edits, because it has its own story. */
export async function openVariant(variant: string, others: SpecChange = {}): Promise<void> {
  await vary(
    () => ({ ...others, variant, interventions: [] }),
    (run, before, shownRun) => ({
      ...arriveAfterChange(run, before, shownRun),
      ...startOver(run, before.axis, prefersReducedMotion()),
    }),
  );
}

/** Applies an edit to the run. Does nothing if `change` returns the same list. */
export async function intervene(change: (before: Interventions) => Interventions): Promise<void> {
  const latest = getLatestRequest();
  if (!latest) return;
  const before = latest.spec.interventions;
  const interventions = change(before);
  if (interventions === before) return;
  const history = pushEdit(latest.history, getEdits(latest));
  // Removing an edit needs no overlay, because the user has seen both runs.
  const isBack = interventions.length < before.length;
  const own = getEdits(latest);
  // A challenge counts only the lesson's own time, so a longer run would mislead.
  const mayExtend = !isBack && current.getState().challenge === null;
  const edits = { ...own, interventions, mayGoOn: mayExtend || own.mayGoOn === true };
  await rerun(latest, { edits, history }, isBack);
}

export async function undo(): Promise<void> {
  const latest = getLatestRequest();
  const step = latest && undoEdit(latest.history, getEdits(latest));
  if (step) await rerun(latest, step, true);
}

export async function redoLast(): Promise<void> {
  const latest = getLatestRequest();
  const step = latest && redoEdit(latest.history, getEdits(latest));
  if (step) await rerun(latest, step, false);
}

/** Lets a counterexample's run go on, if its steps no longer show a violation. */
async function requestToEnd(latest: RunRequest, arrive: (shown: RunPayload) => void) {
  let second: Promise<void> | undefined;
  await request({ ...latest, spec: stopAfterSteps(latest.spec) }, (shown) => {
    const longer = findContinuation(shown);
    if (longer) second = request({ ...latest, spec: longer }, arrive);
    else arrive(shown);
  });
  await second;
}

interface LatestRequest extends RunRequest {
  /** The run on the screen. */
  readonly left: OpenRun;
}

/**
 * Returns the latest request. Changes build on it, so that three key presses make three steps even
 * if no run has loaded in between. A pending run of another lesson is ignored, because edits apply
 * to the run on the screen.
 */
function getLatestRequest(): LatestRequest | null {
  const { run: shownRun, pending, history } = current.getState();
  if (!shownRun || !hasSpec(shownRun)) return null;
  const { scenario, code } = shownRun.spec;
  if (pending?.spec.scenario === scenario && pending.spec.code === code && pending.spec.variant) {
    return { ...pending, left: shownRun };
  }
  return { spec: shownRun.spec, history, left: shownRun };
}

/** An extended run's end is left out, because the worker finds it again. */
function getEdits({ spec, mayGoOn = false }: RunRequest): RunEdits {
  const { interventions, ends } = withoutExtension(spec);
  return {
    interventions,
    ...(ends !== undefined && { ends }),
    mayGoOn: mayGoOn || isExtended(spec),
  };
}

function keepHistory(spec: RunSpec, history: EditHistory, mayGoOn: boolean): void {
  current.setState({ history });
  storeHistory(spec, history, getEdits({ spec, history, mayGoOn }));
}

/** @param isBack true if the edit restores an earlier run, which needs no overlay */
async function rerun(
  latest: LatestRequest,
  { edits: { mayGoOn = false, ...edits }, history }: HistoryStep,
  isBack: boolean,
): Promise<void> {
  const { left } = latest;
  const { ends: _ends, ...others } = latest.spec;
  await request({ spec: { ...others, ...edits }, history, mayGoOn }, (shown) => {
    const run = openRun(shown);
    const before = player.getState();
    const arrived = arriveAfterIntervention(run, before, left);
    const sequel = isBack ? null : showSequel(run, before, left, prefersReducedMotion());
    showNewRun(run, { ...arrived, ...sequel });
    keepHistory(run.spec, history, mayGoOn);
    current.setState({ previousRun: isBack ? null : left, before: left });
    // The edited run has a new story.
    if (presenting.getState().on) presentView();
    notifyNavigated();
  });
}
