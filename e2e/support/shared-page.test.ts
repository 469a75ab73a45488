/** Page reuse. A page that was used and reset looks and behaves like a new one. */
import { expect, type BrowserContextOptions, type Page } from '@playwright/test';
import { getState } from './automation.ts';
import { plainTest, test } from './fixtures.ts';
import { chooseSpeed } from './lab-actions.ts';
import {
  answerQuestion,
  dockInspector,
  inspector,
  open,
  waitForIdle,
  openChoices,
} from './page-actions.ts';
import { borrowPage, returnPage } from './shared-page.ts';

/** No other test has this locale, so the pages of other tests are not involved. */
const OPTIONS: BrowserContextOptions = {
  locale: 'en-IE',
  viewport: { width: 1440, height: 900 },
  colorScheme: 'dark',
  reducedMotion: 'reduce',
};

const RUN = '#/store/put-versus-update?variant=both-update&seed=1&selected=68';

plainTest('a page that was reset equals a new one', async ({ browser }) => {
  const page = await borrowPage(browser, OPTIONS);
  const asNew = await describeRoutes(page);
  await changeEverything(page);
  await page.evaluate(() => Reflect.set(window, 'isSameDocument', true));
  const heard: string[] = [];
  page.on('console', (message) => heard.push(message.text()));
  await returnPage(page);

  expect(await borrowPage(browser, OPTIONS)).toBe(page);
  expect(await describeRoutes(page)).toEqual(asNew);
  expect(await page.evaluate(`console.log('late'), isSameDocument`)).toBe(true);
  expect(heard).toEqual([]);
  await page.context().close();
});

plainTest('a page with a replaced built-in function is discarded', async ({ browser }) => {
  const page = await borrowPage(browser, OPTIONS);
  await open(page, '#/teach');
  await page.evaluate(() => void (Storage.prototype.setItem = () => undefined));
  await returnPage(page);
  expect(page.isClosed()).toBe(true);
});

test('a shared page refuses routes, init scripts and fake clocks', async ({ page, context }) => {
  await open(page, '#/teach');
  expect(() => page.route('**', (route) => route.abort())).toThrow('Use freshTest');
  expect(() => context.addInitScript('')).toThrow('Use freshTest');
  expect(() => page.clock.install()).toThrow('Use freshTest');
});

async function describeRoutes(page: Page): Promise<readonly object[]> {
  const routes: object[] = [];
  for (const hash of [RUN, '#/', '#/store/counter', '#/teach?make', '#/playground']) {
    await open(page, hash);
    if (hash === RUN) await page.keyboard.press('Tab');
    routes.push({
      state: await getState(page),
      tree: await page.locator('body').ariaSnapshot(),
      tabs: page.context().pages().length,
      ...(await page.evaluate(() => ({
        size: [innerWidth, innerHeight, scrollY],
        theme: document.documentElement.dataset['theme'],
        // A version's key and time differ in each run. Its text is also under the plain key.
        stored: Object.entries({ ...localStorage, ...sessionStorage })
          .filter(([key]) => !key.includes('#'))
          .sort(),
        entries: history.length,
        focused: document.querySelector(':focus')?.textContent,
        hovered: document.querySelectorAll('button:hover').length,
      }))),
    });
  }
  return routes;
}

async function changeEverything(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: 'Protocol source' }).press('(');
  await open(page, '#/');
  await page.getByRole('button', { name: 'Consensus' }).click();
  await open(page, '#/teach?course=ninety-minutes');
  await page.getByRole('button', { name: 'Copy and edit' }).click();
  await open(page, '#/store/counter');
  await answerQuestion(page, 'ends at 11');
  await open(page, '#/store/last-seat');
  await page.getByRole('button', { name: 'Show me', exact: true }).click();
  await openChoices(page);
  await page.getByRole('checkbox', { name: 'Skip all questions in this tab' }).check();
  await open(page, RUN);
  await dockInspector(page);
  await inspector(page).getByRole('button', { name: 'Why?' }).click();
  await chooseSpeed(page, 4);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.setViewportSize({ width: 1200, height: 700 });
  await page.emulateMedia({ colorScheme: 'light' });
  await page.keyboard.down('Shift');
  await waitForIdle(page);
  await page.context().newPage();
}
