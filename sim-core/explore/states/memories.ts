/**
 * Claim memories, which form one piece of a state (`checkers/claims/memory.ts`). Monitors are
 * mutable and cannot be copied. A memory therefore stores the events that first led to it. To
 * compute the next memory, these events and the step's events are replayed to a fresh monitor, and
 * the result is cached.
 *
 * The search also records whether each claim saw an event and met its premise, so that a claim that
 * was never exercised is not reported as a pass.
 */
import type { Json } from '../../base/json.ts';
import type { Claim, Judgement } from '../../checkers/claims/claim.ts';
import {
  isObserved,
  replayClaim,
  normalizeEvent,
  type ClaimMemory,
  type ReplayResult,
} from '../../checkers/claims/memory.ts';
import { findStateMethod } from '../../checkers/claims/state-method.ts';
import { EVENT_KINDS, type EventKind, type TraceEvent } from '../../trace/event.ts';
import { PairTable } from './pair-table.ts';
import { ValueMap, ENTRY_BYTES, type Values } from './values.ts';

/** The memory of one claim. */
interface MemoryNode {
  readonly value: number;
  readonly isViolated: boolean;
  /** The monitor's `state()`, if the claim is a predicate. Otherwise null. */
  readonly state: Json;
  readonly before: MemoryNode | null;
  /** The events that the claim has seen since `before`, normalized, and the number of all. */
  readonly events: readonly TraceEvent[];
  readonly length: number;
  /** Successors, keyed by the value of the events that this claim observes in a step. */
  after: Map<number, MemoryNode> | null;
  atRest: Judgement['outcome'] | null;
}

/** The combined memory of all claims. */
interface CombinedMemory {
  readonly each: readonly MemoryNode[];
  /** Indices of the violated claims. */
  readonly violated: readonly number[];
}

interface EventList {
  readonly value: number;
  readonly events: readonly TraceEvent[];
}

/** The events of a step that claims observe. */
interface ObservedEvents {
  readonly all: readonly TraceEvent[];
  /** The events that each claim observes. */
  readonly each: readonly EventList[];
  /** The results of `concatEvents`, by its second argument. */
  readonly followedBy: Map<number, number>;
}

export type Exercise = Readonly<Pick<TrackedClaim, 'hasSeenEvent' | 'hasMetPremise'>>;

interface TrackedClaim {
  readonly claim: Claim;
  readonly memory: ClaimMemory;
  /** True if the claim's monitor has a `state()`. */
  readonly hasState: boolean;
  readonly known: Map<number, MemoryNode>;
  /** True if any step had an event that the claim observes. */
  hasSeenEvent: boolean;
  hasMetPremise: boolean;
}

/** The value for a step whose events no claim observes. */
const NO_EVENTS = -1;

/** The memory of a claim that declares none. No two runs are merged for such a claim. */
const FULL_HISTORY: ClaimMemory = { eventKinds: EVENT_KINDS, isAboutTheEnd: true };

export class Memories {
  /** The initial memory. */
  readonly first: number;
  bytes = 0;
  private readonly claims: readonly TrackedClaim[];
  /** Declares the events that any claim observes. */
  private readonly observed: ClaimMemory;
  /** The value of a combined memory without any claim's memory. */
  private readonly root: number;
  /** The value of a claim's memory once the claim is violated. */
  private readonly violated: number;
  private readonly together = new ValueMap<CombinedMemory>();
  /** The combined memory after a step's events. */
  private readonly successors = new PairTable();
  private readonly eventLists = new ValueMap<ObservedEvents>();

  /** @param claims claims that do not depend on time */
  constructor(
    claims: readonly Claim[],
    private readonly values: Values,
  ) {
    this.claims = claims.map((claim) => {
      const memory = typeof claim.memory === 'object' ? claim.memory : FULL_HISTORY;
      const hasState =
        memory !== FULL_HISTORY && replayClaim(claim, memory, [], true).state !== undefined;
      return {
        claim,
        memory,
        hasState,
        known: new Map(),
        hasSeenEvent: false,
        hasMetPremise: false,
      };
    });
    const kinds = this.claims.flatMap(({ memory }) => memory.eventKinds);
    this.observed = { eventKinds: [...new Set(kinds)] };
    this.root = values.of('claims');
    this.violated = values.of('violated');
    this.first = this.valueOf(this.claims.map((one) => this.remember(one, null, [])));
  }

  /** Returns the value number of a step's observed events. */
  internEvents(events: readonly TraceEvent[]): number {
    const seen = events.filter((event) => isObserved(this.observed, event));
    if (seen.length === 0) return NO_EVENTS;
    const value = this.values.of(seen.map(describe));
    if (this.eventLists.has(value)) return value;
    const each = this.claims.map(({ memory }) => {
      const own = seen.filter((event) => isObserved(memory, event));
      return { value: this.values.of(own.map(describe)), events: own };
    });
    this.eventLists.set(value, { all: seen, each, followedBy: new Map() });
    this.bytes += 4 * ENTRY_BYTES * (seen.length + each.length);
    return value;
  }

  /** Returns the value number of the events of two consecutive parts of a step. */
  concatEvents(first: number, second: number): number {
    if (first === NO_EVENTS || second === NO_EVENTS) return first === NO_EVENTS ? second : first;
    const { all, followedBy } = this.eventLists.get(first);
    const known = followedBy.get(second);
    if (known !== undefined) return known;
    const both = this.internEvents([...all, ...this.eventLists.get(second).all]);
    followedBy.set(second, both);
    this.bytes += ENTRY_BYTES;
    return both;
  }

  /** True if any claim observes events of this kind. */
  observes(kind: EventKind): boolean {
    return this.observed.eventKinds.includes(kind);
  }

  /** Returns those of a step's events that one claim observes. */
  listEvents(eventsValue: number, index: number): readonly TraceEvent[] {
    return eventsValue === NO_EVENTS
      ? []
      : (this.eventLists.get(eventsValue).each[index]?.events ?? []);
  }

  after(memory: number, eventsValue: number): number {
    if (eventsValue === NO_EVENTS) return memory;
    const known = this.successors.get(memory, eventsValue);
    if (known >= 0) return known;
    const { each } = this.together.get(memory);
    const next = this.valueOf(each.map((before, index) => this.next(index, before, eventsValue)));
    this.successors.add(memory, eventsValue, next);
    this.bytes += ENTRY_BYTES;
    return next;
  }

  /** Returns the indices of the claims that are violated irreversibly. */
  violatedIn(memory: number): readonly number[] {
    return this.together.get(memory).violated;
  }

  /** Returns the monitor's state of a claim that is a predicate. */
  stateOf(memory: number, index: number): Json {
    return this.together.get(memory).each[index]?.state ?? null;
  }

  /** Returns a claim's outcome if the run ends here, or null if only a real run can decide it. */
  atRest(memory: number, index: number): Judgement['outcome'] | null {
    const one = this.claims[index];
    const last = this.together.get(memory).each[index];
    if (!one || !last || one.memory === FULL_HISTORY) return null;
    if (last.isViolated) return 'violated';
    return (last.atRest ??= replay(one, last, [], false).outcome);
  }

  /** Returns how far the states so far have exercised a claim. */
  exerciseOf(index: number): Exercise {
    const one = this.claims[index];
    return { hasSeenEvent: one?.hasSeenEvent ?? false, hasMetPremise: one?.hasMetPremise ?? false };
  }

  /** Number of distinct memories, by claim. */
  get counts(): { readonly claim: string; readonly memories: number }[] {
    return this.claims.map(({ claim, known }) => ({ claim: claim.name, memories: known.size }));
  }

  private next(index: number, before: MemoryNode, eventsValue: number): MemoryNode {
    const one = this.claims[index];
    const list = this.eventLists.get(eventsValue).each[index];
    if (!one || !list || before.isViolated || list.events.length === 0) return before;
    const known = before.after?.get(list.value);
    if (known) return known;
    one.hasSeenEvent = true;
    const next = this.remember(one, before, list.events);
    (before.after ??= new Map()).set(list.value, next);
    this.bytes += 2 * ENTRY_BYTES;
    return next;
  }

  private remember(one: TrackedClaim, before: MemoryNode | null, added: readonly TraceEvent[]) {
    const { memory, hasState, known } = one;
    const { values } = this;
    const offset = before?.length ?? 0;
    const events = added.map((event, index) => normalizeEvent(event, offset + index));
    const needsReplay = hasState || !memory.isAboutTheEnd;
    const replayed = needsReplay ? replay(one, before, events, true) : null;
    const isViolated = replayed?.outcome === 'violated' && !memory.isAboutTheEnd;
    let value = before?.value ?? values.of('nothing yet');
    if (isViolated) value = this.violated;
    else if (hasState) value = values.of({ kept: replayed?.state });
    else for (const event of events) value = values.pair(value, values.of(describe(event)));
    const existing = known.get(value);
    if (existing) return existing;
    const length = offset + events.length;
    const state = one.claim.predicate ? (replayed?.state ?? null) : null;
    const created = { value, isViolated, state, before, events, length, after: null, atRest: null };
    known.set(value, created);
    this.bytes += (6 + 3 * events.length) * ENTRY_BYTES;
    return created;
  }

  private valueOf(each: readonly MemoryNode[]): number {
    const { values } = this;
    const value = each.reduce((all, one) => values.pair(all, one.value), this.root);
    if (this.together.has(value)) return value;
    const violated: number[] = [];
    each.forEach(({ isViolated }, index) => isViolated && violated.push(index));
    this.together.set(value, { each, violated });
    this.bytes += ENTRY_BYTES * 4 + 8 * each.length;
    return value;
  }
}

/**
 * Replays events to a fresh monitor, and records whether the claim's premise was met. Premise
 * counts are not part of a state. No premise is missed, because every step from every memory is
 * replayed once.
 */
function replay(
  one: TrackedClaim,
  before: MemoryNode | null,
  events: readonly TraceEvent[],
  cut: boolean,
): ReplayResult {
  const monitor = one.memory.monitor?.() ?? one.claim.monitor();
  const steps = [events];
  for (let at = before; at !== null; at = at.before) steps.push(at.events);
  for (const step of steps.reverse()) for (const event of step) monitor.see(event);
  // At the end of a run, only the outcome is needed.
  const state = cut ? findStateMethod(monitor)?.() : undefined;
  const length = (before?.length ?? 0) + events.length;
  const { outcome, premises } = monitor.verdict({ events: length, cut });
  if (premises > 0) one.hasMetPremise = true;
  return { state, outcome, premises };
}

function describe(event: TraceEvent) {
  const { kind, node, part, peer, peerPart, type, n, request, why, data } = normalizeEvent(
    event,
    0,
  );
  return [kind, node, part, peer, peerPart, type, n, request, why, data];
}
