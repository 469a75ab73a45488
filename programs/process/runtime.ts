/**
 * Runtimes: the three ways to run a node program. JavaScript and Go run in virtual time, where the
 * simulator decides when a process takes a step. Any other executable runs in real time.
 */
import type { Micros } from '../../sim-core/base/time.ts';
import type { ProcessOutput } from './output.ts';

/** The wall clock's reading at the start of a run, in milliseconds: 1 January 2026, in UTC. */
export const EPOCH_MILLIS = 1_767_225_600_000;

export interface ProcessStart {
  /** The node's name, such as `n0`. A program learns it only from `init`. */
  readonly node: string;
  /** A 32-bit seed for all the random numbers of this process. */
  readonly seed: number;
  readonly output: ProcessOutput;
}

export interface ProcessEnd {
  /** `unsupported` means that virtual time lacks something, which is never the program's fault. */
  readonly kind: 'crash' | 'unsupported';
  /**
   * For a crash, it follows the node's name: "exited with code 3", "threw TypeError: …". Otherwise
   * it follows "The program uses": "net.createServer", "the file data.json".
   */
  readonly text: string;
  /** The place in the program's own source, such as `node.js:12`. */
  readonly location?: string;
}

export interface VirtualProcess {
  /**
   * Passes one line to standard input, or fires the earliest timer if `line` is null. The first
   * step also starts the program. Returns when the process is idle, and never throws. A process
   * that `readsChunks` or `defersWork` may get several lines at once, joined by line breaks.
   *
   * @param steady the monotonic clock, since the start of the run
   * @param wall the wall clock, since `EPOCH_MILLIS`. It can jump in both directions.
   */
  step(line: string | null, steady: Micros, wall: Micros): void;
  /** The earliest timer's deadline on the monotonic clock, in whole microseconds. */
  readonly wakeAt: Micros | null;
  /** True if the program splits its input itself, and so can tell how lines form chunks. */
  readonly readsChunks?: boolean;
  /** True if the process has used a promise or a tick, which a line in the same chunk precedes. */
  readonly defersWork?: boolean;
  /** Null while the process runs. An ended process takes no more steps. */
  readonly end: ProcessEnd | null;
}

/** The same starts and steps give the same output, in any thread and process. */
export interface VirtualRuntime {
  readonly time: 'virtual';
  spawn(start: ProcessStart): VirtualProcess;
  /**
   * Every `spawn` and `step` happens within this call, which may install hooks. A watchdog inside
   * `steps` may abort a step without running its `finally` blocks, and `steps` then throws.
   */
  enter<Value>(steps: () => Value): Value;
}

export interface RealProcess {
  write(line: string): void;
  pause(): void;
  resume(): void;
  /** Ends the process and its descendants at once. It sets no `end`, and no output follows. */
  kill(): void;
  /** The CPU time of the process and its descendants, or null if the system does not tell. */
  readCpuMillis(): number | null;
  /** It is set after the last output. */
  readonly end: ProcessEnd | null;
}

export interface RealRuntime {
  readonly time: 'real';
  /** @param onChange is called after new output, and when `end` is set */
  spawn(start: ProcessStart, onChange: () => void): RealProcess;
  /** Kills every process, waits until all have gone, and removes temporary files. */
  close(): Promise<void>;
}

export type Runtime = VirtualRuntime | RealRuntime;
