/**
 * The draft of a browser history entry. The address has the last code that ran, and the editor may
 * have a later text. The entry therefore names that text's draft, for a reload, Back and Forward.
 */
import { replaceAddress } from '../../session/address.ts';
import { storeInEntry, writeHash } from '../../ui/page/address-bar.ts';
import { drafts, getSeries, listKept } from './drafts.ts';

/** Returns the latest text of the entry's draft, or null. */
export function readEntryText(): string | null {
  const series = readSeries();
  return drafts.getState().find((draft) => getSeries(draft) === series)?.source ?? null;
}

/** True if the editor has shown a text at this entry, with or without a draft. */
export function isEditorEntry(): boolean {
  return readSeries() !== undefined;
}

/** Browsers limit these writes, so typing in one draft makes only one. */
export function storeEntryText(text: string): void {
  const found = listKept(drafts.getState()).find(({ source }) => source === text);
  const draft = found ? getSeries(found) : null;
  if (draft !== readSeries()) storeInEntry({ draft });
}

/** Adds an entry for another protocol, so that Back returns to this text. */
export function leaveEntry(text: string): void {
  replaceAddress();
  storeEntryText(text);
  writeHash('push', location.hash);
}

function readSeries(): string | null | undefined {
  // Only this page writes the state of its history entries.
  return (history.state as { readonly draft?: string | null } | null)?.draft;
}
