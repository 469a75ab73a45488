/** Common interface to JavaScript engines, independent of how each is driven. */
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import type { EngineProgram } from './program.ts';
import type { RunFingerprint } from '../../scenarios/testing/stored/variant-runs.ts';

/** A running browser or Node context that evaluates expressions. */
export interface Evaluator {
  readonly version: string;
  /** Evaluates an expression that yields a string. Only globals persist between calls. */
  evaluate(expression: string): Promise<string>;
  close(): Promise<void>;
}

/** A browser's tab. Its clicks and keystrokes are real input, not events that a script makes. */
export interface Tab {
  /** Loads a URL in a window of the size `WINDOW`. */
  visit(url: string): Promise<void>;
  click(x: number, y: number): Promise<void>;
  /** Presses a key for each character. A line break presses Enter. */
  type(text: string): Promise<void>;
  /** Returns a PNG image. */
  screenshot(): Promise<Uint8Array>;
}

export const WINDOW = { width: 1280, height: 800 };

/** Starts one kind of engine. */
export interface EngineLauncher {
  /** Display name, such as "Firefox". */
  readonly name: string;
  /** Returns null if the engine is not installed. Throws if it is installed but fails to start. */
  open(): Promise<OpenedEngine | null>;
}

export interface OpenedEngine {
  readonly evaluator: Evaluator;
  /** The tab in which `evaluator` works. Node has none. */
  readonly tab?: Tab;
  /** The engine's path, or a description of its build. */
  readonly where: string;
}

/** An engine with the test program loaded. */
export interface Engine {
  readonly name: string;
  readonly version: string;
  fingerprints(specs: readonly RunSpec[]): Promise<readonly RunFingerprint[]>;
  events(spec: RunSpec): Promise<readonly TraceEvent[]>;
  differences(): Promise<readonly string[]>;
  reportsLines(): Promise<boolean>;
}

/** @param bundle the test program's script */
export async function loadEngine(
  name: string,
  evaluator: Evaluator,
  bundle: string,
): Promise<Engine> {
  // Wrap the script in a function, because every driver expects an expression.
  await evaluator.evaluate(`((function () {\n${bundle}\n})(), 'loaded')`);
  const call = async (method: keyof EngineProgram, argument: unknown): Promise<unknown> => {
    const text = JSON.stringify(JSON.stringify(argument));
    return JSON.parse(await evaluator.evaluate(`program.${method}(${text})`));
  };
  return {
    name,
    version: evaluator.version,
    fingerprints: async (specs) => (await call('fingerprints', specs)) as RunFingerprint[],
    events: async (spec) => (await call('events', spec)) as TraceEvent[],
    differences: async () => (await call('differences', null)) as string[],
    reportsLines: async () => (await call('reportsLines', null)) as boolean,
  };
}
