/** `node:readline` and `node:readline/promises`, for an input that is not a terminal. */
import type { Readable, Writable } from 'node:stream';
import { createDecoder, type Decoder } from '../bridge/buffer.ts';
import { refuse } from '../core/ending.ts';
import { createAbortError, createError, isFunction, type Callback } from '../core/errors.ts';
import { checkSignal, onAbort, type AbortSignal } from '../events/abort.ts';
import { iterateEvents } from '../events/awaited-events.ts';
import { EventEmitter } from '../core/emitter.ts';
import { host } from '../core/host.ts';
import { clock } from '../loop/clock.ts';
import { nextTick } from '../loop/tasks.ts';
import { lineReceivers, stdin } from '../streams/standard.ts';
import { addStubs, createStub, defineLazily, refuseMembers } from '../core/stubs.ts';
import { DISPOSE, PROMISIFIED } from '../core/symbols.ts';

const MIN_CRLF_MILLIS = 100;
const TERMINAL_MEMBERS = `clearLine() getCursorPos() setupHistoryManager() escapeCodeTimeout history
  historyIndex historyManager historySize isCompletionEnabled isFlushing removeHistoryDuplicates
  tabSize columns`;

export function createReadline(require: (name: string) => unknown): object {
  const createInterface = (...args: Arguments) => new Interface(...args);
  refuseMembers('readline', Interface.prototype, TERMINAL_MEMBERS);
  Object.defineProperty(Reflect.get(Interface.prototype, 'question'), PROMISIFIED, { value: ask });
  const readline = { Interface, createInterface };
  defineLazily(readline, 'promises', () => require('readline/promises'));
  return addStubs('readline', readline, host.load('readline'));
}

export function createReadlinePromises(require: (name: string) => unknown): object {
  require('readline');
  class PromisesInterface extends Interface {
    override question(query: string, options?: Options): Promise<unknown> {
      return ask.call(this, query, options);
    }
  }
  const createInterface = (...args: Arguments) => new PromisesInterface(...args);
  return { Interface: PromisesInterface, createInterface, Readline: createStub('Readline') };
}

function ask(this: Interface, query: string, options: Options = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    checkSignal(options.signal);
    onAbort(options.signal, () => reject(createAbortError(options.signal?.reason)));
    Interface.prototype.question.call(this, query, options, resolve);
  });
}

interface Options {
  readonly output?: Writable | undefined;
  readonly terminal?: boolean;
  readonly prompt?: string;
  readonly crlfDelay?: number;
  readonly signal?: AbortSignal;
}

type Arguments = [source: Readable | (Options & { readonly input: Readable }), output?: Writable];

class Interface extends EventEmitter {
  readonly input: Readable;
  readonly output: Writable | undefined;
  readonly terminal = false;
  readonly crlfDelay: number;
  readonly line = '';
  declare closed: boolean | undefined;
  declare paused: boolean | undefined;
  #prompt: string;
  #query = '';
  #unfinished = '';
  /** When a chunk last ended with a carriage return, whose line feed may follow. */
  #returnedAt: number | undefined;
  #decoder: Decoder | undefined;
  #answer: Callback | undefined;
  #lines: AsyncIterator<unknown> | undefined;

  constructor(...[source, output]: Arguments) {
    super();
    const options: Options & { input: Readable } =
      source !== stdin && 'input' in source ? source : { input: Object(source), output };
    const { input } = options;
    if (options.terminal && options.output) refuse('readline with a terminal');
    checkSignal(options.signal);
    this.crlfDelay = Math.max(MIN_CRLF_MILLIS, options.crlfDelay ?? 0);
    this.input = input;
    this.output = options.output;
    this.#prompt = options.prompt ?? '> ';
    const onData = (chunk: string | Uint8Array) => this.#split(chunk);
    const onError = (error: unknown) => this.emit('error', error);
    const onEnd = () => {
      if (this.#unfinished !== '') this.emit('line', this.#unfinished);
      this.close();
    };
    lineReceivers.set(onData, (line) =>
      this.#unfinished === '' && !line.includes('\r')
        ? this.#deliver(line)
        : this.#split(`${line}\n`),
    );
    input.on('data', onData).on('end', onEnd).on('error', onError);
    this.once('close', () => input.off('data', onData).off('end', onEnd).off('error', onError));
    onAbort(options.signal, () => nextTick(() => this.close()));
    input.resume();
  }

  question(query: string, options?: Options | Callback, callback?: Callback): unknown {
    if (this.closed) throw createError('ERR_USE_AFTER_CLOSE', 'readline was closed');
    const answer = isFunction(options) ? options : callback;
    const signal = isFunction(options) ? undefined : options?.signal;
    if (signal?.aborted) return undefined;
    onAbort(signal, () => this.#answer === answer && (this.#answer = undefined));
    if (!this.#answer) this.#query = query;
    this.#answer ??= answer;
    this.prompt();
    return undefined;
  }

  prompt(): void {
    this.resume();
    const text = this.getPrompt();
    if (text !== '') this.output?.write(text);
  }

  setPrompt(prompt: string): void {
    this.#prompt = prompt;
  }

  getPrompt(): string {
    return this.#answer ? this.#query : this.#prompt;
  }

  write(chunk: string | Uint8Array): void {
    this.resume().#split(chunk);
  }

  pause(): this {
    if (this.paused) return this;
    this.input.pause();
    this.paused = true;
    this.emit('pause');
    return this;
  }

  resume(): this {
    if (!this.paused) return this;
    this.input.resume();
    this.paused = false;
    this.emit('resume');
    return this;
  }

  close(): void {
    if (this.closed) return;
    this.pause();
    this.closed = true;
    this.emit('close');
  }

  [DISPOSE](): void {
    this.close();
  }

  [Symbol.asyncIterator](): AsyncIterator<unknown> {
    return (this.#lines ??= iterateEvents(this, 'line', { close: ['close'] }, ([line]) => line));
  }

  #split(chunk: string | Uint8Array): void {
    let text = typeof chunk === 'string' ? chunk : (this.#decoder ??= createDecoder()).write(chunk);
    const waited = clock.now - (this.#returnedAt ?? NaN);
    if (waited <= this.crlfDelay * 1000) text = text.replace(/^\n/, '');
    this.#returnedAt = text.endsWith('\r') ? clock.now : undefined;
    const lines = (this.#unfinished + text).split(/\r\n?|\n/);
    this.#unfinished = lines.pop() ?? '';
    for (const line of lines) this.#deliver(line);
  }

  #deliver(line: string): void {
    const answer = this.#answer;
    this.#answer = undefined;
    if (answer) answer(line);
    else this.emit('line', line);
  }
}
