/**
 * Two states of a context as one tree, with what became of each leaf. Of two lists what they begin
 * and end with alike is the same; what stands between is paired in order, and the rest came or
 * went.
 */
import { canonical, type Json } from '../../sim-core/base/json.ts';

type DifferenceKind = 'same' | 'changed' | 'added' | 'removed';

export interface DifferenceBranch {
  /** The field, or the place in its list; a place counts as the list is now. */
  readonly name: string;
  /** For a container: changed where anything within it is. */
  readonly became: DifferenceKind;
  /** As it is; of what was removed, as it was. */
  readonly value: Json;
  /** As it was, where it is another now. */
  readonly was: Json;
  readonly holds: 'leaf' | 'list' | 'record';
  /** Of a container that was one of its kind before, too, or was not there. */
  readonly branches: readonly DifferenceBranch[];
}

/** `undefined` stands for what is not there. */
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

/** Puts the new state together out of the leaves alone: what they tell is all there is. */
export function afterOf(branch: DifferenceBranch): Maybe {
  return branch.became === 'removed' ? undefined : side(branch, 'value', afterOf);
}

/** ... and the old one. */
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

/** All that is in it came or went with it, or stayed. */
function whole(name: string, became: DifferenceKind, value: Json): DifferenceBranch {
  const holds = kindOf(value);
  const fields = holds === 'leaf' ? [] : Object.entries(value as Fields);
  const branches = fields.map(([field, inner]) => whole(field, became, inner));
  return { name, became, value, was: value, holds, branches };
}

/** One value for another: of containers of different kinds the inside is not compared. */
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
