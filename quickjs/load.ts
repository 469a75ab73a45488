/**
 * Loads a protocol that nobody has vouched for. Its code runs in QuickJS, and the kernel, the
 * checkers and the search stay outside. Nothing here needs the network, a file or `eval`.
 */
import { createIsolatedProgram } from '../sim-core/authoring/isolated/isolated-program.ts';
import type { Program } from '../sim-core/authoring/program/program.ts';
import { createScenario } from '../sim-core/authoring/scenario/create-scenario.ts';
import { withSettlingTest } from '../sim-core/authoring/source/limits/read-code.ts';
import { compileSource } from '../sim-core/authoring/source/link.ts';
import { reportPackageState } from '../sim-core/authoring/source/package-reports.ts';
import { ok, type Result } from '../sim-core/base/result.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { getOldRules, packCode, type OldRules } from '../sim-core/spec/protocol-code.ts';
import { startEngine } from './engine.ts';
import { addMeter } from './meter.ts';
import { createSandbox, type FuelLimits } from './sandbox.ts';

/** `loadAssets` (`assets.ts`) returns these. */
export interface QuickJSAssets {
  readonly wasm: Uint8Array;
  /** The bundle of `sim-core/authoring/isolated/guest.ts`. */
  readonly guest: string;
}

/** A call can reach the guard on loops, whose message has the line. The total is 200,000 steps. */
export const DEFAULT_LIMITS: FuelLimits = { perCall: 4e8, total: 2e10 };

/** @param code the packed source, if it comes from a link. Runs then carry exactly that text. */
export async function loadIsolatedScenario(
  assets: QuickJSAssets,
  source: string,
  code?: string,
  limits = DEFAULT_LIMITS,
): Promise<Result<Scenario>> {
  const program = await loadIsolatedProgram(assets, source, limits, getOldRules(source, code));
  if (!program.ok) return program;
  return createScenario(withSettlingTest(program.value, source), code ?? packCode(source));
}

/** Each program has its own memory and fuel. */
export async function loadIsolatedProgram(
  { wasm, guest }: QuickJSAssets,
  source: string,
  limits = DEFAULT_LIMITS,
  oldRules: OldRules = null,
): Promise<Result<Program>> {
  const compiled = compileSource(source, oldRules);
  if (!compiled.ok) return compiled;
  const module = modules.get(wasm) ?? WebAssembly.compile(addMeter(wasm));
  modules.set(wasm, module);
  const engine = await startEngine(await module);
  const script = oldRules ? compiled.value.script : reportPackageState(compiled.value);
  const sandbox = createSandbox(engine, { guest, compiled: { ...compiled.value, script } }, limits);
  if (!sandbox.ok) return sandbox;
  const { call, ...meter } = sandbox.value;
  const program = createIsolatedProgram(call, compiled.value.packages !== null);
  return program.ok ? ok({ ...program.value, ...meter }) : program;
}

const modules = new WeakMap<Uint8Array, Promise<WebAssembly.Module>>();
