/** Course drafts. Every change can be undone, and the draft is stored for the next visit. */
import { getStepName, isNamed } from '../../../../sim-core/teaching/pack.ts';
import type { Pack, Solution, Step } from '../../../../sim-core/teaching/pack.ts';
import { isBuiltInStep, withStepIds } from '../../../../sim-core/teaching/step-id.ts';
import { isSameData } from '../../../ui/page/merge.ts';
import { StoredValue } from '../../../ui/page/storage.ts';
import { hasSameContent, mergeDrafts, withDraft } from './merge-drafts.ts';
import { createId } from './new-id.ts';
import { draftEdits, type Edit } from './draft-edits.ts';

export interface Row {
  /** Stable for the life of the draft, even if the row moves. */
  readonly key: number;
  readonly step: Step;
  readonly solution?: Solution;
}

export interface Draft {
  readonly id: string;
  readonly title: string;
  readonly text: string;
  readonly rows: readonly Row[];
  /** The next row's key. */
  readonly next: number;
}

export interface Drafts {
  /** The draft that every tab edits. */
  readonly draft: Draft;
  /** Drafts that were set aside when another course was opened for editing, newest first. */
  readonly earlier: readonly Draft[];
}

const MAX_UNDO_STEPS = 100;

export const drafts = new StoredValue<Drafts>({
  key: 'lightcone.draft',
  empty: () => ({ draft: emptyDraft(), earlier: [] }),
  parse: parseDrafts,
  serialise: ({ draft, earlier }) => {
    return JSON.stringify(earlier.length === 0 ? draft : { ...draft, earlier });
  },
  merge: mergeDrafts,
});

/** @param field the field being typed into. If omitted, the change is its own undo step. */
export function updateDraft(update: (draft: Draft) => Draft, field = ''): void {
  const shown = drafts.getState();
  const edited = { ...shown, draft: update(shown.draft) };
  if (edited.draft !== shown.draft) edit((stored) => mergeDrafts(shown, edited, stored), field);
}

/** Edits another draft. The current one moves to the earlier drafts. */
export function switchDraft(next: Draft): void {
  edit((stored) => {
    const { draft, earlier } = stored;
    if (hasSameContent(draft, next)) return stored;
    // Two drafts of one course may share row keys. New keys stop a merge from pairing their rows.
    const offset = next.id === draft.id ? draft.next : 0;
    const rows = next.rows.map((row) => ({ ...row, key: row.key + offset }));
    const others = earlier.filter((other) => !hasSameContent(other, next));
    return {
      draft: { ...next, rows, next: next.next + offset },
      earlier: withDraft(others, draft),
    };
  });
}

export function deleteEarlierDraft(draft: Draft): void {
  edit((stored) => {
    return { ...stored, earlier: stored.earlier.filter((other) => !isSameData(other, draft)) };
  });
}

/** False if there is no edit, or if another tab has since switched to another draft. */
export function canUndo(edits: readonly Edit[], draft: Draft): boolean {
  return edits.at(-1)?.after.draft.id === draft.id;
}

export function undoChange(): void {
  const edits = draftEdits.getState();
  const last = edits.at(-1);
  if (!last) return;
  drafts.update((stored) => {
    const { before, after } = last;
    // A row that another tab has removed since the edit stays removed.
    const has = ({ draft }: Drafts, row: Row) => draft.rows.some(({ key }) => key === row.key);
    const isSameDraft = before.draft.id === after.draft.id;
    const rows = before.draft.rows.filter((row) => {
      return !isSameDraft || has(stored, row) || !has(after, row);
    });
    return mergeDrafts(after, { ...before, draft: { ...before.draft, rows } }, stored);
  });
  draftEdits.setState(edits.slice(0, -1), true);
}

export function emptyDraft(): Draft {
  return { id: newId(), title: '', text: '', rows: [], next: 0 };
}

export function packToDraft(
  { title, text = '', steps, solutions = {} }: Pack,
  id = newId(),
): Draft {
  const rows = withStepIds(steps).map((step, key) => {
    const name = isNamed(step) ? getStepName(step) : '';
    const solution = Object.hasOwn(solutions, name) ? solutions[name] : undefined;
    return { key, step, ...(solution ? { solution } : {}) };
  });
  return { id, title, text, rows, next: rows.length };
}

export function draftToPack({ id, title, text, rows }: Draft): Pack {
  // Releases up to 0.4.0 know the author's copy by an entry, so code and sketches always get one.
  const isOwn = (step: Step) => 'source' in step || 'sketch' in step;
  const solved = rows.flatMap(({ step, solution = isOwn(step) ? {} : undefined }) =>
    isNamed(step) && solution ? [[getStepName(step), solution] as const] : [],
  );
  return {
    id,
    title: title.trim(),
    ...(text.trim() === '' ? {} : { text }),
    steps: rows.map(({ step }) => step),
    solutions: Object.fromEntries(solved),
  };
}

export function addRow(draft: Draft, step: Step): Draft {
  const { rows, next } = draft;
  return {
    ...draft,
    rows: [...rows, { key: next, step: isBuiltInStep(step) ? { ...step, id: createId() } : step }],
    next: next + 1,
  };
}

export function removeRow(draft: Draft, key: number): Draft {
  return { ...draft, rows: draft.rows.filter((row) => row.key !== key) };
}

/** @param to the new index. The row does not move if the index is out of range. */
export function moveRow(draft: Draft, key: number, to: number): Draft {
  const from = draft.rows.findIndex((row) => row.key === key);
  const row = draft.rows[from];
  if (!row || to === from || to < 0 || to >= draft.rows.length) return draft;
  return { ...draft, rows: draft.rows.toSpliced(from, 1).toSpliced(to, 0, row) };
}

export function replaceRow(draft: Draft, next: Row): Draft {
  // A draft from an earlier release has no ids. The step keeps the one that it had before the edit.
  const index = draft.rows.findIndex(({ key }) => key === next.key);
  const old = withStepIds(draft.rows.map(({ step }) => step))[index];
  if (!old) return draft;
  const step = 'id' in old ? { ...next.step, id: old.id } : next.step;
  return { ...draft, rows: draft.rows.with(index, { ...next, step }) };
}

/** Returns a random course id. Answers refer to the id, so the title can change. */
function newId(): string {
  return `course-${createId()}`;
}

function edit(update: (stored: Drafts) => Drafts, field = ''): void {
  drafts.update((before) => {
    const after = update(before);
    if (after === before) return before;
    const edits = draftEdits.getState();
    const last = edits.at(-1);
    const isTyping = field !== '' && last?.field === field && isSameData(last.after, before);
    const next = isTyping
      ? edits.with(-1, { ...last, after })
      : [...edits, { before, after, field }];
    draftEdits.setState(next.slice(-MAX_UNDO_STEPS), true);
    return after;
  });
}

function parseDrafts(text: string): Drafts | undefined {
  const { earlier = [], ...draft } = JSON.parse(text) as { readonly earlier?: unknown };
  const isReadable = Array.isArray(earlier) && earlier.every(isDraft);
  return isReadable && isDraft(draft) ? { draft, earlier } : undefined;
}

function isDraft(value: unknown): value is Draft {
  const { id, title, text, rows, next } = (value ?? {}) as Partial<Draft>;
  const hasTexts = [id, title, text].every((one) => typeof one === 'string');
  return hasTexts && typeof next === 'number' && Array.isArray(rows) && rows.every(isRow);
}

function isRow(one: unknown): one is Row {
  if (typeof one !== 'object' || one === null) return false;
  const { key, step } = one as Partial<Row>;
  return typeof key === 'number' && typeof step === 'object' && step !== null;
}
