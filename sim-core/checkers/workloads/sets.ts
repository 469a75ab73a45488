/**
 * Eventually consistent sets and broadcast, by the definitions of Jepsen's `set-full` checker. A
 * value is known once its add is acknowledged or a read returns it. It is lost if the read that
 * began last began after that, and lacks it. Unlike in Jepsen, so it is if any final read does.
 * Other reads may be stale.
 *
 *     p0 |- add 1 -|                |- read [1] -|
 *     p1             |- read [] -|                 |- read [] -|     stale, then lost
 *
 * One pass from the last read to the first finds the last read that lacks each value. The cost is
 * linear in the total length of the reads.
 */
import { isList, toIdentity } from '../models/model.ts';
import { countLarge, formatNumber } from '../../base/text/format.ts';
import { getItem } from '../../base/checked.ts';
import type { Json } from '../../base/json.ts';
import {
  conclude,
  findLastEvent,
  formatJson,
  inferFinalReads,
  isMarkedFinal,
  isOk,
  UNCOVERED,
  Violations,
  warnOfFinalReads,
  warnOfInitial,
  warnOfUnmarkedRead,
  type Example,
} from './results.ts';
import type { Warning, Workload, WorkloadOperation } from './workload.ts';
import type { WorkloadOptions, WorkloadResult } from './workload.ts';

export const growOnlySet: Workload = {
  name: 'g-set',
  noun: 'an eventually consistent set',
  property: 'Final reads have every acknowledged value, and reads have only added values.',
  source: 'Jepsen, jepsen.checker/set-full',
  fits: (operation) => operation.name === 'add' || isSetRead(operation),
  isRecognised: isSetHistory,
  takesInitial: true,
  check: (operations, options) => checkSet(operations, 'add', options),
};

export const broadcast: Workload = {
  name: 'broadcast',
  noun: 'a broadcast',
  property: 'Final reads have every acknowledged value, and reads have only broadcast values.',
  source: 'Maelstrom, doc/workloads.md, Broadcast',
  fits: (operation) => operation.name === 'broadcast' || isSetRead(operation),
  isRecognised: (operations) => operations.some(({ name }) => name === 'broadcast'),
  takesInitial: true,
  check: (operations, options) => checkSet(operations, 'broadcast', options),
};

const TYPES = ['lost-value', 'unexpected-value', 'failed-value'] as const;

/** A counter's test repeats a few small numbers, so this many different ones suggest a set. */
const MIN_DISTINCT_ADDS = 12;

interface Member {
  readonly value: Json;
  /** The first add that may have taken effect, or else a failed one. Null for an initial value. */
  add: WorkloadOperation | null;
  /** The successful add or read that first showed that the value exists. */
  knownBy: WorkloadOperation | null;
  /** The number of reads, from the last one backwards, that all have the value. */
  streak: number;
  /** The number of reads marked as final that have the value and began after it was known. */
  finalReads: number;
}

type Members = ReadonlyMap<Json, Member>;

interface Fates {
  readonly lost: Member[];
  /** In the last read. */
  readonly stable: Member[];
  /** Known too late for the last read. */
  readonly unread: Member[];
}

function isSetRead({ name, value }: WorkloadOperation): boolean {
  return name === 'read' && (value === null || isList(value));
}

function isSetHistory(operations: readonly WorkloadOperation[]): boolean {
  const added = operations.filter(({ name }) => name === 'add').map(({ input }) => input);
  if (added.length === 0) return false;
  if (operations.some(({ name, value }) => name === 'read' && isList(value))) return true;
  if (added.some((value) => typeof value !== 'number')) return true;
  return added.length >= MIN_DISTINCT_ADDS && new Set(added).size === added.length;
}

function checkSet(
  operations: readonly WorkloadOperation[],
  verb: string,
  options: WorkloadOptions,
): WorkloadResult {
  const initial = options.initial ?? [];
  const violations = new Violations(TYPES);
  const members = collectMembers(operations, verb, isList(initial) ? initial : []);
  const reads = operations.filter((one) => one.name === 'read' && isOk(one)).reverse();
  const premises = observeReads(reads, members, violations, verb);
  const fates = classify(members, reads[0]);
  const finalReads = reads.filter(isMarkedFinal);
  const lastReads = finalReads.length > 0 ? finalReads : inferLastReads(operations, verb);
  const missing = findMissing(members, lastReads);
  // If every final read failed, the last read may be from before the system could recover.
  const isCut = finalReads.length === 0 && operations.some(isMarkedFinal);
  const areFinal = finalReads.length > 0 || (options.assume?.includes('final-reads') ?? false);
  const lost = areFinal ? [...new Set([...fates.lost, ...missing])] : fates.lost;
  const isLost = new Set(lost);
  const stable = fates.stable.filter((member) => !isLost.has(member));
  const example = lost.find(({ knownBy }) => knownBy?.name === verb) ?? lost[0];
  const warnings = isList(initial) ? [] : [warnOfInitial(initial, 'a list')];
  if (!areFinal && !isCut && violations.list().length === 0)
    warnings.push(...warnOfStaleness(operations, verb, { lost, missing, reads, lastReads }));
  if (example !== undefined && !isCut) {
    const culprit = example.streak === 0 ? getItem(reads, 0) : findLacking(example, lastReads);
    violations.add('lost-value', () => describeLoss(example, culprit));
  }
  if (lost.length === 0) warnings.push(...warnOfFinalReads(operations, finalReads));
  warnings.push(...warnOfUnread(fates.unread, isCut));

  const latencies = measureLatencies(stable, reads);
  const timing = verb === 'broadcast' && latencies !== null ? describeLatencies(latencies) : '';
  const result = conclude(violations.list(), {
    sentence:
      `No value is lost: the last of ${countLarge(reads.length, 'read')} has ` +
      `${countLarge(stable.length, 'value')}.${timing}`,
    extent: example && !isCut ? describeExtent(lost, missing, members.size) + timing : '',
    premises,
    witness: (finalReads.length > 0 ? finalReads.slice(0, 5) : reads.slice(0, 1)).reverse(),
    warnings,
    figures: {
      values: members.size,
      stable: stable.length,
      lost: isCut ? 0 : lost.length,
      missingFromFinalReads: missing.length,
      unread: fates.unread.length,
      unexpected: violations.count('unexpected-value') + violations.count('failed-value'),
      ...(latencies !== null && { stableLatenciesMs: { ...latencies } }),
    },
  });
  if (result.outcome === 'violated' || (stable.length > 0 && lost.length === 0)) return result;
  const sentence = isCut
    ? 'No final read succeeded, so it is unknown whether a value is lost.'
    : `No read follows a successful ${verb}, so it is unknown whether a value is lost.`;
  return { ...result, outcome: 'unknown', sentence, witness: [] };
}

interface Absences {
  readonly lost: readonly Member[];
  readonly missing: readonly Member[];
  /** Both lists are sorted from the last read. */
  readonly reads: readonly WorkloadOperation[];
  readonly lastReads: readonly WorkloadOperation[];
}

/** For a history without marks: warns of a read that lacks a value, and may not be final. */
function warnOfStaleness(
  operations: readonly WorkloadOperation[],
  verb: string,
  { lost, missing, reads, lastReads }: Absences,
): Warning[] {
  if (lost.length === 0)
    return missing.slice(0, 1).map((one) => warnOfUnmarkedRead(findLacking(one, lastReads)));
  const last = getItem(reads, 0);
  const settled = findLastEvent(operations.filter(({ name }) => name === verb));
  return last.begun > settled ? [] : [warnOfUnmarkedRead(last)];
}

function warnOfUnread(unread: readonly Member[], isCut: boolean): Warning[] {
  if (isCut) {
    const sentence = 'No final read succeeded, so lost values cannot be told from late ones.';
    return [{ kind: 'no-final-read', sentence, undermines: 'holds' }];
  }
  if (unread.length === 0) return [];
  const cause = `${describeSome(unread)} could not be checked, because no read began later.`;
  return [{ kind: 'unread-values', sentence: `${cause} End the test with a read.`, ...UNCOVERED }];
}

/** @param finalReads from the last to the first. One of them lacks the value after it is known. */
function findLacking({ value }: Member, finalReads: readonly WorkloadOperation[]) {
  const identity = toIdentity(value);
  const lacks = (read: WorkloadOperation): boolean =>
    !getValues(read).some((one) => toIdentity(one) === identity);
  return getItem(finalReads, finalReads.findIndex(lacks));
}

/** Returns the reads that would be marked as final, from the last to the first. */
function inferLastReads(
  operations: readonly WorkloadOperation[],
  verb: string,
): WorkloadOperation[] {
  const select = (wanted: string) => operations.filter(({ name }) => name === wanted);
  return inferFinalReads(select('read'), select(verb)).reverse();
}

function collectMembers(
  operations: readonly WorkloadOperation[],
  verb: string,
  initial: readonly Json[],
): Members {
  const members = new Map<Json, Member>();
  const create = (value: Json, add: WorkloadOperation | null): Member => {
    const member = { value, add, knownBy: null, streak: 0, finalReads: 0 };
    members.set(toIdentity(value), member);
    return member;
  };
  for (const value of initial) create(value, null);
  for (const add of operations) {
    if (add.name !== verb) continue;
    const member = members.get(toIdentity(add.input)) ?? create(add.input, add);
    if (member.add?.outcome === 'fail') member.add = add;
    if (isOk(add) && add.ended < getKnownIndex(member)) member.knownBy = add;
  }
  return members;
}

/** Returns the event from which the value is known to exist. */
function getKnownIndex({ add, knownBy }: Member): number {
  return add === null ? -1 : (knownBy?.ended ?? Infinity);
}

/**
 * Updates the members, reports each impossible value once, and returns the number of premises.
 * @param reads the successful reads, from the last to the first
 */
function observeReads(
  reads: readonly WorkloadOperation[],
  members: Members,
  violations: Violations<(typeof TYPES)[number]>,
  verb: string,
): number {
  const impossible = new Map<Json, { read: WorkloadOperation; value: Json }>();
  reads.forEach((read, index) => {
    for (const value of getValues(read)) {
      const member = members.get(toIdentity(value));
      const add = member?.add;
      if (member === undefined || (add && (add.outcome === 'fail' || add.begun > read.ended))) {
        impossible.set(toIdentity(value), { read, value });
        continue;
      }
      if (member.streak === index) member.streak++;
      if (read.ended < getKnownIndex(member)) member.knownBy = read;
    }
  });
  for (const [key, { read, value }] of impossible) {
    const add = members.get(key)?.add;
    const start = (): string => `${read.lane} read ${formatJson(value)}`;
    if (add?.outcome === 'fail')
      violations.add('failed-value', () => ({
        title: `A failed ${verb} is visible`,
        sentence: `${start()}, although ${add.lane}'s ${verb} of that value failed.`,
        culprit: read,
        others: [add],
      }));
    else
      violations.add('unexpected-value', () => ({
        title: `Value ${formatJson(value)} is unexpected`,
        sentence: `${start()}, although no ${verb} of that value had begun.`,
        culprit: read,
        others: [add],
      }));
  }
  return members.size === 0 && impossible.size === 0 ? 0 : reads.length;
}

function getValues({ value }: WorkloadOperation): readonly Json[] {
  return isList(value) ? value : [];
}

function classify(members: Members, lastRead: WorkloadOperation | undefined): Fates {
  const fates: Fates = { lost: [], stable: [], unread: [] };
  for (const member of members.values()) {
    const known = getKnownIndex(member);
    if (member.streak > 0) fates.stable.push(member);
    else if (lastRead !== undefined && known < lastRead.begun) fates.lost.push(member);
    else if (known !== Infinity) fates.unread.push(member);
  }
  return fates;
}

/** Returns the values that some final read lacks, although they were known when it began. */
function findMissing(members: Members, finalReads: readonly WorkloadOperation[]): Member[] {
  for (const read of finalReads)
    for (const key of new Set(getValues(read).map(toIdentity))) {
      const member = members.get(key);
      if (member !== undefined && getKnownIndex(member) < read.begun) member.finalReads++;
    }
  return [...members.values()].filter((member) => {
    // The reads are sorted from the last, so the next one tells whether more were due.
    const next = finalReads[member.finalReads];
    return next !== undefined && getKnownIndex(member) < next.begun;
  });
}

interface Latencies {
  readonly median: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
}

/**
 * A value's stable latency runs from the moment when it is known to the start of the last read that
 * lacks it, in whole milliseconds. Returns null without times or without stable values.
 */
function measureLatencies(
  stable: readonly Member[],
  reads: readonly WorkloadOperation[],
): Latencies | null {
  const latencies: number[] = [];
  for (const { knownBy, streak } of stable) {
    if (knownBy === null) continue;
    const knownAt = knownBy.endedAt;
    const absentAt = reads[streak]?.begunAt;
    if (knownAt === null || absentAt === null) return null;
    latencies.push(Math.floor(Math.max(0, (absentAt ?? knownAt) - knownAt) / 1000));
  }
  if (latencies.length === 0) return null;
  latencies.sort((a, b) => a - b);
  const pick = (share: number): number =>
    getItem(latencies, Math.min(latencies.length - 1, Math.floor(latencies.length * share)));
  return { median: pick(0.5), p95: pick(0.95), p99: pick(0.99), max: pick(1) };
}

function describeLatencies({ median, p95, p99, max }: Latencies): string {
  const [a, b, c, d] = [median, p95, p99, max].map((time) => `${formatNumber(time)} ms`);
  return ` Stable latencies: median ${a}, 95% ${b}, 99% ${c}, maximum ${d}.`;
}

function describeExtent(lost: readonly Member[], missing: readonly Member[], of: number): string {
  const extent = `${formatNumber(lost.length)} of ${countLarge(of, 'value')}`;
  const more =
    missing.length > lost.length
      ? `, and ${formatNumber(missing.length)} are missing from at least one final read`
      : '';
  return `${extent} ${lost.length === 1 ? 'is' : 'are'} lost${more}.`;
}

function describeLoss({ value, add, knownBy }: Member, lastRead: WorkloadOperation): Example {
  const text = formatJson(value);
  const known =
    knownBy === null
      ? `The initial state has ${text}`
      : knownBy.name === 'read'
        ? `${knownBy.lane} read ${text}`
        : `${knownBy.lane}'s ${knownBy.name} of ${text} was acknowledged`;
  return {
    title: `Value ${text} is lost`,
    sentence: `${known}, but ${lastRead.lane}'s final read began later and lacks it.`,
    culprit: lastRead,
    others: knownBy?.name === 'read' ? [add, knownBy] : [knownBy],
    lost: value,
  };
}

/** "3 values (such as 7)". */
function describeSome(members: readonly Member[]): string {
  const example = formatJson(getItem(members, 0).value);
  if (members.length === 1) return `1 value (${example})`;
  return `${countLarge(members.length, 'value')} (such as ${example})`;
}
