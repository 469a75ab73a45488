/**
 * Effect execution. A step returns its effects as data, and they run here in order. Sends become
 * in-flight messages, calls go to a thread's mailbox, and timers go to the event queue. Operations,
 * facts and notes are recorded.
 *
 * After a `persist`, the remaining effects wait until the disk has synced. The whole thread waits
 * too, unless the part declares which keys each input locks (`Part.locks`). A send on a full,
 * blocking link waits until the link has room.
 */
import { assert, unreachable } from '../../base/assert.ts';
import { canonical } from '../../base/json.ts';
import { compareNames } from '../../base/names.ts';
import type { Address } from '../../base/names.ts';
import type {
  Begin,
  Effect,
  End,
  Outgoing,
  PartCall,
  Payload,
  ReplyEffect,
} from '../parts/effects.ts';
import { draftForStep, estimateBytes, record, setData, countEvent } from './emit.ts';
import { listOutputs, passCrashPoint } from './decisions.ts';
import { persist } from './disk.ts';
import { closeInstance, crash, exit, openInstance } from './lifecycle.ts';
import { recordFact, recordWriteFacts } from './record-fact.ts';
import { callThread } from './thread-calls.ts';
import { noteResult } from './repeats.ts';
import { countEffect, crashInStep } from './inject-fault.ts';
import { isInputType } from '../parts/stepper.ts';
import { clearTimer, setTimer } from './timers.ts';
import { postMessage } from './transport.ts';
import type {
  Mailbox,
  PartState,
  RestOfStep,
  StepContext,
  SuspendedStep,
  ThreadState,
  World,
} from './world.ts';

export function runEffects(
  world: World,
  stepContext: StepContext,
  effects: readonly Effect[],
): void {
  resumeEffects(world, { stepContext, effects, next: 0, within: 0 });
}

/** Runs the remaining effects of a step. Stops if an effect blocks or the node crashes. */
export function resumeEffects(
  world: World,
  { stepContext, effects, next, within }: RestOfStep,
): void {
  const { node, part } = stepContext;
  const { lives } = node;
  let done = within;
  // A write that had to wait for the disk reaches its crash point only now.
  const isAfterWrite = next > 0 && effects[next - 1]?.type === 'persist';
  if (isAfterWrite && crashAtPoint(world, stepContext, effects, next - 1)) return;
  for (let index = next; index < effects.length; index++) {
    const effect = effects[index];
    if (effect === undefined) return;
    const blocked = runEffect(world, stepContext, effect, done);
    if (node.lives !== lives) return;
    if (blocked?.again) {
      const rest = { next: index, within: blocked.within, for: 'room', freed: false } as const;
      part.thread.waiting = { stepContext, effects, ...rest };
      return;
    }
    done = 0;
    if (blocked) {
      const rest = { next: index + 1, within: 0, for: 'disk', freed: false } as const;
      awaitDisk(part.thread, { stepContext, effects, ...rest });
    }
    const due = countEffect(world, part, effect.type);
    if (due && effect.type === 'persist' && !blocked)
      recordWriteFacts(world, stepContext, effects[index + 1]);
    if (due) return crashInStep(world, part, due);
    if (blocked || crashAtPoint(world, stepContext, effects, index)) return;
  }
}

/** Passes the crash point after this effect, if there is one. Returns true if the node crashes. */
function crashAtPoint(
  world: World,
  { node, part, step }: StepContext,
  effects: readonly Effect[],
  index: number,
): boolean {
  const crashPoint = part.spec.crashPoints ? passCrashPoint(world, part, effects, index) : null;
  if (crashPoint === null) return false;
  const skipped = listOutputs(effects.slice(index + 1));
  return crash(world, node, { cause: step, crashPoint, skipped });
}

/**
 * Suspends a step until the disk syncs. A step without locks blocks its whole thread. A step with
 * locks blocks only the locked keys, and only if it has effects left to run.
 */
function awaitDisk(thread: ThreadState, rest: SuspendedStep): void {
  if (rest.stepContext.locks === null) thread.waiting = rest;
  else if (rest.next < rest.effects.length) thread.syncing = [...thread.syncing, rest];
}

/**
 * A blocked effect. If `again` is true it resumes at item `within`. Otherwise the step resumes with
 * the next effect.
 */
interface BlockedEffect {
  readonly again: boolean;
  readonly within: number;
}

function runEffect(
  world: World,
  stepContext: StepContext,
  effect: Effect,
  within: number,
): BlockedEffect | null {
  switch (effect.type) {
    case 'send':
      return sendAll(world, stepContext, effect.params, within);
    case 'broadcast': {
      const { to, type, payload = EMPTY_PAYLOAD, request = '' } = effect.params;
      const outbox = to
        .toSorted(compareNames)
        .map((each) => ({ to: each, type, payload, request }));
      return sendAll(world, stepContext, outbox, within);
    }
    case 'reply':
      return replyAll(world, stepContext, effect.params, within);
    case 'forward': {
      const { replyTo, ...message } = effect.params;
      return sendOne(world, stepContext, message, {
        replyTo: resolveAddress(world, replyTo),
        reply: false,
      });
    }
    case 'persist':
      return persist(world, stepContext, effect.params) ? null : { again: false, within: 0 };
    default:
      runImmediateEffect(world, stepContext, effect);
      return null;
  }
}

type ImmediateEffect = Exclude<
  Effect,
  { readonly type: 'send' | 'broadcast' | 'reply' | 'forward' | 'persist' }
>;

function runImmediateEffect(world: World, stepContext: StepContext, effect: ImmediateEffect): void {
  switch (effect.type) {
    case 'call':
      return callParts(world, stepContext, effect.params);
    case 'open':
      return openInstance(world, stepContext, effect.params);
    case 'close':
      return closeInstance(world, stepContext, effect.params);
    case 'begin':
      return beginOperation(world, stepContext, effect.params);
    case 'end':
      return endOperation(world, stepContext, effect.params);
    case 'fact':
      for (const fact of effect.params) recordFact(world, stepContext, fact);
      return;
    case 'note': {
      const { params } = effect;
      const note = draftForStep(world, stepContext, 'note', '');
      if (typeof params !== 'object') return void record(world, setData(note, params));
      note.why = params.why;
      return void record(world, setData(note, params.text));
    }
    case 'exit':
      return exit(world, stepContext, effect.params);
    case 'request':
      return assert(false, 'a request must be the only effect of its step');
    case 'setTimer':
      return setTimer(world, stepContext, effect.params);
    case 'clearTimer':
      return clearTimer(world, stepContext, effect.params);
    default:
      return unreachable(effect);
  }
}

/** Resolves an address. Throws if the node does not exist. */
function resolveAddress(world: World, to: Address): Mailbox {
  const cached = world.addresses.get(to);
  if (cached) return cached;
  const slash = to.indexOf('/');
  const node = world.byName.get(slash < 0 ? to : to.slice(0, slash));
  assert(node !== undefined, `a message must have an existing receiver: ${to}`);
  const resolved = { node, part: slash < 0 ? '' : to.slice(slash + 1) };
  world.addresses.set(to, resolved);
  return resolved;
}

function sendAll(
  world: World,
  stepContext: StepContext,
  outbox: readonly Outgoing[],
  within: number,
): BlockedEffect | null {
  const { node, part } = stepContext;
  const { lives } = node;
  for (let index = within; index < outbox.length; index++) {
    const outgoing = outbox[index];
    if (outgoing === undefined) return null;
    const blocked = sendOne(world, stepContext, outgoing, { replyTo: null, reply: false });
    if (blocked) return { again: true, within: index };
    const due = countEffect(world, part, 'message');
    if (due) crashInStep(world, part, due);
    if (node.lives !== lives) return null;
  }
  return null;
}

function replyAll(
  world: World,
  stepContext: StepContext,
  replies: ReplyEffect | readonly ReplyEffect[],
  within: number,
): BlockedEffect | null {
  if ('type' in replies) return reply(world, stepContext, replies);
  for (let index = within; index < replies.length; index++) {
    const response = replies[index];
    if (response && reply(world, stepContext, response)) return { again: true, within: index };
  }
  return null;
}

function reply(
  world: World,
  stepContext: StepContext,
  { to, type, payload, request }: ReplyEffect,
): BlockedEffect | null {
  const receiver = to === undefined ? stepContext.replyTo : resolveAddress(world, to);
  assert(receiver !== null, 'only a message can be replied to');
  return send(world, stepContext, {
    to: receiver,
    type,
    payload: payload ?? EMPTY_PAYLOAD,
    request: request ?? stepContext.request,
    replyTo: null,
    reply: true,
  });
}

const EMPTY_PAYLOAD: Payload = {};

function sendOne(
  world: World,
  stepContext: StepContext,
  { to, type, payload, request }: Outgoing,
  options: { readonly replyTo: Mailbox | null; readonly reply: boolean },
): BlockedEffect | null {
  return send(world, stepContext, {
    to: resolveAddress(world, to),
    type,
    payload: payload ?? EMPTY_PAYLOAD,
    request: request ?? '',
    replyTo: options.replyTo,
    reply: options.reply,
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
): BlockedEffect | null {
  return postMessage(world, part, message, step) ? null : { again: true, within: 0 };
}

/** A payload is merged into its input, so it must not shadow the input's own fields. */
function hasReservedField(payload: Payload): boolean {
  return 'type' in payload || 'from' in payload;
}

function callParts(
  world: World,
  stepContext: StepContext,
  calls: PartCall | readonly PartCall[],
): void {
  if ('part' in calls) return callPart(world, stepContext, calls);
  for (const each of calls) callPart(world, stepContext, each);
}

function callPart(world: World, stepContext: StepContext, call: PartCall): void {
  const { node, part: caller } = stepContext;
  const part = node.parts.find(({ name }) => name === call.part);
  // Calls to a closed instance are ignored, because a second reply may arrive after it is done.
  if (part === undefined && node.opened.has(call.part)) return;
  assert(part !== undefined, `a call must name an existing part: ${node.name}/${call.part}`);
  assert(isInputType(call.type), `a call must have a valid input type: "${call.type}"`);
  const payload = call.payload ?? EMPTY_PAYLOAD;
  assert(
    !hasReservedField(payload),
    'the payload of a call must not have a field called type or from',
  );
  world.bytes += estimateBytes(payload);
  const cause = world.needs.call ? recordCall(world, stepContext, part, call) : countEvent(world);
  const input = { type: call.type, from: caller.name, ...payload };
  const mail = { part, input, type: call.type, cause, replyTo: null, request: '', timer: null };
  if (part.thread === caller.thread) part.thread.calls.push(mail);
  else callThread(world, mail);
}

function recordCall(
  world: World,
  stepContext: StepContext,
  part: PartState,
  call: PartCall,
): number {
  const event = draftForStep(world, stepContext, 'call', call.type);
  event.peer = part.node.name;
  event.peerPart = part.name;
  event.data = call.payload ?? EMPTY_PAYLOAD;
  if (world.needsPayloadText) event.text = canonical(event.data);
  return record(world, event);
}

function beginOperation(world: World, stepContext: StepContext, begun: Begin): void {
  const { node, part } = stepContext;
  const { operation, key, args, request = '', $exact } = begun;
  assert(part.operation === null, 'a client has one operation at a time');
  const n = node.operations++;
  const data = { process: node.process, key, args, ...($exact !== undefined && { $exact }) };
  const event = draftForStep(world, stepContext, 'begin', operation);
  event.n = n;
  event.request = request;
  world.bytes += estimateBytes(data);
  const beginEvent = record(world, setData(event, data));
  part.operation = { n, type: operation, key: key ?? '', begun: beginEvent, request };
}

function endOperation(
  world: World,
  stepContext: StepContext,
  { outcome, value, error, $exact }: End,
): void {
  const { node, part } = stepContext;
  assert(part.operation !== null, 'an operation must begin before it ends');
  const { n, type, key } = part.operation;
  part.operation = null;
  if (outcome === 'info') node.process++;
  const data = {
    ...(value === undefined ? {} : { value }),
    ...(error ? { error } : {}),
    ...($exact !== undefined && { $exact }),
  };
  const event = draftForStep(world, stepContext, 'end', type);
  event.n = n;
  event.why = outcome;
  world.bytes += estimateBytes(data);
  record(world, setData(event, data));
  noteResult(world, event, key, value);
}
