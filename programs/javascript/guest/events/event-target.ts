/** `Event` and `EventTarget`. The host's versions would use the host's clock and ticks. */
import { refuse } from '../core/ending.ts';
import {
  createMissingError,
  createTypeError,
  isFunction,
  isObject,
  toText,
} from '../core/errors.ts';
import { clock } from '../loop/clock.ts';
import { nextTick } from '../loop/tasks.ts';

interface EventOptions {
  readonly bubbles?: boolean;
  readonly cancelable?: boolean;
  readonly composed?: boolean;
  readonly detail?: unknown;
}

interface Dispatch {
  target: EventTarget | null;
  isRunning: boolean;
  isStopped: boolean;
}

const DISPATCH = Symbol('dispatch');

/** Its members are accessors, as Node's are, so `JSON.stringify` shows none of them. */
export class Event {
  static readonly NONE = 0;
  static readonly CAPTURING_PHASE = 1;
  static readonly AT_TARGET = 2;
  static readonly BUBBLING_PHASE = 3;
  readonly [DISPATCH]: Dispatch = { target: null, isRunning: false, isStopped: false };
  readonly #type: string;
  readonly #options: EventOptions;
  readonly #timeStamp = (clock.now - clock.startedAt) / 1000;
  #isPrevented = false;
  #cancelsBubble = false;

  constructor(...args: [type?: unknown, options?: EventOptions | undefined]) {
    if (args.length === 0) throw createMissingError('type');
    this.#type = toText(args[0]);
    this.#options = { ...args[1] };
  }

  get type(): string {
    return this.#type;
  }

  get bubbles(): boolean {
    return Boolean(this.#options.bubbles);
  }

  get cancelable(): boolean {
    return Boolean(this.#options.cancelable);
  }

  get composed(): boolean {
    return Boolean(this.#options.composed);
  }

  get timeStamp(): number {
    return this.#timeStamp;
  }

  get defaultPrevented(): boolean {
    return this.#isPrevented;
  }

  get returnValue(): boolean {
    return !this.#isPrevented;
  }

  get cancelBubble(): boolean {
    return this.#cancelsBubble;
  }

  get target(): EventTarget | null {
    return this[DISPATCH].target;
  }

  get srcElement(): EventTarget | null {
    return this.target;
  }

  get currentTarget(): EventTarget | null {
    return this[DISPATCH].isRunning ? this.target : null;
  }

  get eventPhase(): number {
    return this[DISPATCH].isRunning ? Event.AT_TARGET : Event.NONE;
  }

  get isTrusted(): boolean {
    return refuse('Event.isTrusted');
  }

  initEvent(): void {
    refuse('Event.initEvent');
  }

  composedPath(): EventTarget[] {
    return this.currentTarget ? [this.currentTarget] : [];
  }

  preventDefault(): void {
    this.#isPrevented = this.cancelable;
  }

  stopPropagation(): void {
    this.#cancelsBubble = true;
  }

  stopImmediatePropagation(): void {
    this[DISPATCH].isStopped = this.#cancelsBubble = true;
  }
}

export class CustomEvent extends Event {
  readonly #detail: unknown;

  constructor(...args: [type?: unknown, options?: EventOptions | undefined]) {
    super(...args);
    this.#detail = args[1]?.detail ?? null;
  }

  get detail(): unknown {
    return this.#detail;
  }
}

interface ListenerOptions {
  readonly once?: boolean;
  readonly capture?: boolean;
  readonly signal?: EventTarget & { readonly aborted: boolean };
}

interface Registration {
  readonly listener: unknown;
  readonly isOnce: boolean;
  readonly captures: boolean;
}

export const REGISTRATIONS = Symbol('kEvents');

export class EventTarget {
  readonly [REGISTRATIONS] = new Map<string, Set<Registration>>();

  addEventListener(type: unknown, listener: unknown, given?: ListenerOptions | boolean): void {
    if (listener === undefined || listener === null) return;
    if (!isFunction(listener) && !isObject(listener))
      throw createTypeError('listener', 'an instance of EventListener', listener);
    const { once, capture, signal } = toOptions(given);
    if (signal?.aborted) return;
    const all = this[REGISTRATIONS].get(toText(type)) ?? new Set();
    this[REGISTRATIONS].set(toText(type), all);
    if (find(all, listener, capture)) return;
    all.add({ listener, isOnce: Boolean(once), captures: Boolean(capture) });
    signal?.addEventListener('abort', () => this.removeEventListener(type, listener, { capture }));
  }

  removeEventListener(type: unknown, listener: unknown, options?: { capture?: unknown }): void {
    const all = this[REGISTRATIONS].get(toText(type));
    const found = all && find(all, listener, options?.capture);
    if (found && all.delete(found) && all.size === 0) this[REGISTRATIONS].delete(toText(type));
  }

  dispatchEvent(event: unknown): boolean {
    if (!(event instanceof Event)) throw createTypeError('event', 'an instance of Event', event);
    const dispatch = Object.assign(event[DISPATCH], { target: this, isRunning: true });
    const all = this[REGISTRATIONS].get(event.type);
    for (const one of [...(all ?? [])]) {
      if (dispatch.isStopped || !all?.has(one)) continue;
      if (one.isOnce) this.removeEventListener(event.type, one.listener, { capture: one.captures });
      callListener(one.listener, this, event);
    }
    dispatch.isRunning = false;
    return !event.defaultPrevented;
  }
}

function toOptions(given: ListenerOptions | boolean | undefined): ListenerOptions {
  return typeof given === 'boolean' ? { capture: given } : (given ?? {});
}

function find(all: Set<Registration>, listener: unknown, capture: unknown) {
  for (const one of all)
    if (one.listener === listener && one.captures === Boolean(capture)) return one;
  return undefined;
}

/** Node reports a listener's error or rejection as an uncaught exception. */
function callListener(listener: unknown, target: EventTarget, event: Event): void {
  const report = (error: unknown) =>
    nextTick(() => {
      throw error;
    });
  try {
    const result: unknown = isFunction(listener)
      ? listener.call(target, event)
      : Object(listener).handleEvent?.(event);
    if (result instanceof Promise) result.then(undefined, report);
  } catch (error) {
    report(error);
  }
}
