/**
 * Compact storage of one client's reads of a set. Every read returns the whole set, so the reads
 * themselves would take quadratic memory. This keeps each value once, with the reads that lack it.
 * A rebuilt read has no duplicates, and lists its values in the order of their first appearance.
 */
import type { Json } from '../../sim-core/base/json.ts';
import { bisect } from '../../sim-core/base/lists.ts';
import { toIdentity } from '../../sim-core/checkers/models/model.ts';

interface Member {
  readonly value: Json;
  /** The number of the last read that had the value. */
  lastRead: number;
  /** The numbers of the earlier reads at which it vanished and returned, in turn. */
  changes: number[] | null;
}

/** Returns a function that stores a read, and returns the function that rebuilds it. */
export function createReadStore(): (values: readonly Json[]) => () => Json[] {
  const members: Member[] = [];
  const byIdentity = new Map<Json, Member>();
  let reads = 0;
  const view = (read: number, count: number) => () => rebuild(members, read, count);
  return (values) => {
    const read = reads++;
    for (const value of values) {
      const member = byIdentity.get(toIdentity(value));
      if (member === undefined) {
        const added = { value, lastRead: read, changes: null };
        members.push(added);
        byIdentity.set(toIdentity(value), added);
        continue;
      }
      if (member.lastRead < read - 1) (member.changes ??= []).push(member.lastRead + 1, read);
      member.lastRead = read;
    }
    return view(read, members.length);
  };
}

/** @param count the number of members that were known after the read */
function rebuild(members: readonly Member[], read: number, count: number): Json[] {
  const values: Json[] = [];
  for (let index = 0; index < count; index++) {
    const member = members[index];
    if (member === undefined || member.lastRead < read) continue;
    if (member.changes === null || !isInGap(member.changes, read)) values.push(member.value);
  }
  return values;
}

function isInGap(changes: readonly number[], read: number): boolean {
  return bisect(changes.length, (index) => (changes[index] ?? 0) <= read) % 2 === 1;
}
