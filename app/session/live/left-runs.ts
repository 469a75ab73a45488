/** The runs that the user has left, so that Back or a system's tab brings one back whole. */
import { writeLink, type LinkView } from '../../../sim-core/spec/link.ts';
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { onReset } from '../../ui/page/state.ts';
import { getLiveFields, live, type LiveState } from './live.ts';

export type UndoHistory = Pick<LiveState, 'undo' | 'redo'>;

interface LeftRun extends UndoHistory, Pick<LiveState, 'isPlaying'> {
  readonly spec: RunSpec;
  readonly view: LinkView;
}

/** The latest run of each system. */
const left = new Map<string, LeftRun>();
onReset(() => left.clear());

/** Leaving stops the run, so only the first call for a run counts. */
export function rememberRun(): void {
  const { spec, undo, redo, isPlaying } = live.getState();
  if (!spec || left.get(spec.scenario)?.spec === spec) return;
  const { present: _, ...view } = getLiveFields();
  left.set(spec.scenario, { spec, view, undo, redo, isPlaying });
}

/** A link without an end starts a new run, which has no history. */
export function recallRun(linked: RunSpec): Omit<LeftRun, 'spec' | 'view'> {
  const run = linked.ends === undefined ? undefined : left.get(linked.scenario);
  const {
    undo = [],
    redo = [],
    isPlaying = false,
  } = run && identify(run.spec) === identify(linked) ? run : {};
  return { undo, redo, isPlaying };
}

export function linkToSystem(scenario: string, isPresented: boolean): string {
  const { spec = { scenario, parameters: {}, interventions: [] }, view } = left.get(scenario) ?? {};
  return writeLink({ spec, view: { ...view, ...(isPresented && { present: true }) } });
}

/** Leaves out the end, because the address lags behind a run that plays. */
function identify(spec: RunSpec): string {
  const { interventions } = spec;
  return writeLink({ spec: { ...withoutEdits(spec), interventions }, view: {} });
}
