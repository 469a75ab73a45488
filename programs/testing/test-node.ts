/** A test of a program in `testdata`. */
import { assert } from '../../sim-core/base/assert.ts';
import type { TestOptions, TestResult } from '../setup/options.ts';
import { runTest } from '../test-nodes.ts';

/** @param program a file's name, followed by its arguments */
export function toOptions(program: string): Pick<TestOptions, 'bin' | 'args'> {
  const [name = '', ...args] = program.split(' ');
  return { bin: new URL(`../testdata/${name}`, import.meta.url), args };
}

export async function testNode(
  program: string,
  options: Omit<TestOptions, 'bin'>,
): Promise<TestResult> {
  const result = await runTest({ ...toOptions(program), ...options });
  assert(result.ok, result.ok ? '' : result.error);
  return result.value;
}
