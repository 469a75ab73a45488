/**
 * Undo histories that survive a reload of their tab. Each state is stored as a patch of the one
 * before, because a history repeats most of its data.
 */
import { applyPatch, findPatch, type Patch } from './text-patch.ts';

export interface TabHistory<State> {
  /** Oldest first. */
  readonly states: readonly State[];
  /** The index of the current state. The later ones can be redone. */
  readonly position: number;
}

/** A history without states is removed. If storage is full, the oldest states are left out. */
export function writeTabHistory<State>(key: string, { states, position }: TabHistory<State>): void {
  const texts = states.map((state) => JSON.stringify(state));
  const patches = texts.map((text, index) => findPatch(texts[index - 1] ?? '', text));
  try {
    sessionStorage.removeItem(key);
    if (states.length > 0) sessionStorage.setItem(key, JSON.stringify({ patches, position }));
  } catch {
    const dropped = Math.floor(position / 2);
    if (dropped === 0) return;
    writeTabHistory(key, { states: states.slice(dropped), position: position - dropped });
  }
}

/** The history is empty if storage is blocked, or has no readable one. */
export function readTabHistory<State>(key: string): TabHistory<State> {
  try {
    const { patches, position } = JSON.parse(sessionStorage.getItem(key) ?? '') as StoredHistory;
    let text = '';
    const states = patches.map((patch) => {
      text = applyPatch(text, patch);
      return JSON.parse(text) as State;
    });
    return { states, position };
  } catch {
    return { states: [], position: 0 };
  }
}

/**
 * Splits a history at the state that a link shows. After Back, that is not the stored position.
 * @returns the states to undo and to redo, each with the next one last
 */
export function splitHistory<State>(
  { states, position }: TabHistory<State>,
  isShown: (state: State) => boolean,
): { readonly undo: readonly State[]; readonly redo: readonly State[] } {
  const earlier = states.slice(0, position + 1).findLastIndex(isShown);
  const index = earlier >= 0 ? earlier : states.findIndex(isShown);
  if (index < 0) return { undo: [], redo: [] };
  return { undo: states.slice(0, index), redo: states.slice(index + 1).toReversed() };
}

/** The reverse of `splitHistory`. A state with nothing to undo or redo gives an empty history. */
export function joinHistory<State>(
  undo: readonly State[],
  now: State,
  redo: readonly State[],
): TabHistory<State> {
  const kept = undo.slice(-MAX_UNDO_STEPS);
  const states = [...kept, now, ...redo.slice(-MAX_UNDO_STEPS).toReversed()];
  return { states: states.length > 1 ? states : [], position: kept.length };
}

const MAX_UNDO_STEPS = 100;

interface StoredHistory {
  readonly patches: readonly Patch[];
  readonly position: number;
}
