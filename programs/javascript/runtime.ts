/**
 * The runtime for JavaScript in virtual time. Each process is a `node:vm` realm with its own
 * microtask queue, in which `guest/` stands in for Node. A realm is not a sandbox.
 */
import { isBuiltin } from 'node:module';
import { constants, createContext, Script } from 'node:vm';
import {
  EPOCH_MILLIS,
  type ProcessEnd,
  type ProcessStart,
  type VirtualProcess,
  type VirtualRuntime,
} from '../process/runtime.ts';
import type { Guest, Host, HostModules, Main } from './boundary.ts';
import type { JavaScriptProgram } from './compile.ts';
import { HookedPromiseTracker } from './promise-tracker.ts';
import { SCRIPT_NAME, StackMapper } from './stack-traces.ts';

export function createJavaScriptRuntime(
  program: JavaScriptProgram,
  args: readonly string[],
): VirtualRuntime {
  const shared: Shared = {
    program,
    args,
    platform: new Script(program.platform, { filename: 'lightcone:platform' }),
    main: new Script(program.code, { filename: SCRIPT_NAME }),
    promises: new HookedPromiseTracker(),
    stacks: new StackMapper(program),
  };
  return {
    time: 'virtual',
    spawn: (start) => new JavaScriptProcess(shared, start),
    enter: (steps) => shared.promises.track(steps),
  };
}

/** All the processes of a runtime share the compiled scripts. */
interface Shared {
  readonly program: JavaScriptProgram;
  readonly args: readonly string[];
  readonly platform: Script;
  readonly main: Script;
  readonly promises: HookedPromiseTracker;
  readonly stacks: StackMapper;
}

/** Evaluating any script drains the realm's microtask queue. */
const EMPTY_SCRIPT = new Script('');

class JavaScriptProcess implements VirtualProcess {
  wakeAt: VirtualProcess['wakeAt'] = null;
  end: ProcessEnd | null = null;
  private readonly guest: Guest;
  private readonly main: Main;

  constructor({ program, args, platform, main, promises, stacks }: Shared, start: ProcessStart) {
    const realm = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
    const host: Host = {
      seed: start.seed,
      args,
      epochMillis: EPOCH_MILLIS,
      mainPath: program.mainPath,
      isModule: program.isModule,
      absentPackages: program.absentPackages,
      promises,
      write: (descriptor, text) => start.output.write(descriptor, text),
      end: (kind, text, stack) => {
        const location = stacks.locate(stack);
        this.end ??= { kind, text, ...(location ? { location } : {}) };
      },
      drain: () => void EMPTY_SCRIPT.runInContext(realm),
      isBuiltin,
      load,
      getGlobal: (name) => globalThis[name],
      formatFrames: (frames) => stacks.formatFrames(frames),
    };
    this.guest = platform.runInContext(realm)(host);
    this.main = main.runInContext(realm);
  }

  get readsChunks(): boolean {
    return this.guest.readsChunks();
  }

  get defersWork(): boolean {
    return this.guest.defersWork();
  }

  step(line: string | null, steady: number, wall: number): void {
    if (this.end) return;
    const wakeAt = this.guest.step(this.main, line, steady, wall);
    this.wakeAt = this.end ? null : wakeAt;
  }
}

function load<Name extends keyof HostModules>(name: Name): HostModules[Name] {
  // Node's own types do not map a generic name to its module.
  return process.getBuiltinModule(name) as HostModules[Name];
}
