/**
 * Context diff. Merges two states of a context into one tree that marks the change to each leaf.
 *
 * In two lists, the common prefix and suffix are unchanged. The items between them are paired in
 * order, and any that remain count as added or removed.
 */
import { getOwn } from '../../../sim-core/base/text/fields.ts';
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import { formatClass, isAtomic } from '../../../sim-core/conventions/packed.ts';

type DifferenceKind = 'same' | 'changed' | 'added' | 'removed';

export interface DifferenceBranch {
  /** Field name, or index in the new list. */
  readonly name: string;
  /** A container is `changed` if anything inside it has changed. */
  readonly became: DifferenceKind;
  /** The new value, or the old value if it was removed. */
  readonly value: Json;
  /** The old value, if it has changed. */
  readonly was: Json;
  readonly holds: 'leaf' | 'list' | 'record';
  /** Children of a container. Empty if the container replaced a value of another kind. */
  readonly branches: readonly DifferenceBranch[];
}

/** `undefined` means that the value is absent. */
export type OptionalJson = Json | undefined;

export function diffValues(
  name: string,
  before: OptionalJson,
  after: OptionalJson,
): DifferenceBranch {
  if (after === undefined) return markSubtree(name, 'removed', before ?? null);
  if (before === undefined) return markSubtree(name, 'added', after);
  const holds = getShape(after);
  const isSameKind = getShape(before) === holds && formatClass(before) === formatClass(after);
  if (holds === 'leaf' || !isSameKind) return diffLeaves(name, before, after);
  const branches =
    holds === 'list'
      ? diffLists(before as readonly Json[], after as readonly Json[])
      : diffRecords(before as Fields, after as Fields);
  const became = branches.every((branch) => branch.became === 'same') ? 'same' : 'changed';
  return { name, became, value: after, was: before, holds, branches };
}

/** Rebuilds the new state from the leaves alone. */
export function rebuildAfter(branch: DifferenceBranch): OptionalJson {
  return branch.became === 'removed' ? undefined : rebuild(branch, 'value', rebuildAfter);
}

/** Rebuilds the old state from the leaves alone. */
export function rebuildBefore(branch: DifferenceBranch): OptionalJson {
  if (branch.became === 'added') return undefined;
  return rebuild(branch, branch.became === 'changed' ? 'was' : 'value', rebuildBefore);
}

type Fields = { readonly [field: string]: Json };

function rebuild(
  branch: DifferenceBranch,
  leaf: 'value' | 'was',
  rebuildChild: (branch: DifferenceBranch) => OptionalJson,
): Json {
  const { holds, branches } = branch;
  if (holds === 'leaf') return branch[leaf];
  const parts = branches.flatMap((each) => {
    const part = rebuildChild(each);
    return part === undefined ? [] : [[each.name, part] as const];
  });
  return holds === 'list' ? parts.map(([, part]) => part) : Object.fromEntries(parts);
}

/** Marks a value and everything inside it with the same kind of change. */
function markSubtree(name: string, became: DifferenceKind, value: Json): DifferenceBranch {
  const holds = getShape(value);
  const fields = holds === 'leaf' ? [] : Object.entries(value as Fields);
  const branches = fields.map(([field, inner]) => markSubtree(field, became, inner));
  return { name, became, value, was: value, holds, branches };
}

/**
 * Compares two values as leaves. The contents of containers of different kinds are not compared.
 */
function diffLeaves(name: string, before: Json, after: Json): DifferenceBranch {
  const became = canonical(before) === canonical(after) ? 'same' : 'changed';
  return { name, became, value: after, was: before, holds: 'leaf', branches: [] };
}

function diffRecords(before: Fields, after: Fields): readonly DifferenceBranch[] {
  const removed = Object.keys(before).filter((field) => !Object.hasOwn(after, field));
  return [...Object.keys(after), ...removed].map((field) =>
    diffValues(field, getOwn(before, field), getOwn(after, field)),
  );
}

function diffLists(before: readonly Json[], after: readonly Json[]): readonly DifferenceBranch[] {
  const old = before.map(canonical);
  const now = after.map(canonical);
  const shorter = Math.min(old.length, now.length);
  let start = 0;
  while (start < shorter && old[start] === now[start]) start++;
  let end = 0;
  while (end < shorter - start && old.at(-1 - end) === now.at(-1 - end)) end++;
  const middle = Math.max(old.length, now.length) - start - end;
  const indexes = Array.from({ length: middle }, (_, index) => start + index);
  return [
    ...after.slice(0, start).map((item, index) => markSubtree(String(index), 'same', item)),
    ...indexes.map((index) =>
      diffValues(
        String(index),
        index < old.length - end ? before[index] : undefined,
        index < now.length - end ? after[index] : undefined,
      ),
    ),
    ...after
      .slice(now.length - end)
      .map((item, index) => markSubtree(String(now.length - end + index), 'same', item)),
  ];
}

function getShape(value: Json): DifferenceBranch['holds'] {
  if (Array.isArray(value)) return 'list';
  if (isAtomic(value)) return 'leaf';
  return value !== null && typeof value === 'object' ? 'record' : 'leaf';
}
