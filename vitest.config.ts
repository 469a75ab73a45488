/**
 * Vitest configuration. Unit, property and scenario tests sit beside the code, and Playwright runs
 * `e2e`. The file name sets the tier: `*.slow.test.ts` is slow, and any other `*.test.ts` is quick.
 */
import { defineConfig, type TestProjectConfiguration } from 'vitest/config';
import { DIRECT_IMPORTS, PLAIN_EXPORTS } from './scripts/test/fast-modules.ts';
import { SweepsFirst } from './scripts/test/sequencer.ts';

const SLOW = '**/*.slow.test.{ts,tsx}';
const IGNORED = ['**/node_modules', '**/testdata', 'dist', 'lib', 'e2e'];

/**
 * Test timeout. It only ends a test that hangs, and no test comes near it even on a slow machine.
 */
const HANG_MILLISECONDS = 60 * 60_000;

/**
 * A run allocates many objects that die with it. In a large young generation, few survive to be
 * copied. Every core has a worker, so a parallel collector would only add overhead.
 */
const GC_FLAGS = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
  '--no-allocation-site-pretenuring',
  '--single-threaded-gc',
];

/** A quick test ends before deep inlining repays the optimising compiler's time. */
const QUICK_FLAGS = ['--max-inlined-bytecode-size-cumulative=200'];

/** These files mock `node:fs`, and a mock misses the modules that an earlier file has loaded. */
const MOCKING = ['cli/terminal/output-file.test.ts', 'cli/commands/site.test.ts'];

export default defineConfig({
  plugins: [DIRECT_IMPORTS, PLAIN_EXPORTS],
  test: {
    setupFiles: [
      'scripts/test/cpu-setup.ts',
      'scripts/test/seed.ts',
      'scripts/test/stack-cache.ts',
      'scripts/test/nondeterminism-guard.ts',
    ],
    // Use all cores. The default leaves one idle, which is half of a two-core machine.
    maxWorkers: '100%',
    sequence: { sequencer: SweepsFirst },
    // Compile each source once for all projects and tiers. The key is the source's content.
    fsModuleCache: true,
    testTimeout: HANG_MILLISECONDS,
    hookTimeout: HANG_MILLISECONDS,
    projects: [
      ...defineTier('quick', '**/*.test.{ts,tsx}', [SLOW]),
      ...defineTier('slow', SLOW, []),
    ],
  },
});

/**
 * Defines a tier's two projects. Most modules have no state, so their test files share a process,
 * which halves the time. `app/session` keeps the open run in module state, so each of its test
 * files gets its own process.
 */
function defineTier(name: string, files: string, others: string[]): TestProjectConfiguration[] {
  const exclude = [...IGNORED, ...others];
  const alone = [`app/session/${files}`, ...(name === 'quick' ? MOCKING : [])];
  const shared = { name, include: [files], exclude: [...exclude, ...alone], isolate: false };
  const isolated = { name: `${name}-isolated`, include: alone, exclude };
  const execArgv = name === 'quick' ? [...GC_FLAGS, ...QUICK_FLAGS] : GC_FLAGS;
  return [shared, isolated].map((test) => ({
    extends: true,
    test: { ...test, execArgv },
  }));
}
