/**
 * Step execution for the model checker. The real kernel takes every step: one world is restored to
 * a state (`kernel/saved/`), makes one move, and is read back into pieces (`pieces.ts`).
 *
 * `take` restores the whole state. `takeAlone` and `notify` restore one node, and postpone the link
 * inputs of all others (`split-steps.ts`).
 */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import { getFields } from '../../base/text/fields.ts';
import type { Range } from '../../base/random/integers.ts';
import { DRAWN } from '../../kernel/parts/effects.ts';
import { exceededBound } from '../../kernel/world/emit.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import { listLinks, listInFlight, type Flight } from '../../kernel/world/links.ts';
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import type { PendingAction } from '../../kernel/world/perform.ts';
import {
  isEnvironmentAction,
  isStillSaved,
  loadEnvironment,
} from '../../kernel/saved/environment.ts';
import { clearLinks, loadMessage } from '../../kernel/saved/message.ts';
import { getOwner, loadConnections, loadNode, type Entry } from '../../kernel/saved/node.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import {
  BOUNDS,
  type LinkInputType,
  type NodeState,
  type World,
} from '../../kernel/world/world.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { findAlternatives, type DecisionResult } from './alternatives.ts';
import { getDuration, identifyAction, type Move, type Moves } from './moves.ts';
import { PieceStore } from './pieces.ts';
import {
  affectsBehaviour,
  createUntimedWorld,
  executeAction,
  executeLinkInput,
  findLateStarts,
  toAction,
} from './untimed-world.ts';
import type { Values } from './values.ts';
import { isScriptLimit } from './script-limit.ts';

/** A world as the value numbers of its pieces. The messages of a link are in sending order. */
export interface Pieces {
  readonly nodes: readonly number[];
  readonly surroundings: number;
  readonly messages: readonly number[];
}

/** The news that a node's connection to a peer has broken or is up again. */
export interface LinkInput {
  /** Index of the node. */
  readonly node: number;
  readonly type: LinkInputType;
  readonly peer: string;
}

/** The world after a step. */
export interface StepResult extends Pieces {
  readonly events: readonly TraceEvent[];
  /** The messages that the step sent. */
  readonly sent: readonly number[];
  /** The timers that the step has set, as the `text` of their moves. */
  readonly timers: readonly string[];
  readonly durations: readonly Range[];
  readonly readsClock: boolean;
  /** The link inputs that other nodes have yet to receive, in order. */
  readonly postponed: readonly LinkInput[];
  readonly decided: DecisionResult | null;
}

/** The pending actions and messages of a restored state. */
interface Loaded {
  readonly before: Pieces;
  readonly planned: readonly Entry[];
  readonly flights: readonly Flight[];
}

/** A step with more events than this means that parts are calling each other in a cycle. */
const MAX_STEP_EVENTS = 100_000;

const CLOCKS = ['clock', 'trueTime'];

export class Stage extends PieceStore {
  readonly first: StepResult;
  hasReadings = false;
  hasReadClock = false;
  hasFullScript = false;
  /** The number of times that the kernel has taken a step, or a share of one. */
  kernelSteps = 0;
  /** The number of steps that the kernel has taken for the values of random ranges. */
  drawnSteps = 0;
  private readonly world: World;
  private readonly bounds = { ...BOUNDS };
  /** For each node index, the loaded state (if known) and its entries. */
  private readonly loaded: { value: number; entries: Entry[] }[];
  /** The only node that may run (-1 for none), or null if all may. */
  private alone: number | null = null;
  private postponed: LinkInput[] = [];

  constructor(cluster: Cluster, seed: number, values: Values, moves: Moves) {
    super(values, moves);
    const recorder = {
      event: (event: TraceEvent) => void this.events.push(event),
      draw: (domain: string) => void (this.hasReadings ||= affectsBehaviour(domain)),
    };
    const postponesLinkInput = ({ index }: NodeState, type: LinkInputType, peer: string) => {
      if (this.alone === null || this.alone === index) return false;
      this.postponed.push({ node: index, type, peer });
      return true;
    };
    const stepper = memoizeStepper(standardStepper());
    const lateStarts = findLateStarts(cluster, { seed, stepper }, (node) => moves.mayCrash(node));
    const options = {
      seed,
      stepper,
      recorder,
      bounds: this.bounds,
      lateStarts,
      postponesLinkInput,
    };
    this.world = createUntimedWorld(cluster, options);
    this.loaded = this.world.nodes.map(() => ({ value: -1, entries: [] }));
    const before = { nodes: [], surroundings: -1, messages: [] };
    this.first = this.read({ before, planned: [], flights: [] }, () => true, null);
  }

  /** @param message for a message's move, the message's index in the state */
  take(before: Pieces, move: Move, message: number): StepResult {
    const loaded = this.load(before, null);
    const decided = this.execute(loaded, move, message);
    const { events } = this;
    // A scripted fault may change any node without an event on that node's lane.
    const isTouched = ({ name, index }: NodeState): boolean =>
      move.node < 0 || move.node === index || events.some(({ node }) => node === name);
    return this.read(loaded, isTouched, decided);
  }

  /** Takes a move that changes only this node (-1 for none), apart from link inputs. */
  takeAlone(before: Pieces, move: Move, message: number, node: number): StepResult {
    const loaded = this.load(before, node);
    const decided = this.execute(loaded, move, message);
    return this.read(loaded, ({ index }) => index === node, decided);
  }

  /** Delivers a postponed input. Returns null if the node's reaction cannot be taken apart. */
  notify(before: Pieces, { node, type, peer }: LinkInput): StepResult | null {
    const { world } = this;
    const loaded = this.load(before, node);
    const receiver = world.nodes[node];
    assert(receiver !== undefined, 'a link input must have an existing receiver');
    const isInOrder = executeLinkInput(world, receiver, type, peer);
    assert(exceededBound(world) === null, 'a step must terminate');
    const { choices, crashPoints } = world.decisions;
    const result = this.read(loaded, ({ index }) => index === node, null);
    const isPlain = choices.length + crashPoints === 0 && receiver.running;
    return isInOrder && isPlain ? result : null;
  }

  private execute(
    { flights, planned }: Loaded,
    move: Move,
    message: number,
  ): DecisionResult | null {
    const { world } = this;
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
    if (world.decisions.choices.some(({ picked }) => picked.startsWith(DRAWN))) this.drawnSteps++;
    const node = world.nodes[move.node];
    const mayCrash = node !== undefined && world.decisions.crashPoints > 0;
    const crashAccount = mayCrash ? this.moves.findCrashAccount(node.name, move) : null;
    return findAlternatives(move, world.decisions, crashAccount);
  }

  private load(before: Pieces, alone: number | null): Loaded {
    const { world } = this;
    this.kernelSteps++;
    world.queue.clear();
    clearLinks(world);
    // The event counter is not reset, because a waiting step is identified by its event index.
    this.bounds.events = world.events + MAX_STEP_EVENTS;
    world.bytes = world.instances = 0;
    this.events = [];
    this.postponed = [];
    this.alone = alone;
    this.loaded.forEach((loaded, index) => {
      const value = getItem(before.nodes, index);
      const { saved } = this.nodes.get(value);
      if (loaded.value !== value && (alone ?? index) === index) {
        loaded.value = value;
        loaded.entries = loadNode(saved);
      } else if (loaded.value !== value) {
        // The network reads nothing else of a node that does not run.
        saved.node.of.running = saved.node.fields.running;
        saved.node.of.lives = saved.node.fields.lives;
        loaded.value = -1;
      }
      loadConnections(world, saved);
    });
    const planned = loadEnvironment(world, this.surroundings.get(before.surroundings).saved);
    const flights = before.messages.map((one) => loadMessage(world, this.messages.get(one).saved));
    return { before, flights, planned };
  }

  private read(
    { before, planned, flights }: Loaded,
    isTouched: (node: NodeState) => boolean,
    decided: DecisionResult | null,
  ): StepResult {
    const { world, events, postponed } = this;
    const readings = events.filter(hasReading);
    const readsClock = readings.some(({ data }) => CLOCKS.some((one) => one in getFields(data)));
    this.hasReadings ||= readings.length > 0;
    this.hasReadClock ||= readsClock;
    this.hasFullScript ||= events.some(isScriptLimit);
    const fresh = world.queue.pending();
    const mergeEntries = (old: readonly Entry[], isOwn: (action: PendingAction) => boolean) => [
      ...old.filter(({ cancelled }) => !cancelled),
      ...fresh.filter(({ action }) => isOwn(action)),
    ];
    const entries = mergeEntries(planned, isEnvironmentAction);
    const isSameEnvironment =
      this.alone !== null &&
      entries.length === planned.length &&
      entries.every((entry, index) => entry === planned[index]) &&
      !events.some(({ kind }) => kind === 'crash' || kind === 'restart') &&
      isStillSaved(world, this.surroundings.get(before.surroundings).saved);
    const surroundings = isSameEnvironment
      ? before.surroundings
      : this.readSurroundings(world, entries);
    const messages: number[] = [];
    const sent: number[] = [];
    for (const flight of listAllFlights(world)) {
      const old = before.messages[flights.indexOf(flight)];
      const isSame = old !== undefined && this.messages.get(old).saved.held === flight.held;
      const value = isSame ? old : this.readMessage(flight);
      messages.push(value);
      if (old === undefined) sent.push(value);
    }
    const nodes = this.loaded.map((loaded, index) => {
      const node = world.nodes[index];
      if (!node || !isTouched(node)) return getItem(before.nodes, index);
      loaded.value = -1;
      const own = mergeEntries(loaded.entries, (action) => getOwner(action) === node);
      return this.readNode(world, node, own);
    });
    const slots = fresh.flatMap(({ action }) => (action.happens === 'timer' ? action : []));
    const timers = slots.map(identifyAction);
    const durations = slots.map(getDuration);
    const own = { sent, timers, durations, readsClock, events, postponed, decided };
    return { nodes, surroundings, messages, ...own };
  }
}

function listAllFlights(world: World): Flight[] {
  const flights: Flight[] = [];
  for (const link of listLinks(world)) if (link.first) flights.push(...listInFlight(link));
  return flights;
}

/** True for a step that read a clock or a random number. A search tries every choice. */
function hasReading({ kind, data }: TraceEvent): boolean {
  const isReading = (field: string): boolean => field !== 'choices' && field !== 'enumerates';
  return kind === 'step' && Object.keys(getFields(data)).some(isReading);
}
