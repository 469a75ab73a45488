/**
 * Link state. There is one link per direction between two nodes. It holds the in-flight messages
 * and caches the effect of the current rules, partitions and clogs.
 */
import { assert } from '../../base/assert.ts';
import type { Instant, Micros } from '../../base/time.ts';
import type { LinkConditions } from '../../network/delivery-outcome.ts';
import {
  withoutFaults,
  resolveBehaviour,
  type LinkBehaviour,
} from '../../network/link-behaviour.ts';
import {
  indexInterventions,
  findIntervention,
  mayIntervene,
  type InterventionIndex,
} from '../../network/intervention-index.ts';
import type { MessageName, NetworkIntervention } from '../../network/interventions.ts';
import { matchesLink } from '../../network/rules.ts';
import { separates } from '../../network/partitions.ts';
import type { QueueEntry } from '../schedule/event-queue.ts';
import type { Payload } from '../parts/effects.ts';
import { PayloadSummary } from './payloads.ts';
import type { PendingAction } from './perform.ts';
import { isInputType, type Input } from '../parts/stepper.ts';
import type { Mailbox, NodeState, PartState, ThreadState, World } from './world.ts';

/** One copy of an in-flight message. */
export interface Flight {
  readonly happens: 'deliver';
  readonly link: LinkState;
  readonly kind: TypeCounter;
  readonly fromPart: PartState;
  readonly toPart: string;
  /** Destination of the reply. */
  readonly replyTo: Mailbox;
  readonly reply: boolean;
  readonly type: string;
  readonly n: number;
  readonly copy: number;
  readonly request: string;
  readonly payload: Payload;
  /** The payload's canonical text, computed only if needed. */
  readonly text: string;
  /** The payload's `PayloadSummary.version`. */
  readonly version: number;
  /** Index of the send event. */
  sent: number;
  /** Sequence number among all messages sent on the link. */
  readonly seq: number;
  /** The RNG key for this copy. */
  rngKey: string;
  due: Instant;
  attempts: number;
  /** Number of interventions applied so far. */
  applied: number;
  /** True while the message is delayed indefinitely. */
  held: boolean;
  /** True once the message has been delivered or lost. */
  gone: boolean;
  /** The scheduled arrival. Null while the message is held or queued behind another. */
  entry: QueueEntry<PendingAction> | null;
  /** Neighbours in the link's list, in send order. */
  before: Flight | null;
  after: Flight | null;
}

/**
 * Counter for messages of one type on one link. Because messages are counted per link and type,
 * dropping one changes nothing outside its future light cone, not even a timestamp
 * (`scenarios/testing/sweep/properties.ts`).
 */
export interface TypeCounter {
  /** The RNG key, such as `A>B:ping`. */
  readonly key: string;
  /** Number of messages sent. */
  count: number;
  /** Number of duplicates by message number, or null if there are none. */
  copies: Map<number, number> | null;
  /** A cache that all links share for this type. */
  readonly summary: PayloadSummary;
  /** A cache of the last input that was delivered, and the version of its payload. */
  input: Input | null;
  version: number;
}

export interface LinkState extends LinkConditions {
  readonly name: string;
  readonly from: NodeState;
  readonly to: NodeState;
  readonly kinds: Map<string, TypeCounter>;
  /** Total number of messages sent. */
  sent: number;
  first: Flight | null;
  last: Flight | null;
  inFlight: number;
  /** True if an intervention may apply to a message on this link. */
  readonly mayIntervene: boolean;
  behaviour: LinkBehaviour;
  partitioned: boolean;
  clogged: boolean;
  /** Permanent extra latency of this link, or null if not drawn yet. */
  offset: Micros | null;
  /** Time at which the last message finishes transmitting. */
  freeAt: Instant;
  /** On an ordered link, the time and event at which a partition or clog held the first message. */
  stalled: { readonly since: Instant; readonly event: number } | null;
  /** Threads waiting for room, in arrival order. */
  readonly waiting: BlockedSender[];
  /** The inputs from which the cached fields above were computed. */
  cachedFor: Pick<World, 'rules' | 'partitions' | 'clogs' | 'core'> | null;
}

/** A thread that is blocked mid-step on a full link. */
export interface BlockedSender {
  readonly thread: ThreadState;
  readonly part: PartState;
  /** The `blocked` event. */
  readonly event: number;
}

/** The connection between two nodes. It carries both of their ordered links. */
export interface ConnectionState {
  readonly name: string;
  /** Sorted by name. */
  readonly ends: readonly [NodeState, NodeState];
  up: boolean;
  /** Number of reconnect attempts. */
  tries: number;
  /** Number of stall timers armed so far. */
  stallTimers: number;
  connecting: QueueEntry<PendingAction> | null;
  stallTimer: QueueEntry<PendingAction> | null;
}

/** A message that must arrive last, and the messages that it waits for. */
interface HeldToLast {
  readonly flight: Flight;
  readonly awaits: Set<Flight>;
}

export interface Transport {
  /** Indexed by the node indexes of both ends. */
  readonly links: (LinkState | undefined)[];
  readonly connections: (ConnectionState | undefined)[];
  readonly heldToLast: HeldToLast[];
  /** The messages that a `hold` intervention holds. */
  readonly heldByUser: Set<Flight>;
  interventions: InterventionIndex | null;
  /** Caches by message type. They never affect the run. */
  readonly summaries: Map<string, PayloadSummary>;
}

export function newTransport(): Transport {
  return {
    links: [],
    connections: [],
    heldToLast: [],
    heldByUser: new Set(),
    interventions: null,
    summaries: new Map(),
  };
}

/** Returns the link from one node to another, creating or refreshing it as needed. */
export function getLink(world: World, from: NodeState, to: NodeState): LinkState {
  const index = from.index * world.nodes.length + to.index;
  const link = (world.transport.links[index] ??= newLink(world, from, to));
  refreshLink(world, link);
  return link;
}

/** Returns the link if it has ever been used. */
export function findLink(world: World, from: NodeState, to: NodeState): LinkState | undefined {
  return world.transport.links[from.index * world.nodes.length + to.index];
}

/** Returns all used links, sorted by the names of their ends. */
export function listLinks({ transport }: World): LinkState[] {
  return transport.links.filter((link) => link !== undefined);
}

export function getTypeCounter({ transport }: World, link: LinkState, type: string): TypeCounter {
  const existing = link.kinds.get(type);
  if (existing !== undefined) return existing;
  assert(isInputType(type), `a message must have a valid input type: "${type}"`);
  const summary = transport.summaries.get(type) ?? new PayloadSummary();
  transport.summaries.set(type, summary);
  const kind: TypeCounter = {
    key: `${link.name}:${type}`,
    count: 0,
    copies: null,
    summary,
    input: null,
    version: 0,
  };
  link.kinds.set(type, kind);
  return kind;
}

/** Recomputes a link's cached conditions if the rules, partitions, clogs or core have changed. */
export function refreshLink(world: World, link: LinkState): void {
  const { rules, partitions, clogs, core } = world;
  const { cachedFor } = link;
  const isCurrent =
    cachedFor !== null &&
    cachedFor.rules === rules &&
    cachedFor.partitions === partitions &&
    cachedFor.clogs === clogs &&
    cachedFor.core === core;
  if (!isCurrent) computeConditions(world, link);
}

function computeConditions(world: World, link: LinkState): void {
  const { rules, partitions, clogs, core } = world;
  const { cachedFor } = link;
  const ends = getEndpoints(link);
  const isHealed = isInHealedCore(world, link.from, link.to);
  if (cachedFor === null || cachedFor.rules !== rules || cachedFor.core !== core) {
    const { network } = world.spec;
    link.behaviour = resolveBehaviour(
      network.links,
      isHealed ? withoutFaults(network.rules) : rules,
      ends,
    );
    link.offset = null;
  }
  link.partitioned =
    !isHealed && partitions.some((partition) => separates(partition, ends.from, ends.to));
  link.clogged = !isHealed && clogs.some((clog) => matchesLink(clog, ends));
  link.cachedFor = { rules, partitions, clogs, core };
}

/** True if both ends are in the core that liveness mode has healed. */
export function isInHealedCore({ core }: World, a: NodeState, b: NodeState): boolean {
  return core !== null && core.includes(a.name) && core.includes(b.name);
}

/** Returns the index of message interventions, building it on first use. */
function getInterventionIndex({ spec, transport }: World): InterventionIndex {
  return (transport.interventions ??= indexInterventions(
    spec.interventions.filter(
      (one) =>
        one.do === 'drop' ||
        one.do === 'delay' ||
        one.do === 'duplicate' ||
        one.do === 'last' ||
        one.do === 'loseReplies',
    ),
  ));
}

/** Returns the next intervention for a message that would arrive now, or null. */
export function nextFlightIntervention(world: World, flight: Flight): NetworkIntervention | null {
  const { reply, applied } = flight;
  return findIntervention(
    getInterventionIndex(world),
    { ...messageName(flight), reply, applied },
    world.now,
  );
}

/** Appends a message to its link's in-flight list. */
export function appendFlight(flight: Flight): void {
  const { link } = flight;
  flight.before = link.last;
  if (link.last === null) link.first = flight;
  else link.last.after = flight;
  link.last = flight;
  link.inFlight++;
}

/** Removes a message from its link's in-flight list. */
export function unlinkFlight(flight: Flight): void {
  const { link, before, after } = flight;
  if (before === null) link.first = after;
  else before.after = after;
  if (after === null) link.last = before;
  else after.before = before;
  flight.before = null;
  flight.after = null;
  flight.gone = true;
  link.inFlight--;
}

/** Returns a link's in-flight messages in send order. */
export function listInFlight(link: LinkState): Flight[] {
  const flights: Flight[] = [];
  for (let flight = link.first; flight !== null; flight = flight.after) flights.push(flight);
  return flights;
}

export function messageName({ link, type, n, copy }: Flight): MessageName {
  return { from: link.from.name, to: link.to.name, type, n, copy };
}

function getEndpoints({ from, to }: LinkState): { readonly from: string; readonly to: string } {
  return { from: from.name, to: to.name };
}

function newLink(world: World, from: NodeState, to: NodeState): LinkState {
  const ends = { from: from.name, to: to.name };
  return {
    name: `${from.name}>${to.name}`,
    from,
    to,
    kinds: new Map(),
    sent: 0,
    first: null,
    last: null,
    inFlight: 0,
    mayIntervene: mayIntervene(getInterventionIndex(world), from.name, to.name),
    behaviour: resolveBehaviour(world.spec.network.links, [], ends),
    partitioned: false,
    clogged: false,
    offset: null,
    freeAt: world.now,
    stalled: null,
    waiting: [],
    cachedFor: null,
  };
}
