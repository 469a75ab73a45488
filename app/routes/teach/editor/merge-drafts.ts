/** The three-way merge of course drafts, for edits from several tabs and for undo. */
import { getStepName, isNamed, type Step } from '../../../../sim-core/teaching/pack.ts';
import { isSameData, mergeFields } from '../../../ui/page/merge.ts';
import { mergeChoices } from './choice-rows.ts';
import type { Draft, Drafts, Row } from './draft.ts';
import { createStepName } from './new-id.ts';
import { mergeLists } from '../../../ui/page/merge-lists.ts';
import { mergeText } from '../../../ui/page/merge-text.ts';

export function mergeDrafts(base: Drafts, mine: Drafts, theirs: Drafts): Drafts {
  const earlier = mergeLists(base.earlier, mine.earlier, theirs.earlier, {
    keyOf: (draft) => JSON.stringify(draft),
    resolve: (_, draft) => draft,
  });
  const old = base.draft;
  const my = mine.draft;
  const their = theirs.draft;
  if (isSameData(their, old)) return { draft: my, earlier };
  if (isSameData(my, old) || hasSameContent(my, their)) return { draft: their, earlier };
  // Drafts of different courses cannot be merged. The draft that a tab switched to becomes current,
  // and the other joins the earlier drafts.
  if (my.id !== old.id) return { draft: my, earlier: withDraft(earlier, their) };
  if (their.id !== old.id && !isBlank(old)) {
    return { draft: their, earlier: withDraft(earlier, my) };
  }
  const draft = mergeDraft(old, renumberRows(old, my, their), their);
  const isWhole = their.rows.every((row) => hasChanges(draft, row, old));
  return { draft, earlier: isWhole ? earlier : withDraft(earlier, their) };
}

/** Adds a draft to the earlier ones, unless it is blank or its content is there already. */
export function withDraft(earlier: readonly Draft[], draft: Draft): readonly Draft[] {
  if (isBlank(draft) || earlier.some((other) => hasSameContent(other, draft))) return earlier;
  return [draft, ...earlier];
}

export function hasSameContent(a: Draft, b: Draft): boolean {
  const content = ({ id, title, text, rows }: Draft) => {
    return [id, title, text, rows.map(({ step, solution }) => [step, solution])];
  };
  return isSameData(content(a), content(b));
}

export function isBlank({ title, text, rows }: Draft): boolean {
  return title === '' && text === '' && rows.length === 0;
}

function mergeDraft(base: Draft, mine: Draft, theirs: Draft): Draft {
  return {
    ...theirs,
    title: mergeText(base.title, mine.title, theirs.title),
    text: mergeText(base.text, mine.text, theirs.text),
    rows: mergeLists(base.rows, mine.rows, theirs.rows, {
      keyOf: ({ key }) => key,
      resolve: (old, my, their) => mergeChoices(mergePart(old ?? {}, my, their), old, my, their),
    }),
    next: Math.max(mine.next, theirs.next),
  };
}

/**
 * Renumbers the new rows of `mine` that collide with `theirs`. Two tabs that each add a row choose
 * the same key, and may choose the same name.
 */
function renumberRows(base: Draft, mine: Draft, theirs: Draft): Draft {
  let next = Math.max(mine.next, theirs.next);
  const rows: Row[] = [];
  for (const row of mine.rows) {
    const isNew = !base.rows.some(({ key }) => key === row.key);
    const name = findName(row);
    const colliding = theirs.rows.find((other) => {
      return other.key === row.key || (name !== null && findName(other) === name);
    });
    if (!isNew || !colliding || isSameData(colliding, row)) {
      rows.push(row);
      continue;
    }
    const step = findName(colliding) === name ? rename(row.step, createStepName()) : row.step;
    rows.push({ ...row, key: next++, step });
  }
  return { ...mine, rows, next };
}

function findName({ step }: Row): string | null {
  return isNamed(step) ? getStepName(step) : null;
}

function rename(step: Step, name: string): Step {
  if (!isNamed(step)) return step;
  if ('question' in step) return { ...step, question: name };
  if ('sketch' in step) return { ...step, sketch: name };
  return 'protocol' in step ? { ...step, protocol: name } : { ...step, assignment: name };
}

const TEXT_FIELDS: readonly unknown[] = ['heading', 'ask', 'text'];

/** False if `mine` has won a field of the row that cannot be combined, such as code or a sketch. */
function hasChanges(merged: Draft, row: Row, base: Draft): boolean {
  const [now, old] = [merged, base].map(({ rows }) => rows.find(({ key }) => key === row.key));
  return (['step', 'solution'] as const).every((part) => {
    const [nowFields, oldFields] = [now, old].map(
      (one) => new Map(Object.entries(one?.[part] ?? {})),
    );
    return Object.entries(row[part] ?? {}).every(([name, value]) => {
      const isCombined = [...TEXT_FIELDS, 'choices', 'ids'].includes(name);
      return isCombined || [nowFields, oldFields].some((one) => isSameData(one?.get(name), value));
    });
  });
}

/** Merges a row, its step or its solution. If two other fields conflict, `mine` wins. */
function mergePart<Part extends object>(base: Partial<Part>, mine: Part, theirs: Part): Part {
  return mergeFields(base, mine, theirs, (name) => {
    const values = [base[name], mine[name], theirs[name]];
    const [old, my, their] = values;
    if (name === 'step' || name === 'solution') return mergePart(old ?? {}, my ?? {}, their ?? {});
    if (!TEXT_FIELDS.includes(name)) return my;
    const [oldText = '', myText = '', theirText = ''] = toTexts(values);
    return mergeText(oldText, myText, theirText);
  });
}

function toTexts(list: unknown): string[] {
  return Array.isArray(list) ? list.map((item) => (typeof item === 'string' ? item : '')) : [];
}
