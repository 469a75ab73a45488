/** Embedded runs. Checks the size and behaviour that docs/guide/embedding.md promises. */
import { expect, type FrameLocator, type Page } from '@playwright/test';
import { freshTest, plainTest } from '../support/fixtures.ts';
import { pauseClock, LONG_WAIT } from '../support/page-actions.ts';

const RUN = '#/store/put-versus-update?variant=both-update&seed=1&claim=silent-conflict&embed';

freshTest(
  'an embed fills its frame at every size, and hides what does not fit',
  async ({ page }) => {
    await embed(page, RUN);
    for (const [width, height] of SIZES) {
      await page.locator('iframe').evaluate(
        (frame, [w, h]) => {
          frame.style.width = `${w}px`;
          frame.style.height = `${h}px`;
        },
        [width, height],
      );
      const frame = await waitForFrame(page);
      await expect.poll(() => getOverflow(frame)).toEqual([0, 0]);
      await expect(frame.getByRole('img', { name: /^Space-time/ })).toBeInViewport();
      await expect(frame.getByRole('button', { name: /^(Play|Play again)$/ })).toBeInViewport();
      const labLink = frame.getByRole('link', { name: 'Open in Lightcone' });
      await expect(labLink).toBeInViewport({ ratio: 1 });
      await expect(frame.getByRole('list', { name: 'Legend' })).toBeVisible({
        visible: height >= 420,
      });
      const title = await frame.getByRole('heading', { level: 1 }).boundingBox();
      expect((title?.height ?? 0) > 1).toBe(height >= 240);
    }
  },
);

const SIZES = [
  [280, 180],
  [390, 239],
  [480, 319],
  [720, 420],
  [1200, 700],
] as const;

freshTest('an embed keeps its host’s theme, and Tab leaves it', async ({ page }) => {
  await embed(page, `${RUN}&theme=dark`);
  const frame = await waitForFrame(page);
  await expect(frame.locator('html[data-theme=dark]')).toBeAttached();
  await frame.getByRole('button', { name: 'Step back' }).click();
  await expect.poll(() => getHash(frame)).toMatch(/&embed&theme=dark&/);

  await page.getByRole('button', { name: 'Before' }).focus();
  const after = page.getByRole('button', { name: 'After' });
  const isReached = () => after.evaluate((button) => button === document.activeElement);
  for (let presses = 0; presses < 60 && !(await isReached()); presses++) {
    await page.keyboard.press('Tab');
  }
  await expect(after).toBeFocused();
});

// This frame has no sandbox, which could only hide an attempt.
plainTest('an embed never navigates or messages its host', async ({ page, context }) => {
  await embed(page, RUN);
  const frame = await waitForFrame(page);
  const before = page.url();
  context.on('page', (opened) => void opened.close());
  for (const link of await frame.getByRole('link').all()) {
    await expect(link).toHaveAttribute('target', '_blank');
    await expect(link).toHaveAttribute('rel', /noopener/);
    await link.click();
  }
  await frame.getByRole('img', { name: /^Space-time/ }).focus();
  for (const key of ['v', 'r', '.', 'c', 'Delete', '?', '/', 'Escape']) {
    await page.keyboard.press(key);
  }
  for (const hash of HOSTILE) {
    await frame.locator('body').evaluate((_body, next) => (location.hash = next), hash);
    await waitForFrame(page);
    const hrefs = await frame
      .getByRole('link')
      .evaluateAll((links) => links.map((link) => String(link.getAttribute('href'))));
    for (const href of hrefs) expect(href).toMatch(/^(http:\/\/127\.0\.0\.1:\d+\/)?#\//);
  }
  await expect(page).toHaveURL(before);
  expect(await page.evaluate(() => document.body.dataset['messages'])).toBeUndefined();
});

/** URL fragments of hostile links. */
const HOSTILE = [
  '#javascript:alert(1)',
  '#/javascript:alert(1)?embed',
  '#//example.org/?embed',
  '#/store/%22%3E%3Cimg%20src=x%20onerror=alert(1)%3E?embed',
  '#/store/counter?embed&theme=javascript:alert(1)',
  '#/store/counter?embed&find=%3Cscript%3Ealert(1)%3C/script%3E',
];

freshTest('the wheel scrolls the host page, and zooms the diagram with Ctrl', async ({ page }) => {
  await page.clock.install();
  await embed(page, RUN);
  const frame = await waitForFrame(page);
  const before = await getHash(frame);
  const box = await frame.getByRole('img', { name: /^Space-time/ }).boundingBox();
  await page.mouse.move((box?.x ?? 0) + 400, (box?.y ?? 0) + 80);
  await pauseClock(page);
  await page.mouse.wheel(0, 100);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  const hint = frame.getByText('Hold Ctrl and scroll to zoom the diagram.');
  await expect(hint).toBeVisible();
  await page.clock.resume();
  await expect(hint).toBeHidden();
  expect(await getHash(frame)).toBe(before);
  await page.mouse.wheel(0, -100);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);
  await expect(hint).toBeHidden();
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -100);
  await page.keyboard.up('Control');
  await expect.poll(() => getHash(frame)).toMatch(/&from=\d+&until=\d+/);
});

plainTest('a sandbox that is too strict shows the missing flag', async ({ page }) => {
  await embed(page, RUN, 'allow-scripts');
  await expect(page.frameLocator('iframe').locator('body')).toContainText('allow-same-origin');
});

plainTest('a sandbox with only the two documented flags shows the run', async ({ page }) => {
  await embed(page, RUN, 'allow-scripts allow-same-origin');
  const frame = await waitForFrame(page);
  await expect(frame.getByRole('img', { name: /^Space-time/ })).toBeVisible();
});

// Without `allow-popups-to-escape-sandbox`, the opened tab could not download files (see
// docs/guide/embedding.md).
plainTest('a file can be saved in the tab that a sandboxed frame opens', async ({ page }) => {
  const flags = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox';
  await embed(page, RUN, flags);
  const opened = page.waitForEvent('popup');
  await (await waitForFrame(page)).getByRole('link', { name: 'Open in Lightcone' }).click();
  const lab = await opened;
  await lab.getByRole('button', { name: 'Share' }).click();
  await lab.getByRole('tab', { name: 'Export' }).click();
  const saved = lab.waitForEvent('download');
  await lab.getByRole('button', { name: 'Download' }).click();
  expect((await saved).suggestedFilename()).toMatch(/\.json$/);
});

/** Opens a host page that has the run in an iframe between two buttons. */
async function embed(page: Page, hash: string, sandbox: string | null = null): Promise<void> {
  const html = `<!doctype html><title>A course</title>
    <button>Before</button>
    <iframe src="./${hash.replaceAll('&', '&amp;')}" title="A run" width="720" height="420"
      ${sandbox === null ? '' : `sandbox="${sandbox}"`}></iframe>
    <button>After</button>
    <p style="height: 2000px">The course goes on.</p>
    <script>
      addEventListener('message', () => (document.body.dataset.messages = 'some'));
    </script>`;
  await page.route('**/course.html', (route) =>
    route.fulfill({ body: html, contentType: 'text/html; charset=utf-8' }),
  );
  await page.goto('./course.html');
}

async function waitForFrame(page: Page): Promise<FrameLocator> {
  const frame = page.frameLocator('iframe');
  await frame.locator('body[data-idle]').waitFor({ state: 'attached', ...LONG_WAIT });
  return frame;
}

/** Returns the horizontal and vertical overflow of the frame's content. */
function getOverflow(frame: FrameLocator): Promise<readonly [number, number]> {
  return frame.locator('html').evaluate(({ scrollWidth, scrollHeight }) => {
    return [scrollWidth - innerWidth, scrollHeight - innerHeight] as const;
  });
}

function getHash(frame: FrameLocator): Promise<string> {
  return frame.locator('html').evaluate(() => location.hash);
}
