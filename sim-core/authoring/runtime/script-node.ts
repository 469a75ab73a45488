/** The `me` of a script. Each of its waiting methods describes one `Wait`. */
import type { Fields } from '../../base/text/fields.ts';
import type { Range } from '../../base/random/integers.ts';
import type { ScriptContext } from '../api/node.ts';
import { UsageError } from '../program/errors.ts';
import { SLEEP_TIMER, WAIT_TIMER } from '../program/program.ts';
import type { Activation, MessageData } from './activation.ts';
import {
  toFunction,
  toInteger,
  toList,
  toEventType,
  toOptions,
  toRange,
  type Options,
} from './arguments.ts';
import { resolveNodes } from './definition.ts';
import { sendMessage, startCall, unpackMessage } from './messages.ts';
import { HandlerNode } from './node.ts';
import { getWatcher } from './wait-watcher.ts';

export interface Wait {
  /** It ends once `count` nodes have each sent a message of one of these types. */
  readonly types: readonly string[];
  readonly count: number;
  readonly where?: ((message: unknown) => unknown) | undefined;
  /** If present, only the replies to this call count. */
  readonly callId?: string;
  /** It also ends once this is true. */
  readonly condition?: () => unknown;
  /** It also ends when this timer fires. */
  readonly timer: { readonly name: string; readonly range: Range } | null;
}

/** Returns the messages of a wait that has ended. Otherwise stops the script, except in a probe. */
export type Waiter = (wait: Wait) => readonly MessageData[] | null;

export class ScriptNode
  extends HandlerNode
  implements Record<keyof ScriptContext<never, never>, unknown>
{
  readonly #activation: Activation;
  readonly #waiter: Waiter;

  constructor(activation: Activation, state: Fields, wait: Waiter) {
    super(activation, state);
    this.#activation = activation;
    this.#waiter = wait;
  }

  override send(to: unknown, type: unknown, body?: unknown): void {
    super.send(to, type, body);
    getWatcher()?.seeSend(to, type);
  }

  override reply(type: unknown, body?: unknown): void {
    super.reply(type, body);
    getWatcher()?.seeReply();
  }

  override replyTo(request: unknown, type: unknown, body?: unknown): void {
    super.replyTo(request, type, body);
    getWatcher()?.seeReply();
  }

  override receive(type: unknown, options?: unknown): unknown {
    return this.#gather(1, type, toOptions(options, 'me.receive', ['where', 'timeout']))[0];
  }

  override gather(count: unknown, type: unknown, options?: unknown): unknown {
    const nodes = this.#activation.site.definition.roleByNode.size;
    const senders = toInteger(count, 'The number of senders', 0, nodes);
    return this.#gather(senders, type, toOptions(options, 'me.gather', ['where', 'timeout']));
  }

  override call(to: unknown, type: unknown, body: unknown, given: unknown): unknown {
    const options = toOptions(given, 'me.call', ['reply', 'timeout']);
    const nodes = resolveNodes(this.#activation.site.definition, to);
    if (nodes.length !== 1) throw new UsageError('me.call takes one node. Use me.callMany.');
    return this.#call(nodes, type, body, options)[0];
  }

  override callMany(to: unknown, type: unknown, body: unknown, given: unknown): unknown {
    const options = toOptions(given, 'me.callMany', ['reply', 'timeout', 'count']);
    const nodes = [...new Set(resolveNodes(this.#activation.site.definition, to))];
    return this.#call(nodes, type, body, options);
  }

  override waitUntil(given: unknown, options?: unknown): boolean {
    const condition = this.#toCondition(given, 'The condition of me.waitUntil');
    const timer = toTimeout(toOptions(options, 'me.waitUntil', ['timeout']));
    this.#wait({ types: [], count: 1, condition, timer });
    return Boolean(condition());
  }

  override sleep(time: unknown): void {
    const range = toRange(time, 'The time of me.sleep');
    this.#wait({ types: [], count: 1, timer: { name: SLEEP_TIMER, range } });
  }

  override sleepUntil(time: unknown): void {
    const until = toRange(time, 'The time of me.sleepUntil', -Infinity).high;
    const rest = until - this.#activation.readClock('clock');
    if (rest > 0) this.sleep(rest / 1000);
  }

  #wait(wait: Wait): unknown[] {
    return this.#waiter(wait)?.map(unpackMessage) ?? getWatcher()?.runAhead(wait) ?? [];
  }

  #toCondition(given: unknown, what: string): (...args: unknown[]) => unknown {
    return this.#activation.guardCondition(toFunction(given, what));
  }

  #gather(count: number, type: unknown, options: Options): unknown[] {
    const where =
      options['where'] === undefined ? undefined : this.#toCondition(options['where'], '“where”');
    return this.#wait({ types: toTypes(type), count, where, timer: toTimeout(options) });
  }

  #call(nodes: readonly string[], type: unknown, body: unknown, options: Options): unknown[] {
    if (options['reply'] === undefined) {
      throw new UsageError("A call needs the type of its reply, as in { reply: 'value' }.");
    }
    const count = toInteger(options['count'] ?? nodes.length, '“count”', 0, nodes.length);
    const { mayAct } = this.#activation;
    const callId = mayAct ? startCall(this.#activation) : '';
    if (mayAct) sendMessage(this.#activation, nodes, { type, body, callId });
    getWatcher()?.seeSend(nodes, type);
    const wait = { types: toTypes(options['reply']), count, callId, timer: toTimeout(options) };
    return this.#wait(wait);
  }
}

function toTypes(given: unknown): string[] {
  const types = toList(given).map((type) => toEventType(type, 'A message type'));
  if (types.length > 0) return types;
  throw new UsageError('The list of message types is empty, so no message could end this wait.');
}

function toTimeout({ timeout }: Options): Wait['timer'] {
  return timeout === undefined ? null : { name: WAIT_TIMER, range: toRange(timeout, '“timeout”') };
}
