/** The undo history of the course editor. It belongs to the tab, and survives a reload. */
import { createStore } from '../../../ui/page/state.ts';
import { onLeave } from '../../../ui/page/storage.ts';
import { readTabHistory, writeTabHistory } from '../../../ui/page/tab-history.ts';
import type { Drafts } from './draft.ts';

export interface Edit {
  readonly before: Drafts;
  readonly after: Drafts;
  /** The field that was typed into, or ''. Consecutive edits of one field are undone together. */
  readonly field: string;
}

const KEY = 'lightcone.draft-undo';

/** This tab's edits, newest last. Undo never reverts another tab's edit. */
export const draftEdits = createStore<readonly Edit[]>(() => {
  const { states } = readTabHistory<Drafts>(KEY);
  // The states come in pairs. A full storage may have cut the oldest pair in half.
  return states.flatMap((after, index) => {
    const before = states[index - 1];
    return before && (states.length - index) % 2 === 1 ? [{ before, after, field: '' }] : [];
  });
});

onLeave(() => {
  const states = draftEdits.getState().flatMap(({ before, after }) => [before, after]);
  writeTabHistory(KEY, { states, position: states.length - 1 });
});
