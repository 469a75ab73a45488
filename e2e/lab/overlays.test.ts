/** Buttons whose popover or window loads after the first diagram. */
import { expect } from '@playwright/test';
import { freshTest, test } from '../support/fixtures.ts';
import { open } from '../support/page-actions.ts';

const LAB = '#/store/put-versus-update?seed=1';

freshTest('a button opens its overlay, and gets the focus back', async ({ page }) => {
  await open(page, LAB);
  for (const name of ['Compare', 'Share']) {
    const button = page.getByRole('button', { name, exact: true, includeHidden: true });
    const overlay = page.getByRole('dialog');
    await button.click();
    await expect(overlay).toBeInViewport();
    await expect(button).toHaveAttribute('aria-controls', (await overlay.getAttribute('id')) ?? '');
    await page.keyboard.press('Escape');
    await expect(overlay).toBeHidden();
    await expect(button).toBeFocused();
    await expect(button).toHaveAttribute('aria-expanded', 'false');
  }
});

test('a second click on its button closes a popover', async ({ page }) => {
  await open(page, LAB);
  const button = page.getByRole('button', { name: 'Compare', exact: true });
  await button.click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await button.click();
  await expect(page.getByRole('dialog')).toBeHidden();
});
