/**
 * Tells a server that waits for its next request from a script that waits for an answer. A probe
 * repeats the script up to its wait, and this follows its loops and messages. If the script has
 * just asked for something, it then runs ahead on made-up messages, without any effect.
 */
import { classifyLoop, omitParameters, sendsByName, type LoopKind } from '../program/loops.ts';
import type { WaitReport } from '../program/program.ts';
import { tokenize } from '../program/tokens.ts';
import type { Activation } from './activation.ts';
import { resolveNodes } from './definition.ts';
import { isSent } from './sent-types.ts';
import type { Wait } from './script-node.ts';
import { guards, type LoopWatcher } from './environment/guards.ts';

/** The current iteration of a loop, or the round of a `repeat`. */
interface Iteration {
  readonly kind: LoopKind;
  /** The nodes that had not answered a message of the script when the loop began. */
  readonly asked: readonly string[];
  /** The numbers of waits that had got a message, and of sent messages, when it began. */
  readonly received: number;
  readonly sent: number;
}

interface Sent {
  readonly to: string;
  readonly type: unknown;
  /** True if the script had not yet got any message. */
  readonly isOpening: boolean;
}

const ROUND = -1;
/** Stands for the receiver of a message that `onStart` sends by name. */
const NAMED = '';
const MAX_WAITS_AHEAD = 20;

/** A script that has asked and then only listens may wait for a handler to see the answer. */
function isLasting({ kind, asked }: Iteration): boolean {
  return kind === 'endless' || kind === 'serving' || (kind === 'listening' && asked.length === 0);
}

/** Returns the watcher of the probe that is running, or null outside a probe. */
export function getWatcher(): WaitWatcher | null {
  return guards.watcher instanceof WaitWatcher ? guards.watcher : null;
}

export class WaitWatcher implements LoopWatcher {
  private readonly activation: Activation;
  /** By the position of the loop in its file. */
  private readonly loops = new Map<number, Iteration>();
  private readonly sent: Sent[] = [];
  private readonly asksAtStart: boolean;
  private readonly senders = new Set<unknown>();
  /** The types of message that the script waits for. */
  private awaited: readonly string[] = [];
  private isFoundInText = false;
  private received = 0;
  /** The number of messages that the script had sent when it last got one. */
  private answered = 0;
  private waitsAhead = 0;
  /** The waits ahead that are no sleep. */
  private inputsAhead = 0;
  /** What the script would do after its wait. */
  private readonly next = { replies: false, followsUp: false, asksAgain: false };

  constructor(activation: Activation) {
    this.activation = activation;
    const { hooks, isEndless } = activation.site.role;
    const read = (hook: 'until' | 'script' | 'onStart') =>
      omitParameters(tokenize(`${hooks.get(hook)?.call}`));
    this.asksAtStart = sendsByName(read('onStart'));
    if (!hooks.has('until')) return;
    // The test reads fields of the state, whatever it calls its parameter.
    const until = [...read('until'), ';', 'state', '.'];
    this.beginIteration(ROUND, isEndless ? 'endless' : classifyLoop(until, read('script')));
  }

  get isAhead(): boolean {
    return this.waitsAhead > 0;
  }

  report(hasGuards: boolean): WaitReport {
    const serving = [...this.loops.values()].filter((one) => this.isServing(one));
    const { replies, followsUp, asksAgain } = this.next;
    return {
      isAtLoopStart: serving.length > 0,
      mayEnd: !serving.some(isLasting),
      isMidway: followsUp && asksAgain && !replies,
      hasSent: this.sent.length > 0,
      seesLoops: hasGuards || this.isFoundInText,
    };
  }

  beginIteration(loop: number, kind: LoopKind): void {
    const before = this.loops.get(loop);
    if (this.isAhead) return before && this.activation.stop('waiting');
    const received = this.received;
    const sent = this.sent.length;
    const unanswered = this.sent.slice(this.answered);
    const asked = received > 0 ? unanswered.map(({ to }) => to) : this.addStart(unanswered);
    this.loops.set(loop, { kind, asked: before?.asked ?? asked, received, sent });
  }

  endLoop(loop: number): void {
    if (!this.isAhead) this.loops.delete(loop);
  }

  seeMessages(messages: readonly { readonly from?: unknown }[]): void {
    if (this.isAhead) return;
    for (const { from } of messages) this.senders.add(from);
    this.received++;
    this.answered = this.sent.length;
  }

  seeReply(): void {
    this.next.replies ||= this.inputsAhead === 1;
  }

  seeSend(who: unknown, type: unknown): void {
    const nodes = resolveNodes(this.activation.site.definition, who);
    const isOpening = this.received === 0;
    if (!this.isAhead) return void this.sent.push(...nodes.map((to) => ({ to, type, isOpening })));
    for (const node of nodes) {
      const request = this.requests.findLast(({ to }) => to === node);
      if (request?.type === type) {
        this.next.asksAgain = this.sent.some((one) => one.isOpening && one.type === type);
        this.activation.stop('waiting');
      }
      this.next.followsUp ||= request !== undefined;
    }
  }

  /** Returns made-up messages for the script's own wait or a later one, or stops the script. */
  runAhead({ types, count, condition }: Wait): unknown[] {
    if (!this.isAhead) {
      this.awaited = types;
      this.addUnguardedLoops(types);
    }
    const [type] = types;
    const request = this.requests.at(-1);
    if (!request || this.waitsAhead === MAX_WAITS_AHEAD) this.activation.stop('waiting');
    this.waitsAhead++;
    if (type !== undefined || condition) this.inputsAhead++;
    return Array.from({ length: count }, () => ({ type, from: request.to, body: {} }));
  }

  /** What the script has sent in this iteration, since it last got a message. */
  private get requests(): Sent[] {
    const starts = [...this.loops.values()].map(({ sent }) => sent);
    return this.sent.slice(Math.max(this.answered, ...starts));
  }

  private addUnguardedLoops(types: readonly string[]): void {
    const { definition, role } = this.activation.site;
    const script = role.hooks.get('script')?.call;
    const loops = script && definition.findLoops?.(script, types);
    this.isFoundInText = Boolean(loops);
    const asked = this.listOpeningRequests();
    loops?.forEach(({ kind, sendsFirst }, index) => {
      const sent = sendsFirst ? this.answered : this.sent.length;
      this.loops.set(index, { kind, asked, received: this.received, sent });
    });
  }

  private listOpeningRequests(): string[] {
    return this.addStart(this.sent.filter(({ isOpening }) => isOpening));
  }

  private addStart(sent: readonly Sent[]): string[] {
    return [...sent.map(({ to }) => to), ...(this.asksAtStart ? [NAMED] : [])];
  }

  private isServing({ kind, asked, received, sent }: Iteration): boolean {
    if (received < this.received || kind === 'counted') return false;
    if (kind === 'open' && asked.length > 0) return false;
    if (kind === 'taking' && asked.length > 0 && !this.mayBeSubscriber()) return false;
    if (kind === 'ending' && this.awaitsRest([...asked, ...this.listOpeningRequests()]))
      return false;
    return sent === this.sent.length || this.next.replies;
  }

  /**
   * A subscriber waits for an event or for a close, as a client waits for progress or for a result.
   * If no code sends one of those types, the loop may never be meant to end.
   */
  private mayBeSubscriber(): boolean {
    const { definition } = this.activation.site;
    return this.awaited.length > 1 && !this.awaited.every((type) => isSent(definition, type));
  }

  /**
   * True if the script waits for the rest of an answer. A server that has said hello also hears
   * from others, or waits for a stop as well. Of peers, as in an election, often only one ends.
   */
  private awaitsRest(asked: readonly string[]): boolean {
    const { nodes } = this.activation.site.role;
    const isAnswer = (from: unknown) => asked.some((node) => node === from || node === NAMED);
    const isOfOthers = asked.some((node) => !nodes.includes(node));
    return this.awaited.length === 1 && isOfOthers && [...this.senders].every(isAnswer);
  }
}
