/**
 * Untimed random testing of servers without a clock or a kernel. Each step picks at random among
 * everything that could happen. A message may be delivered late, twice or never. A timer may fire
 * at any time, and a server may crash between any two effects of a step. No schedule is too
 * unlikely, so this reaches corner cases that timed runs hardly ever do.
 *
 * A run ends with an error message at the first violation that `observer.ts` finds.
 */
import { assert } from '../../../base/assert.ts';
import { below } from '../../../base/integers.ts';
import { keyedLuck } from '../../../base/luck.ts';
import type { NodeId } from '../../../base/names.ts';
import { ms } from '../../../base/time.ts';
import type { Effect, Payload } from '../../../kernel/effects.ts';
import type { PartInput } from '../../../kernel/part.ts';
import {
  standardStepper,
  type ChartState,
  type Input,
  type Stepper,
} from '../../../kernel/stepper.ts';
import { counter, raftServer, type RaftOptions } from '../index.ts';
import { messagesOf, type Post } from './messages-of.ts';
import { diskOf } from './moves.ts';
import { compare, NOTHING_SEEN, observe, type Seen } from './observer.ts';

export interface Untimed {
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

export function runUntimed({ seed, steps, ...how }: Untimed): UntimedResult {
  const luck = keyedLuck(seed);
  let draws = 0;
  const draw = (count: number) => below(count, luck.u32('untimed', '', draws++));
  const world = newWorld(how);
  for (const node of world.nodes) start(world, node, Infinity);
  const frequencies = drawFrequencies(draw);
  for (let step = 0; step < steps && world.seen.broken === null; step++) {
    const { leaders } = world.seen;
    something(world, frequencies, draw);
    if (step % 64 !== 0 && leaders === world.seen.leaders) continue;
    const charts = world.nodes.flatMap(({ machineState }) => machineState ?? []);
    world.seen = compare(world.seen, charts);
  }
  const { broken, committed, leaders } = world.seen;
  return { broken, committed: committed.length, terms: Object.keys(leaders).length };
}

interface Node {
  readonly name: NodeId;
  readonly machine: ReturnType<typeof raftServer>['parts'][number]['machine'];
  readonly durable: readonly string[];
  machineState: ChartState | null;
  disk: Payload | null;
  /** The key of each running timer, by name. */
  readonly timers: Map<string, string>;
}

interface World {
  readonly nodes: readonly Node[];
  readonly stepper: Stepper;
  readonly inFlight: Post[];
  /** Number of sequence numbers that clients have used. */
  requests: number;
  readonly options: Partial<RaftOptions>;
  /** The client's session, if sessions expire, and the ids of its registration requests. */
  session: number | null;
  readonly registrations: Set<string>;
  /** The monotonic clock of every server. It advances with each input. */
  now: number;
  seen: Seen;
}

const MESSAGES = 60;

function newWorld(how: Omit<Untimed, 'seed' | 'steps'>): World {
  const servers = Array.from({ length: how.servers }, (_, i) => `S${i + 1}`);
  const options = untimedOptions(servers, how.options);
  const nodes = servers.map((name): Node => {
    const [part] = raftServer(name, options).parts;
    assert(part !== undefined, 'a server has one part');
    const { machine, durable } = part;
    return { name, machine, durable, machineState: null, disk: null, timers: new Map() };
  });
  return {
    nodes,
    stepper: how.stepper ?? standardStepper(),
    inFlight: [],
    requests: 0,
    options: how.options,
    session: null,
    registrations: new Set(),
    now: 0,
    seen: NOTHING_SEEN,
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
function something(world: World, frequencies: Frequencies, draw: Draw): void {
  const node = world.nodes[draw(world.nodes.length)]!;
  const cut = draw(60) === 0 ? draw(8) : Infinity;
  let what = draw(100);
  if ((what -= frequencies.heartbeat) < 0) return fire(world, node, 'heartbeat', cut);
  if ((what -= frequencies.election) < 0) {
    return fire(world, node, 'electionTimeout', cut);
  }
  if ((what -= frequencies.others) < 0) {
    return fire(world, node, OTHERS[draw(OTHERS.length)] ?? '', cut);
  }
  if ((what -= frequencies.request) < 0) return request(world, node, { draw, cut });
  if ((what -= frequencies.crash) < 0) return crash(world, node);
  deliver(world, frequencies, { draw, cut });
}

/**
 * Timers of optional features, which do nothing if the feature is off. The leader timeout is the
 * most frequent.
 */
const OTHERS = [
  'quorumTimeout',
  'roundTimeout',
  'transferTimeout',
  'lease',
  'leaderTimeout',
  'leaderTimeout',
  'leaderTimeout',
  'leaderTimeout',
];

interface How {
  readonly draw: Draw;
  /** Number of effects after which the server crashes. */
  readonly cut: number;
}

/** Delivers a random message in flight. The message may be lost, or kept to be delivered again. */
function deliver(world: World, { loss, duplication }: Frequencies, { draw, cut }: How): void {
  const { inFlight } = world;
  if (inFlight.length === 0) return;
  const place = draw(inFlight.length);
  const { to, input } = inFlight[place]!;
  if (duplication <= draw(100)) inFlight.splice(place, 1);
  const node = world.nodes.find(({ name }) => name === to);
  if (node && loss <= draw(100)) take(world, node, input, cut);
}

function fire(world: World, node: Node, type: string, cut: number): void {
  const key = node.timers.get(type);
  if (node.timers.delete(type)) take(world, node, { type, key: key ?? '' }, cut);
}

function request(world: World, node: Node, { draw, cut }: How): void {
  const sequenceNum = ++world.requests;
  const id = `C1#${sequenceNum}`;
  const { options, nodes } = world;
  const asked = { clientId: 'C1', sequenceNum, from: 'C1', request: id };
  const kind = draw(4);
  if (options.sessionTimeout !== undefined && (world.session === null || draw(16) === 0)) {
    const registration = { ...asked, command: { op: 'RegisterClient' } };
    world.registrations.add(id);
    return take(world, node, { type: 'RegisterClient', ...registration }, cut);
  }
  const server = nodes[draw(nodes.length)]?.name ?? '';
  if (kind === 0 && options.reads) {
    return take(world, node, { type: 'ClientQuery', ...asked, query: { op: 'read' } }, cut);
  }
  if (kind === 1 && options.changes) {
    const [type, field] = CHANGES[draw(CHANGES.length)] ?? CHANGES[0];
    return take(world, node, { type, ...asked, command: { op: type, [field]: server } }, cut);
  }
  if (kind === 2 && options.transfers) {
    const command = { op: 'TransferLeadership', target: server };
    return take(world, node, { type: 'TransferLeadership', ...asked, command }, cut);
  }
  const { session } = world;
  const command = { command: { op: 'add', by: 1 }, ...(session === null ? {} : { session }) };
  take(world, node, { type: 'ClientRequest', ...asked, ...command }, cut);
}

const CHANGES = [
  ['AddServer', 'newServer'],
  ['RemoveServer', 'oldServer'],
  ['AddLearner', 'newServer'],
] as const;

/** The client receives each reply at once. */
function hear(world: World, { request: id = '', status, response }: Input): void {
  if (status === 'OK' && world.registrations.has(id)) world.session = Number(response);
}

function crash(world: World, node: Node): void {
  node.machineState = null;
  node.timers.clear();
  start(world, node, Infinity);
}

function start(world: World, node: Node, cut: number): void {
  const told: PartInput = {
    self: { node: node.name, part: 'raft' },
    peers: world.nodes.map(({ name }) => name),
    restored: node.disk,
    key: '',
    opened: {},
  };
  const { state, effects } = world.stepper.start(node.machine, told);
  node.machineState = state;
  carryOut(world, node, { type: '' }, effects.slice(0, cut));
}

/** Runs a step and its first `cut` effects. If any effects remain, the server crashes. */
function take(world: World, node: Node, input: Input, cut: number): void {
  if (!node.machineState) return;
  const before = node.machineState;
  world.now += ms(1);
  const read = { ...input, steady: world.now };
  const { state, effects } = world.stepper.step(node.machine, before, read);
  node.machineState = state;
  const done = effects.slice(0, cut);
  world.seen = observe(world.seen, { before, input, after: state, effects: done });
  carryOut(world, node, input, done);
  if (cut < effects.length) crash(world, node);
}

function carryOut(world: World, node: Node, input: Input, effects: readonly Effect[]): void {
  for (const effect of effects) {
    if (effect.type === 'setTimer') node.timers.set(effect.params.name, effect.params.key);
    if (effect.type === 'clearTimer') node.timers.delete(effect.params.name);
    if (effect.type === 'persist' && node.machineState)
      node.disk = diskOf(node.machineState, node.durable);
    for (const message of messagesOf(effect, node.name, input)) post(world, message);
  }
}

/** Sends a message. The oldest is dropped if too many are in flight. */
function post(world: World, message: Post): void {
  if (message.to === 'C1') return hear(world, message.input);
  world.inFlight.push(message);
  if (world.inFlight.length > MESSAGES) world.inFlight.shift();
}
