/** Locators and actions of the live screen. */
import type { Locator, Page } from '@playwright/test';
import { waitForIdle } from './page-actions.ts';

export function button(page: Page, name: string | RegExp): Locator {
  return page.getByRole('button', { name, exact: true });
}

export function results(page: Page): Locator {
  return page.getByRole('log', { name: 'Results' });
}

export function caption(page: Page): Locator {
  return results(page).getByRole('paragraph');
}

export async function press(page: Page, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) {
    await button(page, name).click();
    await waitForIdle(page);
  }
}

export async function enter(page: Page, line: string): Promise<void> {
  const field = page.getByRole('combobox', { name: 'Command' });
  await field.fill(line);
  await field.press('Enter');
  await field.blur();
  await waitForIdle(page);
}
