/**
 * The thread reactor. A thread handles one input at a time, and other inputs wait in its inbox:
 *
 *     arrives --> inbox --> taken --> (being served) -> steps --> runs its effects
 *                  ^                  service time                 waits for disk or link
 *                  held while the node is paused, the thread is busy or waits,
 *                  or a part is in a state that awaits something else
 *
 * Calls between the thread's own parts bypass the inbox and are handled before the next input.
 */
import { uniformBetween } from '../../base/random/integers.ts';
import { later } from '../../base/time.ts';
import { runEffects, resumeEffects } from './run-effects.ts';
import { monotonic, wallClock } from './clock.ts';
import { answerRequest } from './decisions.ts';
import { getDurableImage } from './disk.ts';
import type { Answers, Effect, Payload } from '../parts/effects.ts';
import { draftForPart, exceededBound, record, setData, countEvent } from './emit.ts';
import { nextCount, wake } from './inbox.ts';
import { ACTION_CLASS } from '../schedule/scheduler.ts';
import { RANDOM, type Locks, type Readings } from '../parts/part.ts';
import { recordBlocking, recordNodeState } from './record-state.ts';
import { isAwaitedInput, statesEntered } from '../parts/stepper.ts';
import type { Input, MachineState, StepResult } from '../parts/stepper.ts';
import type {
  Mail,
  PartState,
  PendingStart,
  RestOfStep,
  StepContext,
  ThreadState,
  World,
} from './world.ts';

/** Runs the woken threads after an event, including those that they wake, for at most `turns`. */
export function runWokenThreads(world: World, turns = Infinity): void {
  for (let turn = 0; turn < turns; turn++) {
    const thread = world.awake.shift();
    if (!thread) return;
    thread.awake = false;
    takeInputs(world, thread);
  }
}

/** Handles inputs until none remain or the thread blocks. */
function takeInputs(world: World, thread: ThreadState): void {
  if (thread.waiting?.freed && !thread.node.paused) continueStep(world, thread, thread.waiting);
  // Parts can call each other in a cycle forever, so the loop also checks the run's bounds.
  while (isFree(thread) && exceededBound(world) === null) {
    const synced = thread.syncing.length > 0 && thread.syncing.find(({ freed }) => freed);
    if (synced) {
      thread.syncing = thread.syncing.filter((rest) => rest !== synced);
      continueStep(world, thread, synced);
      continue;
    }
    const starting = thread.starts.shift();
    if (starting) {
      startPart(world, starting);
      continue;
    }
    const call = thread.calls.shift();
    if (call) {
      handleInput(world, call, call.cause);
      continue;
    }
    const mail = takeNextMail(thread);
    if (!mail) break;
    serveInput(world, thread, mail);
  }
}

/**
 * Resumes a suspended step after a disk sync or when a link has room. The resulting node state is
 * attributed to the latest event.
 */
function continueStep(world: World, thread: ThreadState, rest: RestOfStep): void {
  const { node } = thread;
  const { lives } = node;
  const last = world.events - 1;
  thread.waiting = null;
  resumeEffects(world, rest);
  if (node.lives === lives) recordNodeState(world, last, node);
}

/** Takes the step after an input's service time has elapsed. */
export function completeService(world: World, thread: ThreadState, taken: number): void {
  const mail = thread.busy;
  if (!mail) return;
  thread.busy = null;
  handleInput(world, mail, taken);
  wake(world, thread);
}

/** Returns the clock readings and random number that the part declares for this input type. */
function takeReadings(
  world: World,
  { spec, node, address }: PartState,
  type: string,
): Readings | null {
  const reads = getOwn(spec.reads, type);
  if (!reads) return null;
  const n = nextCount(node, `reads ${address} ${type}`);
  const { now, choices } = world;
  return {
    ...(reads.includes('clock') ? { clock: wallClock(node.clock, now) } : {}),
    ...(reads.includes('steady') ? { steady: monotonic(node.clock, now) } : {}),
    ...(reads.includes(RANDOM) ? { [RANDOM]: choices.u32(RANDOM, `${address}:${type}`, n) } : {}),
  };
}

/** Looks up an own property, because a message type may be `constructor`. */
function getOwn<T>(byType: Readonly<Record<string, T>> | undefined, type: string): T | undefined {
  return byType && Object.hasOwn(byType, type) ? byType[type] : undefined;
}

function isFree({ node, busy, waiting }: ThreadState): boolean {
  return node.running && !node.paused && busy === null && waiting === null;
}

/** Removes and returns the first input that the thread can handle now. */
function takeNextMail({ inbox, blocking, syncing }: ThreadState): Mail | undefined {
  if (blocking.length + syncing.length === 0) return inbox.shift();
  const index = inbox.findIndex((mail) => isAwaited(blocking, mail) && !isLocked(syncing, mail));
  return index < 0 ? undefined : inbox.splice(index, 1)[0];
}

/** True if the thread is not blocked, or if a blocking part awaits this input. */
function isAwaited(blocking: ThreadState['blocking'], mail: Mail): boolean {
  if (blocking.length === 0) return true;
  const { part } = mail;
  const isBlockingPart = blocking.some((one) => one.part === part);
  return (
    isBlockingPart && part.snapshot !== null && isAwaitedInput(part.snapshot, getAwaitedInput(mail))
  );
}

/** True if a step that waits for the disk holds a lock that this input needs. */
function isLocked(syncing: ThreadState['syncing'], { part, input }: Mail): boolean {
  const { locks } = part.spec;
  if (!locks || syncing.length === 0) return false;
  const held = syncing.filter(({ stepContext }) => stepContext.part === part);
  const requested = locks(input);
  return held.some(
    ({ stepContext }) => stepContext.locks !== null && locksOverlap(stepContext.locks, requested),
  );
}

function locksOverlap(held: Locks, requested: Locks): boolean {
  if (held === 'all') return requested.length > 0;
  return requested === 'all' ? held.length > 0 : requested.some((name) => held.includes(name));
}

/**
 * Returns the input as an `isAwaitedInput` rule sees it, where a timer appears under its own name.
 */
function getAwaitedInput({ input, type, timer }: Mail): Input {
  return timer ? { type, key: timer.key } : input;
}

/** Handles an input immediately, or starts its service time. */
function serveInput(world: World, thread: ThreadState, mail: Mail): void {
  const range = getOwn(mail.part.spec.service, mail.type);
  if (!range) return handleInput(world, mail, mail.cause);
  const { node } = thread;
  const { address } = mail.part;
  const key = `${address}:${mail.type}`;
  const n = nextCount(node, `service ${key}`);
  const { low, high } = range;
  const micros = low === high ? low : uniformBetween(range, world.choices.u32('service', key, n));
  const event = draftForPart(mail.part, world, 'take', mail.type);
  event.cause = mail.cause;
  event.n = n;
  const taken = record(world, setData(event, { micros }));
  if (mail.timer) mail.timer.fired = null;
  thread.busy = mail;
  world.queue.add({
    at: later(world.now, micros),
    class: ACTION_CLASS.timer,
    target: node.index,
    source: mail.part.index,
    seq: n,
    copy: 1,
    name: `served ${key}`,
    action: { happens: 'served', thread, taken, life: node.lives, name: `served ${key} ${n}` },
    cancelled: false,
  });
}

/** Steps the part's state machine with an input. */
function handleInput(world: World, mail: Mail, cause: number): void {
  const { part, replyTo, request, timer } = mail;
  if (timer) timer.fired = null;
  if (part.snapshot === null) return; // The instance has been closed.
  const readValues = part.spec.reads ? takeReadings(world, part, mail.type) : null;
  const input = readValues ? { ...mail.input, ...readValues } : mail.input;
  const { snapshot } = part;
  const first = world.spec.stepper.step(part.spec.machine, snapshot, input);
  const { state, effects, answers }: AnsweredStep = isRequest(first)
    ? answerAll(world, part, first, repeatStep(world, part, snapshot, input))
    : first;
  const data = answers ?? readValues;
  const step = recordStep(world, part, { type: mail.type, cause, data, state });
  part.snapshot = state;
  const locks = part.spec.locks?.(input) ?? null;
  afterStep(world, { node: part.node, part, step, replyTo, request, locks }, effects);
}

/** A closure inside `handleInput` would cost an allocation in every step, even if unused. */
function repeatStep({ spec }: World, part: PartState, snapshot: MachineState, input: Input) {
  return ($answers: Answers) =>
    spec.stepper.step(part.spec.machine, snapshot, { ...input, $answers });
}

/** Starts a part's state machine. */
function startPart(world: World, { part, cause, key, opened }: PendingStart): void {
  const { node, spec } = part;
  const readValues = spec.reads ? takeReadings(world, part, 'start') : null;
  const input = {
    self: { node: node.name, part: part.name },
    peers: world.peers,
    restored: getRestoredFields(part, key),
    ...(node.lives > 0 ? { lives: node.lives } : {}),
    key,
    opened,
    ...readValues,
  };
  const { stepper } = world.spec;
  const first = stepper.start(spec.machine, input);
  const { state, effects, answers }: AnsweredStep = isRequest(first)
    ? answerAll(world, part, first, ($answers) =>
        stepper.start(spec.machine, { ...input, $answers }),
      )
    : first;
  const step = recordStep(world, part, {
    type: 'start',
    cause,
    data: answers ?? readValues,
    state,
  });
  part.snapshot = state;
  if (part.durable === null && spec.durable.length > 0) part.blank = getDurableImage(part);
  afterStep(world, { node, part, step, replyTo: null, request: '', locks: null }, effects);
}

interface AnsweredStep extends StepResult {
  readonly answers?: Answers;
}

function isRequest({ effects }: StepResult): boolean {
  return effects.length === 1 && effects[0]?.type === 'request';
}

/** Repeats a step with one more answer each time, until it requests nothing. */
function answerAll(
  world: World,
  part: PartState,
  first: StepResult,
  repeat: (answers: Answers) => StepResult,
): AnsweredStep {
  let result = first;
  let answers: Answers = {};
  for (let [effect] = first.effects; effect?.type === 'request'; [effect] = result.effects) {
    answers = answerRequest(world, part, effect.params, answers);
    result = repeat(answers);
  }
  return { ...result, answers };
}

/** Returns the disk image after a crash, which may be empty, or null at the first start. */
function getRestoredFields({ node, durable }: PartState, key: string): Payload | null {
  return durable ?? (node.lives > 0 && key === '' ? {} : null);
}

/** Runs a step's effects and records the resulting state. */
function afterStep(world: World, stepContext: StepContext, effects: readonly Effect[]): void {
  const { node, part, step } = stepContext;
  const { lives } = node;
  if (effects.length > 0) runEffects(world, stepContext, effects);
  if (node.lives !== lives) return; // The crash has already recorded the node's state.
  if (part.mayBlock) recordBlocking(world, part, step);
  recordNodeState(world, step, node);
}

interface StepRecord {
  readonly type: string;
  readonly cause: number;
  readonly data: Readings | Answers | null;
  /** The state machine's next state. */
  readonly state: MachineState;
}

function recordStep(
  world: World,
  part: PartState,
  { type, cause, data, state }: StepRecord,
): number {
  if (!world.needs.step) return countEvent(world);
  const event = draftForPart(part, world, 'step', type);
  event.cause = cause;
  if (data) setData(event, data);
  return record(world, event, statesEntered(part.snapshot, state));
}
