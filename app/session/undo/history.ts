/** Undo and redo for the user's edits. Each history entry has all of a run's edits, and its end. */
import type { RunSpec } from '../../../sim-core/spec/spec.ts';

export type Interventions = RunSpec['interventions'];
export type Intervention = Interventions[number];

export interface RunEdits extends Pick<RunSpec, 'interventions' | 'ends'> {
  /** True if the worker chooses the end, which depends on the edits, the variant and the seed. */
  readonly mayGoOn?: boolean;
}

export interface EditHistory {
  /** Newest last. */
  readonly before: readonly RunEdits[];
  /** Undone states. The next one to redo is last. */
  readonly after: readonly RunEdits[];
}

export const NO_HISTORY: EditHistory = { before: [], after: [] };

/** Records an edit and clears the redo stack. */
export function pushEdit(history: EditHistory, now: RunEdits): EditHistory {
  return { before: [...history.before, now], after: [] };
}

export interface HistoryStep {
  readonly edits: RunEdits;
  readonly history: EditHistory;
}

/** Returns the state before the last edit, or null. */
export function undoEdit({ before, after }: EditHistory, now: RunEdits): HistoryStep | null {
  const edits = before.at(-1);
  if (!edits) return null;
  return { edits, history: { before: before.slice(0, -1), after: [...after, now] } };
}

/** Returns the state that was last undone, or null. */
export function redoEdit({ before, after }: EditHistory, now: RunEdits): HistoryStep | null {
  const edits = after.at(-1);
  if (!edits) return null;
  return { edits, history: { before: [...before, now], after: after.slice(0, -1) } };
}
