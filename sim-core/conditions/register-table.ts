/**
 * MARO's register table: messages wait in it until an event's condition is met, and then its
 * handler gets them. A pure function of what was pushed, in which order.
 *
 *     push(worker_2, update)            ask
 *        |                               |
 *        v                               v
 *     worker:update:60%  [w_1] [w_1] [w_2]     3 of 3: these three, oldest first
 *     master:stop:1      [ ]                   0 of 1
 *
 * Each event keeps its own messages, in one queue per text of a unit. `USUAL_RULES` are those of
 * the original; the others are what its document promises, and ways to mend it.
 */
import type { Json } from '../base/json.ts';
import { compareNames } from '../base/names.ts';
import { ok, type Result } from '../base/result.ts';
import {
  conditionOf,
  unitsOf,
  type Condition,
  type EventWritten,
  type TableError,
  type Unit,
} from './condition.ts';

/** Names of the peers that the proxy lists, by their type. */
export type Peers = { readonly [type: string]: readonly string[] };

export interface Sent {
  readonly source: string;
  readonly tag: Json;
}

export type Rules = {
  /**
   * Whose messages a source stands for. *in the name*: of all that have it anywhere in their name.
   * *longest prefix*: of those whose name begins with it, and with no longer source of the table.
   * *type*: of the peers of this type.
   */
  readonly sources: 'in the name' | 'longest prefix' | 'type';
  /** Of a percentage that is no whole number of peers. */
  readonly rounds: 'down' | 'up';
  /** A number above that of the peers is cut to it. */
  readonly cuts: boolean;
  /** What is counted: messages, or those who sent them. */
  readonly counts: 'messages' | 'senders';
  /** How it fails where a source is no type: KeyError, or PeersMissError as in v0.1. */
  readonly unknown: 'KeyError' | 'PeersMissError';
};

export const USUAL_RULES: Rules = {
  sources: 'in the name',
  rounds: 'down',
  cuts: true,
  counts: 'messages',
  unknown: 'KeyError',
};

/** What the document promises: single peers can be named, and a number is what it says. */
export const DOCUMENTED: Rules = {
  ...USUAL_RULES,
  sources: 'longest prefix',
  rounds: 'up',
  cuts: false,
};

export type Table<Message extends Sent> = {
  readonly peers: Peers;
  readonly rules: Rules;
  /** In the order in which they were registered. */
  readonly events: readonly Registered<Message>[];
};

export type Registered<Message extends Sent> = {
  /** Of its handler. */
  readonly name: string;
  readonly condition: Condition;
  /** By the text of a unit. */
  readonly queues: { readonly [unit: string]: readonly Message[] };
};

/** An event whose condition is met, with the messages that its handler gets. */
export interface Batch<Message> {
  readonly name: string;
  readonly messages: readonly Message[];
}

export function emptyTable<Message extends Sent>(
  peers: Peers,
  rules: Rules = USUAL_RULES,
): Table<Message> {
  return { peers, rules, events: [] };
}

/** `register_event_handler`. Fails as the original does, and then nothing is registered. */
export function register<Message extends Sent>(
  table: Table<Message>,
  name: string,
  event: EventWritten,
): Result<Table<Message>, TableError> {
  const read = conditionOf(event);
  if (!read.ok) return read;
  const condition = read.value;
  const queues = Object.fromEntries(unitsOf(condition).map(({ unit }) => [unit, []]));
  return ok({ ...table, events: [...table.events, { name, condition, queues }] });
}

/** `push`: a message waits under each unit that it fits, in each event. */
export function push<Message extends Sent>(
  table: Table<Message>,
  message: Message,
): Table<Message> {
  const fits = fitting(table, message);
  const events = table.events.map((event) => {
    const units = unitsOf(event.condition).filter(fits);
    if (units.length === 0) return event;
    const queues: Record<string, readonly Message[]> = { ...event.queues };
    for (const unit of new Set(units.map(({ unit }) => unit))) {
      queues[unit] = [...(queues[unit] ?? []), message];
    }
    return { ...event, queues };
  });
  return { ...table, events };
}

/** Whether some condition will ever take it. */
export function isWanted<Message extends Sent>(table: Table<Message>, message: Message): boolean {
  return table.events.some(({ condition }) => unitsOf(condition).some(fitting(table, message)));
}

export interface Asked<Message extends Sent> {
  readonly table: Table<Message>;
  readonly batches: readonly Batch<Message>[];
  /** What ended the call. Batches that were taken before it are lost. */
  readonly error: TableError | null;
}

/** `get`: asks each event once, and takes at most one batch from each. */
export function ask<Message extends Sent>(table: Table<Message>): Asked<Message> {
  const events = [...table.events];
  const batches: Batch<Message>[] = [];
  for (const [place, event] of table.events.entries()) {
    const needs = needsOf(table, event.condition);
    if (!needs.ok) return { table: { ...table, events }, batches: [], error: needs.error };
    const { messages, queues } = taken(event, needs.value, table.rules);
    if (messages.length === 0) continue;
    events[place] = { ...event, queues };
    batches.push({ name: event.name, messages });
  }
  return { table: { ...table, events }, batches, error: null };
}

/** `clear`: nothing waits any more. What comes afterwards counts, however late it is. */
export function clear<Message extends Sent>(table: Table<Message>): Table<Message> {
  const events = table.events.map((event) => {
    const units = Object.keys(event.queues);
    return { ...event, queues: Object.fromEntries(units.map((unit) => [unit, []])) };
  });
  return { ...table, events };
}

/** How many messages a unit needs, or how asking for it fails. */
export function needOf(
  { peers, rules }: Pick<Table<Sent>, 'peers' | 'rules'>,
  { source, amount, percent }: Unit,
): Result<number, TableError> {
  const behind = peersBehind(peers, source, rules);
  if (behind === null) return noType(source, peers, rules);
  // An amount that is what it says asks for no peer.
  if (behind === 0 && (rules.cuts || percent)) {
    const why = 'has no peer';
    return { ok: false, error: { error: 'PeersMissError', code: 1002, about: source, why } };
  }
  const whole = amount * behind;
  const share = rules.rounds === 'up' ? Math.ceil(whole / 100) : Math.floor(whole / 100);
  const need = percent ? share + 0 : amount;
  return ok(rules.cuts || percent ? Math.min(need, behind) : need);
}

/** How many peers a share is taken of; null where the source is no type and has to be one. */
function peersBehind(peers: Peers, source: string, { sources }: Rules): number | null {
  if (source === '*') return Object.values(peers).flat().length;
  if (sources === 'longest prefix') {
    return Object.values(peers)
      .flat()
      .filter((name) => name.startsWith(source)).length;
  }
  return Object.hasOwn(peers, source) ? (peers[source]?.length ?? 0) : null;
}

function noType(source: string, peers: Peers, { unknown }: Rules): Result<never, TableError> {
  const types = Object.keys(peers).sort(compareNames);
  const last = types.pop() ?? 'none';
  const are = types.length === 0 ? 'the only type is' : `the types are ${types.join(', ')} and`;
  const why = `is not a type of peer; ${are} ${last}`;
  const coded = unknown === 'PeersMissError' ? { code: 1002 } : {};
  return { ok: false, error: { error: unknown, ...coded, about: source, why } };
}

/** By the text of a unit. All are asked for before anything is decided, so one fails them all. */
function needsOf(table: Table<Sent>, condition: Condition): Result<Needs, TableError> {
  const needs = new Map<string, number>();
  for (const unit of unitsOf(condition)) {
    const need = needOf(table, unit);
    if (!need.ok) return need;
    needs.set(unit.unit, need.value);
  }
  return ok(needs);
}

type Needs = ReadonlyMap<string, number>;

/** The units that make the condition true, in the order of writing; none if it is not. */
function ready(condition: Condition, isReady: (unit: string) => boolean): readonly string[] {
  if ('unit' in condition) return isReady(condition.unit) ? [condition.unit] : [];
  const parts = condition.parts.map((part) => ready(part, isReady));
  if (condition.operation === 'OR') return parts.find(({ length }) => length > 0) ?? [];
  return parts.every(({ length }) => length > 0) ? parts.flat() : [];
}

/** A unit that is named twice is taken from twice. */
function taken<Message extends Sent>(
  { condition, queues: before }: Registered<Message>,
  needs: Needs,
  { counts }: Rules,
) {
  const queues: Record<string, readonly Message[]> = { ...before };
  const isReady = (unit: string) => {
    return (needs.get(unit) ?? 0) <= countedIn(queues[unit] ?? [], counts);
  };
  const messages: Message[] = [];
  for (const unit of ready(condition, isReady)) {
    const waiting = queues[unit] ?? [];
    const need = needs.get(unit) ?? 0;
    // A need below 0 takes all but the last few, in Python as here.
    const batch = (counts === 'senders' ? firstOfEach(waiting) : waiting).slice(0, need);
    messages.push(...batch);
    queues[unit] = counts === 'senders' ? without(waiting, batch) : waiting.slice(need);
  }
  return { messages, queues };
}

/** How much of what a unit needs is there. */
export function countedIn(waiting: readonly Sent[], counts: Rules['counts']): number {
  return counts === 'senders' ? firstOfEach(waiting).length : waiting.length;
}

function firstOfEach<Message extends Sent>(waiting: readonly Message[]): readonly Message[] {
  const seen = new Set<string>();
  return waiting.filter(({ source }) => !seen.has(source) && seen.add(source));
}

function without<Message>(waiting: readonly Message[], batch: readonly Message[]) {
  const gone = new Set(batch);
  return waiting.filter((message) => !gone.has(message));
}

/** Whether a unit takes this message. */
function fitting(table: Table<Sent>, { source, tag }: Sent): (unit: Unit) => boolean {
  const fits = (unit: Unit) =>
    (unit.tag === '*' || unit.tag === tag) && isFrom(table, source, unit.source);
  if (table.rules.sources !== 'longest prefix') return fits;
  const units = table.events.flatMap(({ condition }) => unitsOf(condition));
  const longest = Math.max(-1, ...units.filter(fits).map((unit) => weight(unit.source)));
  return (unit) => fits(unit) && weight(unit.source) === longest;
}

function isFrom({ peers, rules }: Table<Sent>, sender: string, source: string): boolean {
  if (source === '*') return true;
  switch (rules.sources) {
    case 'in the name':
      return sender.includes(source);
    case 'longest prefix':
      return sender.startsWith(source);
    case 'type':
      return Object.hasOwn(peers, source) && (peers[source]?.includes(sender) ?? false);
  }
}

/** `*` is the shortest of all. */
function weight(source: string): number {
  return source === '*' ? 0 : source.length;
}
