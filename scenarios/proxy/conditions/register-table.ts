/**
 * MARO's register table. It queues messages until an event's condition is met, and then passes them
 * to the event's handler. The result is a pure function of the sequence of pushed messages.
 *
 *     push(worker_2, update)            poll
 *        |                               |
 *        v                               v
 *     worker:update:60%  [w_1] [w_1] [w_2]     3 of 3: these three, oldest first
 *     master:stop:1      [ ]                   0 of 1
 *
 * Each event has its own queues, one per distinct unit text. `DEFAULT_RULES` match the original.
 * Other rules implement what its documentation promises, or our fixes.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import { compareNames } from '../../../sim-core/base/names.ts';
import { ok, type Result } from '../../../sim-core/base/result.ts';
import {
  parseCondition,
  listUnits,
  type Condition,
  type EventExpression,
  type TableError,
  type Unit,
} from './condition.ts';

/** Names of the proxy's peers, by type. */
export type Peers = { readonly [type: string]: readonly string[] };

export interface TableMessage {
  readonly source: string;
  readonly tag: Json;
}

export type Rules = {
  /**
   * Selects the senders that a unit's source matches:
   * - *in the name*: senders whose name contains the source.
   * - *longest prefix*: senders whose name starts with the source, unless a longer source in the
   *   table also matches.
   * - *type*: the peers of that type.
   */
  readonly sources: 'in the name' | 'longest prefix' | 'type';
  /** Rounding of a percentage that is not a whole number of peers. */
  readonly rounds: 'down' | 'up';
  /** True if an amount is capped at the number of peers. */
  readonly cuts: boolean;
  /** Counts either messages or distinct senders. */
  readonly counts: 'messages' | 'senders';
  /** The error if a source is not a type: KeyError, or PeersMissError as in v0.1. */
  readonly unknown: 'KeyError' | 'PeersMissError';
};

export const DEFAULT_RULES: Rules = {
  sources: 'in the name',
  rounds: 'down',
  cuts: true,
  counts: 'messages',
  unknown: 'KeyError',
};

/** The documented behaviour: a source can name a single peer, and amounts are not capped. */
export const DOCUMENTED: Rules = {
  ...DEFAULT_RULES,
  sources: 'longest prefix',
  rounds: 'up',
  cuts: false,
};

export type Table<Message extends TableMessage> = {
  readonly peers: Peers;
  readonly rules: Rules;
  /** Events in registration order. */
  readonly events: readonly RegisteredEvent<Message>[];
};

export type RegisteredEvent<Message extends TableMessage> = {
  /** Name of the event's handler. */
  readonly name: string;
  readonly condition: Condition;
  /** Message queues, by unit text. */
  readonly queues: { readonly [unit: string]: readonly Message[] };
};

/** An event whose condition is met, with the messages that its handler gets. */
export interface Batch<Message> {
  readonly name: string;
  readonly messages: readonly Message[];
}

export function emptyTable<Message extends TableMessage>(
  peers: Peers,
  rules: Rules = DEFAULT_RULES,
): Table<Message> {
  return { peers, rules, events: [] };
}

/** `register_event_handler`. Fails as the original does, in which case nothing is registered. */
export function register<Message extends TableMessage>(
  table: Table<Message>,
  name: string,
  event: EventExpression,
): Result<Table<Message>, TableError> {
  const parsed = parseCondition(event);
  if (!parsed.ok) return parsed;
  const condition = parsed.value;
  const queues = Object.fromEntries(listUnits(condition).map(({ unit }) => [unit, []]));
  return ok({ ...table, events: [...table.events, { name, condition, queues }] });
}

/** `push`. Queues the message under every matching unit of every event. */
export function push<Message extends TableMessage>(
  table: Table<Message>,
  message: Message,
): Table<Message> {
  const matches = createMatcher(table, message);
  const events = table.events.map((event) => {
    const units = listUnits(event.condition).filter(matches);
    if (units.length === 0) return event;
    const queues: Record<string, readonly Message[]> = { ...event.queues };
    for (const unit of new Set(units.map(({ unit }) => unit))) {
      queues[unit] = [...(queues[unit] ?? []), message];
    }
    return { ...event, queues };
  });
  return { ...table, events };
}

/** True if some condition matches the message. */
export function isWanted<Message extends TableMessage>(
  table: Table<Message>,
  message: Message,
): boolean {
  return table.events.some(({ condition }) =>
    listUnits(condition).some(createMatcher(table, message)),
  );
}

export interface PollResult<Message extends TableMessage> {
  readonly table: Table<Message>;
  readonly batches: readonly Batch<Message>[];
  /** The error that aborted the call. Batches that were taken before it are lost. */
  readonly error: TableError | null;
}

/** `get`. Checks each event once and takes at most one batch from each. */
export function poll<Message extends TableMessage>(table: Table<Message>): PollResult<Message> {
  const events = [...table.events];
  const batches: Batch<Message>[] = [];
  for (const [index, event] of table.events.entries()) {
    const needs = computeNeeds(table, event.condition);
    if (!needs.ok) return { table: { ...table, events }, batches: [], error: needs.error };
    const { messages, queues } = takeBatch(event, needs.value, table.rules);
    if (messages.length === 0) continue;
    events[index] = { ...event, queues };
    batches.push({ name: event.name, messages });
  }
  return { table: { ...table, events }, batches, error: null };
}

/** `clear`. Empties all queues. Messages that arrive afterwards count, however late they are. */
export function clear<Message extends TableMessage>(table: Table<Message>): Table<Message> {
  const events = table.events.map((event) => {
    const units = Object.keys(event.queues);
    return { ...event, queues: Object.fromEntries(units.map((unit) => [unit, []])) };
  });
  return { ...table, events };
}

/** Returns the number of messages that a unit needs, or the error that computing it raises. */
export function computeNeed(
  { peers, rules }: Pick<Table<TableMessage>, 'peers' | 'rules'>,
  { source, amount, percent }: Unit,
): Result<number, TableError> {
  const peerCount = countPeers(peers, source, rules);
  if (peerCount === null) return unknownTypeError(source, peers, rules);
  // An uncapped absolute amount does not depend on the number of peers.
  if (peerCount === 0 && (rules.cuts || percent)) {
    const why = 'has no peers';
    return { ok: false, error: { error: 'PeersMissError', code: 1002, about: source, why } };
  }
  const whole = amount * peerCount;
  const rounded = rules.rounds === 'up' ? Math.ceil(whole / 100) : Math.floor(whole / 100);
  const need = percent ? rounded + 0 : amount;
  return ok(rules.cuts || percent ? Math.min(need, peerCount) : need);
}

/**
 * Counts the peers that a percentage refers to. Returns null if the source must be a type and is
 * not.
 */
function countPeers(peers: Peers, source: string, { sources }: Rules): number | null {
  if (source === '*') return Object.values(peers).flat().length;
  if (sources === 'longest prefix') {
    return Object.values(peers)
      .flat()
      .filter((name) => name.startsWith(source)).length;
  }
  return Object.hasOwn(peers, source) ? (peers[source]?.length ?? 0) : null;
}

function unknownTypeError(
  source: string,
  peers: Peers,
  { unknown }: Rules,
): Result<never, TableError> {
  const types = Object.keys(peers).sort(compareNames);
  const last = types.pop() ?? 'none';
  const are = types.length === 0 ? 'the only type is' : `the types are ${types.join(', ')} and`;
  const why = `is not a type of peer; ${are} ${last}`;
  const coded = unknown === 'PeersMissError' ? { code: 1002 } : {};
  return { ok: false, error: { error: unknown, ...coded, about: source, why } };
}

/**
 * Returns the number of messages that each unit needs, by unit text. Fails if any one unit fails.
 */
function computeNeeds(table: Table<TableMessage>, condition: Condition): Result<Needs, TableError> {
  const needs = new Map<string, number>();
  for (const unit of listUnits(condition)) {
    const need = computeNeed(table, unit);
    if (!need.ok) return need;
    needs.set(unit.unit, need.value);
  }
  return ok(needs);
}

type Needs = ReadonlyMap<string, number>;

/** Returns the units that satisfy the condition, in written order, or none if it is not met. */
function findReadyUnits(
  condition: Condition,
  isReady: (unit: string) => boolean,
): readonly string[] {
  if ('unit' in condition) return isReady(condition.unit) ? [condition.unit] : [];
  const parts = condition.parts.map((part) => findReadyUnits(part, isReady));
  if (condition.operation === 'OR') return parts.find(({ length }) => length > 0) ?? [];
  return parts.every(({ length }) => length > 0) ? parts.flat() : [];
}

/**
 * Takes the event's next batch. If a unit appears twice in the condition, messages are taken from
 * its queue twice.
 */
function takeBatch<Message extends TableMessage>(
  { condition, queues: before }: RegisteredEvent<Message>,
  needs: Needs,
  { counts }: Rules,
) {
  const queues: Record<string, readonly Message[]> = { ...before };
  const isReady = (unit: string) => {
    return (needs.get(unit) ?? 0) <= countQueued(queues[unit] ?? [], counts);
  };
  const messages: Message[] = [];
  for (const unit of findReadyUnits(condition, isReady)) {
    const waiting = queues[unit] ?? [];
    const need = needs.get(unit) ?? 0;
    // A negative need of -n takes all but the last n messages, as a Python slice does.
    const batch = (counts === 'senders' ? firstPerSender(waiting) : waiting).slice(0, need);
    messages.push(...batch);
    queues[unit] = counts === 'senders' ? without(waiting, batch) : waiting.slice(need);
  }
  return { messages, queues };
}

/** Counts the queued messages, or their senders, towards a unit's need. */
export function countQueued(waiting: readonly TableMessage[], counts: Rules['counts']): number {
  return counts === 'senders' ? firstPerSender(waiting).length : waiting.length;
}

function firstPerSender<Message extends TableMessage>(
  waiting: readonly Message[],
): readonly Message[] {
  const seen = new Set<string>();
  return waiting.filter(({ source }) => !seen.has(source) && seen.add(source));
}

function without<Message>(waiting: readonly Message[], batch: readonly Message[]) {
  const gone = new Set(batch);
  return waiting.filter((message) => !gone.has(message));
}

/** Returns a predicate that is true for the units that match the message. */
function createMatcher(
  table: Table<TableMessage>,
  { source, tag }: TableMessage,
): (unit: Unit) => boolean {
  const matches = (unit: Unit) =>
    (unit.tag === '*' || unit.tag === tag) && isFrom(table, source, unit.source);
  if (table.rules.sources !== 'longest prefix') return matches;
  const units = table.events.flatMap(({ condition }) => listUnits(condition));
  const longest = Math.max(-1, ...units.filter(matches).map((unit) => prefixLength(unit.source)));
  return (unit) => matches(unit) && prefixLength(unit.source) === longest;
}

function isFrom({ peers, rules }: Table<TableMessage>, sender: string, source: string): boolean {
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

/** Prefix length of a source. `*` is the shortest. */
function prefixLength(source: string): number {
  return source === '*' ? 0 : source.length;
}
