/** Browser test configuration. The tests run the production build in Chromium. */
import { defineConfig } from '@playwright/test';
import { BROWSER_ARGS } from './scripts/tools/browser.ts';

/** An uncommon port. If it is in use, Playwright reports an error and stops. */
const PORT = Number(process.env['LIGHTCONE_PORT'] ?? 41_730);
const ADDRESS = `http://127.0.0.1:${PORT}/`;

/** Set by `npm test`. If unset, Playwright uses its bundled browser. */
const executablePath = process.env['LIGHTCONE_BROWSER'];

/** The timeouts below only catch hangs. They are long enough for a slow or busy machine. */
const MINUTE = 60_000;

const DISABLED_FEATURES = [
  // Chromium builds its address bar's two popups as internal web pages, and renders them for every
  // new context, even when headless. That takes a third of the CPU time of a short test.
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  // Chromium reads only the last --disable-features, so Playwright's own list is repeated here.
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'TcpPortRandomizationWin',
  'ThirdPartyStoragePartitioning',
];

/** Most pages and Web Workers end before optimised code pays off, so V8 optimises only hot code. */
const V8_FLAGS = '--invocation-count-for-maglev=10000 --invocation-count-for-turbofan=30000';

export default defineConfig({
  testDir: 'e2e',
  outputDir: 'test-results',
  // Reference screenshots have no platform suffix. They show the diagram's marks
  // (`e2e/diagram/marks.test.ts`) and match on all platforms, within a tolerance.
  snapshotPathTemplate: '{testDir}/screenshots/{arg}{ext}',
  // Parallel test processes. `npm test` assumes two cores, and the third process uses the time that
  // a page spends waiting for its simulation (a Web Worker).
  workers: 3,
  // The runner's summary lists each test that needed its retry as a defect.
  retries: process.env['CI'] ? 1 : 0,
  // If the page is broken, every test would wait for its timeout.
  maxFailures: 20,
  projects: [
    { name: 'smoke', testMatch: 'smoke.test.ts' },
    { name: 'other', testIgnore: 'smoke.test.ts' },
  ],
  fullyParallel: true,
  forbidOnly: true,
  timeout: 15 * MINUTE,
  expect: { timeout: MINUTE / 2 },
  reporter: [['list']],
  globalSetup: './e2e/support/global-setup.ts',
  use: {
    actionTimeout: MINUTE / 2,
    baseURL: ADDRESS,
    browserName: 'chromium',
    headless: true,
    viewport: { width: 1440, height: 900 },
    deviceScaleFactor: 1,
    colorScheme: 'light',
    contextOptions: { reducedMotion: 'reduce' },
    locale: 'en-GB',
    timezoneId: 'UTC',
    launchOptions: {
      args: [
        ...BROWSER_ARGS,
        `--js-flags=${V8_FLAGS}`,
        `--disable-features=${DISABLED_FEATURES.join()}`,
      ],
      ...(executablePath ? { executablePath } : {}),
    },
    // Tracing takes a third of the time. To debug a failure, use `npx playwright test --trace on`.
    trace: 'off',
    screenshot: 'only-on-failure',
  },
});
