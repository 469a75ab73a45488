/**
 * Changes to the open run: another variant, seed or parameter, and edits with undo and redo.
 *
 * An edit is an intervention in the run spec. The run is recomputed, and the previous run stays
 * visible behind it until dismissed.
 */
import { err, type Result } from '../../sim-core/base/result.ts';
import { resolveSpec } from '../../sim-core/lesson/resolve.ts';
import { withoutEdits, type RunSpec } from '../../sim-core/spec/spec.ts';
import { prefersReducedMotion } from '../ui/page/motion.ts';
import { hasSpec, openRun, type OpenRun } from '../model/run/open-run.ts';
import { arriveAfterChange, arriveAfterIntervention, startOver } from './arrive.ts';
import { nextComparedSpec } from './comparison.ts';
import { current, type RunRequest } from './current.ts';
import {
  pushEdit,
  redoEdit,
  undoEdit,
  type HistoryStep,
  type Interventions,
} from './undo/history.ts';
import { player } from './player.ts';
import { notifyNavigated, request, showNewRun } from './visit.ts';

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
  await request({ spec, history }, (shown) => {
    const run = openRun(shown);
    current.setState(({ comparedSpec }) => ({
      comparedSpec: comparedSpec && nextComparedSpec(run.spec, comparedSpec, left.spec),
    }));
    const place = current.getState().place === 'explore' ? 'explore' : 'lab';
    showNewRun(run, arrive(run, player.getState(), left), place);
    // The edits carry over to the new run, so their history does too.
    current.setState({ history });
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
  const history = pushEdit(latest.history, before);
  // Removing an edit needs no overlay, because the user has seen both runs.
  const isBack = interventions.length < before.length;
  await rerun(latest, { interventions, history }, isBack);
}

export async function undo(): Promise<void> {
  const latest = getLatestRequest();
  const step = latest && undoEdit(latest.history, latest.spec.interventions);
  if (step) await rerun(latest, step, true);
}

export async function redoLast(): Promise<void> {
  const latest = getLatestRequest();
  const step = latest && redoEdit(latest.history, latest.spec.interventions);
  if (step) await rerun(latest, step, false);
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

/** @param isBack true if the edit restores an earlier run, which needs no overlay */
async function rerun(
  latest: LatestRequest,
  { interventions, history }: HistoryStep,
  isBack: boolean,
): Promise<void> {
  const { left } = latest;
  await request({ spec: { ...latest.spec, interventions }, history }, (shown) => {
    const run = openRun(shown);
    showNewRun(run, arriveAfterIntervention(run, player.getState(), left));
    current.setState({ history, previousRun: isBack ? null : left, before: left });
    notifyNavigated();
  });
}
