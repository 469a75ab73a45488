/**
 * Context diff. Merges two states of a context into one tree that marks the change to each leaf.
 *
 * In two lists, the common prefix and suffix are unchanged. The items between them are paired in
 * order, and any that remain count as added or removed.
 */
import { canonical, type Json } from '../../sim-core/base/json.ts';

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
export type Maybe = Json | undefined;

export function differenceOf(name: string, before: Maybe, after: Maybe): DifferenceBranch {
  if (after === undefined) return whole(name, 'removed', before ?? null);
  if (before === undefined) return whole(name, 'added', after);
  const holds = kindOf(after);
  if (holds === 'leaf' || kindOf(before) !== holds) return replaced(name, before, after);
  const branches =
    holds === 'list'
      ? ofLists(before as readonly Json[], after as readonly Json[])
      : ofRecords(before as Fields, after as Fields);
  const became = branches.every((branch) => branch.became === 'same') ? 'same' : 'changed';
  return { name, became, value: after, was: before, holds, branches };
}

/** Rebuilds the new state from the leaves alone. */
export function afterOf(branch: DifferenceBranch): Maybe {
  return branch.became === 'removed' ? undefined : side(branch, 'value', afterOf);
}

/** Rebuilds the old state from the leaves alone. */
export function beforeOf(branch: DifferenceBranch): Maybe {
  if (branch.became === 'added') return undefined;
  return side(branch, branch.became === 'changed' ? 'was' : 'value', beforeOf);
}

type Fields = { readonly [field: string]: Json };

function side(
  branch: DifferenceBranch,
  leaf: 'value' | 'was',
  of: (branch: DifferenceBranch) => Maybe,
): Json {
  const { holds, branches } = branch;
  if (holds === 'leaf') return branch[leaf];
  const parts = branches.flatMap((each) => {
    const part = of(each);
    return part === undefined ? [] : [[each.name, part] as const];
  });
  return holds === 'list' ? parts.map(([, part]) => part) : Object.fromEntries(parts);
}

/** Marks a value and everything inside it with the same kind of change. */
function whole(name: string, became: DifferenceKind, value: Json): DifferenceBranch {
  const holds = kindOf(value);
  const fields = holds === 'leaf' ? [] : Object.entries(value as Fields);
  const branches = fields.map(([field, inner]) => whole(field, became, inner));
  return { name, became, value, was: value, holds, branches };
}

/**
 * Compares two values as leaves. The contents of containers of different kinds are not compared.
 */
function replaced(name: string, before: Json, after: Json): DifferenceBranch {
  const became = canonical(before) === canonical(after) ? 'same' : 'changed';
  return { name, became, value: after, was: before, holds: 'leaf', branches: [] };
}

function ofRecords(before: Fields, after: Fields): readonly DifferenceBranch[] {
  const gone = Object.keys(before).filter((field) => !Object.hasOwn(after, field));
  return [...Object.keys(after), ...gone].map((field) =>
    differenceOf(field, own(before, field), own(after, field)),
  );
}

function own(fields: Fields, field: string): Maybe {
  return Object.hasOwn(fields, field) ? fields[field] : undefined;
}

function ofLists(before: readonly Json[], after: readonly Json[]): readonly DifferenceBranch[] {
  const [old, now] = [before.map(canonical), after.map(canonical)];
  const shorter = Math.min(old.length, now.length);
  let start = 0;
  while (start < shorter && old[start] === now[start]) start++;
  let end = 0;
  while (end < shorter - start && old.at(-1 - end) === now.at(-1 - end)) end++;
  const middle = Math.max(old.length, now.length) - start - end;
  const places = Array.from({ length: middle }, (_, place) => start + place);
  return [
    ...after.slice(0, start).map((item, place) => whole(String(place), 'same', item)),
    ...places.map((place) =>
      differenceOf(
        String(place),
        place < old.length - end ? before[place] : undefined,
        place < now.length - end ? after[place] : undefined,
      ),
    ),
    ...after
      .slice(now.length - end)
      .map((item, place) => whole(String(now.length - end + place), 'same', item)),
  ];
}

function kindOf(value: Json): DifferenceBranch['holds'] {
  if (Array.isArray(value)) return 'list';
  return value !== null && typeof value === 'object' ? 'record' : 'leaf';
}
