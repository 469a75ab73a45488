/**
 * Links as the kernel keeps them: one for each direction between two nodes, with what is underway
 * on it and what its rules, walls and clogs mean at this moment.
 */
import { assert } from '../base/assert.ts';
import type { Instant, Micros } from '../base/time.ts';
import type { LinkConditions } from '../network/fate.ts';
import { withoutFaults, behaviourOf, type LinkBehaviour } from '../network/link-behaviour.ts';
import {
  indexInterventions,
  interventionOn,
  mayIntervene,
  type InterventionIndex,
} from '../network/intervention-index.ts';
import type { MessageName, NetworkIntervention } from '../network/interventions.ts';
import { concerns } from '../network/rules.ts';
import { separates } from '../network/walls.ts';
import type { AgendaEntry } from './agenda.ts';
import type { Payload } from './effects.ts';
import type { PendingAction } from './perform.ts';
import { isInputType } from './stepper.ts';
import type { Mailbox, NodeState, PartState, ThreadState, World } from './world.ts';

/** One copy of a message on its way. */
export interface Flight {
  readonly happens: 'deliver';
  readonly link: LinkState;
  readonly kind: TypeCounter;
  readonly fromPart: PartState;
  readonly toPart: string;
  /** Where its answer goes. */
  readonly replyTo: Mailbox;
  readonly reply: boolean;
  readonly type: string;
  readonly n: number;
  readonly copy: number;
  readonly request: string;
  readonly payload: Payload;
  /** The payload's canonical text, where it is needed. */
  readonly text: string;
  /** The event of its sending. */
  sent: number;
  /** Number among everything that was ever sent on the link. */
  readonly seq: number;
  /** Luck's key. */
  luck: string;
  due: Instant;
  attempts: number;
  /** Interventions that have acted on it. */
  applied: number;
  /** Kept back until what stops it is gone. */
  held: boolean;
  /** It has arrived, or was lost. */
  gone: boolean;
  /** Its arrival on the agenda; null while it is held, or behind another one. */
  entry: AgendaEntry<PendingAction> | null;
  /** Its neighbours on the link, in the order of sending. */
  before: Flight | null;
  after: Flight | null;
}

/** Messages of one type on one link. */
export interface TypeCounter {
  /** Luck's key: `A>B:ping`. */
  readonly key: string;
  /** How many were sent. */
  count: number;
  /** Copies made of each, by number; null: of none. */
  copies: Map<number, number> | null;
}

export interface LinkState extends LinkConditions {
  readonly name: string;
  readonly from: NodeState;
  readonly to: NodeState;
  readonly kinds: Map<string, TypeCounter>;
  /** Everything that was ever sent. */
  sent: number;
  first: Flight | null;
  last: Flight | null;
  underway: number;
  /** Some intervention may concern a message of this link. */
  readonly mayIntervene: boolean;
  behaviour: LinkBehaviour;
  walled: boolean;
  clogged: boolean;
  /** What its messages take longer, for good; null: not drawn yet. */
  offset: Micros | null;
  /** When the last message has been put on the wire. */
  free: Instant;
  /** Ordered links: since when, and by which event, the first message is held by a wall or clog. */
  stalled: { readonly since: Instant; readonly event: number } | null;
  /** Threads that wait for room, in order of arrival. */
  readonly waiting: BlockedSender[];
  /** What the above was worked out from. */
  seen: Pick<World, 'rules' | 'walls' | 'clogs' | 'core'> | null;
}

/** A thread in the middle of a step, before a full link. */
export interface BlockedSender {
  readonly thread: ThreadState;
  readonly part: PartState;
  /** The event that says so. */
  readonly event: number;
}

/** The connection of two nodes, on which both their ordered links run. */
export interface ConnectionState {
  readonly name: string;
  /** In order of name. */
  readonly ends: readonly [NodeState, NodeState];
  up: boolean;
  /** How often it was set up again. */
  tries: number;
  /** How many stall timers were armed. */
  stallTimers: number;
  connecting: AgendaEntry<PendingAction> | null;
  stallTimer: AgendaEntry<PendingAction> | null;
}

/** A message that is to arrive last, and what it waits for. */
interface HeldToLast {
  readonly flight: Flight;
  readonly awaits: Set<Flight>;
}

export interface Transport {
  /** By the places of both ends. */
  readonly links: (LinkState | undefined)[];
  readonly connections: (ConnectionState | undefined)[];
  readonly heldToLast: HeldToLast[];
  interventions: InterventionIndex | null;
}

export function newTransport(): Transport {
  return { links: [], connections: [], heldToLast: [], interventions: null };
}

/** The link from one node to another, with its rules as they are now. */
export function linkBetween(world: World, from: NodeState, to: NodeState): LinkState {
  const place = from.place * world.nodes.length + to.place;
  const link = (world.transport.links[place] ??= newLink(world, from, to));
  refresh(world, link);
  return link;
}

/** The same if anything was ever sent on it. */
export function knownLink(world: World, from: NodeState, to: NodeState): LinkState | undefined {
  return world.transport.links[from.place * world.nodes.length + to.place];
}

/** Every link that was used, in the order of the names of its ends. */
export function everyLink({ transport }: World): LinkState[] {
  return transport.links.filter((link) => link !== undefined);
}

export function counterFor(link: LinkState, type: string): TypeCounter {
  const known = link.kinds.get(type);
  if (known !== undefined) return known;
  assert(isInputType(type), `a message has a type that charts can take: "${type}"`);
  const kind: TypeCounter = { key: `${link.name}:${type}`, count: 0, copies: null };
  link.kinds.set(type, kind);
  return kind;
}

/** Works out anew what a message meets on a link, if anything about that has changed. */
export function refresh(world: World, link: LinkState): void {
  const { rules, walls, clogs, core } = world;
  const { seen } = link;
  if (
    seen !== null &&
    seen.rules === rules &&
    seen.walls === walls &&
    seen.clogs === clogs &&
    seen.core === core
  ) {
    return;
  }
  const ends = endsOf(link);
  const calm = isInHealedCore(world, link.from, link.to);
  if (seen === null || seen.rules !== rules || seen.core !== core) {
    const { network } = world.spec;
    link.behaviour = behaviourOf(network.links, calm ? withoutFaults(network.rules) : rules, ends);
    link.offset = null;
  }
  link.walled = !calm && walls.some((wall) => separates(wall, ends.from, ends.to));
  link.clogged = !calm && clogs.some((clog) => concerns(clog, ends));
  link.seen = { rules, walls, clogs, core };
}

/** Whether both ends are in the core that liveness mode has healed. */
export function isInHealedCore({ core }: World, a: NodeState, b: NodeState): boolean {
  return core !== null && core.includes(a.name) && core.includes(b.name);
}

/** The interventions on messages, indexed once. */
function interventionsIn({ spec, transport }: World): InterventionIndex {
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

/** The next intervention on a message that would arrive now. */
export function interventionOnFlight(world: World, flight: Flight): NetworkIntervention | null {
  const { reply, applied } = flight;
  return interventionOn(
    interventionsIn(world),
    { ...messageName(flight), reply, applied },
    world.now,
  );
}

/** Puts a message behind all that is underway on its link. */
export function append(flight: Flight): void {
  const { link } = flight;
  flight.before = link.last;
  if (link.last === null) link.first = flight;
  else link.last.after = flight;
  link.last = flight;
  link.underway++;
}

/** Takes a message off its link. */
export function takeOff(flight: Flight): void {
  const { link, before, after } = flight;
  if (before === null) link.first = after;
  else before.after = after;
  if (after === null) link.last = before;
  else after.before = before;
  flight.before = null;
  flight.after = null;
  flight.gone = true;
  link.underway--;
}

/** What is underway on a link, in the order of sending. */
export function underwayOn(link: LinkState): Flight[] {
  const flights: Flight[] = [];
  for (let flight = link.first; flight !== null; flight = flight.after) flights.push(flight);
  return flights;
}

export function messageName({ link, type, n, copy }: Flight): MessageName {
  return { from: link.from.name, to: link.to.name, type, n, copy };
}

function endsOf({ from, to }: LinkState): { readonly from: string; readonly to: string } {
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
    underway: 0,
    mayIntervene: mayIntervene(interventionsIn(world), from.name, to.name),
    behaviour: behaviourOf(world.spec.network.links, [], ends),
    walled: false,
    clogged: false,
    offset: null,
    free: world.now,
    stalled: null,
    waiting: [],
    seen: null,
  };
}
