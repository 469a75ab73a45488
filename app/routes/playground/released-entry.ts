/**
 * The unfinished text of a tab that an earlier release left. That release kept the text and the
 * address's code in `sessionStorage`, and named no draft in the history entry.
 */
import { createTabValue } from '../../ui/page/tab-storage.ts';
import { isEditorEntry, storeEntryText } from './entry-draft.ts';

/** Names the kept text's draft in the history entry, if the address is the one that was left. */
export function adoptReleasedEntry(): void {
  const kept = createTabValue('lightcone.editor');
  const { text, code } = parseKept(kept.get());
  const addressCode = /[?&]code=([^&]*)/.exec(location.hash)?.[1] ?? '';
  if (typeof text !== 'string' || code !== addressCode || isEditorEntry()) return;
  storeEntryText(text);
  kept.set(null);
}

function parseKept(json: string | null): Record<string, unknown> {
  try {
    return { ...(JSON.parse(json ?? '{}') as object) };
  } catch {
    return {};
  }
}
