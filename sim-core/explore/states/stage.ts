/**
 * Step execution for the model checker. The real kernel takes every step: one world is restored to
 * a state (`kernel/saved/`), makes one move, and is read back. This module stores the pieces of
 * states, each with its possible moves.
 *
 * A step that reads only one node is memoized (`space.ts`). A step that reads connections or
 * partitions, or that is a scripted fault, is executed every time and costs 50 times as much.
 */
import { assert } from '../../base/assert.ts';
import { closeAsUnknown, exceededBound } from '../../kernel/emit.ts';
import type { EventKind, TraceEvent } from '../../kernel/event.ts';
import { everyLink, underwayOn, type Flight } from '../../kernel/links.ts';
import type { PendingAction } from '../../kernel/perform.ts';
import { remembered } from '../../kernel/remembered.ts';
import { describeNode } from '../../kernel/saved/describe-node.ts';
import {
  describeMessage,
  emptyLinks,
  loadMessage,
  saveMessage,
} from '../../kernel/saved/message.ts';
import {
  loadConnections,
  loadNode,
  ownerOf,
  saveNode,
  type Entry,
  type SavedNode,
} from '../../kernel/saved/node.ts';
import {
  describeSurroundings,
  isOfSurroundings,
  loadSurroundings,
  saveSurroundings,
  type SavedSurroundings,
} from '../../kernel/saved/surroundings.ts';
import { standardStepper } from '../../kernel/stepper.ts';
import { BOUNDS, type NodeState, type World } from '../../kernel/world.ts';
import type { Built } from '../../run/scenario.ts';
import type { Move, Moves } from './moves.ts';
import { asEntry, happen, isOfAccount, timelessWorld } from './timeless-world.ts';
import { ByValue, type Values } from './values.ts';

export interface NodePiece {
  readonly saved: SavedNode;
  readonly moves: readonly Move[];
  /** The `end` events that the node's open operations get when a run ends. */
  readonly closing: readonly TraceEvent[];
}

export interface MessagePiece {
  readonly saved: Flight;
  readonly moves: readonly Move[];
  /** Indices of the sender and the receiver. */
  readonly from: number;
  readonly to: number;
}

export interface SurroundingsPiece {
  readonly saved: SavedSurroundings;
  readonly moves: readonly Move[];
  /** Index among all environments, from 0. */
  readonly n: number;
}

/** A world as the value numbers of its pieces. The messages of a link are in sending order. */
export interface Pieces {
  readonly nodes: readonly number[];
  readonly surroundings: number;
  readonly messages: readonly number[];
}

/** The world after a step. */
export interface Taken extends Pieces {
  readonly events: readonly TraceEvent[];
  /** The messages that the step sent. */
  readonly sent: readonly number[];
  /** True if the move has this result in every state with the same node and environment. */
  readonly isLocal: boolean;
}

/** A step with more events than this means that parts are calling each other in a cycle. */
const LONGEST_STEP = 100_000;

/**
 * Estimated size of a saved node (its state machines, excluding its text), and of any other piece.
 */
const [NODE_BYTES, PIECE_BYTES] = [5000, 1500];

export class Stage {
  readonly nodes = new ByValue<NodePiece>();
  readonly messages = new ByValue<MessagePiece>();
  readonly surroundings = new ByValue<SurroundingsPiece>();
  /** Value numbers of all node states, in discovery order. */
  readonly nodeValues: number[] = [];
  readonly first: Taken;
  bytes = 0;
  hasReadings = false;
  private readonly world: World;
  private readonly bounds = { ...BOUNDS };
  private events: TraceEvent[] = [];
  private environmentCount = 0;
  /** For each node index, the loaded state (if known) and its entries. */
  private readonly loaded: { value: number; entries: Entry[] }[];

  constructor(
    built: Built,
    seed: number,
    private readonly values: Values,
    private readonly moves: Moves,
  ) {
    const recorder = {
      event: (event: TraceEvent) => void this.events.push(event),
      draw: (domain: string) => void (this.hasReadings ||= isOfAccount(domain)),
    };
    const stepper = remembered(standardStepper());
    this.world = timelessWorld(built, { seed, stepper, recorder, bounds: this.bounds });
    this.loaded = this.world.nodes.map(() => ({ value: -1, entries: [] }));
    this.first = { ...this.read(new Set(this.world.nodes), [], []), isLocal: false };
  }

  /** @param message for a message's move, the message's index in the state */
  take(before: Pieces, move: Move, message: number): Taken {
    const { world } = this;
    const { flights, planned } = this.load(before);
    const { does } = move;
    if ('fate' in does) {
      const flight = flights[message];
      assert(flight !== undefined, 'a delivered message must be in flight');
      happen(world, flight, does.fate);
    } else if ('fault' in does) happen(world, asEntry(does.fault));
    else {
      const entry = (this.loaded[move.node]?.entries ?? planned)[does.entry];
      assert(entry !== undefined, 'an executed entry must have been scheduled');
      entry.cancelled = true;
      happen(world, entry.action);
    }
    assert(exceededBound(world) === null, 'a step must terminate');
    const touched = this.touchedBy(move);
    const isLocal = move.node >= 0 && touched.size === 1 && !this.dependsOnOthers(move);
    return { ...this.read(touched, planned, flights), isLocal };
  }

  private load({ nodes, surroundings, messages }: Pieces) {
    const { world } = this;
    world.queue.clear();
    emptyLinks(world);
    // The event counter is not reset, because a waiting step is identified by its event index.
    this.bounds.events = world.events + LONGEST_STEP;
    world.bytes = world.instances = 0;
    this.events = [];
    this.loaded.forEach((loaded, place) => {
      const value = nodes[place] ?? -1;
      const { saved } = this.nodes.get(value);
      if (loaded.value !== value) Object.assign(loaded, { value, entries: loadNode(saved) });
      loadConnections(world, saved);
    });
    const planned = loadSurroundings(world, this.surroundings.get(surroundings).saved);
    const flights = messages.map((value) => loadMessage(world, this.messages.get(value).saved));
    return { flights, planned };
  }

  /** A scripted fault may change any node without an event on that node's lane. */
  private touchedBy(move: Move): Set<NodeState> {
    const { nodes } = this.world;
    const isTouched = ({ name, index }: NodeState) =>
      move.node < 0 || move.node === index || this.events.some(({ node }) => node === name);
    return new Set(nodes.filter(isTouched));
  }

  /** True if the step read the links, and so depends on what other nodes have sent. */
  private dependsOnOthers({ does }: Move): boolean {
    const { rules, spec } = this.world;
    const isOrdered = spec.network.links === 'ordered';
    // No event reports that a node's connection to itself has broken.
    if (isOrdered && 'fate' in does && does.fate === 'lose') return true;
    const kinds = isOrdered ? OF_CONNECTIONS : OF_DATAGRAMS;
    const hasCapacity = rules.some(({ type }) => type === 'capacity');
    return hasCapacity || this.events.some(({ kind }) => kinds.has(kind));
  }

  /**
   * @param planned the environment's entries before the step
   * @param before the messages that were in flight before the step
   */
  private read(touched: Set<NodeState>, planned: readonly Entry[], before: readonly Flight[]) {
    const { world, events } = this;
    this.hasReadings ||= events.some(({ kind, data }) => kind === 'step' && data !== null);
    const fresh = world.queue.pending();
    const entriesOf = (old: readonly Entry[], isOwn: (what: PendingAction) => boolean) => [
      ...old.filter(({ cancelled }) => !cancelled),
      ...fresh.filter(({ action }) => isOwn(action)),
    ];
    const surroundings = this.readSurroundings(entriesOf(planned, isOfSurroundings));
    const messages: number[] = [];
    const sent: number[] = [];
    for (const flight of everyLink(world).flatMap(underwayOn)) {
      const value = this.readMessage(flight);
      messages.push(value);
      if (!before.includes(flight)) sent.push(value);
    }
    const nodes = this.loaded.map((loaded, place) => {
      const node = world.nodes[place];
      if (!node || !touched.has(node)) return loaded.value;
      loaded.value = -1;
      const entries = entriesOf(loaded.entries, (what) => ownerOf(what) === node);
      return this.readNode(node, entries);
    });
    return { nodes, surroundings, messages, sent, events };
  }

  private readNode(node: NodeState, entries: readonly Entry[]): number {
    const { world, values } = this;
    const value = values.of(describeNode(world, node, entries));
    if (this.nodes.has(value)) return value;
    const saved = saveNode(world, node, entries);
    const closing = (this.events = []);
    for (const part of node.parts) closeAsUnknown(world, part, 'still open at the end of the run');
    // No scripted fault reacts to the end of a run.
    world.faultSchedule.due.length = 0;
    this.nodes.set(value, { saved, moves: this.moves.ofNode(node, entries), closing });
    this.nodeValues.push(value);
    this.bytes += NODE_BYTES + 2 * values.textOf(value).length;
    return value;
  }

  private readMessage(flight: Flight): number {
    const value = this.values.of(describeMessage(flight));
    if (this.messages.has(value)) return value;
    const [from, to] = [flight.link.from.index, flight.link.to.index];
    const moves = this.moves.ofMessage(flight);
    this.messages.set(value, { saved: saveMessage(flight), moves, from, to });
    this.bytes += PIECE_BYTES;
    return value;
  }

  private readSurroundings(entries: readonly Entry[]): number {
    const value = this.values.of(describeSurroundings(this.world, entries));
    if (this.surroundings.has(value)) return value;
    const saved = saveSurroundings(this.world, entries);
    const moves = this.moves.ofEntries(entries, -1);
    this.surroundings.set(value, { saved, moves, n: this.environmentCount++ });
    this.bytes += PIECE_BYTES;
    return value;
  }
}

const OF_DATAGRAMS: ReadonlySet<EventKind> = new Set(['delay']);
const OF_CONNECTIONS: ReadonlySet<EventKind> = new Set(['delay', 'linkDown', 'crash', 'restart']);
