/**
 * Vitest configuration. Unit, property and scenario tests sit beside the code, and Playwright runs
 * `e2e`. The file name sets the tier: `*.slow.test.ts` is slow, and any other `*.test.ts` is quick.
 */
import { defineConfig, type TestProjectConfiguration } from 'vitest/config';

const SLOW = '**/*.slow.test.{ts,tsx}';
const IGNORED = ['**/node_modules', '**/testdata', 'dist', 'lib', 'e2e'];

/**
 * Test timeout. It only ends a test that hangs, and no test comes near it even on a slow machine.
 */
const HANG_MILLISECONDS = 60 * 60_000;

export default defineConfig({
  test: {
    setupFiles: [
      'scripts/test/cpu-setup.ts',
      'scripts/test/seed.ts',
      'scripts/test/nondeterminism-guard.ts',
    ],
    // Use all cores. The default leaves one idle, which is half of a two-core machine.
    maxWorkers: '100%',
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
  const shared = { name, include: [files], exclude: [...exclude, 'app/session'], isolate: false };
  const isolated = { name: `${name}-isolated`, include: [`app/session/${files}`], exclude };
  return [shared, isolated].map((test) => ({ extends: true, test }));
}
