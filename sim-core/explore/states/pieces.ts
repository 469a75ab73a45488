/**
 * The pieces of states: nodes, messages and environments. Each distinct piece is stored once, with
 * its possible moves, under the value number of its description.
 */
import { isCrashed } from '../../kernel/world/connections.ts';
import { closeAsUnknown } from '../../kernel/world/emit.ts';
import { LEFT_OPEN, type TraceEvent } from '../../kernel/events/event.ts';
import type { Flight } from '../../kernel/world/links.ts';
import { describeEnvironment, saveEnvironment } from '../../kernel/saved/environment.ts';
import type { SavedEnvironment } from '../../kernel/saved/environment.ts';
import { describeMessage, saveMessage } from '../../kernel/saved/message.ts';
import { saveNode, type Entry, type SavedNode } from '../../kernel/saved/node.ts';
import { describeSearchedNode } from '../../kernel/saved/timer-order.ts';
import type { MessageView, NodeView } from '../../kernel/events/system-view.ts';
import { viewFlight, viewInbox, viewNode } from '../../kernel/world/view-world.ts';
import type { NodeState, World } from '../../kernel/world/world.ts';
import type { Move, Moves } from './moves.ts';
import { ValueMap, type Values } from './values.ts';

export interface NodePiece {
  readonly saved: SavedNode;
  readonly moves: readonly Move[];
  /** The `end` events that the node's open operations get when a run ends. */
  readonly closing: readonly TraceEvent[];
  /** The value number of `closing`, once it is known. */
  closingValue: number | null;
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
  /** Equal for environments that differ only in connections, crashed nodes and pending actions. */
  readonly settings: number;
  /** For each pair of nodes, at `from * nodes + to`: the sum of `BROKEN` and `CRASHED`. */
  readonly links: Uint8Array;
  /** True if a link has a capacity, so that any send depends on the messages in flight. */
  readonly hasCapacity: boolean;
}

/** Estimated size of a saved node: its state machines, excluding its text. */
const NODE_BYTES = 5000;
/** Estimated size of any other piece. */
const PIECE_BYTES = 1500;

/** Flags of a link: its connection is broken, or its receiver has crashed. */
export const BROKEN = 1;
const CRASHED = 2;

export class PieceStore {
  readonly nodes = new ValueMap<NodePiece>();
  readonly messages = new ValueMap<MessagePiece>();
  readonly surroundings = new ValueMap<EnvironmentPiece>();
  /** Value numbers of all node states, in discovery order. */
  readonly nodeValues: number[] = [];
  bytes = 0;
  /** The world's recorder appends to this list. */
  protected events: TraceEvent[] = [];
  private environmentCount = 0;

  constructor(
    private readonly values: Values,
    protected readonly moves: Moves,
  ) {}

  /** Storing a new node ends its open operations, so the node must be loaded again before use. */
  protected readNode(world: World, node: NodeState, entries: readonly Entry[]): number {
    const { values } = this;
    const value = values.of(describeSearchedNode(world, node, entries));
    if (this.nodes.has(value)) return value;
    const saved = saveNode(world, node, entries);
    const view = viewNode(node);
    const inbox = viewInbox(node);
    const closing = (this.events = []);
    for (const part of node.parts) closeAsUnknown(world, part, LEFT_OPEN);
    // No scripted fault reacts to the end of a run.
    world.faultSchedule.due.length = 0;
    const moves = this.moves.ofNode(node, entries);
    this.nodes.set(value, { saved, moves, closing, closingValue: null, view, inbox });
    this.nodeValues.push(value);
    this.bytes += NODE_BYTES + 2 * values.textOf(value).length;
    return value;
  }

  protected readMessage(flight: Flight): number {
    const value = this.values.of(describeMessage(flight));
    if (this.messages.has(value)) return value;
    const from = flight.link.from.index;
    const to = flight.link.to.index;
    const saved = saveMessage(flight);
    const view = viewFlight(flight);
    this.messages.set(value, { saved, view, moves: this.moves.ofMessage(flight), from, to });
    this.bytes += PIECE_BYTES;
    return value;
  }

  protected readSurroundings(world: World, entries: readonly Entry[]): number {
    const description = describeEnvironment(world, entries);
    const value = this.values.of(description);
    if (this.surroundings.has(value)) return value;
    const saved = saveEnvironment(world, entries);
    const moves = this.moves.ofEnvironment(world, entries);
    const hasCapacity = world.rules.some(({ type }) => type === 'capacity');
    const settings = this.values.of({ ...description, dead: null, broken: null, entries: null });
    const n = this.environmentCount++;
    const links = describeLinks(world, saved);
    this.surroundings.set(value, { saved, moves, n, settings, links, hasCapacity });
    this.bytes += PIECE_BYTES * (1 + (moves.length >> 2)) + links.length;
    return value;
  }
}

function describeLinks({ nodes, spec }: World, { broken }: SavedEnvironment): Uint8Array {
  if (spec.network.links !== 'ordered') return new Uint8Array(0);
  const isBroken = (from: NodeState, to: NodeState): boolean =>
    broken.some(([a, b]) => (a === from && b === to) || (a === to && b === from));
  const describe = (from: NodeState, to: NodeState): number =>
    (isBroken(from, to) ? BROKEN : 0) + (isCrashed(to) ? CRASHED : 0);
  return Uint8Array.from(nodes.flatMap((from) => nodes.map((to) => describe(from, to))));
}
