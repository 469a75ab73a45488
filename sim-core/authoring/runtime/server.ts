/**
 * Served requests (`role.serve`). Each request runs its handler as a script of its own, with its
 * own journal (`script.ts`). The model checker compares states, so a request has no serial number:
 *
 * - Its name is its type and sender, such as `book from A`. That name is the key of its timers and
 *   the label of its bar. It gets a number only while an earlier request has the name.
 * - Only the requests that compete for a message or a condition have an order.
 */
import { UsageError } from '../program/errors.ts';
import type { Activation, MessageData } from './activation.ts';
import { addDrawing } from './draw.ts';
import { resumeScript, startRequest, type ScriptState, type Wake } from './script.ts';

const MAX_REQUESTS = 1000;

/** The fields of `$runtime` for a role that serves. Each is omitted if it is empty. */
export type ServerState = {
  readonly requests?: { readonly [name: string]: ScriptState };
  /** The requests in `receive`, `gather` or `waitUntil`. The first has waited longest. */
  readonly turns?: readonly string[];
  /** The requests and the script share one mailbox, which outlasts them. */
  readonly mailbox?: readonly MessageData[];
};

/** The served requests of one node, during one step. */
export class Server {
  private readonly activation: Activation;
  private readonly saved: ServerState;
  private requests: NonNullable<ServerState['requests']>;
  private turns: readonly string[];
  /** The last state in which every condition was false. */
  private tested: Activation['state'];
  private hasMoved = false;

  constructor(activation: Activation, saved: ServerState) {
    this.activation = activation;
    this.saved = saved;
    this.requests = saved.requests ?? {};
    this.turns = saved.turns ?? [];
    this.tested = activation.state;
    activation.mailbox = saved.mailbox ?? [];
  }

  get hasChanged(): boolean {
    const before = this.saved.mailbox ?? [];
    const after = this.activation.mailbox ?? [];
    return this.hasMoved || (before !== after && before.length + after.length > 0);
  }

  get state(): ServerState {
    const { requests, turns } = this;
    const { mailbox } = this.activation;
    return {
      ...(Object.keys(requests).length > 0 && { requests }),
      ...(turns.length > 0 && { turns }),
      ...(mailbox && mailbox.length > 0 && { mailbox }),
    };
  }

  start(message: MessageData): void {
    const { activation, requests } = this;
    if (Object.keys(requests).length === MAX_REQUESTS) {
      throw new UsageError('A node can serve 1,000 requests at once. Does each of them end?');
    }
    const plain = `${message.type} from ${message.from}`;
    let name = plain;
    for (let number = 2; name in requests; number++) name = `${plain} (${number})`;
    const { effects, lines, line } = activation;
    const first = effects.length;
    const next = startRequest(activation, { name, message });
    if (next === null) return;
    // Only a request that waits has a bar, which begins before the request's other effects.
    effects.splice(first, 0, {
      type: 'fact',
      params: [{ fact: 'drawn', shape: 'span start', name, isRequest: true }],
    });
    lines?.splice(first, 0, line);
    this.store(name, next);
  }

  /**
   * Gives a message to the request that has waited longest for it. Returns false if none takes it.
   * @param callId the call to which the message replies
   */
  offer(message: MessageData, callId: string | undefined): boolean {
    const names = callId === undefined ? this.turns : Object.keys(this.requests);
    return names.some((name) => {
      const waiting = this.requests[name]?.waiting;
      const isAwaited = waiting?.callId === callId && waiting?.types.includes(message.type);
      return isAwaited && this.resume(name, message);
    });
  }

  findCaller(callId: string): ScriptState | undefined {
    return Object.values(this.requests).find(({ waiting }) => waiting.callId === callId);
  }

  /** Continues the first request whose condition has become true. Returns false if none has. */
  wakeNext(): boolean {
    const { state, stopped } = this.activation;
    if (state === this.tested || stopped !== null) return false;
    const wake = (name: string) =>
      this.requests[name]?.waiting.hasCondition && this.resume(name, 'changed');
    if (this.turns.some(wake)) return true;
    this.tested = state;
    return false;
  }

  /** Returns false if the request keeps waiting as it was. */
  resume(name: string, wake: Wake): boolean {
    const { activation } = this;
    const saved = this.requests[name];
    if (!saved) return false;
    const { line, lines, site } = activation;
    // An error without a line of its own gets the handler's. A traced step finds the wait's.
    if (!lines)
      activation.line = site.role.messages.get(saved.request?.message.type ?? '')?.line ?? 0;
    const next = resumeScript(activation, saved, wake);
    if (next === 'refused') {
      // A probe asks for the line of the wait that refuses it.
      if (!lines || wake !== 'changed') activation.line = line;
      return false;
    }
    if (next === null) addDrawing(activation, { shape: 'span end', name, isRequest: true });
    this.store(name, next);
    return true;
  }

  private store(name: string, next: ScriptState | null): void {
    const { [name]: before, ...others } = this.requests;
    this.requests = next ? { ...others, [name]: next } : others;
    this.hasMoved = true;
    // A `gather` that needs more messages keeps its turn.
    if (next && next.journal.length === before?.journal.length) return;
    const { types = [], callId, hasCondition } = next?.waiting ?? {};
    const competes = hasCondition || (types.length > 0 && callId === undefined);
    this.turns = [...this.turns.filter((one) => one !== name), ...(competes ? [name] : [])];
  }
}
