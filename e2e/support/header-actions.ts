/** Actions on the lab's header: variants, settings and the Share dialog. */
import { expect, type Locator, type Page } from '@playwright/test';
import { waitForIdle } from './page-actions.ts';

/** Selects a variant by its button, from the menu of the others, or from a phone's select. */
export async function chooseVariant(page: Page, title: string): Promise<void> {
  const header = page.getByRole('banner');
  const control = header.getByLabel('Variant', { exact: true });
  const radio = control.getByRole('radio', { name: title });
  if (await control.evaluate((element) => element instanceof HTMLSelectElement)) {
    await control.selectOption({ label: title });
  } else if (await radio.isVisible()) {
    await radio.click();
  } else {
    await header.getByRole('button', { name: /^\d+ more variant/ }).click();
    const others = page.getByRole('dialog', { name: 'Other variants' });
    await others.getByText(title, { exact: true }).click();
  }
  await waitForIdle(page);
}

export function settingsButton(page: Page): Locator {
  return page.getByRole('banner').getByRole('button', { name: /^Settings/ });
}

/** Opens the popover with the seed, the parameters and the theme. */
export async function openSettings(page: Page): Promise<Locator> {
  await settingsButton(page).click();
  return page.getByRole('dialog', { name: 'Settings' });
}

export async function expectSeed(page: Page, seed: number): Promise<void> {
  await expect(settingsButton(page)).toHaveText(new RegExp(`seed ${seed}\\b`));
}

/** Submits a text as the seed. The settings stay open. */
export async function typeSeed(page: Page, text: string): Promise<void> {
  const field = (await openSettings(page)).getByRole('textbox', { name: 'Seed' });
  await field.fill(text);
  await field.press('Enter');
}

export async function chooseNewSeed(page: Page): Promise<void> {
  await (await openSettings(page)).getByRole('button', { name: 'New seed' }).click();
  await page.keyboard.press('Escape');
  await waitForIdle(page);
}

export async function openShareTab(page: Page, tab: string): Promise<Locator> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: /^Share this/ });
  await dialog.getByRole('tab', { name: tab }).click();
  return dialog;
}

/** Opens the Export tab of the Share dialog at this format. */
export async function openExport(page: Page, format: string): Promise<Locator> {
  const dialog = await openShareTab(page, 'Export');
  await dialog.getByRole('radio', { name: format }).click();
  return dialog;
}

/** Opens the browser's file picker. */
export async function pickFile(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await page.getByRole('button', { name: 'Open a file' }).click();
}
