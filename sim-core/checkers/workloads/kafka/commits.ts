/**
 * Committed offsets. A listed offset must have been committed, and is stale if a higher offset was
 * committed wholly after it and before the list. A server may therefore keep either the highest
 * offset or the latest. An omitted key, 0 and -1 also stand for no commit.
 */
import { getItem } from '../../../base/checked.ts';
import { getFields } from '../../../base/text/fields.ts';
import { bisect } from '../../../base/lists.ts';
import { groupBy } from '../../linearizability/linearizability-parts.ts';
import { formatValue } from '../../models/format-value.ts';
import { isOk } from '../results.ts';
import type { WorkloadOperation } from '../workload.ts';
import { formatPlace, type Commit, type LogHistory, type LogViolations } from './logs.ts';
import { getKind, listKeys } from './steps.ts';

interface Listing {
  readonly operation: WorkloadOperation;
  readonly key: string;
  readonly offset: number;
  readonly isOmitted: boolean;
}

/** A commit, and the one that ends last among it and the earlier commits of the same offset. */
interface Source {
  readonly begun: number;
  readonly last: WorkloadOperation;
}

/** Returns the number of offsets that were listed. */
export function checkCommits(history: LogHistory, violations: LogViolations): number {
  const listings = history.operations
    .filter((operation) => getKind(operation) === 'list' && isOk(operation))
    .flatMap(readListings);
  if (listings.length === 0) return 0;
  const { hasCommits } = history;
  const polled = groupBy(hasCommits ? [] : [...history.batches.values()].flat(), ({ key }) => key);
  const blindFrom = (hasCommits ? undefined : history.blindPolls[0]?.begun) ?? Infinity;
  for (const [key, listed] of groupBy(listings, ({ key }) => key)) {
    const explicit = history.logs.get(key)?.commits ?? [];
    const implicit = (polled.get(key) ?? []).map(({ operation, messages }) => ({
      operation,
      offset: getItem(messages, messages.length - 1)[0],
    }));
    const checked = listed.filter(({ operation }) => operation.ended < blindFrom);
    checkListings(checked, hasCommits ? explicit : implicit, explicit, violations);
  }
  return listings.length;
}

function readListings(operation: WorkloadOperation): Listing[] {
  const offsets = new Map(Object.entries(getFields(operation.value)));
  return [...new Set([...listKeys(operation), ...offsets.keys()])].map((key) => ({
    operation,
    key,
    offset: Number(offsets.get(key) ?? 0),
    isOmitted: !offsets.has(key),
  }));
}

/**
 * Checks one key, from its highest listed offset to its lowest.
 * @param possible the commits that can explain a listed offset, in order of invocation
 * @param binding those that a later list must reflect if they succeed
 */
function checkListings(
  listings: readonly Listing[],
  possible: readonly Commit[],
  binding: readonly Commit[],
  violations: LogViolations,
): void {
  const sources = listSources(possible);
  const acknowledged = binding.filter(({ operation }) => isOk(operation));
  const higher = new CommitIndex(acknowledged);
  const waiting = [...acknowledged.entries()].sort(([, a], [, b]) => a.offset - b.offset);
  for (const listing of [...listings].sort((a, b) => b.offset - a.offset)) {
    const { operation: list, key, offset, isOmitted } = listing;
    for (
      let top = waiting.at(-1);
      top && top[1].offset > Math.max(0, offset);
      top = waiting.at(-1)
    ) {
      higher.insert(top[0]);
      waiting.pop();
    }
    const same = sources.get(offset) ?? [];
    const source = same[bisect(same.length, (index) => same[index]!.begun < list.ended) - 1]?.last;
    const start = (): string =>
      isOmitted
        ? `${list.lane} found no committed offset of key ${formatValue(key)}`
        : `${list.lane} found ${formatPlace(listing, offset)} listed as committed`;
    if (source === undefined && offset > 0) {
      violations.add('uncommitted-offset', () => ({
        title: `Offset ${offset} was not committed`,
        sentence: `${start()}, although nobody could have committed that offset yet.`,
        culprit: list,
      }));
      continue;
    }
    const newer = higher.findEarliestEnd(source === undefined ? -1 : getEnd(source));
    if (newer === undefined || newer.operation.ended > list.begun) continue;
    violations.add('stale-offset', () => ({
      title: 'A committed offset is stale',
      sentence:
        `${start()}, after ${newer.operation.lane}'s commit of offset ${newer.offset} was ` +
        'acknowledged.',
      culprit: list,
      others: [source, newer.operation],
    }));
  }
}

function listSources(commits: readonly Commit[]): Map<number, Source[]> {
  const sources = new Map<number, Source[]>();
  for (const [offset, group] of groupBy(commits, (commit) => commit.offset)) {
    let last = getItem(group, 0).operation;
    const prefixes = group.map(({ operation }) => {
      if (getEnd(operation) > getEnd(last)) last = operation;
      return { begun: operation.begun, last };
    });
    sources.set(offset, prefixes);
  }
  return sources;
}

/** A commit with an unknown outcome may take effect at any later time. */
function getEnd(operation: WorkloadOperation): number {
  return isOk(operation) ? operation.ended : Infinity;
}

/** A Fenwick tree over commits in order of invocation, with the earliest end in each suffix. */
class CommitIndex {
  private readonly commits: readonly Commit[];
  private readonly tree: (Commit | undefined)[];

  constructor(commits: readonly Commit[]) {
    this.commits = commits;
    this.tree = new Array<Commit | undefined>(commits.length + 1);
  }

  insert(index: number): void {
    const commit = getItem(this.commits, index);
    for (let node = index + 1; node > 0; node -= node & -node)
      this.tree[node] = pickEarlier(this.tree[node], commit);
  }

  /** Returns the inserted commit that ends first, among those that began after the event. */
  findEarliestEnd(event: number): Commit | undefined {
    const { commits, tree } = this;
    const first = bisect(commits.length, (index) => commits[index]!.operation.begun < event);
    let earliest: Commit | undefined;
    for (let node = first + 1; node < tree.length; node += node & -node)
      earliest = pickEarlier(earliest, tree[node]);
    return earliest;
  }
}

function pickEarlier(a: Commit | undefined, b: Commit | undefined): Commit | undefined {
  return a === undefined || (b !== undefined && b.operation.ended < a.operation.ended) ? b : a;
}
