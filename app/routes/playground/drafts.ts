/**
 * Drafts: the user's own protocols, in `localStorage`. A draft's text never changes. An edit adds a
 * draft, and removes the previous one only if this tab wrote it and no other tab has opened it. No
 * tab can therefore remove a text that another tab has shown as saved.
 */
import { StoredValue } from '../../ui/page/storage.ts';
import { createId, toListFormat } from '../../ui/page/stored-list.ts';
import { mergeLists } from '../../ui/page/merge-lists.ts';

export interface Draft {
  readonly id: string;
  readonly source: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  /** The id of the first of the drafts that this one has replaced. */
  readonly firstId?: string;
  /** The tab whose next edit may replace this draft. */
  readonly tab?: string;
  /** A deleted draft stays until the user erases it, so that it can be restored. */
  readonly isDeleted?: boolean;
}

/** The latest draft comes first. */
export const drafts = new StoredValue<readonly Draft[]>({
  key: 'lightcone.protocols',
  ...toListFormat<Draft>(isDraft),
  merge: (base, mine, theirs) =>
    mergeLists(base, mine, theirs, {
      keyOf: ({ id }) => id,
      resolve: (_base, my, their) => release(my.isDeleted ? their : my),
    }).toSorted((a, b) => b.savedAt - a.savedAt),
});

/** Saves a text that was not typed here, such as a file's. No edit replaces its draft. */
export function saveDraft(source: string): void {
  addDraft(createDraft(source));
}

/** Saves the edit that turned the text `before` into `source`. */
export function saveEdit(before: string, source: string, tab: string): void {
  const draft = { ...createDraft(source), tab };
  if (isRewrite(before, source)) return addDraft(draft);
  drafts.update((all) => {
    const replaced = listKept(all).find((one) => one.source === before && one.tab === tab);
    const others = all.filter((one) => one !== replaced);
    return withDraft(others, replaced ? { ...draft, firstId: getSeries(replaced) } : draft);
  });
}

/** Records that a tab shows this text. If another tab wrote it, that tab's edits now keep it. */
export function openDraft(source: string, tab: string): void {
  drafts.update((all) => share(all, source, tab));
}

/** True if the text is in the browser's storage now, and not deleted. */
export function isSaved(source: string): boolean {
  return listKept(drafts.getSaved()).some((draft) => draft.source === source);
}

/** Leaves out the deleted drafts. */
export function listKept(all: readonly Draft[]): readonly Draft[] {
  return all.filter(({ isDeleted }) => !isDeleted);
}

/** Names a draft together with the drafts that replace it. */
export function getSeries({ id, firstId }: Draft): string {
  return firstId ?? id;
}

export function setDeleted(id: string, isDeleted: boolean): void {
  drafts.update((all) => all.map((one) => (one.id === id ? { ...release(one), isDeleted } : one)));
}

/** Removes a deleted draft for good. */
export function eraseDraft(id: string): void {
  drafts.update((all) => all.filter((one) => one.id !== id || !one.isDeleted));
}

function createDraft(source: string): Draft {
  return { id: createId(), source, savedAt: Date.now() };
}

function addDraft(draft: Draft): void {
  drafts.update((all) => withDraft(all, draft));
}

/** A text has one draft. If it has one already, that draft must outlast this tab's next edit. */
function withDraft(all: readonly Draft[], draft: Draft): readonly Draft[] {
  const { source } = draft;
  return listKept(all).some((one) => one.source === source) ? share(all, source) : [draft, ...all];
}

/** Keeps the draft of this text from being replaced, unless the given tab wrote it. */
function share(all: readonly Draft[], source: string, tab?: string): readonly Draft[] {
  return all.map((one) => (one.source === source && one.tab !== tab ? release(one) : one));
}

function release({ tab: _tab, ...draft }: Draft): Draft {
  return draft;
}

/** The characters that one edit may always remove without starting another draft. */
const SMALL_REMOVAL = 80;

/** True if one edit removes most of the text, as pasting another protocol over it does. */
function isRewrite(before: string, after: string): boolean {
  const lines = new Set(after.split('\n').map((line) => line.trim()));
  const old = before.split('\n').map((line) => line.trim());
  const removed = old.filter((line) => !lines.has(line));
  const length = removed.join('').length;
  return removed.length > 1 && length > Math.max(SMALL_REMOVAL, old.join('').length / 2);
}

function isDraft(value: unknown): value is Draft {
  const { id, source, savedAt } = (value ?? {}) as Partial<Record<keyof Draft, unknown>>;
  return (
    typeof id === 'string' &&
    typeof source === 'string' &&
    typeof savedAt === 'number' &&
    !Number.isNaN(new Date(savedAt).getTime())
  );
}
