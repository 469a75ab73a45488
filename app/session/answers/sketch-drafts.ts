/** Replies to sketches, stored as they are typed. A course keeps checked ones as its answers. */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import { hashText, hex } from '../../../sim-core/base/hash.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { Replies, Reply } from '../../../sim-core/sketches/mark.ts';
import { areReplies } from './notebook.ts';
import { mergeLists } from '../../ui/page/merge-lists.ts';
import { mergeText } from '../../ui/page/merge-text.ts';
import { StoredValue } from '../../ui/page/storage.ts';
import { toListFormat } from '../../ui/page/stored-list.ts';
import { createTabValue } from '../../ui/page/tab-storage.ts';

export interface SketchDraft {
  /** The sketch that the replies belong to. */
  readonly subject: string;
  readonly replies: Replies;
  readonly isChecked: boolean;
}

export const sketchDrafts = new StoredValue<readonly SketchDraft[]>({
  key: 'lightcone.replies',
  ...toListFormat<SketchDraft>(isDraft),
  merge: (base, mine, theirs) =>
    mergeLists(base, mine, theirs, { keyOf: ({ subject }) => subject, resolve: mergeDraft }),
});

/** A course's replies belong to the step, so they outlast a correction of its text. */
export function getStepSubject(step: string, number: number): string {
  return `${step} ${number}`;
}

export function getTextSubject(text: string): string {
  return hex(hashText(text));
}

export function findDraft(drafts: readonly SketchDraft[], subject: string): SketchDraft {
  const found = drafts.find((draft) => draft.subject === subject);
  return found ?? { subject, replies: {}, isChecked: false };
}

/**
 * Stores the edit of one cell. An undefined reply is an empty cell.
 * @param before the reply that the user saw, which another tab may have changed since
 */
export function editReply(
  subject: string,
  cell: string,
  before: Reply | undefined,
  after: Reply | undefined,
): void {
  const toReplies = (reply: Reply | undefined) => (reply === undefined ? {} : { [cell]: reply });
  updateDraft(subject, (draft) => ({
    ...draft,
    replies: mergeReplies(toReplies(before), toReplies(after), draft.replies),
  }));
}

export function checkDraft(subject: string): void {
  updateDraft(subject, (draft) => ({ ...draft, isChecked: true }));
}

export function deleteDraft(subject: string): void {
  updateDraft(subject, (draft) => ({ ...draft, replies: {} }));
}

function updateDraft(subject: string, change: (draft: SketchDraft) => SketchDraft): void {
  sketchDrafts.update((drafts) => {
    const draft = change(findDraft(drafts, subject));
    const others = drafts.filter((one) => one.subject !== subject);
    return Object.keys(draft.replies).length === 0 ? others : [...others, draft];
  });
}

function mergeDraft(
  base: SketchDraft | undefined,
  mine: SketchDraft,
  theirs: SketchDraft,
): SketchDraft {
  return {
    subject: mine.subject,
    replies: mergeReplies(base?.replies ?? {}, mine.replies, theirs.replies),
    isChecked: mine.isChecked || theirs.isChecked,
  };
}

/** If two tabs have typed into one cell, it gets both texts. Of two sets of ticks, `mine` wins. */
function mergeReplies(base: Replies, mine: Replies, theirs: Replies): Replies {
  const cells = mergeLists(Object.entries(base), Object.entries(mine), Object.entries(theirs), {
    keyOf: ([cell]) => cell,
    resolve: (old, [cell, my], [, their]): [string, Reply] => {
      const isTyped = typeof my === 'string' && typeof their === 'string';
      return [cell, isTyped ? mergeText(String(old?.[1] ?? ''), my, their) : my];
    },
  });
  return Object.fromEntries(cells);
}

function isDraft(value: Json): value is Json & SketchDraft {
  const { subject, replies, isChecked } = getFields(value);
  return typeof subject === 'string' && typeof isChecked === 'boolean' && areReplies(replies);
}

/** Migrates the replies that 0.4.0 kept for the tab, each under its step, number and text. */
function adoptTabReplies(): void {
  const tab = createTabValue('lightcone.sketch-replies');
  // Only this page wrote the tab's storage.
  for (const [link, replies] of JSON.parse(tab.get() ?? '[]') as [string, Replies][]) {
    const [step, number, text] = JSON.parse(link) as [string | null, number | null, string];
    const subject = step === null ? getTextSubject(text) : getStepSubject(step, number ?? 1);
    updateDraft(subject, (draft) => ({ ...draft, replies: { ...replies, ...draft.replies } }));
  }
  if (sketchDrafts.status.getState().problem === null) tab.set(null);
}

adoptTabReplies();
