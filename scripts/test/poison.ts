/**
 * Before every test file: clocks and random numbers throw by name while a chart is stepped. Types
 * and lint keep them out of what is written here; this catches what a rule reaches in another way,
 * in a package say. All other code, the test runner above all, has them as they are.
 */
import { sep } from 'node:path';
import { interceptNondeterminism } from '../../cli/nondeterminism.ts';

/** Where charts are stepped. Whatever a rule calls is further up the same stack. */
const STEPPER = ['sim-core', 'kernel', 'stepper.ts'].join(sep);

/** Test files that share a process share its globals: the first of them poisons for all. */
const DONE = Symbol.for('lightcone.poisoned');

if (!(DONE in globalThis)) {
  Object.defineProperty(globalThis, DONE, { value: true });
  interceptNondeterminism(({ name, stack }) => {
    if (!stack.some((call) => call.getFileName()?.endsWith(STEPPER))) return;
    throw new Error(`${name} was asked while a chart was stepped.`);
  });
}
