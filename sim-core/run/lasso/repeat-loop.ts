/**
 * Verification of a lasso's loop. The kernel takes the stem and then repeats the loop, with real
 * times. The loop must be fair, and every round must end in the state in which it began, or in that
 * state with higher counters (`counters.ts`).
 */
import { getFields } from '../../base/text/fields.ts';
import { canonical } from '../../base/json.ts';
import { isOwnKey } from '../../conventions/packed.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { matchNames } from '../../kernel/schedule/match-names.ts';
import { followSteps, takeStep, withoutRandomFaults } from '../../kernel/follow-steps.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import { listInFlight, listLinks } from '../../kernel/world/links.ts';
import { RANDOM } from '../../kernel/parts/part.ts';
import { getActionName, type PendingAction } from '../../kernel/world/perform.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { newWorld } from '../../kernel/run-world.ts';
import { describeNode } from '../../kernel/saved/describe-node.ts';
import { describeEnvironment, isEnvironmentAction } from '../../kernel/saved/environment.ts';
import { describeMessage } from '../../kernel/saved/message.ts';
import { getOwner } from '../../kernel/saved/node.ts';
import { readState } from '../../kernel/parts/stepper.ts';
import type { World, WorldSpec } from '../../kernel/world/world.ts';
import type { Cluster, MinimalModel } from '../../lesson/scenario.ts';
import type { Fault } from '../../spec/spec.ts';
import { compareNumbers, compareStates, getShape, withoutCallIds } from './counters.ts';

/**
 * A loop is taken at least `MIN_ROUNDS` times, and one that is not exact for at least `MIN_STEPS`
 * steps. A retry limit or a deadline within that range is not mistaken for a livelock.
 */
const MIN_ROUNDS = 200;
const MIN_STEPS = 5000;

/** Limits the cost of verifying a link. */
const MAX_LOOP_STEPS = 200;

/** A lesson's cluster, or one of its models. */
export type LassoCluster = Cluster & Partial<MinimalModel>;

export interface RepeatedLoop {
  /** False if the states differ in their counters. */
  readonly isExact: boolean;
  /** The fields of the nodes' states that grow, and the clock if a node reads it. */
  readonly counters: readonly string[];
  readonly rounds: number;
  /** True if the loop draws the length of a timer, or makes a random choice. */
  readonly isRandom: boolean;
  /** Takes no further step. The world has been through the stem and all rounds. */
  readonly world: World;
}

/**
 * Returns a clause that says why the loop does not repeat, if it does not.
 * @param spec has no interventions
 */
export function repeatLoop(
  cluster: LassoCluster,
  spec: WorldSpec,
  stem: readonly Step[],
  loop: readonly Step[],
): Result<RepeatedLoop> {
  if (loop.length > MAX_LOOP_STEPS) return err(`a loop has at most ${MAX_LOOP_STEPS} steps`);
  if (loop.some((step) => isFault(cluster, step))) return err('the loop contains a fault');
  const seen = { hasDraw: false, hasClock: false };
  const growth = cluster.watchGrowth?.();
  const stepper = growth?.watch(spec.stepper) ?? spec.stepper;
  const world = newWorld(withoutRandomFaults(watchReadings({ ...spec, stepper }, seen)));
  const { taken, pending, met } = followSteps(world, { do: 'steps', steps: stem });
  if (met !== null || taken.includes(null)) return err('a step before the loop does not apply');
  const standing = findStandingFault(cluster, world, stem);
  if (standing !== null) return err(standing);
  seen.hasDraw = seen.hasClock = false;
  const fieldsBefore = listFields(world);
  const rounds = new Rounds(world, loop);
  const listChanged = () =>
    [...listFields(world)].filter(([key, text]) => fieldsBefore.get(key) !== text);
  // Call ids make no difference to code that neither reads nor keeps them.
  const ignoresIds = () => cluster.derived?.exactCallers.size === 0 && listChanged().length === 0;
  const isExact = (): boolean =>
    !seen.hasClock && (rounds.isExact || (rounds.isExactButForIds && ignoresIds()));
  while (rounds.count < MIN_ROUNDS || (!isExact() && rounds.count * loop.length < MIN_STEPS)) {
    const problem = rounds.takeNext();
    if (problem !== null) return err(`${problem} in round ${rounds.count}`);
  }
  const starved = findStarved(cluster, world, pending);
  if (starved !== undefined) return err(`the loop is unfair: it postpones ${starved} forever`);
  if (rounds.hasUnusedOption) return err('the loop is unfair: it never picks one of its options');
  const fields = new Set(listChanged().map(([key]) => key.slice(key.indexOf('\n') + 1)));
  // If only the clock advances, the search tests the loop against the declared times.
  const hasCounter = seen.hasClock ? fields.size > 0 : !isExact();
  if (hasCounter && growth?.mayProgress()) return err('a counter in the loop may reach a limit');
  return ok({
    isExact: isExact(),
    rounds: rounds.count,
    counters: [...[...fields].sort(), ...(seen.hasClock ? ['the clock'] : [])],
    isRandom: seen.hasDraw || rounds.hasChoices,
    world,
  });
}

/** Notes in `seen` whether a node draws a random delay or number, and whether it reads a clock. */
function watchReadings(spec: WorldSpec, seen: { hasDraw: boolean; hasClock: boolean }): WorldSpec {
  const recorder: Recorder = {
    ...spec.recorder,
    event(event, entered) {
      for (const field in getFields(event.kind === 'step' ? event.data : null)) {
        if (field === 'random' || field === RANDOM) seen.hasDraw = true;
        else if (field !== 'choices' && field !== 'enumerates') seen.hasClock = true;
      }
      spec.recorder?.event(event, entered);
    },
    draw: (domain) => void (seen.hasDraw ||= domain === 'timer'),
  };
  return { ...spec, recorder };
}

/** A pending action in any round: its shape, and its rank among the actions of that shape. */
interface Position {
  readonly shape: string;
  readonly rank: number;
}

class Rounds {
  count = 0;
  isExact = true;
  isExactButForIds = true;
  private state: readonly string[];
  private readonly positions: Position[] = [];
  private readonly offered = new Set<string>();
  private readonly picked = new Set<string>();

  constructor(
    private readonly world: World,
    private readonly loop: readonly Step[],
  ) {
    this.state = describeWorld(world);
  }

  get hasChoices(): boolean {
    return this.offered.size > 0;
  }

  get hasUnusedOption(): boolean {
    return this.picked.size < this.offered.size;
  }

  /** Returns what went wrong, or null. */
  takeNext(): string | null {
    const { world } = this;
    this.count++;
    for (const [index, { at: _, ...step }] of this.loop.entries()) {
      const actions = listActions(world);
      // The first round follows the names in the steps. Later rounds have other sequence numbers.
      const position = this.positions[index] ?? ('take' in step && locate(actions, step.take));
      const action = position && listAlike(actions, position.shape)[position.rank];
      const taken = action && takeStep(world, { ...step, take: action.name });
      if (!position || !taken || taken === 'time') return 'a step of the loop does not apply';
      this.positions[index] = position;
      this.noteChoices(position.shape);
    }
    const state = describeWorld(world);
    const order = compareStates(this.state, state);
    this.isExactButForIds &&= joinWithoutIds(this.state) === joinWithoutIds(state);
    this.state = state;
    this.isExact &&= order === 'equal';
    return order === 'different' ? 'the loop does not return to its first state' : null;
  }

  private noteChoices(shape: string): void {
    const earlier = [shape];
    for (const { options, picked } of this.world.decisions.choices) {
      if (options.length < 2) continue;
      for (const option of options) this.offered.add(canonical([...earlier, option]));
      earlier.push(picked);
      this.picked.add(canonical(earlier));
    }
  }
}

interface NamedAction {
  readonly name: string;
  /** Includes a message's content, which its name omits. */
  readonly text: string;
  readonly shape: string;
}

const described = new WeakMap<PendingAction, NamedAction>();

function listActions({ queue }: World): NamedAction[] {
  return queue.pending().map(({ action }) => {
    const name = getActionName(action);
    const known = described.get(action);
    if (known?.name === name) return known;
    const text = action.happens === 'deliver' ? canonical(describeMessage(action)) : name;
    const named = { name, text, shape: getShape(text) };
    described.set(action, named);
    return named;
  });
}

function listAlike(actions: readonly NamedAction[], shape: string): NamedAction[] {
  return actions
    .filter((action) => action.shape === shape)
    .sort((a, b) => compareNumbers(a.text, b.text) || compareNumbers(a.name, b.name));
}

function locate(actions: readonly NamedAction[], name: string): Position | undefined {
  const action = actions.find((one) => one.name === name);
  return action && { shape: action.shape, rank: listAlike(actions, action.shape).indexOf(action) };
}

/** Returns the pieces of the world's state, as the model checker sees them. */
function describeWorld(world: World): string[] {
  const entries = world.queue.pending();
  const nodes = world.nodes.map((node) => {
    const own = entries.filter(({ action }) => getOwner(action) === node);
    return describeNode(world, node, own);
  });
  const messages = listLinks(world).flatMap((link) => {
    const flights = listInFlight(link).map(describeMessage);
    return link.behaviour.ordered && flights.length > 0 ? [flights] : flights;
  });
  const planned = entries.filter(({ action }) => isEnvironmentAction(action));
  return [...nodes, ...messages, describeEnvironment(world, planned)].map((one) => canonical(one));
}

function joinWithoutIds(pieces: readonly string[]): string {
  return pieces.map(withoutCallIds).sort().join();
}

/** Returns the text of each field, by its part's address and its name. `$` marks hidden fields. */
function listFields({ nodes }: World): Map<string, string> {
  const fields = nodes
    .flatMap(({ parts }) => parts)
    .flatMap(({ address, snapshot }) =>
      Object.entries(snapshot ? readState(snapshot).context : {})
        .filter(([field]) => isOwnKey(field))
        .map(([field, value]) => [`${address}\n${field}`, canonical(value)] as const),
    );
  return new Map(fields);
}

/** A model whose messages are kept delivers a message by duplicating it. */
function isFault({ messages }: LassoCluster, step: Step): boolean {
  if ('fault' in step || step.crashAt !== undefined) return true;
  return step.fate !== undefined && !(step.fate === 'duplicate' && messages === 'kept');
}

/** Returns an action that was pending before the first round and is still pending. */
function findStarved(
  { disabled = [] }: LassoCluster,
  { queue }: World,
  before: readonly string[],
): string | undefined {
  const isDisabled = matchNames(disabled);
  return queue
    .pending()
    .map(({ action }) => getActionName(action))
    .find((name) => before.includes(name) && !isDisabled({ name }));
}

/** Describes a fault that lasts through the loop, unless the scenario makes it permanent. */
function findStandingFault(
  { script, derived }: LassoCluster,
  { nodes, partitions, clogs }: World,
  stem: readonly Step[],
): string | null {
  const scripted = script.flatMap((one) => ('fault' in one ? [one.fault] : []));
  const matches = (type: Fault['type'], node?: string) => (fault: Fault) =>
    fault.type === type && (!('node' in fault) || fault.node === node);
  const isPermanent = (start: Fault['type'], end: Fault['type'], node?: string): boolean =>
    scripted.some(matches(start, node)) && !scripted.some(matches(end, node));
  if (partitions.length > 0 && !isPermanent('partition', 'heal')) return 'a partition never heals';
  if (clogs.length > 0 && !isPermanent('clog', 'unclog')) return 'a link stays clogged';
  for (const { name, running, paused } of nodes) {
    if (paused && !isPermanent('pause', 'resume', name)) return `${name} stays paused`;
    // A process that exits by itself has not crashed.
    const hasCrashed = stem.some(
      (step) =>
        step.crashAt !== undefined || ('fault' in step && matches('crash', name)(step.fault)),
    );
    const mayStayDown = derived?.stayDown.includes(name) || isPermanent('crash', 'restart', name);
    if (!running && hasCrashed && !mayStayDown) return `${name} never restarts`;
  }
  return null;
}
