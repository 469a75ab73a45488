/**
 * A thread takes one input at a time. What arrives goes into its inbox:
 *
 *     arrives --> inbox --> taken --> (works on it) --> steps --> carries out its effects
 *                  ^                  service time                 waits for disk or link
 *                  held while the node is paused, the thread is busy or waits,
 *                  or a part is in a state that awaits something else
 *
 * Inputs that its parts give each other overtake the inbox: they are dealt with before the thread
 * takes another one.
 */
import { between } from '../base/integers.ts';
import { later } from '../base/time.ts';
import { carryOut, carryOn } from './carry-out.ts';
import { monotonic, wallClock } from './clock.ts';
import { imageOf } from './disk.ts';
import type { Effect, Payload } from './effects.ts';
import { draftForPart, exceededBound, record, setData, tally } from './emit.ts';
import { count, wake } from './inbox.ts';
import { CLASS } from './order.ts';
import type { Locks, Readings } from './part.ts';
import { recordBlocking, recordNodeState } from './reading.ts';
import { awaits, statesEntered, type ChartState, type Input } from './stepper.ts';
import type {
  Mail,
  PartState,
  PendingStart,
  RestOfStep,
  StepContext,
  ThreadState,
  World,
} from './world.ts';

/** After an event, all threads that were woken take what they can. */
export function runWokenThreads(world: World): void {
  for (;;) {
    const thread = world.awake.shift();
    if (!thread) return;
    thread.awake = false;
    takeInputs(world, thread);
  }
}

/** A thread takes inputs until there are none or it has to wait. */
function takeInputs(world: World, thread: ThreadState): void {
  if (thread.waiting?.freed && !thread.node.paused) goOn(world, thread, thread.waiting);
  // Parts that call each other in a circle never come to an end; the run's bounds do.
  while (isFree(thread) && exceededBound(world) === null) {
    const synced = thread.syncing.length > 0 && thread.syncing.find(({ freed }) => freed);
    if (synced) {
      thread.syncing = thread.syncing.filter((rest) => rest !== synced);
      goOn(world, thread, synced);
      continue;
    }
    const starting = thread.starts.shift();
    if (starting) {
      startPart(world, starting);
      continue;
    }
    const call = thread.calls.shift();
    if (call) {
      take(world, call, call.cause);
      continue;
    }
    const mail = nextIn(thread);
    if (!mail) break;
    begin(world, thread, mail);
  }
}

/**
 * The disk has synced, or a link has room: the step goes on where it stopped. What it leaves is the
 * node's state from the latest event on.
 */
function goOn(world: World, thread: ThreadState, rest: RestOfStep): void {
  const { node } = thread;
  const { lives } = node;
  const last = world.events - 1;
  thread.waiting = null;
  carryOn(world, rest);
  if (node.lives === lives) recordNodeState(world, last, node);
}

/** The time that an input takes is over: now the thread steps. */
export function serviceDone(world: World, thread: ThreadState, taken: number): void {
  const mail = thread.busy;
  if (!mail) return;
  thread.busy = null;
  take(world, mail, taken);
  wake(world, thread);
}

/** What a chart reads of clocks and luck with this input, if its part declares it. */
function readings(world: World, { spec, node, address }: PartState, type: string): Readings | null {
  const reads = ofType(spec.reads, type);
  if (!reads) return null;
  const n = count(node, `reads ${address} ${type}`);
  const { now, choices } = world;
  return {
    ...(reads.includes('clock') ? { clock: wallClock(node.clock, now) } : {}),
    ...(reads.includes('steady') ? { steady: monotonic(node.clock, now) } : {}),
    ...(reads.includes('luck') ? { luck: choices.u32('luck', `${address}:${type}`, n) } : {}),
  };
}

/** What a part says of inputs of a type. A message may well be called `constructor`. */
function ofType<T>(byType: Readonly<Record<string, T>> | undefined, type: string): T | undefined {
  return byType && Object.hasOwn(byType, type) ? byType[type] : undefined;
}

function isFree({ node, busy, waiting }: ThreadState): boolean {
  return node.running && !node.paused && busy === null && waiting === null;
}

/** The first input that the thread may take now. */
function nextIn({ inbox, blocking, syncing }: ThreadState): Mail | undefined {
  if (blocking.length + syncing.length === 0) return inbox.shift();
  const place = inbox.findIndex((mail) => isLetIn(blocking, mail) && !isLocked(syncing, mail));
  return place < 0 ? undefined : inbox.splice(place, 1)[0];
}

/** Where parts block their thread, it takes only what they await. */
function isLetIn(blocking: ThreadState['blocking'], mail: Mail): boolean {
  if (blocking.length === 0) return true;
  const { part } = mail;
  const isAsked = blocking.some((one) => one.part === part);
  return isAsked && part.chart !== null && awaits(part.chart, inputOf(mail));
}

/** Whether a step that waits for the disk has locked what this input needs. */
function isLocked(syncing: ThreadState['syncing'], { part, input }: Mail): boolean {
  const { locks } = part.spec;
  if (!locks || syncing.length === 0) return false;
  const held = syncing.filter(({ asking }) => asking.part === part);
  const asked = locks(input);
  return held.some(({ asking }) => asking.locks !== null && overlap(asking.locks, asked));
}

function overlap(held: Locks, asked: Locks): boolean {
  if (held === 'all') return asked.length > 0;
  return asked === 'all' ? held.length > 0 : asked.some((name) => held.includes(name));
}

/** As the rule of a state sees it: a timer by its name. */
function inputOf({ input, type, timer }: Mail): Input {
  return timer ? { type, key: timer.key } : input;
}

/** Takes an input at once, or begins to work on it. */
function begin(world: World, thread: ThreadState, mail: Mail): void {
  const range = ofType(mail.part.spec.service, mail.type);
  if (!range) return take(world, mail, mail.cause);
  const { node } = thread;
  const { address } = mail.part;
  const key = `${address}:${mail.type}`;
  const n = count(node, `service ${key}`);
  const { low, high } = range;
  const micros = low === high ? low : between(range, world.choices.u32('service', key, n));
  const event = draftForPart(mail.part, world, 'take', mail.type);
  event.cause = mail.cause;
  event.n = n;
  const taken = record(world, setData(event, { micros }));
  if (mail.timer) mail.timer.fired = null;
  thread.busy = mail;
  world.agenda.add({
    at: later(world.now, micros),
    class: CLASS.timer,
    target: node.place,
    source: mail.part.place,
    seq: n,
    copy: 1,
    name: `served ${key}`,
    what: { happens: 'served', thread, taken, life: node.lives, name: `served ${key} ${n}` },
    cancelled: false,
  });
}

/** The part's chart takes an input: the local transition. */
function take(world: World, mail: Mail, cause: number): void {
  const { part, replyTo, request, timer } = mail;
  if (timer) timer.fired = null;
  if (part.chart === null) return; // An instance that has been closed meanwhile.
  const told = part.spec.reads ? readings(world, part, mail.type) : null;
  const input = told ? { ...mail.input, ...told } : mail.input;
  const { state, effects } = world.spec.stepper.step(part.spec.machine, part.chart, input);
  const step = tellStep(world, part, { type: mail.type, cause, told, state });
  part.chart = state;
  const locks = part.spec.locks?.(input) ?? null;
  afterStep(world, { node: part.node, part, step, replyTo, request, locks }, effects);
}

/** A chart begins. */
function startPart(world: World, { part, cause, key, opened }: PendingStart): void {
  const { node, spec } = part;
  const told = spec.reads ? readings(world, part, 'start') : null;
  const { state, effects } = world.spec.stepper.start(spec.machine, {
    self: { node: node.name, part: part.name },
    peers: world.peers,
    restored: restoredTo(part, key),
    ...(node.lives > 0 ? { lives: node.lives } : {}),
    key,
    opened,
    ...told,
  });
  const step = tellStep(world, part, { type: 'start', cause, told, state });
  part.chart = state;
  if (part.durable === null && spec.durable.length > 0) part.blank = imageOf(part);
  afterStep(world, { node, part, step, replyTo: null, request: '', locks: null }, effects);
}

/** After a crash what the disk has, if only nothing; for one that never ran before, null. */
function restoredTo({ node, durable }: PartState, key: string): Payload | null {
  return durable ?? (node.lives > 0 && key === '' ? {} : null);
}

/** What follows every step of a chart. */
function afterStep(world: World, asking: StepContext, effects: readonly Effect[]): void {
  const { node, part, step } = asking;
  const { lives } = node;
  if (effects.length > 0) carryOut(world, asking, effects);
  if (node.lives !== lives) return; // What a crash leaves behind is settled at the crash.
  if (part.mayBlock) recordBlocking(world, part, step);
  if (world.recorder?.settled) recordNodeState(world, step, node);
}

interface Step {
  readonly type: string;
  readonly cause: number;
  readonly told: Readings | null;
  /** The chart's next state. */
  readonly state: ChartState;
}

function tellStep(world: World, part: PartState, { type, cause, told, state }: Step): number {
  if (!world.recorder) return tally(world);
  const event = draftForPart(part, world, 'step', type);
  event.cause = cause;
  if (told) setData(event, told);
  return record(world, event, statesEntered(part.chart, state));
}
