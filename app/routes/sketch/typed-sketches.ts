/**
 * The sketches that the user has typed, in `localStorage`. An entry never changes. An edit adds an
 * entry, and removes only the one that this page added with the edit before. Neither another tab
 * nor a later sketch can therefore remove a text.
 */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { readSketch } from '../../../sim-core/sketches/read.ts';
import { SKETCH_KINDS, type SketchKind } from '../../../sim-core/sketches/notation/sketch.ts';
import { mergeLists } from '../../ui/page/merge-lists.ts';
import { onReset } from '../../ui/page/state.ts';
import { StoredValue } from '../../ui/page/storage.ts';
import { createId, toListFormat } from '../../ui/page/stored-list.ts';

export interface TypedSketch {
  readonly id: string;
  readonly text: string;
  /** A text with a mistake has the kind that the screen showed. */
  readonly kind: SketchKind;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
}

/** The latest sketch comes first. */
export const typedSketches = new StoredValue<readonly TypedSketch[]>({
  key: 'lightcone.sketches',
  ...toListFormat<TypedSketch>(isTypedSketch),
  merge: (base, mine, theirs) =>
    mergeLists(base, mine, theirs, { keyOf: ({ id }) => id, resolve: (_, my) => my }).toSorted(
      (a, b) => b.savedAt - a.savedAt,
    ),
});

/** This page's latest entry, and its entry from before the present run of deletions. */
let typing: { readonly last: TypedSketch; readonly fullest: TypedSketch | null } | null = null;
onReset(() => (typing = null));

/** Stores the edit that turned `before` into `text`. */
export function saveTyping(before: string, text: string, shownKind: SketchKind): void {
  const read = readSketch(text);
  const entry = createEntry(text, read.ok ? read.value.kind : shownKind);
  const { last = null, fullest = null } = typing?.last.text === before ? typing : {};
  // A sketch stays if the user types over it, or clears it key by key.
  const kept = [last, fullest].find((one) => one && isReplaced(one.text, text));
  const added = kept ? [entry, { ...kept, id: createId() }] : [entry];
  typedSketches.update((all) => [
    ...added.filter((one) => one.text.trim() !== ''),
    ...all.filter(({ id }) => id !== last?.id),
  ]);
  const isDeletion = countRemoved(before, text) === before.length - text.length;
  typing = { last: entry, fullest: !isDeletion ? entry : kept ? null : fullest };
}

/** Without a kind, it returns the latest sketch of any kind. */
export function findLastTyped(kind: SketchKind | undefined): TypedSketch | undefined {
  return typedSketches.getState().find((one) => kind === undefined || one.kind === kind);
}

/** Returns the kind of a typed text, even if it has a mistake. */
export function findTypedKind(text: string): SketchKind {
  return typedSketches.getState().find((one) => one.text === text)?.kind ?? 'diagram';
}

export function deleteTyped(text: string): void {
  typedSketches.update((all) => all.filter((one) => one.text !== text));
}

export function restoreTyped(sketch: TypedSketch): void {
  const restored = { ...sketch, id: createId() };
  typedSketches.update((all) => [restored, ...all].toSorted((a, b) => b.savedAt - a.savedAt));
}

/** The loss of half a text, within these numbers of characters, is more than a correction. */
const REPLACED = { least: 5, most: 20 } as const;

function isReplaced(before: string, after: string): boolean {
  const limit = Math.min(REPLACED.most, Math.max(REPLACED.least, before.length / 2));
  return countRemoved(before, after) >= limit;
}

/** Counts the characters of `before` between the start and the end that both texts share. */
function countRemoved(before: string, after: string): number {
  const length = Math.min(before.length, after.length);
  let start = 0;
  let end = 0;
  while (start < length && before[start] === after[start]) start++;
  while (start + end < length && before.at(-1 - end) === after.at(-1 - end)) end++;
  return before.length - start - end;
}

function createEntry(text: string, kind: SketchKind): TypedSketch {
  return { id: createId(), text, kind, savedAt: Date.now() };
}

function isTypedSketch(value: Json): value is Json & TypedSketch {
  const { id, text, kind, savedAt } = getFields(value);
  const isKind = SKETCH_KINDS.some((one) => one === kind);
  return (
    typeof id === 'string' && typeof text === 'string' && typeof savedAt === 'number' && isKind
  );
}
