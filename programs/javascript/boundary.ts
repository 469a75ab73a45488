/**
 * The boundary between the host and the platform in `guest/`, which runs inside each program's
 * realm. Every call across it is synchronous, because a promise of the host would settle only after
 * the simulation.
 */

/** What the host gives to the platform of one process. */
export interface Host {
  readonly seed: number;
  readonly args: readonly string[];
  readonly epochMillis: number;
  readonly mainPath: string;
  readonly isModule: boolean;
  /** Packages that the program requires within `try`, and that are not installed. */
  readonly absentPackages: readonly string[];
  readonly promises: PromiseTracker;
  write(descriptor: 1 | 2, text: string): boolean;
  /** @param stack a mapped stack trace, or an empty string */
  end(kind: 'crash' | 'unsupported', text: string, stack: string): void;
  /** Runs the realm's microtasks until none is left. */
  drain(): void;
  isBuiltin(name: string): boolean;
  /** Returns one of the host's built-in modules. The program must never see it. */
  load<Name extends keyof HostModules>(name: Name): HostModules[Name];
  /** Returns one of the host's global classes. The program must never see it. */
  getGlobal(name: 'DOMException'): object;
  /** Formats the program's frames, one per line, each after a line break. */
  formatFrames(frames: readonly NodeJS.CallSite[]): string;
}

export interface HostModules {
  assert: typeof import('node:assert');
  async_hooks: object;
  buffer: typeof import('node:buffer');
  console: typeof import('node:console');
  crypto: typeof import('node:crypto');
  events: object;
  fs: typeof import('node:fs');
  'fs/promises': object;
  os: typeof import('node:os');
  path: typeof import('node:path');
  process: NodeJS.Process;
  querystring: object;
  readline: object;
  stream: typeof import('node:stream');
  string_decoder: typeof import('node:string_decoder');
  timers: object;
  url: typeof import('node:url');
  util: typeof import('node:util');
  zlib: object;
}

export interface PromiseTracker {
  /** The tracker ignores promises while this is false. */
  isOn: boolean;
  /** The running realm's `Promise.prototype`. */
  prototype: object | undefined;
  /** The stores of `AsyncLocalStorage` for the running callback. */
  context: AsyncContext;
  /** Removes and returns the promises that were resolved or rejected without running a handler. */
  takeUnobserved(): readonly Promise<unknown>[];
  /** Keeps the host from reporting the promise's rejection. */
  silence(promise: Promise<unknown>, onRejected: (reason: unknown) => void): void;
  /** True if the program has read `then` of this instance of a subclass of `Promise`. */
  isAwaited(promise: Promise<unknown>): boolean;
}

export type AsyncContext = ReadonlyMap<object, unknown> | undefined;

/** The bundled program. It returns a promise if it has a top-level `await`. */
export type Main = (require: (name: string) => unknown, module: object) => unknown;

/** What the platform gives to the host. */
export interface Guest {
  /** Returns the next deadline. */
  step(main: Main, line: string | null, steady: number, wall: number): number | null;
  readsChunks(): boolean;
  defersWork(): boolean;
}
