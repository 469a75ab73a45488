/** Keeps the edit history of each lesson in the tab, so that Undo survives a reload and Back. */
import { writeLink } from '../../../sim-core/spec/link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import {
  joinHistory,
  readTabHistory,
  splitHistory,
  writeTabHistory,
} from '../../ui/page/tab-history.ts';
import { NO_HISTORY, type EditHistory, type RunEdits } from './history.ts';

export function storeHistory(spec: RunSpec, { before, after }: EditHistory, now: RunEdits): void {
  if (before.length + after.length > 0)
    writeTabHistory(toKey(spec), joinHistory(before, now, after));
}

/** Returns the history in which this tab made a link's edits, if it did. */
export function recallHistory(spec: RunSpec): EditHistory {
  const stored = readTabHistory<RunEdits>(toKey(spec));
  // A link without edits starts afresh, unless Undo or Clear has led to it. All of a user's
  // protocols share one history, so only edits can tell them apart.
  const isCleared = !spec.code && stored.states[stored.position]?.interventions.length === 0;
  if (spec.interventions.length === 0 && !isCleared) return NO_HISTORY;
  const linked = identify(spec);
  const { undo, redo } = splitHistory(stored, (edits) => identify(edits) === linked);
  return { before: undo, after: redo };
}

function toKey({ scenario }: RunSpec): string {
  return `lightcone.undo.${scenario}`;
}

/** A link has one spelling for the same edits. */
function identify({ interventions }: RunEdits): string {
  return writeLink({ spec: { scenario: '', parameters: {}, interventions }, view: {} });
}
