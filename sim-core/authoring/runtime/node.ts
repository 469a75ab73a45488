/** The `me` of a handler. `api/node.ts` documents each member. */
import type { HandlerContext } from '../api/node.ts';
import { peekCallId } from '../program/call-id-reads.ts';
import { pack } from '../program/data.ts';
import { suggestName, UsageError } from '../program/errors.ts';
import type { Activation } from './activation.ts';
import { toInteger, toRange, toTitle } from './arguments.ts';
import { show } from './environment/show.ts';
import { chooseOption, takeChance } from './choices.ts';
import { NodeDrawing } from './draw.ts';
import { toImage } from './keeper.ts';
import { sendMessage } from './messages.ts';
import { beginOperation, endOperation, keepForHistory, packOperand } from './operations.ts';
import { unpackState } from './read-system.ts';

const MAX_NOTE_LENGTH = 500;
const MAX_RANDOM_RANGE = 0xffff_ffff;

/** Runs a handler on a copy of the node's state, and keeps its changes. */
export function runHandler(activation: Activation, handler: (me: object) => unknown): void {
  const me = Object.seal(new HandlerNode(activation));
  const result = handler(me);
  if (activation.stopped !== null) return;
  if (typeof result === 'object' && result !== null && ('then' in result || 'next' in result)) {
    throw new UsageError(
      'A handler cannot be async or a generator. To wait, use serve or a script.',
    );
  }
  activation.state = activation.packState(me.state);
}

/** Sealing makes `me.x = 1` an error, because only `me.state` is kept. */
export class HandlerNode implements Record<keyof HandlerContext<never, never>, unknown> {
  state: Record<string, unknown>;
  readonly #activation: Activation;

  constructor(activation: Activation, state = activation.state) {
    this.#activation = activation;
    this.state = unpackState(activation.site.role, state);
  }

  get name(): string {
    return this.#activation.site.node;
  }

  get index(): number {
    return this.#activation.site.role.nodes.indexOf(this.name);
  }

  get peers(): string[] {
    return this.#activation.site.role.nodes.filter((node) => node !== this.name);
  }

  get draw(): NodeDrawing {
    return new NodeDrawing(this.#activation);
  }

  send(to: unknown, type: unknown, body?: unknown): void {
    if (this.#activation.mayAct) sendMessage(this.#activation, to, { type, body });
  }

  broadcast(type: unknown, body?: unknown): void {
    this.send(this.peers, type, body);
  }

  reply(type: unknown, body?: unknown): void {
    const { mayAct, replyTarget } = this.#activation;
    if (!mayAct) return;
    if (replyTarget === null) {
      throw new UsageError(
        'There is no single message to reply to here. Use me.send or me.replyTo.',
      );
    }
    this.#sendReply(replyTarget.from, replyTarget.callId ?? '', type, body);
  }

  replyTo(request: unknown, type: unknown, body?: unknown): void {
    if (!this.#activation.mayAct) return;
    if (typeof request !== 'object' || request === null || !('from' in request)) {
      throw new UsageError(`me.replyTo takes a received message first, not ${show(request)}.`);
    }
    this.#sendReply(request.from, String(peekCallId(request) || ''), type, body);
  }

  setTimer(name: unknown, after: unknown, key: unknown = ''): void {
    if (!this.#activation.mayAct) return;
    const params = { ...this.#findTimer(name, key), range: toRange(after, 'A timer’s duration') };
    this.#activation.emit({ type: 'setTimer', params });
  }

  cancelTimer(name: unknown, key: unknown = ''): void {
    if (!this.#activation.mayAct) return;
    this.#activation.emit({ type: 'clearTimer', params: this.#findTimer(name, key) });
  }

  choose(options: unknown, settings?: unknown): unknown {
    return chooseOption(this.#activation, options, settings);
  }

  chance(probability: unknown, label?: unknown): boolean {
    return takeChance(this.#activation, probability, label);
  }

  random(givenLow: unknown, givenHigh: unknown): number {
    const low = toInteger(givenLow, 'The first argument of me.random', -Infinity);
    const high = toInteger(
      givenHigh,
      'The second argument of me.random',
      low,
      low + MAX_RANDOM_RANGE - 1,
    );
    return this.#activation.remember(() => this.#activation.draw(low, high - low + 1));
  }

  now(): number {
    return this.#activation.readClock('clock') / 1000;
  }

  trueTime(): number {
    return this.#activation.readClock('trueTime') / 1000;
  }

  sync(): void {
    const activation = this.#activation;
    if (!activation.mayAct) return;
    const { durable, name } = activation.site.role;
    if (durable.length === 0) throw new UsageError(`“${name}” has no durable fields to write.`);
    const state = activation.packState(this.state);
    activation.synced = toImage(activation.site.role, state);
    activation.emit({ type: 'persist', params: activation.synced });
  }

  invoke(operation: unknown, args: unknown = {}): void {
    if (this.#activation.mayAct) beginOperation(this.#activation, operation, args);
  }

  ok(value?: unknown): void {
    if (!this.#activation.mayAct) return;
    const result =
      value === undefined ? {} : { value: packOperand(this.#activation, value, 'The result') };
    endOperation(this.#activation, {
      outcome: 'ok',
      ...result,
      ...keepForHistory(this.#activation, value),
    });
  }

  fail(error: unknown = 'failed'): void {
    if (!this.#activation.mayAct) return;
    endOperation(this.#activation, { outcome: 'fail', error: toTitle(error, 'The error') });
  }

  unknown(): void {
    if (this.#activation.mayAct) endOperation(this.#activation, { outcome: 'info' });
  }

  mark(givenLabel: unknown, given: unknown = null): void {
    const activation = this.#activation;
    if (!activation.mayAct) return;
    const label = toTitle(givenLabel, 'The label of a mark');
    const data = pack(given, 'data');
    const before = activation.ghost?.past ?? {};
    const past = { ...before, [this.name]: (before[this.name] ?? 0) + 1 };
    activation.ghost = { ...activation.ghost, past };
    const exact = keepForHistory(activation, given);
    activation.emit({ type: 'fact', params: [{ fact: 'marked', label, data, past, ...exact }] });
  }

  record(givenLabel: unknown, given: unknown = null): void {
    if (!this.#activation.mayAct) return;
    const label = toTitle(givenLabel, 'The label of a record');
    const data = pack(given, 'data');
    const fact = { label, data, past: {}, ...keepForHistory(this.#activation, given) };
    this.#activation.emit({ type: 'fact', params: [{ fact: 'marked', ...fact }] });
  }

  note(text: unknown): void {
    addNote(this.#activation, String(text));
  }

  receive(..._: unknown[]): unknown {
    return refuseWait('receive');
  }

  gather(..._: unknown[]): unknown {
    return refuseWait('gather');
  }

  call(..._: unknown[]): unknown {
    return refuseWait('call');
  }

  callMany(..._: unknown[]): unknown {
    return refuseWait('callMany');
  }

  waitUntil(..._: unknown[]): unknown {
    return refuseWait('waitUntil');
  }

  sleep(_: unknown): void {
    refuseWait('sleep');
  }

  sleepUntil(_: unknown): void {
    refuseWait('sleepUntil');
  }

  #sendReply(to: unknown, given: string, type: unknown, body: unknown): void {
    // A call ends with its reply, so a reply to that reply is an ordinary message.
    const callId = to !== this.name && given.startsWith(`${this.name}#`) ? '' : given;
    sendMessage(this.#activation, to, { type, body, callId, isReply: true });
  }

  #findTimer(given: unknown, key: unknown): { name: string; key: string; fires: string } {
    const { role } = this.#activation.site;
    const name = String(given);
    if (!role.timers.has(name)) {
      const hint = suggestName(name, [...role.timers.keys()]);
      throw new UsageError(`“${role.name}” has no onTimer for ${show(given)}. ${hint}`);
    }
    const text = typeof key === 'number' || typeof key === 'bigint' ? String(key) : key;
    return { name, key: text === '' ? '' : toTitle(text, 'A timer’s key'), fires: name };
  }
}

export function addNote(activation: Activation, whole: string, why?: 'discard'): void {
  if (activation.isTesting || !activation.mayAct) return;
  const text = whole.slice(0, MAX_NOTE_LENGTH);
  activation.emit({ type: 'note', params: why ? { text, why } : text });
}

function refuseWait(method: string): never {
  throw new UsageError(
    `A handler cannot wait. To use me.${method} for a message, write serve instead of on. ` +
      'Otherwise set a timer, or wait in run or repeat.',
  );
}
