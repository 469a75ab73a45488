/**
 * Drafts: the user's own protocols, in `localStorage`. A draft never changes. Saving replaces it
 * with a new one, so two tabs that edit the same draft end with one draft each.
 */
import { StoredValue } from '../../ui/page/storage.ts';
import { mergeLists } from '../../ui/page/merge-lists.ts';

export interface Draft {
  readonly id: string;
  readonly source: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
}

/** The latest draft comes first. */
export const drafts = new StoredValue<readonly Draft[]>({
  key: 'lightcone.protocols',
  empty: () => [],
  parse(text) {
    const read: unknown = JSON.parse(text);
    return Array.isArray(read) && read.every(isDraft) ? read : undefined;
  },
  serialise: (value) => JSON.stringify(value),
  merge: (base, mine, theirs) =>
    mergeLists(base, mine, theirs, { keyOf: ({ id }) => id, resolve: (_base, my) => my }).toSorted(
      (a, b) => b.savedAt - a.savedAt,
    ),
});

/** Returns the new draft's id. */
export function saveDraft(source: string, replacedId: string | null): string {
  const draft = {
    id: crypto.getRandomValues(new Uint32Array(2)).join('-'),
    source,
    savedAt: Date.now(),
  };
  drafts.update((all) => [draft, ...all.filter(({ id }) => id !== replacedId)]);
  return draft.id;
}

export function deleteDraft(deletedId: string): void {
  drafts.update((all) => all.filter(({ id }) => id !== deletedId));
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
