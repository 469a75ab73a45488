/** `node:readline` and `node:readline/promises`, for an input that is not a terminal. */
import { createDecoder, type Decoder } from '../bridge/buffer.ts';
import { refuse } from '../ending.ts';
import { createAbortError, createError, isFunction, type Callback } from '../errors.ts';
import { host } from '../host.ts';
import { nextTick } from '../loop/tasks.ts';
import { iterateEvents } from '../streams/awaited-events.ts';
import { EventEmitter } from '../streams/emitter.ts';
import { onAbort, type AbortSignal } from '../streams/event-target.ts';
import type { Readable } from '../streams/readable.ts';
import { lineReceivers } from '../streams/standard.ts';
import type { Writable } from '../streams/writable.ts';
import { addStubs, createStub, defineLazily } from '../stubs.ts';

export function createReadline(require: (name: string) => unknown): object {
  const createInterface = (...args: Arguments) => new Interface(...args);
  const readline = { Interface, createInterface };
  defineLazily(readline, 'promises', () => require('readline/promises'));
  return addStubs('readline', readline, host.load('readline'));
}

export function createReadlinePromises(): object {
  class PromisesInterface extends Interface {
    override question(query: string, options?: Options): Promise<unknown> {
      return new Promise((resolve, reject) => {
        onAbort(options?.signal, () => reject(createAbortError(options?.signal?.reason)));
        super.question(query, options ?? {}, resolve);
      });
    }
  }
  const createInterface = (...args: Arguments) => new PromisesInterface(...args);
  return { Interface: PromisesInterface, createInterface, Readline: createStub('Readline') };
}

interface Options {
  readonly output?: Writable | undefined;
  readonly terminal?: boolean;
  readonly prompt?: string;
  readonly signal?: AbortSignal;
}

type Arguments = [source: Readable | (Options & { readonly input: Readable }), output?: Writable];

class Interface extends EventEmitter {
  readonly input: Readable;
  readonly output: Writable | undefined;
  readonly terminal = false;
  closed = false;
  paused = false;
  #prompt: string;
  #unfinished = '';
  #decoder: Decoder | undefined;
  #answer: Callback | undefined;
  #lines: AsyncIterator<unknown> | undefined;

  constructor(...[source, output]: Arguments) {
    super();
    const options: Options & { input: Readable } =
      'input' in source ? source : { input: source, output };
    const { input } = options;
    if (options.terminal && options.output) refuse('readline with a terminal');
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
      this.#unfinished === '' ? this.#deliver(line) : this.#split(`${line}\n`),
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
    this.#answer ??= answer;
    this.resume();
    if (query !== '') this.output?.write(query);
    return undefined;
  }

  prompt(): void {
    this.resume();
    this.output?.write(this.#prompt);
  }

  setPrompt(prompt: string): void {
    this.#prompt = prompt;
  }

  getPrompt(): string {
    return this.#prompt;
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

  [Symbol.asyncIterator](): AsyncIterator<unknown> {
    return (this.#lines ??= iterateEvents(this, 'line', { close: ['close'] }, ([line]) => line));
  }

  #split(chunk: string | Uint8Array): void {
    const text =
      typeof chunk === 'string' ? chunk : (this.#decoder ??= createDecoder()).write(chunk);
    const lines = (this.#unfinished + text).split(/\r?\n|\r(?!$)/);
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
