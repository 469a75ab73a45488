/** Loading of `testNodes` by a computed path, which a bundler for browsers does not follow. */
import type { TestOptions, TestResult } from '../programs/setup/options.ts';
import { InputError, unwrap } from './input-error.ts';

export async function testProgram(options: TestOptions): Promise<TestResult> {
  if (!globalThis.process?.getBuiltinModule) throw new InputError('Only Node can test a program.');
  const here = import.meta.url;
  const path = here.endsWith('.ts') ? '../programs/test-nodes.ts' : './test-nodes.js';
  const { runTest }: typeof import('../programs/test-nodes.ts') = await import(
    /* @vite-ignore */ /* webpackIgnore: true */ new URL(path, here).href
  );
  return unwrap(await runTest(options));
}
