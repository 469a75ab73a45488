/**
 * Ring membership rules. `join`, `stabilize`, `notify` and `check_predecessor` are Chord's
 * procedures (Stoica et al., 2001, Figure 6), with the conditions from the wrpme manual,
 * "Distribution". A procedure that waits for a reply is split into two rules.
 */
import {
  sortClockwise,
  isBetween,
  isOnArc,
  nextId,
  type Arc,
  type Peer,
} from '../../../shared/circle.ts';
import { canonical } from '../../../../sim-core/base/json.ts';
import {
  address,
  compareNames,
  parseAddress,
  type NodeId,
} from '../../../../sim-core/base/names.ts';
import type {
  Forward,
  Outgoing,
  PartCall,
  ReplyEffect,
} from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type {
  CheckPredecessor,
  FindSuccessor,
  LinkChange,
  Neighbours,
  Notify,
  Successor,
} from './hive-messages.ts';
import type { Received, Reply } from './messages.ts';

export type Ring = {
  readonly self: NodeId;
  readonly id: number;
  /** Null while the node looks for a predecessor, and when it is the only node. */
  readonly predecessor: Peer | null;
  /** Nearest first. A node that loses the first continues with the next. */
  readonly successors: readonly Peer[];
  /** Peers that stopped responding. The node keeps probing them, so that split rings can merge. */
  readonly lost: readonly Peer[];
  /** Peers heard from since the last check. They need no probe. */
  readonly heard: readonly NodeId[];
  /** Neighbours that were probed at the last check and have not replied. */
  readonly silent: readonly NodeId[];
  /** Number of consecutive checks without a change. */
  readonly calm: number;
  /** True if the node has restarted after a crash. */
  readonly isBack: boolean;
  /** Nodes that this node can join through. The first is tried next. */
  readonly contacts: readonly NodeId[];
  /** After a restart, the other nodes that first formed the ring. */
  readonly founders?: readonly Peer[];
};

export interface RingOptions {
  readonly id: number;
  /** The nodes that form the ring at the start of the run. */
  readonly founders: readonly Peer[];
  /** The only node that a new node knows. Null for a founder. */
  readonly contact: NodeId | null;
  /** With majority writes a second ring is harmless, so nodes take no extra steps to avoid one. */
  readonly byMajority?: boolean;
}

/** Length of the successor list, equal to the maximum number of replicas. */
const MAX_SUCCESSORS = 3;

/**
 * A founder starts with its neighbours, and a new node with a contact. A founder that restarts
 * after a crash has to join like a new node, using the other founders as contacts.
 */
export function initialRing(
  { id, founders, contact, byMajority }: RingOptions,
  { self: { node: self }, restored }: PartInput,
): Ring {
  const others = sortClockwise(founders, nextId(id)).filter(({ node }) => node !== self);
  const isFounder = contact === null;
  const isBack = restored !== null;
  const neighbours = isFounder && !isBack ? others : [];
  return {
    self,
    id,
    predecessor: neighbours.at(-1) ?? null,
    successors: neighbours.slice(0, MAX_SUCCESSORS),
    lost: isFounder && isBack ? others : [],
    heard: [],
    silent: [],
    calm: 0,
    isBack,
    contacts: isFounder ? others.map(({ node }) => node) : [contact],
    ...(isBack && !byMajority && { founders: others }),
  };
}

// Lookup: `find_successor`.

/** True if the id's successor is this node or the next one. */
export function knowsSuccessor(ring: Ring, { id }: FindSuccessor): boolean {
  const [next] = ring.successors;
  return next === undefined || isMine(ring, id) || isOnArc({ after: ring.id, upto: next.id }, id);
}

export function replyWithSuccessor(ring: Ring, { id }: FindSuccessor): ReplyEffect {
  const { successors } = ring;
  const isNext = successors.length > 0 && !isMine(ring, id);
  const self = { node: ring.self, id: ring.id };
  const found = isNext ? successors : [self, ...successors];
  return { type: 'successor', payload: { successors: found } };
}

/** Forwards a lookup to the closest preceding node. Each hop gets closer, so no lookup loops. */
export function forwardLookup(
  ring: Ring,
  { id, request, replyTo }: Received<FindSuccessor>,
): Forward {
  const closest = ring.successors.findLast((peer) => isBetween(peer.id, ring.id, id));
  return { ...toRing(closest?.node ?? '', 'find_successor', id), request, replyTo };
}

function isMine({ id, predecessor }: Ring, wanted: number): boolean {
  return predecessor !== null && isOnArc({ after: predecessor.id, upto: id }, wanted);
}

/** "When a node joins a ring, it is in an unstable state until the join is complete." */
export function unstable(): ReplyEffect {
  return { type: 'reply', payload: { error: 'unstable_hive', content: null } };
}

// Joining: `join`.

/**
 * True if the node has restarted and must rejoin. A founder without contacts forms its own ring.
 */
export function mustRejoin({ isBack, contacts }: Ring): boolean {
  return isBack && contacts.length > 0;
}

export function findOwnSuccessor({ id, contacts: [contact = ''] }: Ring): Outgoing {
  return toRing(contact, 'find_successor', id);
}

export function isContact({ contacts }: Ring, { peer }: LinkChange): boolean {
  return contacts[0] === peer;
}

/**
 * Moves to the next contact. A contact that does not reply is dropped, unless it is the last. A
 * contact that is not in the ring yet is kept, because it may join later.
 */
export function nextContact({ contacts, heard }: Ring): Partial<Ring> {
  const [first = '', ...others] = contacts;
  const isOut = others.length > 0 && heard.length === 0;
  return { contacts: isOut ? others : [...others, first], heard: [] };
}

/**
 * A probe shows that a ring exists, even if a lookup was lost in it. Its sender stays a contact, so
 * that this node does not start a second ring.
 */
export function keepContact(
  { contacts }: Ring,
  { from }: Received<Notify | CheckPredecessor>,
): Partial<Ring> {
  return contacts[0] === from ? { heard: [from] } : { contacts: [...new Set([...contacts, from])] };
}

export function isLastContact({ contacts, heard }: Ring): boolean {
  return contacts.length === 1 && heard.length === 0;
}

/**
 * True if this node must wait for another node to start the ring. Applies when the reply to its
 * lookup comes from a node that is not in the ring either. If the contact forwarded the lookup, a
 * ring exists. Otherwise all nodes may have restarted at once, and the first by name starts the
 * ring.
 */
export function mustWait({ self, contacts }: Ring, { from }: Received<Reply>): boolean {
  return from !== contacts[0] || compareNames(from, self) < 0;
}

/** "If a node detects that its id is already in use, it will part the ring." */
export function isIdTaken({ self, id }: Ring, heard: Successor | Neighbours): boolean {
  const before = heard.type === 'neighbours' && heard.predecessor ? [heard.predecessor] : [];
  return [...before, ...heard.successors].some((peer) => peer.id === id && peer.node !== self);
}

/**
 * Adopts the successors from the lookup, except this node itself. A ring that has not noticed this
 * node's crash still lists it as the first successor. If the ring lists no other, the node that
 * replied comes next. Without a successor, two restarted nodes could form a ring of their own.
 */
export function join(
  { self, founders = [] }: Ring,
  { from, successors }: Received<Successor>,
): Partial<Ring> {
  const others = successors.filter(({ node }) => node !== self);
  const sender = founders.filter(({ node }) => node === from);
  return { successors: others.length > 0 ? others : sender, lost: [] };
}

export function notifySuccessor({ id, successors }: Ring): readonly Outgoing[] {
  return successors.slice(0, 1).map(({ node }) => toRing(node, 'notify', id));
}

/**
 * Probes the predecessor, unless it has been heard from since the last check, for example through
 * its `notify`.
 */
export function checkPredecessor({ id, predecessor, heard }: Ring): readonly Outgoing[] {
  if (predecessor === null || heard.includes(predecessor.node)) return [];
  return [toRing(predecessor.node, 'check_predecessor', id)];
}

/**
 * True if the successor's reply gives the new node a predecessor: the successor's old predecessor,
 * or the successor itself if it was alone. False if the successor has lost its predecessor.
 */
export function findsPredecessor({ self }: Ring, { predecessor, successors }: Neighbours): boolean {
  return predecessor === null ? successors.length === 0 : predecessor.node !== self;
}

export function adoptNeighbours(
  ring: Ring,
  { predecessor, successors }: Received<Neighbours>,
): Partial<Ring> {
  const [next] = ring.successors;
  const list = next ? [next, ...successors] : successors;
  return { predecessor: predecessor ?? next ?? null, successors: trimSuccessors(ring, list) };
}

// Stabilisation: `stabilize` and `check_predecessor`, once per interval.

/** Probes the lost peers, so that two rings merge when a partition heals. */
export function checkLost({ id, lost }: Ring): readonly Outgoing[] {
  return lost.map(({ node }) => toRing(node, 'check_predecessor', id));
}

export function awaitReplies(ring: Ring): Partial<Ring> {
  const probes = [...notifySuccessor(ring), ...checkPredecessor(ring)];
  const silent = [...new Set(probes.map(({ to }) => parseAddress(to).node))];
  return { silent, heard: [], calm: ring.calm + 1 };
}

/** Repeats an unanswered probe, which a broken connection may have lost. */
export function probeAgain(ring: Ring, { peer }: LinkChange): readonly Outgoing[] {
  if (!ring.silent.includes(peer)) return [];
  const probes = [...notifySuccessor(ring), ...checkPredecessor(ring)];
  return probes.filter(({ to }) => parseAddress(to).node === peer);
}

export function isAnySilent({ silent }: Ring): boolean {
  return silent.length > 0;
}

/** Treats a neighbour that has not replied by the next check as crashed. */
export function dropSilent({ predecessor, successors, silent, lost }: Ring): Partial<Ring> {
  const isGone = ({ node }: Peer) => silent.includes(node);
  const before = predecessor !== null && !isGone(predecessor) ? predecessor : null;
  const after = successors.filter((peer) => !isGone(peer));
  const known = [...successors, ...(predecessor ? [predecessor] : [])];
  const gone = known.filter((peer, i) => isGone(peer) && i === known.findIndex(isSame(peer)));
  return {
    predecessor: before,
    successors: after.length === 0 && before !== null ? [before] : after,
    lost: [...lost, ...gone],
    silent: [],
    calm: 0,
  };
}

/** True if the node has a predecessor or needs none. */
export function hasNeighbours({ predecessor, successors }: Ring): boolean {
  return predecessor !== null || successors.length === 0;
}

export function neighbours({ predecessor, successors }: Ring): ReplyEffect {
  return { type: 'neighbours', payload: { predecessor, successors } };
}

/**
 * `notify(n')`: n' is a better predecessor if there is none, or if it comes after the current one.
 */
export function isBetterPredecessor({ id, predecessor }: Ring, other: Notify): boolean {
  return predecessor === null || isBetween(other.id, predecessor.id, id);
}

export function notify(ring: Ring, { from, id }: Received<Notify>): Partial<Ring> {
  const peer = { node: from, id };
  const successors = ring.successors.length === 0 ? [peer] : ring.successors;
  return { predecessor: peer, successors, calm: 0, ...heardFrom(ring, from) };
}

/**
 * True if the other node, which considers this node its predecessor, is closer than the current
 * successor.
 */
export function isBetterSuccessor(
  { id, successors }: Ring,
  other: { readonly id: number },
): boolean {
  const [next] = successors;
  return next === undefined || isBetween(other.id, id, next.id);
}

export function adoptSuccessor(
  ring: Ring,
  { from, id }: Received<CheckPredecessor>,
): Partial<Ring> {
  const known = { ...ring, ...heardFrom(ring, from) };
  return {
    ...known,
    successors: trimSuccessors(known, [{ node: from, id }, ...ring.successors]),
    calm: 0,
  };
}

/** Second half of `stabilize`. True if another node lies between this node and its successor. */
export function hasCloserSuccessor(ring: Ring, heard: Received<Neighbours>): boolean {
  return findCloserSuccessor(ring, heard) !== undefined;
}

export function stabilize(ring: Ring, heard: Received<Neighbours>): Partial<Ring> {
  const found = findCloserSuccessor(ring, heard);
  const known = { ...ring, ...heardFrom(ring, heard.from) };
  const successors = [...(found ? [found] : []), ...ring.successors];
  return { ...known, successors: trimSuccessors(known, successors), calm: 0 };
}

/** Returns a closer successor: the successor's predecessor, or a lost peer that replies again. */
function findCloserSuccessor(
  ring: Ring,
  { from, predecessor }: Received<Neighbours>,
): Peer | undefined {
  const { lost, successors } = ring;
  const back = lost.find(({ node }) => node === from);
  // A lost peer is only restored by its own message, never by another node's report.
  const isNamed = successors[0]?.node === from && predecessor && !lost.some(isSame(predecessor));
  const found = [...(back ? [back] : []), ...(isNamed ? [predecessor] : [])];
  return found.find((peer) => isBetterSuccessor(ring, peer));
}

/** Records that the sender is alive. */
export function markAlive(
  ring: Ring,
  { from }: Received<Notify | CheckPredecessor | Neighbours | Reply>,
): Partial<Ring> {
  return heardFrom(ring, from);
}

/** True if the nodes after the successor have changed. They also hold replicas. */
export function changesSuccessors(ring: Ring, heard: Received<Neighbours>): boolean {
  return canonical(mergeSuccessors(ring, heard)) !== canonical(ring.successors);
}

export function updateSuccessors(ring: Ring, heard: Received<Neighbours>): Partial<Ring> {
  return { ...heardFrom(ring, heard.from), successors: mergeSuccessors(ring, heard), calm: 0 };
}

function mergeSuccessors(ring: Ring, { from, successors }: Received<Neighbours>): readonly Peer[] {
  const [next] = ring.successors;
  if (next?.node !== from) return ring.successors;
  return trimSuccessors({ ...ring, ...heardFrom(ring, from) }, [next, ...successors]);
}

function heardFrom({ heard, silent, lost }: Ring, from: NodeId) {
  return {
    heard: [...heard.filter((node) => node !== from), from],
    silent: silent.filter((node) => node !== from),
    lost: lost.filter(({ node }) => node !== from),
  };
}

/** Removes duplicates, lost peers and the node itself from a successor list. */
function trimSuccessors({ self, lost }: Pick<Ring, 'self' | 'lost'>, successors: readonly Peer[]) {
  return successors
    .filter((peer, i) => i === successors.findIndex(isSame(peer)))
    .filter((peer) => peer.node !== self && !lost.some(isSame(peer)))
    .slice(0, MAX_SUCCESSORS);
}

function isSame({ node }: Peer) {
  return (other: Peer): boolean => other.node === node;
}

// Calls to this node's store.

export function placed({ id, predecessor, successors }: Ring): PartCall {
  const isAlone = predecessor === null && successors.length === 0;
  const after = isAlone ? id : predecessor?.id;
  const owns: Arc | null = after === undefined ? null : { after, upto: id };
  return { part: 'store', type: 'placed', payload: { owns, predecessor, successors } };
}

export function stopped(): PartCall {
  return { part: 'store', type: 'stopped' };
}

export function stabilized(): PartCall {
  return { part: 'store', type: 'stabilized' };
}

/** "N requests both of them for the ]P; N] range of keys." */
export function pull({ id, predecessor, successors: [next] }: Ring): PartCall {
  const neighbours = [predecessor, next].flatMap((peer) => (peer ? [peer.node] : []));
  const range = { after: predecessor?.id ?? id, upto: id };
  return {
    part: 'store',
    type: 'pull',
    payload: { holders: [...new Set(neighbours)], range, joined: true },
  };
}

/**
 * Copies the range before other nodes know about this node. The requested range runs from the
 * successor round the ring to this node. The successor's entries in that range are exactly those
 * that this node will own.
 */
export function copy({ id, successors: [next] }: Ring): PartCall {
  const range = { after: next?.id ?? id, upto: id };
  return {
    part: 'store',
    type: 'pull',
    payload: { holders: next ? [next.node] : [], range, joined: false },
  };
}

function toRing(node: NodeId, type: string, id: number): Outgoing {
  return { to: address(node, 'ring'), type, payload: { id } };
}
