/**
 * One Go process in virtual time. Go's scheduler runs goroutines until all are blocked, and then
 * returns to the host. The host resumes it for each finished system call and for each timer.
 */
import { StringDecoder } from 'node:string_decoder';
import type { Micros } from '../../sim-core/base/time.ts';
import type { ProcessOutput } from '../process/output.ts';
import type { ProcessEnd, ProcessStart, VirtualProcess } from '../process/runtime.ts';
import type { GoProgram } from './build.ts';
import { ProcessClock } from './clock.ts';
import { describeExit, findLocation, findReport } from './crash.ts';
import { GoFiles } from './files.ts';
import { createGlobals } from './globals.ts';
import { createImports, type GoHost } from './imports.ts';
import { GoMemory } from './memory.ts';
import { RandomStream } from './random.ts';

export class GoProcess implements VirtualProcess, GoHost {
  wakeAt: Micros | null = null;
  end: ProcessEnd | null = null;
  readonly memory: GoMemory;
  readonly clock: ProcessClock;
  readonly random: RandomStream;
  private readonly program: GoProgram;
  private readonly args: readonly string[];
  private readonly output: ProcessOutput;
  private readonly files = new GoFiles(this);
  private readonly decoders = { 1: new StringDecoder(), 2: new StringDecoder() };
  private readonly timers = new Map<number, Micros>();
  private readonly events: GoEvent[] = [];
  /** Go's `syscall/js` knows these two names. */
  private readonly bridge = {
    _pendingEvent: null as GoEvent | null,
    _makeFuncWrapper:
      (id: number) =>
      (...args: unknown[]) =>
        this.events.push({ id, args }),
  };
  private exports: GoExports | null = null;
  private lastTimer = 0;
  /** This step's standard error. `ProcessOutput` limits its length. */
  private stderr = '';

  constructor(program: GoProgram, args: readonly string[], { seed, output }: ProcessStart) {
    this.program = program;
    this.args = args;
    this.output = output;
    this.random = new RandomStream(seed, 'bytes');
    this.clock = new ProcessClock(new RandomStream(seed, 'clock'));
    this.memory = new GoMemory(createGlobals(this.files, this.random), this.bridge);
  }

  step(line: string | null, steady: Micros, wall: Micros): void {
    if (this.end) return;
    this.clock.beginStep(steady, wall);
    this.stderr = '';
    try {
      if (!this.exports) this.start();
      else if (line === null) this.fireTimer();
      if (line !== null) this.files.addInput(line);
      for (let event = this.events.shift(); event; event = this.events.shift()) this.resume(event);
      if (this.timers.size === 0 && !this.files.isAwaitingInput) this.resume(DEADLOCK);
    } catch (error) {
      this.end ??= describeTrap(error);
    }
    this.wakeAt = null;
    if (this.end) return;
    for (const deadline of this.timers.values())
      this.wakeAt = Math.min(deadline, this.wakeAt ?? deadline);
  }

  write(descriptor: number, bytes: Buffer): void {
    this.files.write(descriptor, bytes);
  }

  print(descriptor: 1 | 2, bytes: Buffer): void {
    const text = this.decoders[descriptor].write(bytes);
    if (descriptor === 2 || this.end) this.stderr += text;
    if (this.end) {
      if (this.stderr.length > MAX_TRACEBACK) throw STOP;
    } else if (!this.output.write(descriptor, text)) {
      this.end = { kind: 'crash', text: 'wrote too much output' };
      throw STOP;
    }
  }

  setTimer(delayMillis: number): number {
    this.timers.set(++this.lastTimer, this.clock.findDeadline(delayMillis));
    return this.lastTimer;
  }

  clearTimer(id: number): void {
    this.timers.delete(id);
  }

  attachMemory(): void {
    if (this.exports) this.memory.attach(this.exports.mem.buffer);
  }

  exit(code: number): never {
    const exit = { code, stderr: this.stderr };
    return this.stop(describeExit(exit), findReport(exit));
  }

  refuse(feature: string): never {
    return this.stop({ kind: 'unsupported', text: feature }, null);
  }

  /** Leaves Go through an exception, which Go cannot catch. */
  private stop(end: ProcessEnd, report: string | null): never {
    if (this.end) throw STOP;
    this.end = end;
    const location = findLocation(report ?? this.provokeTraceback(), this.program.modulePath);
    if (location !== null) this.end = { ...end, location };
    throw STOP;
  }

  /** Makes Go print the calling goroutine's stack. Unlike a panic, it runs no deferred calls. */
  private provokeTraceback(): string {
    this.stderr = '';
    try {
      this.exports?.getsp();
    } catch {
      // The fatal error ends in another exit.
    }
    return this.stderr;
  }

  private start(): void {
    const instance = new WebAssembly.Instance(this.program.module, createImports(this));
    // Every Go program for js/wasm has these exports.
    this.exports = instance.exports as unknown as GoExports;
    this.attachMemory();
    const { bytes } = this.memory;
    const args = ['node', ...this.args];
    const texts = [...args, null, ...this.program.variables, null];
    let at = ARGUMENTS_START + 8 * texts.length;
    if (at + Buffer.byteLength(texts.join('\0')) >= ARGUMENTS_END)
      throw new RangeError('more than 8 kB of arguments and environment variables');
    texts.forEach((text, n) => {
      this.memory.writeInteger(ARGUMENTS_START + 8 * n, text === null ? 0 : at);
      if (text !== null) at += bytes.write(`${text}\0`, at);
    });
    this.exports.run(args.length, ARGUMENTS_START);
  }

  private fireTimer(): void {
    for (const [id, deadline] of this.timers) {
      if (deadline !== this.wakeAt) continue;
      this.timers.delete(id);
      return this.resume(null);
    }
  }

  private resume(event: GoEvent | null): void {
    this.bridge._pendingEvent = event;
    this.exports?.resume();
  }
}

interface GoExports {
  readonly mem: WebAssembly.Memory;
  run(argumentCount: number, argumentsAt: number): void;
  resume(): void;
  /** `patch.ts` turns this into a fatal error. */
  getsp(): void;
}

/** A call of a Go function. A timer resumes Go without an event. */
interface GoEvent {
  readonly id: number;
  readonly args: readonly unknown[];
}

/** Tells Go that no event can follow. Go then reports that all goroutines are asleep. */
const DEADLOCK: GoEvent = { id: 0, args: [] };

const STOP = new Error('The Go program has ended.');
const MAX_TRACEBACK = 100_000;

/** Go's linker leaves this range of memory free. */
const ARGUMENTS_START = 4096;
const ARGUMENTS_END = 12_288;

/** Go checks for its own errors, so an exception is a limit of WebAssembly. */
function describeTrap(error: unknown): ProcessEnd {
  const message = error instanceof Error ? error.message : String(error);
  if (/call stack/.test(message))
    return { kind: 'unsupported', text: 'a recursion that is too deep for WebAssembly' };
  return { kind: 'unsupported', text: `something that WebAssembly lacks (${message})` };
}
