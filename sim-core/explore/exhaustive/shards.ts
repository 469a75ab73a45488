/**
 * Sharded, depth-bounded search. Every machine searches the first depths, and then continues from
 * its own subset of the last depth's states. Runs from two shards can reach the same state, so each
 * shard reports a 64-bit hash per state, and the merge counts each hash once. Only this count
 * relies on hashes. With ten million states, a collision occurs in 3 of a million searches.
 */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import { hex } from '../../base/hash.ts';
import { toFinding, type ClaimStatus, type FoundRun } from '../states/findings.ts';
import type { Reach, SearchResult } from '../../reports/search.ts';
import { HashSet } from '../states/rows.ts';
import type { StateSearch } from './search.ts';
import { combineHashes } from '../states/values.ts';

/** The result of one shard, as plain data. */
export interface ShardResult extends Pick<SearchResult, SharedField> {
  /** For each completed depth, 16 hexadecimal digits per state that was first reached there. */
  readonly names: readonly string[];
  readonly claims: readonly ClaimStatus[];
}

type SharedField = 'reach' | 'budgets' | 'seed' | 'hasReadings' | 'hasPrompt';

/** @param search a finished search */
export function toShardResult(search: StateSearch): ShardResult {
  const { reach, budgets, seed, hasReadings, hasPrompt, widths } = search.report();
  assert(reach !== 'under way', "the shard's search must have finished");
  const { rows, space } = search;
  const all: string[] = [];
  rows.forEach(({ values, length }) => {
    const pieces = [...values.subarray(0, length)].map((value) => space.values.hash64(value));
    all.push(combineHashes(pieces).map(hex).join(''));
  });
  const names = widths.map((width) => all.splice(0, width).join(''));
  return { reach, budgets, seed, hasReadings, hasPrompt, names, claims: search.listStatuses() };
}

/**
 * Merges shards into the result that one machine with enough memory would give. If a shard ran out
 * of memory, the result covers the depths that all shards completed.
 * @param parts all shards of one search
 */
export function mergeShards(parts: readonly ShardResult[]): SearchResult {
  const [first] = parts;
  assert(first !== undefined, 'there must be at least one shard');
  const outOfMemoryDepths = parts
    .filter(({ reach }) => reach === 'memory')
    .map(({ names }) => names.length);
  const depths = Math.min(
    Math.max(...parts.map(({ names }) => names.length)),
    ...outOfMemoryDepths,
  );
  const widths = countStatesByDepth(parts, depths);
  const isAll = widths.includes(0) || parts.every(({ reach }) => reach === 'all');
  const reach: Reach = isAll ? 'all' : outOfMemoryDepths.length > 0 ? 'memory' : 'depth';
  const nonEmpty = widths.filter((width) => width > 0);
  return {
    reach,
    budgets: first.budgets,
    seed: first.seed,
    isSymmetric: false,
    states: nonEmpty.reduce((sum, width) => sum + width, 0),
    depth: nonEmpty.length - 1,
    widths: nonEmpty,
    hasReadings: parts.some(({ hasReadings }) => hasReadings),
    hasPrompt: first.hasPrompt,
    findings: first.claims.map((firstStatus, index) => {
      const all = parts.map(({ claims }) => claims[index] ?? firstStatus);
      return toFinding(
        all.reduce((one, other) => mergeStatus(one, other, depths), {
          ...firstStatus,
          violation: null,
          error: undefined,
        }),
      );
    }),
  };
}

function countStatesByDepth(parts: readonly ShardResult[], depths: number): number[] {
  const states = new HashSet();
  return Array.from({ length: depths }, (_, depth) => {
    const before = states.count;
    for (const names of parts.map((part) => part.names[depth] ?? '')) {
      const half = (at: number) => parseInt(names.slice(at, at + 8), 16);
      for (let at = 0; at < names.length; at += 16) states.add([half(at), half(at + 8)]);
    }
    return states.count - before;
  });
}

/** @param depths number of depths that all shards completed; longer runs are ignored */
function mergeStatus(one: ClaimStatus, other: ClaimStatus, depths: number): ClaimStatus {
  const restsAfter = Math.min(one.restsAfter ?? Infinity, other.restsAfter ?? Infinity);
  const pick = <Run extends FoundRun & { readonly isError?: true }>(
    a?: Run | null,
    b?: Run | null,
  ) => {
    if (!b || b.moves.length >= depths) return a;
    if (a && a.isError !== b.isError) return a.isError ? b : a;
    return !a || isBefore(b.moves, a.moves) ? b : a;
  };
  return {
    ...one,
    restsAfter: restsAfter < depths ? restsAfter : null,
    hasSeenEvent: one.hasSeenEvent || other.hasSeenEvent,
    hasMetPremise: one.hasMetPremise || other.hasMetPremise,
    isUnknown: one.isUnknown || other.isUnknown,
    gap: other.gap && (!one.gap || one.gap.isDeclared) ? other.gap : one.gap,
    violation: pick(one.violation, other.violation) ?? null,
    error: pick(one.error, other.error) ?? undefined,
  };
}

/** True if an unsharded search would have reached this path first. */
function isBefore(moves: readonly number[], others: readonly number[]): boolean {
  if (moves.length !== others.length) return moves.length < others.length;
  const index = moves.findIndex((move, i) => move !== others[i]);
  return index >= 0 && getItem(moves, index) < getItem(others, index);
}
