/**
 * Untimed random testing of servers without a clock or a kernel. Each step picks at random among
 * everything that could happen. A message may be delivered late, twice or never. A timer may fire
 * at any time, and a server may crash between any two effects of a step. No schedule is too
 * unlikely, so this reaches corner cases that timed runs hardly ever do.
 *
 * A run ends with an error message at the first violation that `observer.ts` finds.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { uniformBelow } from '../../../../sim-core/base/random/integers.ts';
import { keyedRng } from '../../../../sim-core/base/random/rng.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Effect, Payload } from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import {
  standardStepper,
  type MachineState,
  type Input,
  type Stepper,
} from '../../../../sim-core/kernel/parts/stepper.ts';
import { counter, raftServer, type RaftOptions } from '../index.ts';
import { getMessages, type Envelope } from './outgoing.ts';
import { getDurableFields } from './moves.ts';
import { compare, NO_OBSERVATIONS, observe, type Observations } from './observer.ts';

export interface UntimedOptions {
  readonly seed: number;
  readonly steps: number;
  readonly servers: number;
  readonly options: Partial<RaftOptions>;
  /** Default: the standard stepper. */
  readonly stepper?: Stepper;
}

export interface UntimedResult {
  /** Description of the first violation, or null if there was none. */
  readonly broken: string | null;
  /** Number of entries that some server considered committed. */
  readonly committed: number;
  readonly terms: number;
}

export function runUntimed({ seed, steps, ...config }: UntimedOptions): UntimedResult {
  const rng = keyedRng(seed);
  let draws = 0;
  const draw = (count: number) => uniformBelow(count, rng.u32('untimed', '', draws++));
  const world = newWorld(config);
  for (const node of world.nodes) start(world, node, Infinity);
  const frequencies = drawFrequencies(draw);
  for (let step = 0; step < steps && world.seen.broken === null; step++) {
    const { leaders } = world.seen;
    randomStep(world, frequencies, draw);
    if (step % 64 !== 0 && leaders === world.seen.leaders) continue;
    const machines = world.nodes.flatMap(({ machineState }) => machineState ?? []);
    world.seen = compare(world.seen, machines);
  }
  const { broken, committed, leaders } = world.seen;
  return { broken, committed: committed.length, terms: Object.keys(leaders).length };
}

interface Node {
  readonly name: NodeId;
  readonly machine: ReturnType<typeof raftServer>['parts'][number]['machine'];
  readonly durable: readonly string[];
  machineState: MachineState | null;
  disk: Payload | null;
  /** The key of each running timer, by name. */
  readonly timers: Map<string, string>;
}

interface World {
  readonly nodes: readonly Node[];
  readonly stepper: Stepper;
  readonly inFlight: Envelope[];
  /** Number of sequence numbers that clients have used. */
  requests: number;
  readonly options: Partial<RaftOptions>;
  /** The client's session, if sessions expire, and the ids of its registration requests. */
  session: number | null;
  readonly registrations: Set<string>;
  /** The monotonic clock of every server. It advances with each input. */
  now: number;
  seen: Observations;
}

const MAX_IN_FLIGHT = 60;

function newWorld(config: Omit<UntimedOptions, 'seed' | 'steps'>): World {
  const servers = Array.from({ length: config.servers }, (_, i) => `S${i + 1}`);
  const options = untimedOptions(servers, config.options);
  const nodes = servers.map((name): Node => {
    const [part] = raftServer(name, options).parts;
    assert(part !== undefined, 'a server has one part');
    const { machine, durable } = part;
    return { name, machine, durable, machineState: null, disk: null, timers: new Map() };
  });
  return {
    nodes,
    stepper: config.stepper ?? standardStepper(),
    inFlight: [],
    requests: 0,
    options: config.options,
    session: null,
    registrations: new Set(),
    now: 0,
    seen: NO_OBSERVATIONS,
  };
}

/** Options for servers that replicate a counter. Timer durations do not matter here. */
export function untimedOptions(
  servers: readonly NodeId[],
  options: Partial<RaftOptions>,
): RaftOptions {
  const electionTimeout = { low: 1, high: 2 };
  return { servers, electionTimeout, heartbeat: 1, machine: counter(), ...options };
}

type Draw = (count: number) => number;

/**
 * Probability of each kind of event, in percent. Chosen at random per run, so that runs differ in
 * kind.
 */
interface Frequencies {
  readonly heartbeat: number;
  readonly election: number;
  readonly others: number;
  readonly request: number;
  readonly crash: number;
  readonly loss: number;
  readonly duplication: number;
}

function drawFrequencies(draw: Draw): Frequencies {
  return {
    heartbeat: 5 + draw(15),
    election: 1 + draw(6),
    others: 3 + draw(12),
    request: 2 + draw(8),
    crash: draw(5),
    loss: draw(40),
    duplication: draw(30),
  };
}

/** Performs one random step, most often a message delivery. */
function randomStep(world: World, frequencies: Frequencies, draw: Draw): void {
  const node = world.nodes[draw(world.nodes.length)]!;
  const cut = draw(60) === 0 ? draw(8) : Infinity;
  let roll = draw(100);
  if ((roll -= frequencies.heartbeat) < 0) return fire(world, node, 'heartbeat', cut);
  if ((roll -= frequencies.election) < 0) {
    return fire(world, node, 'electionTimeout', cut);
  }
  if ((roll -= frequencies.others) < 0) {
    return fire(world, node, OTHER_TIMERS[draw(OTHER_TIMERS.length)] ?? '', cut);
  }
  if ((roll -= frequencies.request) < 0) return request(world, node, { draw, cut });
  if ((roll -= frequencies.crash) < 0) return crash(world, node);
  deliver(world, frequencies, { draw, cut });
}

/**
 * Timers of optional features, which do nothing if the feature is off. The leader timeout is the
 * most frequent.
 */
const OTHER_TIMERS = [
  'quorumTimeout',
  'roundTimeout',
  'transferTimeout',
  'lease',
  'leaderTimeout',
  'leaderTimeout',
  'leaderTimeout',
  'leaderTimeout',
];

interface StepOptions {
  readonly draw: Draw;
  /** Number of effects after which the server crashes. */
  readonly cut: number;
}

/** Delivers a random message in flight. The message may be lost, or kept to be delivered again. */
function deliver(
  world: World,
  { loss, duplication }: Frequencies,
  { draw, cut }: StepOptions,
): void {
  const { inFlight } = world;
  if (inFlight.length === 0) return;
  const index = draw(inFlight.length);
  const { to, input } = inFlight[index]!;
  if (duplication <= draw(100)) inFlight.splice(index, 1);
  const node = world.nodes.find(({ name }) => name === to);
  if (node && loss <= draw(100)) handleInput(world, node, input, cut);
}

function fire(world: World, node: Node, type: string, cut: number): void {
  const key = node.timers.get(type);
  if (node.timers.delete(type)) handleInput(world, node, { type, key: key ?? '' }, cut);
}

function request(world: World, node: Node, { draw, cut }: StepOptions): void {
  const sequenceNum = ++world.requests;
  const id = `C1#${sequenceNum}`;
  const { options, nodes } = world;
  const base = { clientId: 'C1', sequenceNum, from: 'C1', request: id };
  const kind = draw(4);
  if (options.sessionTimeout !== undefined && (world.session === null || draw(16) === 0)) {
    const registration = { ...base, command: { op: 'RegisterClient' } };
    world.registrations.add(id);
    return handleInput(world, node, { type: 'RegisterClient', ...registration }, cut);
  }
  const server = nodes[draw(nodes.length)]?.name ?? '';
  if (kind === 0 && options.reads) {
    return handleInput(world, node, { type: 'ClientQuery', ...base, query: { op: 'read' } }, cut);
  }
  if (kind === 1 && options.changes) {
    const [type, field] = CHANGES[draw(CHANGES.length)] ?? CHANGES[0];
    return handleInput(world, node, { type, ...base, command: { op: type, [field]: server } }, cut);
  }
  if (kind === 2 && options.transfers) {
    const command = { op: 'TransferLeadership', target: server };
    return handleInput(world, node, { type: 'TransferLeadership', ...base, command }, cut);
  }
  const { session } = world;
  const command = { command: { op: 'add', by: 1 }, ...(session === null ? {} : { session }) };
  handleInput(world, node, { type: 'ClientRequest', ...base, ...command }, cut);
}

const CHANGES = [
  ['AddServer', 'newServer'],
  ['RemoveServer', 'oldServer'],
  ['AddLearner', 'newServer'],
] as const;

/** The client receives each reply at once. */
function receiveReply(world: World, { request: id = '', status, response }: Input): void {
  if (status === 'OK' && world.registrations.has(id)) world.session = Number(response);
}

function crash(world: World, node: Node): void {
  node.machineState = null;
  node.timers.clear();
  start(world, node, Infinity);
}

function start(world: World, node: Node, cut: number): void {
  const partInput: PartInput = {
    self: { node: node.name, part: 'raft' },
    peers: world.nodes.map(({ name }) => name),
    restored: node.disk,
    key: '',
    opened: {},
  };
  const { state, effects } = world.stepper.start(node.machine, partInput);
  node.machineState = state;
  runEffects(world, node, { type: '' }, effects.slice(0, cut));
}

/** Runs a step and its first `cut` effects. If any effects remain, the server crashes. */
function handleInput(world: World, node: Node, input: Input, cut: number): void {
  if (!node.machineState) return;
  const before = node.machineState;
  world.now += ms(1);
  const read = { ...input, steady: world.now };
  const { state, effects } = world.stepper.step(node.machine, before, read);
  node.machineState = state;
  const done = effects.slice(0, cut);
  world.seen = observe(world.seen, { before, input, after: state, effects: done });
  runEffects(world, node, input, done);
  if (cut < effects.length) crash(world, node);
}

function runEffects(world: World, node: Node, input: Input, effects: readonly Effect[]): void {
  for (const effect of effects) {
    if (effect.type === 'setTimer') node.timers.set(effect.params.name, effect.params.key);
    if (effect.type === 'clearTimer') node.timers.delete(effect.params.name);
    if (effect.type === 'persist' && node.machineState)
      node.disk = getDurableFields(node.machineState, node.durable);
    for (const message of getMessages(effect, node.name, input)) post(world, message);
  }
}

/** Sends a message. The oldest is dropped if too many are in flight. */
function post(world: World, message: Envelope): void {
  if (message.to === 'C1') return receiveReply(world, message.input);
  world.inFlight.push(message);
  if (world.inFlight.length > MAX_IN_FLIGHT) world.inFlight.shift();
}
