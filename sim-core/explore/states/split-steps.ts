/**
 * Memoization of steps. A crash, a loss or a reconnection involves several nodes, and the
 * combinations of their states are too many to memoize. Such a step is therefore split into shares:
 *
 *     the action, on at most one node  -->  A reacts to link.down  -->  B reacts to link.down
 *
 * The kernel runs the nodes in this order too, and nodes cannot see each other within a step, so
 * the result is the same. Each share is memoized by what it reads: the environment, one node, and
 * sometimes that node's connections or the messages in flight.
 *
 * These steps are not split, and the kernel takes them every time:
 * - any step while a link has a capacity, because a sender may wait for a receiver
 * - the start of liveness mode, which changes several nodes directly
 * - a step in which a reaction crashes, makes a decision or wakes another thread
 */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import { listPatternKinds } from '../../kernel/events/pattern.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { Fault } from '../../spec/spec.ts';
import { getDescriptor } from '../../trace/faults/descriptors.ts';
import type { Memories } from './memories.ts';
import type { LocalStep, Move } from './moves.ts';
import { BROKEN, type EnvironmentPiece } from './pieces.ts';
import type { Step } from './space.ts';
import type { LinkInput, Pieces, Stage, StepResult } from './stage.ts';
import { ENTRY_BYTES } from './values.ts';

/** The memoized shares of one move, for one state of its node and one environment. */
export interface SplitMemo {
  /** The nodes whose connections the move may break. */
  readonly ends: readonly number[];
  /** True if the move holds or releases messages, and so depends on all of them. */
  readonly readsAllMessages: boolean;
  /** Keyed by the other things that the move reads (`describeReads`). */
  readonly shares: Map<string, Share>;
}

/** One part of a step. `node` is the new state of the only node that it changes. */
interface Share extends LocalStep {
  /** All messages afterwards, if the share holds or releases any. */
  readonly messages: readonly number[] | null;
  readonly reactions: readonly Reaction[];
}

/** Keyed by the node's state. */
export type PortableShares = Map<number, PortableShare[]>;

/**
 * A share that left its environment unchanged. It has the same result in every environment with the
 * same settings, if the links on which it sent are in the same condition.
 */
interface PortableShare {
  readonly share: Share;
  readonly environment: EnvironmentPiece;
  /** Indices into `environment.links`. */
  readonly links: readonly number[];
}

/** A link input and its memoized shares. A share is null if it cannot be split off. */
interface Reaction extends LinkInput {
  readonly shares: Map<number, Share | null>;
  portableSteps?: PortableShares;
}

/** Combines a node's state and the environment into one key. */
export function getStepKey(node: number, { n }: EnvironmentPiece): number {
  return node + n * (1 << 24);
}

export class SplitSteps {
  /** Approximate memory use. */
  bytes = 0;
  private readonly reactions = new Map<string, Reaction>();
  private readonly names: readonly string[];
  private readonly hasConnections: boolean;
  /** True if a claim or a trigger sees the messages that a broken connection loses. */
  private readonly observesLosses: boolean;

  constructor(
    private readonly config: MinimalModel,
    private readonly stage: Stage,
    private readonly memories: Memories,
  ) {
    this.names = stage.first.nodes.map((node) => stage.nodes.get(node).view.name);
    this.hasConnections = config.network.links === 'ordered';
    this.observesLosses =
      memories.observes('lose') ||
      config.stateConstraint !== undefined ||
      config.script.some((one) => 'when' in one && listPatternKinds(one.when).includes('lose'));
  }

  /**
   * Returns a move's result, or null if the kernel must take the step whole. A local step is stored
   * in `move.steps`, where the caller looks first.
   * @param message for a message's move, the message's index in the state
   */
  take(before: Pieces, move: Move, message: number, key: number): Step | null {
    const environment = this.stage.surroundings.get(before.surroundings);
    const fault = getFault(move, environment);
    if (environment.hasCapacity || fault?.type === 'liveness') return null;
    const node = this.findNode(move, fault);
    const ownKey = getStepKey(before.nodes[node] ?? 0, environment);
    const memo = move.splitSteps?.get(ownKey);
    const known = memo?.shares.get(this.describeReads(before, memo));
    if (known) return this.join(before, known, node, 'fate' in move.does ? message : -1);
    const ported = this.port(move, before, node);
    if (ported) {
      move.steps.set(key, ported);
      return ported;
    }
    const result = this.stage.takeAlone(before, move, message, node);
    const reads = memo ?? this.findReads(move, fault, result.events);
    const share = this.toShare(result, node, reads.readsAllMessages);
    if (node >= 0 && node === move.node && reads.ends.length === 0 && !reads.readsAllMessages) {
      move.steps.set(key, share);
      this.keepPortable(move, before, node, { share, events: result.events });
      return share;
    }
    const readsKey = this.describeReads(before, reads);
    (move.splitSteps ??= new Map()).set(ownKey, reads);
    reads.shares.set(readsKey, share);
    this.bytes += (memo ? 1 : 8) * ENTRY_BYTES + readsKey.length;
    return this.join(before, share, node, 'fate' in move.does ? message : -1);
  }

  /** Returns the index of the node that a move changes directly, or -1. */
  private findNode(move: Move, fault: Fault | null): number {
    if (fault) return 'node' in fault ? this.names.indexOf(fault.node) : -1;
    return this.breaksConnection(move) ? -1 : move.node;
  }

  private breaksConnection({ does }: Move): boolean {
    return this.hasConnections && 'fate' in does && does.fate === 'lose';
  }

  /** The result depends only on the move, its node and the environment. */
  private findReads(move: Move, fault: Fault | null, events: readonly TraceEvent[]): SplitMemo {
    const crashed = events.filter(({ kind }) => kind === 'crash').map(({ node }) => node);
    const names = fault?.type === 'reset' ? fault.between : crashed;
    const ends = this.hasConnections ? names.map((name) => this.names.indexOf(name)) : [];
    const isHeld = events.some(({ kind }) => kind === 'delay');
    return {
      ends: this.breaksConnection(move) ? [move.node] : ends,
      readsAllMessages:
        isHeld || (fault !== null && getDescriptor(fault).releasesMessages === true),
      shares: new Map(),
    };
  }

  /** Describes the connections and messages that a move reads. */
  private describeReads({ nodes, messages }: Pieces, memo: SplitMemo): string {
    const { ends, readsAllMessages } = memo;
    let text = '';
    for (const end of ends) {
      for (const value of nodes) {
        const { connected, node } = this.stage.nodes.get(value).saved;
        const isConnected = connected.some(({ index }) => index === end);
        text += (isConnected ? 2 : 0) + (node.fields.running ? 1 : 0);
      }
    }
    if (!readsAllMessages && !(this.observesLosses && ends.length > 0)) return text;
    for (const value of messages) {
      const { from, to } = this.stage.messages.get(value);
      if (readsAllMessages || ends.includes(from) || ends.includes(to)) text += ` ${value}`;
    }
    return text;
  }

  /**
   * Applies the first share of a step, and then each node's reaction.
   * @param consumed the index of the message that the step consumes, or -1
   */
  private join(before: Pieces, first: Share, node: number, consumed: number): Step | null {
    const nodes = before.nodes.slice();
    if (node >= 0) nodes[node] = first.node;
    let { surroundings, told, isTakenBack } = first;
    const messages = first.messages?.slice() ?? this.listRemaining(before, first, consumed);
    for (const reaction of first.reactions) {
      const share = this.react(reaction, nodes, surroundings);
      if (share === null) return null;
      nodes[reaction.node] = share.node;
      for (const message of share.sent) messages.push(message);
      surroundings = share.surroundings;
      told = this.memories.concatEvents(told, share.told);
      isTakenBack ||= share.isTakenBack;
    }
    const { timers, durations, readsClock, decided } = first;
    const own = { timers, durations, readsClock, decided };
    if (isTakenBack) told = this.memories.internEvents([]);
    return { isLocal: false, isTakenBack, nodes, surroundings, messages, told, ...own };
  }

  /** Returns the messages after a share. A broken connection has none. */
  private listRemaining({ messages }: Pieces, share: Share, consumed: number): number[] {
    const { links } = this.stage.surroundings.get(share.surroundings);
    const remaining = messages.filter((value, index) => {
      const { from, to } = this.stage.messages.get(value);
      const isBroken = ((links[from * this.names.length + to] ?? 0) & BROKEN) !== 0;
      return index !== consumed && !isBroken;
    });
    for (const message of share.sent) remaining.push(message);
    return remaining;
  }

  private react(reaction: Reaction, nodes: readonly number[], surroundings: number): Share | null {
    const key = getStepKey(
      getItem(nodes, reaction.node),
      this.stage.surroundings.get(surroundings),
    );
    const known = reaction.shares.get(key);
    if (known !== undefined) return known;
    const before = { nodes, surroundings, messages: [] };
    const share = this.port(reaction, before, reaction.node) ?? this.notify(reaction, before);
    reaction.shares.set(key, share);
    return share;
  }

  private notify(reaction: Reaction, before: Pieces): Share | null {
    const result = this.stage.notify(before, reaction);
    if (result === null) return null;
    const share = this.toShare(result, reaction.node, false);
    this.keepPortable(reaction, before, reaction.node, { share, events: result.events });
    return share;
  }

  /** Returns the share from another environment that applies in this one too, if there is one. */
  private port(
    owner: Move | Reaction,
    { nodes, surroundings }: Pieces,
    node: number,
  ): Share | null {
    const here = this.stage.surroundings.get(surroundings);
    const isSame = ({ environment, links }: PortableShare): boolean =>
      environment.settings === here.settings &&
      links.every((link) => environment.links[link] === here.links[link]);
    const found = owner.portableSteps?.get(nodes[node] ?? -1)?.find(isSame);
    if (!found) return null;
    this.bytes += 3 * ENTRY_BYTES;
    return { ...found.share, surroundings };
  }

  private keepPortable(
    owner: Move | Reaction,
    { nodes, surroundings }: Pieces,
    node: number,
    { share, events }: { readonly share: Share; readonly events: readonly TraceEvent[] },
  ): void {
    if (!this.hasConnections || share.surroundings !== surroundings) return;
    const links = events
      .filter(({ kind }) => kind === 'send')
      .map(({ peer }) => node * this.names.length + this.names.indexOf(peer));
    const portable = { share, environment: this.stage.surroundings.get(surroundings), links };
    const shares = (owner.portableSteps ??= new Map());
    const value = nodes[node] ?? -1;
    shares.set(value, [...(shares.get(value) ?? []), portable]);
    this.bytes += 4 * ENTRY_BYTES;
  }

  private toShare(result: StepResult, node: number, readsAllMessages: boolean): Share {
    const { nodes, surroundings, messages, sent, timers, events, postponed, decided } = result;
    const { stateConstraint } = this.config;
    const isTakenBack = stateConstraint !== undefined && events.some(stateConstraint);
    this.bytes += (readsAllMessages ? 6 : 4) * ENTRY_BYTES;
    return {
      isLocal: true,
      isTakenBack,
      node: nodes[node] ?? -1,
      surroundings,
      sent,
      timers,
      durations: result.durations,
      readsClock: result.readsClock,
      told: this.memories.internEvents(isTakenBack ? [] : events),
      decided,
      messages: readsAllMessages ? messages : null,
      reactions: postponed.length === 0 ? NO_REACTIONS : postponed.map((one) => this.intern(one)),
    };
  }

  private intern(input: LinkInput): Reaction {
    const key = `${input.node} ${input.type} ${input.peer}`;
    const reaction = this.reactions.get(key) ?? { ...input, shares: new Map() };
    this.reactions.set(key, reaction);
    return reaction;
  }
}

const NO_REACTIONS: readonly Reaction[] = [];

/** Returns the fault that a move injects, from a budget or from the script. */
function getFault({ does, node }: Move, { saved }: EnvironmentPiece): Fault | null {
  if ('fault' in does) return does.fault;
  if (node >= 0 || 'fate' in does) return null;
  const action = saved.entries[does.entry]?.action;
  assert(action !== undefined, 'an executed entry must have been scheduled');
  return action.happens === 'fault' ? action.fault : null;
}
