/**
 * Effect execution. A step returns its effects as data, and they run here in order. Sends become
 * in-flight messages, calls go to a thread's mailbox, and timers go to the event queue. Operations,
 * facts and notes are recorded.
 *
 * After a `persist`, the remaining effects wait until the disk has synced. The whole thread waits
 * too, unless the part declares what its inputs lock (`Part.locks`). A send on a full, blocking
 * link waits until the link has room.
 */
import { assert, unreachable } from '../base/assert.ts';
import { compareNames } from '../base/names.ts';
import type { Address } from '../base/names.ts';
import type { Begin, Effect, End, Outgoing, PartCall, Payload, ReplyEffect } from './effects.ts';
import { draftForStep, estimateBytes, record, setData, tally } from './emit.ts';
import type { Fact, OnBehalf } from './facts.ts';
import { persist } from './disk.ts';
import { closeInstance, exit, openInstance } from './life.ts';
import { callThread } from './thread-calls.ts';
import { noteAnswer } from './repeats.ts';
import { crashesAfter } from './strike.ts';
import { isInputType } from './stepper.ts';
import { clearTimer, setTimer } from './timers.ts';
import { post } from './transport.ts';
import type {
  Mailbox,
  PartState,
  RestOfStep,
  StepContext,
  SuspendedStep,
  ThreadState,
  World,
} from './world.ts';

export function carryOut(world: World, asking: StepContext, effects: readonly Effect[]): void {
  carryOn(world, { stepContext: asking, effects, next: 0, within: 0 });
}

/** Runs the remaining effects of a step. Stops if an effect blocks or the node crashes. */
export function carryOn(world: World, { stepContext, effects, next, within }: RestOfStep): void {
  const { node, part } = stepContext;
  const { lives } = node;
  let done = within;
  for (let place = next; place < effects.length; place++) {
    const effect = effects[place];
    if (effect === undefined) return;
    const stopped = one(world, stepContext, effect, done);
    if (node.lives !== lives) return;
    if (stopped?.again) {
      const rest = { next: place, within: stopped.within, for: 'room', freed: false } as const;
      part.thread.waiting = { stepContext, effects, ...rest };
      return;
    }
    done = 0;
    if (stopped) {
      const rest = { next: place + 1, within: 0, for: 'disk', freed: false } as const;
      awaitDisk(part.thread, { stepContext, effects, ...rest });
    }
    if (world.faultSchedule.boundaries.length > 0 && crashesAfter(world, part, effect.type)) return;
    if (stopped) return;
  }
}

/**
 * Suspends a step until the disk syncs. Blocks the whole thread if the step has no locks. Otherwise
 * blocks only the locked keys, and only if effects remain.
 */
function awaitDisk(thread: ThreadState, rest: SuspendedStep): void {
  if (rest.stepContext.locks === null) thread.waiting = rest;
  else if (rest.next < rest.effects.length) thread.syncing = [...thread.syncing, rest];
}

/**
 * A blocked effect. If `again` is true it resumes at item `within`. Otherwise the step resumes with
 * the next effect.
 */
interface Stopped {
  readonly again: boolean;
  readonly within: number;
}

function one(world: World, asking: StepContext, effect: Effect, within: number): Stopped | null {
  switch (effect.type) {
    case 'send':
      return sendAll(world, asking, effect.params, within);
    case 'broadcast': {
      const { to, ...rest } = effect.params;
      const inOrder = [...to].sort(compareNames);
      return sendAll(
        world,
        asking,
        inOrder.map((each) => ({ ...rest, to: each })),
        within,
      );
    }
    case 'reply':
      return replyAll(world, asking, effect.params, within);
    case 'forward': {
      const { replyTo, ...message } = effect.params;
      return sendOne(world, asking, message, { replyTo: mailbox(world, replyTo), reply: false });
    }
    case 'persist':
      return persist(world, asking) ? null : { again: false, within: 0 };
    default:
      carryOutAtOnce(world, asking, effect);
      return null;
  }
}

type AtOnce = Exclude<
  Effect,
  { readonly type: 'send' | 'broadcast' | 'reply' | 'forward' | 'persist' }
>;

function carryOutAtOnce(world: World, asking: StepContext, effect: AtOnce): void {
  switch (effect.type) {
    case 'call':
      return callParts(world, asking, effect.params);
    case 'open':
      return openInstance(world, asking, effect.params);
    case 'close':
      return closeInstance(world, asking, effect.params);
    case 'begin':
      return beginOperation(world, asking, effect.params);
    case 'end':
      return endOperation(world, asking, effect.params);
    case 'fact':
      return effect.params.forEach((fact) => state(world, asking, fact));
    case 'note':
      return void record(world, setData(draftForStep(world, asking, 'note', ''), effect.params));
    case 'exit':
      return exit(world, asking, effect.params);
    case 'setTimer':
      return setTimer(world, asking, effect.params);
    case 'clearTimer':
      return clearTimer(world, asking, effect.params);
    default:
      return unreachable(effect);
  }
}

/** Resolves an address. Throws if the node does not exist. */
function mailbox(world: World, to: Address): Mailbox {
  const known = world.addresses.get(to);
  if (known) return known;
  const slash = to.indexOf('/');
  const node = world.byName.get(slash < 0 ? to : to.slice(0, slash));
  assert(node !== undefined, `a message must have an existing receiver: ${to}`);
  const found = { node, part: slash < 0 ? '' : to.slice(slash + 1) };
  world.addresses.set(to, found);
  return found;
}

function sendAll(
  world: World,
  asking: StepContext,
  outbox: readonly Outgoing[],
  within: number,
): Stopped | null {
  const { node, part } = asking;
  const { lives } = node;
  for (let place = within; place < outbox.length; place++) {
    const outgoing = outbox[place];
    if (outgoing === undefined) return null;
    const stopped = sendOne(world, asking, outgoing, { replyTo: null, reply: false });
    if (stopped) return { again: true, within: place };
    if (world.faultSchedule.boundaries.length > 0 && crashesAfter(world, part, 'message'))
      return null;
    if (node.lives !== lives) return null;
  }
  return null;
}

function replyAll(
  world: World,
  asking: StepContext,
  answers: ReplyEffect | readonly ReplyEffect[],
  within: number,
): Stopped | null {
  if ('type' in answers) return reply(world, asking, answers);
  for (let place = within; place < answers.length; place++) {
    const answer = answers[place];
    if (answer && reply(world, asking, answer)) return { again: true, within: place };
  }
  return null;
}

function reply(world: World, asking: StepContext, { to, ...answer }: ReplyEffect): Stopped | null {
  const receiver = to === undefined ? asking.replyTo : mailbox(world, to);
  assert(receiver !== null, 'only a message can be replied to');
  const { type, payload, request } = answer;
  return send(world, asking, {
    to: receiver,
    type,
    payload: payload ?? NOTHING,
    request: request ?? asking.request,
    replyTo: null,
    reply: true,
  });
}

const NOTHING: Payload = {};

function sendOne(
  world: World,
  asking: StepContext,
  { to, type, payload, request }: Outgoing,
  how: { readonly replyTo: Mailbox | null; readonly reply: boolean },
): Stopped | null {
  return send(world, asking, {
    to: mailbox(world, to),
    type,
    payload: payload ?? NOTHING,
    request: request ?? '',
    ...how,
  });
}

/** A message with resolved addresses. */
export interface AddressedMessage {
  readonly to: Mailbox;
  readonly type: string;
  readonly payload: Payload;
  readonly request: string;
  /** Destination of the reply, if it is not the sender. */
  readonly replyTo: Mailbox | null;
  readonly reply: boolean;
}

function send(
  world: World,
  { part, step }: StepContext,
  message: AddressedMessage,
): Stopped | null {
  const { payload } = message;
  const hides = hidesSender(payload) || 'request' in payload || 'replyTo' in payload;
  assert(!hides, 'a payload must not have a field called type, from, request or replyTo');
  return post(world, part, message, step) ? null : { again: true, within: 0 };
}

/** A payload is merged into its input, so it must not shadow the input's own fields. */
function hidesSender(payload: Payload): boolean {
  return 'type' in payload || 'from' in payload;
}

function callParts(world: World, asking: StepContext, calls: PartCall | readonly PartCall[]): void {
  if ('part' in calls) return callPart(world, asking, calls);
  for (const each of calls) callPart(world, asking, each);
}

function callPart(world: World, asking: StepContext, call: PartCall): void {
  const { node, part: caller } = asking;
  const part = node.parts.find(({ name }) => name === call.part);
  // Calls to a closed instance are ignored, because a second reply may arrive after it is done.
  if (part === undefined && node.opened.has(call.part)) return;
  assert(part !== undefined, `a call must name an existing part: ${node.name}/${call.part}`);
  assert(isInputType(call.type), `a call must have a valid input type: "${call.type}"`);
  const payload = call.payload ?? NOTHING;
  assert(!hidesSender(payload), 'the payload of a call must not have a field called type or from');
  world.bytes += estimateBytes(payload);
  const cause = world.recorder ? tellCall(world, asking, part, call) : tally(world);
  const input = { type: call.type, from: caller.name, ...payload };
  const mail = { part, input, type: call.type, cause, replyTo: null, request: '', timer: null };
  if (part.thread === caller.thread) part.thread.calls.push(mail);
  else callThread(world, mail);
}

function tellCall(world: World, asking: StepContext, part: PartState, call: PartCall): number {
  const event = draftForStep(world, asking, 'call', call.type);
  event.peer = part.node.name;
  event.peerPart = part.name;
  return record(world, setData(event, call.payload ?? NOTHING));
}

function beginOperation(world: World, asking: StepContext, begun: Begin): void {
  const { node, part } = asking;
  const { operation, key, args, request = '' } = begun;
  assert(part.operation === null, 'a client has one operation at a time');
  const n = node.operations++;
  const data = { process: node.process, key, args };
  const event = draftForStep(world, asking, 'begin', operation);
  event.n = n;
  event.request = request;
  world.bytes += estimateBytes(data);
  const told = record(world, setData(event, data));
  part.operation = { n, type: operation, key: key ?? '', begun: told, request };
}

function endOperation(world: World, asking: StepContext, { outcome, value, error }: End): void {
  const { node, part } = asking;
  assert(part.operation !== null, 'an operation must begin before it ends');
  const { n, type, key } = part.operation;
  part.operation = null;
  if (outcome === 'info') node.process++;
  const data = { ...(value === undefined ? {} : { value }), ...(error ? { error } : {}) };
  const event = draftForStep(world, asking, 'end', type);
  event.n = n;
  event.why = outcome;
  world.bytes += estimateBytes(data);
  record(world, setData(event, data));
  noteAnswer(world, event, key, value);
}

function state(world: World, asking: StepContext, stated: Fact): void {
  const { fact, for: request, ...said } = stated as Fact & OnBehalf;
  world.bytes += estimateBytes(said);
  if (!world.recorder) return void tally(world);
  const event = draftForStep(world, asking, 'fact', fact);
  if (request !== undefined) event.request = request;
  record(world, setData(event, said));
}
