/** Undo and Redo of the runs that the user has left, so that Back brings them back too. */
import { writeLink } from '../../../sim-core/spec/link.ts';
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { onReset } from '../../ui/page/state.ts';
import { live, type LiveState } from './live.ts';

export type UndoHistory = Pick<LiveState, 'undo' | 'redo'>;

/** The latest run of each system. */
const left = new Map<string, UndoHistory & { readonly spec: RunSpec }>();
onReset(() => left.clear());

export function rememberHistory(): void {
  const { spec, undo, redo } = live.getState();
  if (spec) left.set(spec.scenario, { spec, undo, redo });
}

/** A link without an end starts a new run, which has no history. */
export function recallHistory(linked: RunSpec): UndoHistory {
  const run = linked.ends === undefined ? undefined : left.get(linked.scenario);
  const { undo = [], redo = [] } = run && identify(run.spec) === identify(linked) ? run : {};
  return { undo, redo };
}

/** Leaves out the end, because the address lags behind a run that plays. */
function identify(spec: RunSpec): string {
  const { interventions } = spec;
  return writeLink({ spec: { ...withoutEdits(spec), interventions }, view: {} });
}
