/**
 * The runs that the user has left, so that Back or a system's tab brings one back whole.
 * The tab also stores the undo history of each system, for a reload.
 */
import { writeLink, type LinkView } from '../../../sim-core/spec/link.ts';
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { onReset } from '../../ui/page/state.ts';
import {
  joinHistory,
  readTabHistory,
  splitHistory,
  writeTabHistory,
} from '../../ui/page/tab-history.ts';
import { getLiveFields, getLiveSnapshot, live, type LiveSnapshot, type LiveState } from './live.ts';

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

export function storeUndoHistory({ undo, redo }: UndoHistory): void {
  const now = getLiveSnapshot();
  if (now) writeTabHistory(toKey(now.spec), joinHistory(undo, now, redo));
}

/** A link without an end starts a new run, which has no history. */
export function recallRun(linked: RunSpec): Omit<LeftRun, 'spec' | 'view'> {
  if (linked.ends === undefined) return { undo: [], redo: [], isPlaying: false };
  const identity = identify(linked);
  const isLinked = ({ spec }: Pick<LiveSnapshot, 'spec'>) => identify(spec) === identity;
  const run = left.get(linked.scenario);
  if (run && isLinked(run)) return { undo: run.undo, redo: run.redo, isPlaying: run.isPlaying };
  const stored = readTabHistory<LiveSnapshot>(toKey(linked));
  return { ...splitHistory<LiveSnapshot>(stored, isLinked), isPlaying: false };
}

export function linkToSystem(scenario: string, isPresented: boolean): string {
  const { spec = { scenario, parameters: {}, interventions: [] }, view } = left.get(scenario) ?? {};
  return writeLink({ spec, view: { ...view, ...(isPresented && { present: true }) } });
}

function toKey({ scenario }: RunSpec): string {
  return `lightcone.live-undo.${scenario}`;
}

/** Leaves out the end, because the address lags behind a run that plays. */
function identify(spec: RunSpec): string {
  const { interventions } = spec;
  return writeLink({ spec: { ...withoutEdits(spec), interventions }, view: {} });
}
