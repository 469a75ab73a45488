/** Imported recordings. Viewing works, and features that need a run spec are absent. */
import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { test } from '../support/fixtures.ts';
import { open, openTables } from '../support/page-actions.ts';

const FILE = 'docs/recording-etcd.json';

test.beforeEach(async ({ page }) => {
  await open(page);
  await page.getByLabel('Run file').setInputFiles(FILE);
  await expect(page.getByRole('img', { name: /^Space-time diagram/ })).toBeVisible();
});

test('a recording opens in the lab, with search, causes and tables', async ({ page }) => {
  const { title } = JSON.parse(readFileSync(FILE, 'utf8')) as { title: string };
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
  await openTables(page, 'Events');
  await page.getByRole('combobox', { name: 'Search events' }).fill('kind=deliver');
  const row = page.getByRole('grid', { name: 'Events' }).getByRole('row').nth(2);
  await row.click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.getByRole('region', { name: 'Why?' })).toContainText('sent');
  for (const name of ['State', 'Operations', 'Verdicts']) {
    await page.getByRole('tab', { name }).click();
    await expect(page.getByRole('tab', { name })).toHaveAttribute('aria-selected', 'true');
  }
});

test('Back and Forward move between screens and recordings, until a reload', async ({ page }) => {
  const heading = page.getByRole('heading', { level: 1 });
  const title = await heading.innerText();
  await page.getByRole('link', { name: 'Lightcone: all lessons' }).click();
  await page.getByRole('link', { name: 'Courses' }).click();
  await expect(heading).toHaveText('Courses');
  await page.getByLabel('Run file').setInputFiles('examples/postgres/serializable.edn');
  await expect(heading).toHaveText(/serializable/);
  await page.goBack();
  await expect(heading).toHaveText('Courses');
  await page.goForward();
  await expect(heading).toHaveText(/serializable/);
  await page.evaluate(() => history.go(-3));
  await expect(heading).toHaveText(title);
  await page.reload();
  await expect(page.getByText('Open the file again.')).toBeVisible();
});

test('buttons, menus and keys that would rerun a recording are absent', async ({ page }) => {
  for (const name of ['Settings', 'Compare', 'Story']) {
    await expect(page.getByRole('button', { name })).toHaveCount(0);
  }
  await expect(page.getByText(/^Click a .*message/)).toHaveCount(0);
  await page.getByRole('img', { name: /^Space-time diagram/ }).click({ button: 'right' });
  await expect(page.getByRole('menu')).toHaveCount(0);
  await page.keyboard.press('r');
  await page.keyboard.press('v');
  await page.keyboard.press('Delete');
  await expect(page.locator('body[data-idle]')).toHaveCount(1);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('a recording is saved, and opens again unchanged', async ({ page }) => {
  await page.getByRole('button', { name: 'Share' }).click();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the recording' }).click();
  const path = await (await saved).path();
  expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject({ format: 'lightcone-recording' });
  await page.keyboard.press('Escape');
  const title = await page.getByRole('heading', { level: 1 }).textContent();
  await page.getByRole('link', { name: 'Lightcone: all lessons' }).click();
  await page.getByLabel('Run file').setInputFiles(path);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title ?? '');
});
