/** Undo and redo for the user's edits. Each history entry is a complete list of interventions. */
import type { RunSpec } from '../../../sim-core/spec/spec.ts';

export type Interventions = RunSpec['interventions'];
export type Intervention = Interventions[number];

export interface EditHistory {
  /** Newest last. */
  readonly before: readonly Interventions[];
  /** Undone states. The next one to redo is last. */
  readonly after: readonly Interventions[];
}

export const NO_HISTORY: EditHistory = { before: [], after: [] };

/** Records an edit and clears the redo stack. */
export function pushEdit(history: EditHistory, now: Interventions): EditHistory {
  return { before: [...history.before, now], after: [] };
}

export interface HistoryStep {
  readonly interventions: Interventions;
  readonly history: EditHistory;
}

/** Returns the state before the last edit, or null. */
export function undoEdit({ before, after }: EditHistory, now: Interventions): HistoryStep | null {
  const interventions = before.at(-1);
  if (!interventions) return null;
  return { interventions, history: { before: before.slice(0, -1), after: [...after, now] } };
}

/** Returns the state that was last undone, or null. */
export function redoEdit({ before, after }: EditHistory, now: Interventions): HistoryStep | null {
  const interventions = after.at(-1);
  if (!interventions) return null;
  return { interventions, history: { before: [...before, now], after: after.slice(0, -1) } };
}
