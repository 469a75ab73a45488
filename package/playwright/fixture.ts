/**
 * `lightcone/playwright`: Playwright's `test` and `expect`, with fixtures that open runs. They
 * serve the page from this package, so a project needs no server and no `baseURL`.
 *
 *     import { expect, test } from 'lightcone/playwright';
 *
 *     test('an entry has two owners', async ({ scenario }) => {
 *       await scenario.open('store/put-versus-update?variant=both-update&seed=19');
 *       expect(scenario).toHappen('silent-conflict');
 *     });
 *
 * Use Playwright's `mergeTests` and `mergeExpects` to combine them with a project's own.
 */
import {
  expect as baseExpect,
  test as base,
  type Expect,
  type Page,
  type PlaywrightTestArgs,
  type PlaywrightTestOptions,
  type PlaywrightWorkerArgs,
  type PlaywrightWorkerOptions,
  type TestInfo,
  type TestType,
} from '@playwright/test';
import { setImmediate } from 'node:timers/promises';
import { servePage } from '../../cli/server/page-server.ts';
import { checkFields, checkFlag } from './driver/arguments.ts';
import { toAvoid, toHappen, toHold, toViolate, type MatcherResult } from './matchers.ts';
import type { Scenario } from './driver/scenario-types.ts';
import { createScenario } from './scenario.ts';
import { toAlwaysAvoid, toAlwaysHold } from './search-matchers.ts';
import { goToEnd, isLiveLink, listPageProblems, needsConsent, showLink } from './show-link.ts';
import { LazyBrowser, Stage } from './stage.ts';

export type * from './driver/scenario-types.ts';

export interface LessonFixtures {
  /**
   * Opens a link in the test's `page`, and returns the page once it is idle. The run is not
   * animated. The playhead is at its end, unless the link says where to look. A broken link
   * is an error.
   *
   * @param link a lesson id with a query (`store/counter?seed=7`), or any Lightcone link
   * @param options `trust` runs a link's code in the page's sandbox. Otherwise it is only shown.
   */
  openLesson(link: string, options?: { readonly trust?: boolean }): Promise<Page>;
  /** A run that the test controls. The test's `page` shows it after each call. */
  scenario: Scenario;
}

/** Set these with `test.use`, or in the `use` of Playwright's configuration. */
export interface ScenarioOptions {
  /** False lets a check that may pass by accident pass with a warning. The default is true. */
  strict: boolean;
  /** The default of the option `show` of `scenario.open`. It is true unless you set it. */
  show: boolean;
}

export const expect: Expect<{
  toHold: typeof toHold;
  toViolate: typeof toViolate;
  toHappen: typeof toHappen;
  toAvoid: typeof toAvoid;
  toAlwaysHold: typeof toAlwaysHold;
  toAlwaysAvoid: typeof toAlwaysAvoid;
}> = baseExpect.extend({
  toHold: offTheClock(toHold),
  toViolate: offTheClock(toViolate),
  toHappen: offTheClock(toHappen),
  toAvoid: offTheClock(toAvoid),
  toAlwaysHold: offTheClock(withAnnotation(toAlwaysHold)),
  toAlwaysAvoid: offTheClock(withAnnotation(toAlwaysAvoid)),
});

/** Lends Playwright's browser, context and page to the stage, if the test uses them. */
const stagedTest = base.extend<{ lightconeStage: Stage }, { lightconeBrowser: LazyBrowser }>({
  lightconeBrowser: [
    async ({ playwright, browserName, connectOptions: remote }, provide) => {
      const type = playwright[browserName];
      const browser = new LazyBrowser(() =>
        remote ? type.connect(remote.wsEndpoint, remote) : type.launch(),
      );
      await provide(browser);
      await browser.close();
    },
    { scope: 'worker' },
  ],
  lightconeStage: async ({ lightconeBrowser }, provide, info) => {
    const stage = new Stage(lightconeBrowser, info);
    await provide(stage);
    await stage.close();
  },
  browser: [
    async ({ browser, lightconeBrowser }, provide) => {
      lightconeBrowser.borrowed = browser;
      await provide(browser);
    },
    { scope: 'worker' },
  ],
  context: async ({ context, lightconeStage }, provide) => {
    lightconeStage.context = context;
    await provide(context);
    lightconeStage.context = null;
  },
  page: async ({ page, lightconeStage }, provide) => {
    await lightconeStage.borrow(page);
    await provide(page);
  },
});

export const test: TestType<
  PlaywrightTestArgs & PlaywrightTestOptions & LessonFixtures & ScenarioOptions,
  PlaywrightWorkerArgs & PlaywrightWorkerOptions
> = stagedTest.extend<LessonFixtures & ScenarioOptions>({
  strict: [true, { option: true }],
  show: [true, { option: true }],
  openLesson: ({ page, strict }, provide, info) =>
    withServer((address) =>
      provide(async (link, options = {}) => {
        const { trust = false } = checkFields('openLesson', options, ['trust']);
        checkFlag('trust', trust);
        const route = link.replace(/^[^#]*#\/?/, '');
        // A link with only a lesson id would start with the lesson's question.
        const whole = route.includes('?') ? route : `${route}?show`;
        await showLink(page, `${address}#/${whole}`, trust);
        await warnOfProblems(page, whole, createWarner(info, strict));
        if (!NAMES_POSITION.test(whole)) await goToEnd(page, whole);
        return page;
      }),
    ),
  scenario: ({ lightconeStage: stage, strict, show }, provide, info) =>
    withServer(async (address) => {
      const control = createScenario(
        (link, fingerprint) => stage.show(address, link, fingerprint),
        { shows: show, warn: createWarner(info, strict) },
      );
      await provide(control.scenario);
      // Node reports the rejection of a call without `await` late, and would blame the next test.
      await setImmediate();
      let hasFailed = true;
      try {
        if (info.status === 'passed') control.checkEnd();
        hasFailed = info.status !== 'passed' && info.status !== 'skipped';
      } finally {
        const link = hasFailed ? control.findLink() : null;
        if (link !== null) await stage.attachRun(address, link);
      }
    }),
});

/** Matches a link that names a moment, a selection, a window or a presentation. */
const NAMES_POSITION = /[?&](?:at|time|selected|claim|from|present)(?:[=&]|$)/;

/** A matcher may simulate many runs, and has budgets of its own. The test must not time out. */
function offTheClock<This, Args extends unknown[], Result>(
  matcher: (this: This, ...args: Args) => Result,
): typeof matcher {
  return function (...args) {
    const started = Date.now();
    try {
      return matcher.apply(this, args);
    } finally {
      const info = base.info();
      if (info.timeout > 0) info.setTimeout(info.timeout + Date.now() - started);
    }
  };
}

/** The report says what a search has covered, because a proof holds only within its budgets. */
function withAnnotation<Args extends unknown[]>(
  matcher: (...args: Args) => MatcherResult,
): typeof matcher {
  return (...args) => {
    const result = matcher(...args);
    if (result.pass)
      base.info().annotations.push({ type: 'search', description: result.message() });
    return result;
  };
}

async function withServer(work: (address: string) => Promise<void>): Promise<void> {
  const server = await servePage(0);
  if (!server.ok) throw new Error(server.error);
  try {
    await work(server.value.address);
  } finally {
    await server.value.close();
  }
}

async function warnOfProblems(page: Page, link: string, warn: Warn): Promise<void> {
  const problems = await listPageProblems(page);
  // The live screen reports only the timed interventions, because others may still match later.
  if (problems.length === 0 && isLiveLink(link) && /[?&]x=/.test(link) && !needsConsent(link))
    problems.push(...(await (await import('./driver/open-run.ts')).listUnmatched(link)));
  for (const problem of problems)
    warn(`openLesson(${JSON.stringify(link.slice(0, 200))}): ${problem}`);
}

type Warn = (description: string) => void;

/** A warning goes to the terminal and to the report, once per test. */
function createWarner({ annotations, file, line, title }: TestInfo, isStrict: boolean): Warn {
  return (description) => {
    if (isStrict) throw new Error(description);
    if (annotations.some((one) => one.description === description)) return;
    annotations.push({ type: 'warning', description });
    console.warn(`Warning: ${description}\n    in “${title}” (${file}:${line})`);
  };
}
