/**
 * Nondeterminism guard, loaded before every test file. Clocks and random number generators throw
 * while a state machine is stepped. Types and lint already ban them in our sources. The guard also
 * catches indirect calls, for example through a package. Other code, including the test runner, is
 * unaffected.
 */
import { sep } from 'node:path';
import { interceptNondeterminism } from '../../cli/input/nondeterminism.ts';

/** The file that steps state machines. It is on the call stack whenever a rule is running. */
const STEPPER = ['sim-core', 'kernel', 'parts', 'stepper.ts'].join(sep);

/** Skips the file's unnamed top level, where Vitest reads the clock during each import. */
function isInStepper(call: NodeJS.CallSite): boolean {
  return Boolean(call.getFileName()?.endsWith(STEPPER) && call.getFunctionName());
}

/** Test files in one process share globals, so only the first installs the guard. */
const INSTALLED = Symbol.for('lightcone.poisoned');

if (!(INSTALLED in globalThis)) {
  Object.defineProperty(globalThis, INSTALLED, { value: true });
  interceptNondeterminism(({ name, stack }) => {
    if (!stack.some(isInStepper)) return;
    throw new Error(`${name} was called during a state machine step.`);
  });
}
