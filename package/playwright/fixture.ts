/**
 * `lightcone/playwright`: Playwright's `test` and `expect`, with fixtures that open runs. They
 * serve the page from this package, so a project needs no server and no `baseURL`.
 *
 *     import { expect, test } from 'lightcone/playwright';
 *
 *     test('an entry has two owners', async ({ scenario }) => {
 *       await scenario.open('store/put-versus-update?variant=both-update&seed=19');
 *       expect(scenario).toViolate('silent-conflict');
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
import { servePage } from '../../cli/page-server.ts';
import { toHold, toViolate } from './matchers.ts';
import type { Scenario } from './scenario-types.ts';
import { createScenario } from './scenario.ts';
import { checkFingerprint, goToEnd, isLiveLink, listPageProblems, showLink } from './show-link.ts';

export type * from './scenario-types.ts';

export interface LessonFixtures {
  /**
   * Opens a link in the test's `page`, and returns the page once it is idle. The run is not
   * animated. The playhead is at its end, unless the link says where to look. A broken link
   * gives a warning and does not reject.
   *
   * @param link a lesson id with a query (`store/counter?seed=7`), or any Lightcone link
   * @param options `trust` runs a link's code in the page's sandbox. Otherwise it is only shown.
   */
  openLesson(link: string, options?: { readonly trust?: boolean }): Promise<Page>;
  /** A run that the test controls. The test's `page` shows it after each call. */
  scenario: Scenario;
}

export const expect: Expect<{ toHold: typeof toHold; toViolate: typeof toViolate }> =
  baseExpect.extend({ toHold, toViolate });

export const test: TestType<
  PlaywrightTestArgs & PlaywrightTestOptions & LessonFixtures,
  PlaywrightWorkerArgs & PlaywrightWorkerOptions
> = base.extend<LessonFixtures>({
  openLesson: ({ page }, provide, info) =>
    withServer((address) =>
      provide(async (link, { trust = false } = {}) => {
        const route = link.replace(/^[^#]*#\/?/, '');
        // A link with only a lesson id would start with the lesson's question.
        const whole = route.includes('?') ? route : `${route}?show`;
        await showLink(page, `${address}#/${whole}`, trust);
        await warnOfProblems(page, whole, info);
        if (!NAMES_POSITION.test(whole)) await goToEnd(page, whole);
        return page;
      }),
    ),
  scenario: ({ page }, provide, info) =>
    withServer(async (address) => {
      const control = createScenario(async (link, fingerprint) => {
        if (info.timeout > 0) info.setTimeout(info.timeout + SHOW_TIME);
        await showLink(page, address + link, needsConsent(link));
        await checkFingerprint(page, fingerprint);
        await goToEnd(page, link);
      });
      await provide(control.scenario);
      let hasFailed = true;
      try {
        if (info.status === 'passed') control.checkEnd();
        hasFailed = info.status !== 'passed' && info.status !== 'skipped';
      } finally {
        const link = hasFailed ? control.findLink() : null;
        if (link !== null) await attachRun(page, address, link, info);
      }
    }),
});

/** Each call that shows a run extends the test's time limit by this many milliseconds. */
const SHOW_TIME = 15_000;

/** Matches a link that names a moment, a selection, a window or a presentation. */
const NAMES_POSITION = /[?&](?:at|time|selected|claim|from|present)(?:[=&]|$)/;

/** A scenario shows untrusted code as an embed, which needs no consent. */
function needsConsent(link: string): boolean {
  return /[?&]code=/.test(link) && !/&embed&/.test(link);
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

async function warnOfProblems(page: Page, link: string, { annotations }: TestInfo): Promise<void> {
  const problems = await listPageProblems(page);
  // The live screen reports only the timed interventions, because others may still match later.
  if (problems.length === 0 && isLiveLink(link) && /[?&]x=/.test(link) && !needsConsent(link))
    problems.push(...(await (await import('./open-run.ts')).listUnmatched(link)));
  for (const problem of problems) {
    const description = `openLesson(${JSON.stringify(link.slice(0, 200))}): ${problem}`;
    annotations.push({ type: 'warning', description });
    console.warn(`Warning: ${description}`);
  }
}

/** Draws the figure in a new tab, because the test may have moved or closed its own. */
async function attachRun(page: Page, address: string, link: string, info: TestInfo): Promise<void> {
  await info.attach('link', { body: link, contentType: 'text/plain' });
  const tab = await page.context().newPage();
  await showLink(tab, address + link, needsConsent(link));
  const path = info.outputPath('figure.png');
  await tab.screenshot({ path });
  info.attachments.push({ name: 'figure', path, contentType: 'image/png' });
  await tab.close();
}
