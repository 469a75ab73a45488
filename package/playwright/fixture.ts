/**
 * `lightcone/playwright`: Playwright's `test` with a fixture that opens lessons. The fixture serves
 * the page from this package, so a project needs no server and no `baseURL`.
 *
 *     import { expect, test } from 'lightcone/playwright';
 *
 *     test('an entry has two owners', async ({ openLesson }) => {
 *       const page = await openLesson('store/put-versus-update?variant=both-update&seed=19');
 *       await expect(page.getByRole('complementary', { name: 'Story' })).toContainText('A read');
 *     });
 *
 * Use Playwright's `mergeTests` to combine it with a project's own fixtures.
 */
import {
  test as base,
  type Page,
  type PlaywrightTestArgs,
  type PlaywrightTestOptions,
  type PlaywrightWorkerArgs,
  type PlaywrightWorkerOptions,
  type TestType,
} from '@playwright/test';
import { servePage } from '../../cli/page-server.ts';

export { expect } from '@playwright/test';

export interface LessonFixtures {
  /**
   * Opens a link in the test's `page`, and returns the page once it is idle. The run is not
   * animated. The playhead is at its end, unless the link says where to look.
   *
   * @param link a lesson id with a query (`store/counter?seed=7`), or any Lightcone link
   * @param options `trust` runs a link's code in the page's sandbox. Otherwise it is only shown.
   */
  openLesson(link: string, options?: { readonly trust?: boolean }): Promise<Page>;
}

export const test: TestType<
  PlaywrightTestArgs & PlaywrightTestOptions & LessonFixtures,
  PlaywrightWorkerArgs & PlaywrightWorkerOptions
> = base.extend<LessonFixtures>({
  openLesson: async ({ page }, provide) => {
    const server = await servePage(0);
    if (!server.ok) throw new Error(server.error);
    await provide(async (link, { trust = false } = {}) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const route = link.replace(/^[^#]*#\/?/, '');
      // A link with only a lesson id would start with the lesson's question.
      const whole = route.includes('?') ? route : `${route}?show`;
      await page.goto(`${server.value.address}#/${whole}`);
      await page.locator('body[data-idle]').waitFor();
      if (trust) await page.evaluate('lightcone.open(location.hash, { trust: true })');
      if (!NAMES_POSITION.test(whole)) await goToEnd(page);
      return page;
    });
    await server.value.close();
  },
});

/** Matches a link that names a moment, a selection, a window or a presentation. */
const NAMES_POSITION = /[?&](?:at|time|selected|claim|from|present)(?:[=&]|$)/;

/** A run opens at the end of its figure, which may be before the end of the run. */
async function goToEnd(page: Page): Promise<void> {
  if (!(await page.getByRole('button', { name: 'Play', exact: true }).isVisible())) return;
  await page.keyboard.press('End');
  // End also selects the last event.
  await page.keyboard.press('Escape');
  await page.locator('body[data-idle]').waitFor();
}
