/**
 * What the claims remember, as one more piece of a state (`checkers/memory.ts`). Monitors change in
 * place and cannot be copied: a memory keeps the events by which it was first reached, and a fresh
 * monitor is shown those. That is done once for each memory and each step's events.
 */
import type { Claim, Judgement } from '../../checkers/claim.ts';
import { isLookedAt, recall, timeless, type Memory, type Recalled } from '../../checkers/memory.ts';
import { EVENT_KINDS, type TraceEvent } from '../../trace/event.ts';
import { ByValue, ENTRY_BYTES, type Values } from './values.ts';

/** What one claim remembers. */
interface Remembered {
  readonly value: number;
  readonly isViolated: boolean;
  readonly before: Remembered | null;
  /** Those that it was shown since. */
  readonly events: readonly TraceEvent[];
  /** By the events of a step. */
  after: Map<number, Remembered> | null;
  atRest: Judgement['outcome'] | null;
}

/** What all of them do. */
interface Together {
  readonly each: readonly Remembered[];
  /** The claims, by place, that are violated. */
  readonly violated: readonly number[];
  readonly after: Map<number, number>;
}

export type Exercise = Readonly<Pick<Remembering, 'hasSeenEvent' | 'hasMetPremise'>>;

interface Remembering {
  readonly claim: Claim;
  readonly memory: Memory;
  /** Whether its monitor says what it keeps. */
  readonly keeps: boolean;
  readonly known: Map<number, Remembered>;
  /** Whether any step had an event that the claim looks at. */
  hasSeenEvent: boolean;
  hasMetPremise: boolean;
}

/** Of a step that no claim looks at. */
const NOTHING_TOLD = -1;

/** Of a claim that does not say what it remembers: no two runs are one to it. */
const EVERYTHING: Memory = { looksAt: EVENT_KINDS, isAboutTheEnd: true };

export class Memories {
  /** Before anything has happened. */
  readonly first: number;
  bytes = 0;
  private readonly claims: readonly Remembering[];
  private readonly together = new ByValue<Together>();
  /** The events of a step, for each claim those that it looks at. */
  private readonly told = new ByValue<readonly (readonly TraceEvent[])[]>();

  /** @param claims none of which needs time */
  constructor(
    claims: readonly Claim[],
    private readonly values: Values,
  ) {
    this.claims = claims.map((claim) => {
      const memory = typeof claim.memory === 'object' ? claim.memory : EVERYTHING;
      const keeps = memory !== EVERYTHING && recall(claim, memory, [], true).kept !== undefined;
      return { claim, memory, keeps, known: new Map(), hasSeenEvent: false, hasMetPremise: false };
    });
    this.first = this.valueOf(this.claims.map((one) => this.remember(one, null, [])));
  }

  /** The number of a step's events, as far as claims look at them. */
  tell(events: readonly TraceEvent[]): number {
    const seen = events.filter((event) => this.claims.some((one) => isLookedAt(one.memory, event)));
    if (seen.length === 0) return NOTHING_TOLD;
    const value = this.values.of(seen.map(describe));
    if (this.told.has(value)) return value;
    const each = this.claims.map(({ memory }) => seen.filter((event) => isLookedAt(memory, event)));
    this.told.set(value, each);
    this.bytes += 4 * ENTRY_BYTES * (seen.length + each.length);
    return value;
  }

  after(memory: number, told: number): number {
    if (told === NOTHING_TOLD) return memory;
    const { each, after } = this.together.get(memory);
    const known = after.get(told);
    if (known !== undefined) return known;
    const next = this.valueOf(each.map((before, place) => this.next(place, before, told)));
    after.set(told, next);
    this.bytes += ENTRY_BYTES;
    return next;
  }

  /** The claims, by place, that are violated however the run goes on. */
  violatedIn(memory: number): readonly number[] {
    return this.together.get(memory).violated;
  }

  /** The outcome of a claim if the run is over; null for one that only a real run can judge. */
  atRest(memory: number, place: number): Judgement['outcome'] | null {
    const [one, last] = [this.claims[place], this.together.get(memory).each[place]];
    if (!one || !last || one.memory === EVERYTHING) return null;
    if (last.isViolated) return 'violated';
    return (last.atRest ??= replay(one, eventsOf(last), false).outcome);
  }

  /** How far the states so far have exercised a claim. */
  exerciseOf(place: number): Exercise {
    const one = this.claims[place];
    return { hasSeenEvent: one?.hasSeenEvent ?? false, hasMetPremise: one?.hasMetPremise ?? false };
  }

  /** By claim: how many memories it has had. */
  get counts(): { readonly claim: string; readonly memories: number }[] {
    return this.claims.map(({ claim, known }) => ({ claim: claim.name, memories: known.size }));
  }

  private next(place: number, before: Remembered, told: number): Remembered {
    const [one, events = []] = [this.claims[place], this.told.get(told)[place]];
    if (!one || before.isViolated || events.length === 0) return before;
    const known = before.after?.get(told);
    if (known) return known;
    one.hasSeenEvent = true;
    const next = this.remember(one, before, events);
    (before.after ??= new Map()).set(told, next);
    this.bytes += 2 * ENTRY_BYTES;
    return next;
  }

  private remember(one: Remembering, before: Remembered | null, events: readonly TraceEvent[]) {
    const { memory, keeps, known } = one;
    const { values } = this;
    const isAsked = keeps || !memory.isAboutTheEnd;
    const recalled = isAsked ? replay(one, [...eventsOf(before), ...events], true) : null;
    const isViolated = recalled?.outcome === 'violated' && !memory.isAboutTheEnd;
    let value = before?.value ?? values.of('nothing yet');
    if (isViolated) value = values.of('violated');
    else if (keeps) value = values.of({ kept: recalled?.kept });
    else for (const event of events) value = values.pair(value, values.of(describe(event)));
    const met = known.get(value);
    if (met) return met;
    const made: Remembered = { value, isViolated, before, events, after: null, atRest: null };
    known.set(value, made);
    this.bytes += 6 * ENTRY_BYTES;
    return made;
  }

  private valueOf(each: readonly Remembered[]): number {
    const { values } = this;
    const value = each.reduce((all, one) => values.pair(all, one.value), values.of('claims'));
    if (this.together.has(value)) return value;
    const violated = each.flatMap(({ isViolated }, place) => (isViolated ? [place] : []));
    this.together.set(value, { each, violated, after: new Map() });
    this.bytes += ENTRY_BYTES * 8 + 8 * each.length;
    return value;
  }
}

/**
 * Premise counts are not part of a state. Each step from each memory is replayed once, though,
 * so a premise that any run meets is noted here.
 */
function replay(one: Remembering, events: readonly TraceEvent[], cut: boolean): Recalled {
  const recalled = recall(one.claim, one.memory, events, cut);
  if (recalled.premises > 0) one.hasMetPremise = true;
  return recalled;
}

function eventsOf(last: Remembered | null): TraceEvent[] {
  const steps: (readonly TraceEvent[])[] = [];
  for (let at = last; at !== null; at = at.before) steps.push(at.events);
  return steps.reverse().flat();
}

function describe(event: TraceEvent) {
  const { kind, node, part, peer, peerPart, type, n, request, why, data } = timeless(event, 0);
  return [kind, node, part, peer, peerPart, type, n, request, why, data];
}
