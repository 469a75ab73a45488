/**
 * Step execution for the model checker. The real kernel takes every step: one world is restored to
 * a state (`kernel/saved/`), makes one move, and is read back. This module stores the pieces of
 * states, each with its possible moves.
 *
 * A step that reads only one node is memoized (`space.ts`). A step that reads connections or
 * partitions, or that is a scripted fault, is executed every time and costs 50 times as much.
 */
import { assert } from '../../base/assert.ts';
import { getFields } from '../../base/fields.ts';
import { closeAsUnknown, exceededBound } from '../../kernel/emit.ts';
import type { EventKind, TraceEvent } from '../../kernel/event.ts';
import { listLinks, listInFlight, type Flight } from '../../kernel/links.ts';
import type { PendingAction } from '../../kernel/perform.ts';
import { memoizeStepper } from '../../kernel/memoized-stepper.ts';
import { describeNode } from '../../kernel/saved/describe-node.ts';
import {
  describeMessage,
  clearLinks,
  loadMessage,
  saveMessage,
} from '../../kernel/saved/message.ts';
import {
  loadConnections,
  loadNode,
  getOwner,
  saveNode,
  type Entry,
  type SavedNode,
} from '../../kernel/saved/node.ts';
import {
  describeEnvironment,
  isEnvironmentAction,
  loadEnvironment,
  saveEnvironment,
  type SavedEnvironment,
} from '../../kernel/saved/environment.ts';
import { standardStepper } from '../../kernel/stepper.ts';
import { viewFlight, viewInbox, viewNode } from '../../kernel/view-world.ts';
import type { MessageView, NodeView } from '../../kernel/system-view.ts';
import { BOUNDS, type NodeState, type World } from '../../kernel/world.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { findAlternatives, type DecisionResult } from './alternatives.ts';
import type { Move, Moves } from './moves.ts';
import {
  toAction,
  executeAction,
  affectsBehaviour,
  createUntimedWorld,
  findLateStarts,
} from './untimed-world.ts';
import { ValueMap, type Values } from './values.ts';

export interface NodePiece {
  readonly saved: SavedNode;
  readonly moves: readonly Move[];
  /** The `end` events that the node's open operations get when a run ends. */
  readonly closing: readonly TraceEvent[];
  readonly view: NodeView;
  readonly inbox: readonly MessageView[];
}

export interface MessagePiece {
  readonly saved: Flight;
  readonly view: MessageView;
  readonly moves: readonly Move[];
  /** Indices of the sender and the receiver. */
  readonly from: number;
  readonly to: number;
}

export interface EnvironmentPiece {
  readonly saved: SavedEnvironment;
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
export interface StepResult extends Pieces {
  readonly events: readonly TraceEvent[];
  /** The messages that the step sent. */
  readonly sent: readonly number[];
  /** True if the move has this result in every state with the same node and environment. */
  readonly isLocal: boolean;
  readonly decided: DecisionResult | null;
}

/** A step with more events than this means that parts are calling each other in a cycle. */
const MAX_STEP_EVENTS = 100_000;

/**
 * Estimated size of a saved node (its state machines, excluding its text), and of any other piece.
 */
const [NODE_BYTES, PIECE_BYTES] = [5000, 1500];

export class Stage {
  readonly nodes = new ValueMap<NodePiece>();
  readonly messages = new ValueMap<MessagePiece>();
  readonly surroundings = new ValueMap<EnvironmentPiece>();
  /** Value numbers of all node states, in discovery order. */
  readonly nodeValues: number[] = [];
  readonly first: StepResult;
  bytes = 0;
  hasReadings = false;
  private readonly world: World;
  private readonly bounds = { ...BOUNDS };
  private events: TraceEvent[] = [];
  private environmentCount = 0;
  /** For each node index, the loaded state (if known) and its entries. */
  private readonly loaded: { value: number; entries: Entry[] }[];

  constructor(
    cluster: Cluster,
    seed: number,
    private readonly values: Values,
    private readonly moves: Moves,
  ) {
    const recorder = {
      event: (event: TraceEvent) => void this.events.push(event),
      draw: (domain: string) => void (this.hasReadings ||= affectsBehaviour(domain)),
    };
    const stepper = memoizeStepper(standardStepper());
    const lateStarts = findLateStarts(cluster, { seed, stepper }, (node) => moves.mayCrash(node));
    const { bounds } = this;
    this.world = createUntimedWorld(cluster, { seed, stepper, recorder, bounds, lateStarts });
    this.loaded = this.world.nodes.map(() => ({ value: -1, entries: [] }));
    this.first = { ...this.read(new Set(this.world.nodes), [], []), isLocal: false, decided: null };
  }

  /** @param message for a message's move, the message's index in the state */
  take(before: Pieces, move: Move, message: number): StepResult {
    const { world } = this;
    const { flights, planned } = this.load(before);
    const { does, decisions } = move;
    if ('fate' in does) {
      const flight = flights[message];
      assert(flight !== undefined, 'a delivered message must be in flight');
      executeAction(world, flight, does.fate, decisions);
    } else if ('fault' in does) executeAction(world, toAction(does.fault), 'deliver', decisions);
    else {
      const entry = (this.loaded[move.node]?.entries ?? planned)[does.entry];
      assert(entry !== undefined, 'an executed entry must have been scheduled');
      entry.cancelled = true;
      executeAction(world, entry.action, 'deliver', decisions);
    }
    assert(exceededBound(world) === null, 'a step must terminate');
    const touched = this.touchedBy(move);
    const isLocal = move.node >= 0 && touched.size === 1 && !this.dependsOnOthers(move);
    const node = world.nodes[move.node];
    const mayCrash = node !== undefined && world.decisions.crashPoints > 0;
    const crashAccount = mayCrash ? this.moves.findCrashAccount(node.name) : null;
    const decided = findAlternatives(move, world.decisions, crashAccount);
    return { ...this.read(touched, planned, flights), isLocal, decided };
  }

  private load({ nodes, surroundings, messages }: Pieces) {
    const { world } = this;
    world.queue.clear();
    clearLinks(world);
    // The event counter is not reset, because a waiting step is identified by its event index.
    this.bounds.events = world.events + MAX_STEP_EVENTS;
    world.bytes = world.instances = 0;
    this.events = [];
    this.loaded.forEach((loaded, index) => {
      const value = nodes[index] ?? -1;
      const { saved } = this.nodes.get(value);
      if (loaded.value !== value) Object.assign(loaded, { value, entries: loadNode(saved) });
      loadConnections(world, saved);
    });
    const planned = loadEnvironment(world, this.surroundings.get(surroundings).saved);
    const flights = messages.map((value) => loadMessage(world, this.messages.get(value).saved));
    return { flights, planned };
  }

  /**
   * Returns the nodes that the move may have changed. A scripted fault may change any node without
   * an event on that node's lane.
   */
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
    const kinds = isOrdered ? CONNECTION_LINK_EVENTS : DATAGRAM_LINK_EVENTS;
    const hasCapacity = rules.some(({ type }) => type === 'capacity');
    return hasCapacity || this.events.some(({ kind }) => kinds.has(kind));
  }

  /**
   * @param planned the environment's entries before the step
   * @param before the messages that were in flight before the step
   */
  private read(touched: Set<NodeState>, planned: readonly Entry[], before: readonly Flight[]) {
    const { world, events } = this;
    this.hasReadings ||= events.some(hasReading);
    const fresh = world.queue.pending();
    const mergeEntries = (old: readonly Entry[], isOwn: (action: PendingAction) => boolean) => [
      ...old.filter(({ cancelled }) => !cancelled),
      ...fresh.filter(({ action }) => isOwn(action)),
    ];
    const surroundings = this.readSurroundings(mergeEntries(planned, isEnvironmentAction));
    const messages: number[] = [];
    const sent: number[] = [];
    for (const flight of listLinks(world).flatMap(listInFlight)) {
      const value = this.readMessage(flight);
      messages.push(value);
      if (!before.includes(flight)) sent.push(value);
    }
    const nodes = this.loaded.map((loaded, index) => {
      const node = world.nodes[index];
      if (!node || !touched.has(node)) return loaded.value;
      loaded.value = -1;
      const entries = mergeEntries(loaded.entries, (action) => getOwner(action) === node);
      return this.readNode(node, entries);
    });
    return { nodes, surroundings, messages, sent, events };
  }

  private readNode(node: NodeState, entries: readonly Entry[]): number {
    const { world, values } = this;
    const value = values.of(describeNode(world, node, entries));
    if (this.nodes.has(value)) return value;
    const saved = saveNode(world, node, entries);
    const [view, inbox] = [viewNode(node), viewInbox(node)];
    const closing = (this.events = []);
    for (const part of node.parts) closeAsUnknown(world, part, 'still open at the end of the run');
    // No scripted fault reacts to the end of a run.
    world.faultSchedule.due.length = 0;
    this.nodes.set(value, { saved, moves: this.moves.ofNode(node, entries), closing, view, inbox });
    this.nodeValues.push(value);
    this.bytes += NODE_BYTES + 2 * values.textOf(value).length;
    return value;
  }

  private readMessage(flight: Flight): number {
    const value = this.values.of(describeMessage(flight));
    if (this.messages.has(value)) return value;
    const [from, to] = [flight.link.from.index, flight.link.to.index];
    const moves = this.moves.ofMessage(flight);
    this.messages.set(value, {
      saved: saveMessage(flight),
      view: viewFlight(flight),
      moves,
      from,
      to,
    });
    this.bytes += PIECE_BYTES;
    return value;
  }

  private readSurroundings(entries: readonly Entry[]): number {
    const value = this.values.of(describeEnvironment(this.world, entries));
    if (this.surroundings.has(value)) return value;
    const saved = saveEnvironment(this.world, entries);
    const moves = this.moves.ofEntries(entries, -1);
    this.surroundings.set(value, { saved, moves, n: this.environmentCount++ });
    this.bytes += PIECE_BYTES;
    return value;
  }
}

/** True for a step that read a clock or a random number. A search tries every choice. */
function hasReading({ kind, data }: TraceEvent): boolean {
  return kind === 'step' && Object.keys(getFields(data)).some((field) => field !== 'choices');
}

const DATAGRAM_LINK_EVENTS: ReadonlySet<EventKind> = new Set(['delay']);
const CONNECTION_LINK_EVENTS: ReadonlySet<EventKind> = new Set([
  'delay',
  'linkDown',
  'crash',
  'restart',
]);
