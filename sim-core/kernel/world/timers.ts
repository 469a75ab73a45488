/**
 * Timers. A state machine names a timer, and the kernel draws its duration and schedules it. Timers
 * run on the node's monotonic clock. Drift stretches them, wall clock jumps do not affect them, and
 * a pause makes them late.
 */
import { assert } from '../../base/assert.ts';
import { createIntegerFormatter } from '../../base/text/integer-text.ts';
import { uniformBetween, type Range } from '../../base/random/integers.ts';
import type { Instant, Micros } from '../../base/time.ts';
import { later } from '../../base/time.ts';
import type { QueueEntry } from '../schedule/event-queue.ts';
import { monotonic, timeWhenClockReads } from './clock.ts';
import type { MachineTimer } from '../parts/effects.ts';
import { draftForPart, record, countEvent } from './emit.ts';
import type { PendingAction } from './perform.ts';
import type { TimerName } from '../schedule/interventions.ts';
import { ACTION_CLASS } from '../schedule/scheduler.ts';
import { receive } from './inbox.ts';
import { noteTimer } from './repeats.ts';
import { readState } from '../parts/stepper.ts';
import type { Mail, NodeState, PartState, StepContext, World } from './world.ts';

/** A timer of a part, armed or not. Its counters survive crashes. */
export interface TimerSlot {
  readonly happens: 'timer';
  readonly part: PartState;
  readonly name: string;
  readonly key: string;
  /** The input type that the timer fires. */
  fires: string;
  /** A name without times or numbers, such as `S1/raft/electionTimeout@follower`. */
  readonly label: string;
  /** `part/timer` and `part/timer#key`, for `timerLabel`. */
  readonly plainLabel: string;
  readonly keyedLabel: string;
  /** The RNG key. */
  readonly rngKey: string;
  /** Number of times that the timer has been set. */
  times: number;
  /** The timer's entry in the event queue, while the timer is running. */
  entry: QueueEntry<PendingAction> | null;
  /** The timer's input, from when the timer fires until the input is handled. */
  fired: Mail | null;
  /** The latest `timerSet` event. */
  set: number;
  /** The deadline on the node's monotonic clock. */
  due: Micros;
  /** For a user's protocol (`saved/timer-order.ts`): the range of the latest setting. */
  range: Range | null;
  /** With `range`: the step of that setting, and the number of slow writes before it. */
  step: number;
  writes: number;
}

export function setTimer(world: World, stepContext: StepContext, timer: MachineTimer): void {
  const { part } = stepContext;
  const slot = getSlot(part, timer);
  if (isArmed(slot)) clearSlot(world, slot);
  const length = drawDuration(world, slot, timer.range);
  const n = slot.times++;
  slot.fires = timer.fires;
  if (timer.range && part.spec.crashPoints && !part.spec.unorderedTimers?.includes(timer.name)) {
    slot.range = timer.range;
    slot.step = stepContext.step;
    slot.writes = part.node.sync.high === 0 ? 0 : (part.node.counters.get('sync') ?? 0);
  }
  slot.set = recordSet(world, stepContext.step, slot, { n, length });
  slot.due = monotonic(part.node.clock, world.now) + length;
  armWhenDue(world, slot);
  if (world.faultSchedule.collisions.length > 0) applyCollisions(world, slot);
}

/** Clearing a timer that has fired or was never set does nothing. */
export function clearTimer(world: World, { part }: StepContext, timer: MachineTimer): void {
  const slot = part.timers.get(timer.name)?.get(timer.key);
  if (slot && isArmed(slot)) clearSlot(world, slot);
}

/** Fires a timer. Its input goes through the inbox like a message. */
export function fireTimer(world: World, slot: TimerSlot): void {
  const { part, name, fires, key } = slot;
  slot.entry = null;
  noteTimer(world, part.node.name);
  const cause = recordFired(world, slot);
  const input = fires === name ? { type: name, key } : { type: fires };
  const mail: Mail = { part, input, type: name, cause, replyTo: null, request: '', timer: slot };
  slot.fired = mail;
  receive(world, part.thread, mail);
}

/** Discards all timers of a part that crashed or was closed. */
export function dropTimers(part: PartState): void {
  for (const slot of armedTimers(part)) {
    if (slot.entry) slot.entry.cancelled = true;
    slot.entry = null;
    slot.fired = null;
  }
}

/** Reschedules a node's timers after its clock drift has changed. */
export function rescheduleTimers(world: World, node: NodeState): void {
  for (const part of node.parts) {
    for (const slot of armedTimers(part)) {
      if (slot.entry === null) continue;
      slot.entry.cancelled = true;
      armWhenDue(world, slot);
      if (world.faultSchedule.collisions.length > 0) applyCollisions(world, slot);
    }
  }
}

/** Reschedules a node's timers after their clock has jumped. Overdue ones keep their order. */
export function rescheduleAfterJump(world: World, node: NodeState): void {
  rescheduleTimers(world, node);
  const overdue = node.parts.flatMap(armedTimers).filter(({ entry }) => entry?.at === world.now);
  for (const [rank, slot] of overdue.sort((a, b) => a.due - b.due).entries()) {
    if (slot.entry) slot.entry.cancelled = true;
    arm(world, slot, world.now, rank - overdue.length);
  }
}

/** Fires an armed timer now. Returns false if that setting of the timer is not armed. */
export function fireEarly(world: World, name: TimerName): boolean {
  const slot = findArmed(world, name);
  if (!slot?.entry) return false;
  slot.entry.cancelled = true;
  slot.due = monotonic(slot.part.node.clock, world.now);
  arm(world, slot, world.now);
  return true;
}

/** Returns the armed timers, including those that have fired and still wait in the inbox. */
export function armedTimers(part: PartState): TimerSlot[] {
  const armed: TimerSlot[] = [];
  for (const keys of part.timers.values()) {
    for (const slot of keys.values()) if (isArmed(slot)) armed.push(slot);
  }
  return armed;
}

/** Returns `part/timer`, or `part/timer#key` for a keyed timer. */
export function timerLabel({ name, key, fires, plainLabel, keyedLabel }: TimerSlot): string {
  return fires === name && key !== '' ? keyedLabel : plainLabel;
}

function isArmed({ entry, fired }: TimerSlot): boolean {
  return entry !== null || fired !== null;
}

function getSlot(part: PartState, { name, key, fires }: MachineTimer): TimerSlot {
  let keys = part.timers.get(name);
  if (!keys) part.timers.set(name, (keys = new Map()));
  const existing = keys.get(key);
  if (existing) return existing;
  const slot: TimerSlot = {
    happens: 'timer',
    part,
    name,
    key,
    fires,
    label: `${part.address}/${name}@${key}`,
    plainLabel: `${part.name}/${name}`,
    keyedLabel: `${part.name}/${name}#${key}`,
    rngKey: `${part.address}:${name}@${key}`,
    times: 0,
    entry: null,
    fired: null,
    set: -1,
    due: 0,
    range: null,
    step: -1,
    writes: 0,
  };
  keys.set(key, slot);
  return slot;
}

function drawDuration(world: World, slot: TimerSlot, ownRange?: Range): Micros {
  const { part, name, rngKey, times } = slot;
  const range = ownRange ?? part.spec.timers[name];
  assert(range !== undefined && part.snapshot !== null, `a timer must have a range: ${name}`);
  const { low, high } =
    typeof range === 'function' ? range(readState(part.snapshot).context) : range;
  return low === high
    ? low
    : uniformBetween({ low, high }, world.choices.u32('timer', rngKey, times));
}

/**
 * A slow clock shows the same reading for several true instants, so the deadline of a zero-length
 * timer can be in the past. It is clamped to now.
 */
function armWhenDue(world: World, slot: TimerSlot): void {
  const moment = timeWhenClockReads(slot.part.node.clock, slot.due);
  arm(world, slot, moment < world.now ? world.now : moment);
}

function arm(world: World, slot: TimerSlot, moment: Instant, seq = slot.times - 1): void {
  const { part } = slot;
  const entry: QueueEntry<PendingAction> = {
    at: moment,
    class: ACTION_CLASS.timer,
    target: part.node.index,
    source: part.index,
    seq,
    copy: 0,
    name: slot.label,
    action: slot,
    cancelled: false,
  };
  slot.entry = entry;
  world.queue.add(entry);
}

function clearSlot(world: World, slot: TimerSlot): void {
  if (slot.entry) slot.entry.cancelled = true;
  if (slot.fired) removeFromInbox(slot.part, slot.fired);
  slot.entry = null;
  slot.fired = null;
  if (!world.needs.timerCancelled) return void countEvent(world);
  const event = draftForPart(slot.part, world, 'timerCancelled', slot.name);
  event.peerPart = slot.key;
  event.cause = slot.set;
  record(world, event);
}

/** Removes a fired timer's input from the inbox before it is handled. */
function removeFromInbox({ thread }: PartState, fired: Mail): void {
  const index = thread.inbox.indexOf(fired);
  if (index >= 0) thread.inbox.splice(index, 1);
}

/** Returns the canonical text of `{ length }`. */
const formatLength = createIntegerFormatter('{"length":', '}');

function recordSet(
  world: World,
  cause: number,
  slot: TimerSlot,
  { n, length }: { readonly n: number; readonly length: Micros },
): number {
  if (!world.needs.timerSet) return countEvent(world);
  const event = draftForPart(slot.part, world, 'timerSet', slot.name);
  event.peerPart = slot.key;
  event.cause = cause;
  event.n = n;
  event.data = { length };
  event.text = formatLength(length);
  return record(world, event);
}

function recordFired(world: World, slot: TimerSlot): number {
  if (!world.needs.timerFired) return countEvent(world);
  const event = draftForPart(slot.part, world, 'timerFired', slot.name);
  event.peerPart = slot.key;
  event.cause = slot.set;
  return record(world, event);
}

/** Applies `collide` interventions by moving the later timer to the earlier one's instant. */
function applyCollisions(world: World, slot: TimerSlot): void {
  if (world.core !== null) return;
  for (const collision of world.faultSchedule.collisions) {
    const [one, other] = collision.timers.map((name) => findArmed(world, name));
    if (!one?.entry || !other?.entry || (slot !== one && slot !== other)) continue;
    const late = one.entry.at < other.entry.at ? other : one;
    const moment = late === one ? other.entry.at : one.entry.at;
    if (late.entry) late.entry.cancelled = true;
    arm(world, late, later(moment, 0));
    world.faultSchedule.acted.add(collision);
  }
}

function findArmed(world: World, name: TimerName): TimerSlot | undefined {
  const part = world.byName.get(name.node)?.parts.find((one) => one.name === name.part);
  const slot = part?.timers.get(name.timer)?.get(name.key);
  const isNamed = slot && (slot.times - 1 === name.n || world.spec.fuzzySteps);
  return isNamed && slot.entry ? slot : undefined;
}
