/** The number of controls on a lesson's screen. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { open } from '../support/page-actions.ts';

const MAX_CONTROLS = 33;

test('a Raft screen has about thirty controls', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, '#/raft/leader-in-the-minority?show');
  const names = await listControls(page);
  expect(names).toEqual(expect.arrayContaining(['Share', 'Steps', 'S5', 'Time', 'Back']));
  expect(names.length, names.join(', ')).toBeLessThanOrEqual(MAX_CONTROLS);
});

/**
 * Names every control that is at least partly visible. Each radio button and each lane's header
 * counts. A select and a list box count once.
 */
function listControls(page: Page): Promise<string[]> {
  const roles = 'button link radio checkbox switch tab slider separator listbox combobox';
  const selector = [
    'a[href], button, input, select, textarea, summary',
    ...roles.split(' ').map((role) => `[role="${role}"]`),
  ].join();
  return page.locator(selector).evaluateAll(async (controls) => {
    const entries = await new Promise<IntersectionObserverEntry[]>((resolve) => {
      const observer = new IntersectionObserver(resolve);
      for (const control of controls) observer.observe(control);
    });
    return entries
      .filter(({ intersectionRect: { width, height } }) => width > 0 && height > 0)
      .map(({ target }) => (target.ariaLabel ?? target.textContent).trim());
  });
}
