/** Sharing a run as an image, an embed or a file, and opening that file again. */
import { expect, type Download, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { readFile } from 'node:fs/promises';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { expectSeed, openExport, openShareTab, pickFile } from '../support/header-actions.ts';
import {
  openTables,
  waitForIdle,
  getFingerprint,
  open,
  expectFingerprint,
} from '../support/page-actions.ts';

const RACE = '#/store/put-versus-update?variant=both-update&seed=1&claim=silent-conflict';

test('a user exports the diagram as SVG and as PNG', async ({ page }) => {
  await open(page, RACE);
  const dialog = await openShareTab(page, 'Image');
  await expect(dialog.getByRole('img', { name: /^Diagram of Put versus update/ })).toBeVisible();
  const svg = await downloadFile(page, 'Download SVG');
  expect(svg.name).toBe('store-put-versus-update-both-update-1.svg');
  expect(svg.text).toContain('>server</text>');
  expect(svg.text).not.toMatch(/<script|<style|style=|href/);
  expect(await getRootName(page, svg.text)).toBe('svg');
  await dialog.getByRole('radiogroup', { name: 'Theme' }).getByText('Dark').click();
  await dialog.getByRole('checkbox', { name: 'Title' }).uncheck();
  const dark = await downloadFile(page, 'Download SVG');
  expect(dark.text).toContain('fill="#101317"');
  expect(dark.text).not.toContain('fingerprint');
  await dialog.getByRole('radiogroup', { name: 'PNG size' }).getByText('3×').click();
  const png = await downloadFile(page, 'Download PNG');
  expect(png.bytes.subarray(1, 4).toString()).toBe('PNG');
  // A PNG stores its width at byte offset 16.
  expect(png.bytes.readUInt32BE(16)).toBe(3 * 1280);
  await expect(dialog.getByText('Downloaded the PNG.')).toBeVisible();
});

test('an image in the other theme uses none of this theme’s colours', async ({ page }) => {
  await open(page, '#/raft/election?seed=3');
  const dialog = await openShareTab(page, 'Image');
  const light = await downloadFile(page, 'Download SVG');
  await dialog.getByRole('radiogroup', { name: 'Theme' }).getByText('Dark').click();
  const dark = await downloadFile(page, 'Download SVG');
  const colours = new Set(light.text.match(/#[0-9a-f]{6}/g));
  expect(colours.size).toBeGreaterThan(10);
  expect(dark.text.match(/#[0-9a-f]{6}/g)?.filter((colour) => colours.has(colour))).toEqual([]);
});

test('all steps download on white from the dark theme, and print one to a page', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await open(page, RACE);
  const steps = await page.getByRole('listbox', { name: 'Steps' }).getByRole('option').count();
  const dialog = await openShareTab(page, 'Image');
  await dialog.getByRole('radio', { name: 'Paper' }).click();
  const files = unzipSync((await downloadFile(page, 'Download all steps')).bytes);
  expect(Object.keys(files)).toHaveLength(2 * steps);
  expect(strFromU8(files['step-01.svg'])).toMatch(/width="780".*\n.*\n<path .* fill="#ffffff"/);
  // A PDF stands for the print dialog.
  await page.evaluate(() => void (window.print = () => undefined));
  await dialog.getByRole('button', { name: 'Print all steps' }).click();
  expect((await page.pdf()).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(steps);
  await expect(page.locator('[part=image]')).toHaveCount(0);
});

test('a question exports its figure without its answer', async ({ page }) => {
  await open(page, '#/store/put-versus-update?variant=both-update&seed=1&ask');
  const dialog = await openShareTab(page, 'Image');
  await expect(dialog.getByRole('tab')).toHaveText(['Image']);
  const { name, text } = await downloadFile(page, 'Download SVG');
  expect(name).toBe('Put-versus-update-question.svg');
  expect(text).toContain('>?</text>');
  expect(text + (await dialog.innerHTML())).not.toMatch(/last write wins|fingerprint|all steps/);
});

test('a user configures an embed and previews it', async ({ page }) => {
  await open(page, RACE);
  const dialog = await openShareTab(page, 'Embed');
  const snippet = dialog.getByRole('textbox', { name: 'Embed' });
  await dialog.getByRole('radiogroup', { name: 'Size' }).getByText('Small').click();
  await dialog.getByRole('radiogroup', { name: 'Theme' }).getByText('Dark').click();
  await dialog.getByRole('radiogroup', { name: 'Start' }).getByText('From the beginning').click();
  await expect(snippet).toHaveValue(/&amp;time=0&amp;.*&amp;embed&amp;theme=dark.* width="480"/);
  const frame = page.frameLocator('iframe[title="Preview"]');
  await expect(frame.locator('html[data-theme=dark] body[data-idle]')).toBeAttached();
  await expect(frame.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
});

test('the link, the image and the embed keep the open step', async ({ page }) => {
  await open(page, '#/store/put-versus-update?variant=both-update&seed=1&story.step=2');
  const dialog = await openShareTab(page, 'Link');
  await expect(dialog.getByRole('tab')).toHaveText(['Link', 'Image', 'Embed', 'Export']);
  await expect(dialog.getByRole('textbox', { name: 'Link' })).toHaveValue(/story\.step=2/);
  await dialog.getByRole('tab', { name: 'Image' }).click();
  await expect(dialog.getByRole('radio', { name: 'This step' })).toBeChecked();
  await dialog.getByRole('tab', { name: 'Embed' }).click();
  const snippet = dialog.getByRole('textbox', { name: 'Embed' });
  await expect(snippet).toHaveValue(/story\.step=2/);
  await dialog.getByRole('radio', { name: 'From the beginning' }).click();
  await expect(snippet).not.toHaveValue(/story\.step/);
});

test('the image and the embed of a comparison include both runs', async ({ page }) => {
  await open(page, '#/store/put-versus-update?variant=both-put&seed=7&with-variant=both-update');
  const dialog = await openShareTab(page, 'Image');
  await expect(
    dialog.getByRole('img', { name: /both put \(create if absent\), and below it .*both update/ }),
  ).toBeVisible();
  const { text } = await downloadFile(page, 'Download SVG');
  for (const title of ['both put (create if absent)', 'both update (last write wins)'])
    expect(text).toContain(`: ${title}</text>`);
  await dialog.getByRole('tab', { name: 'Embed' }).click();
  const frame = page.frameLocator('iframe[title="Preview"]');
  const below = frame
    .getByRole('region', { name: /^Below/ })
    .getByRole('img', { name: /^Space-time/ });
  await expect(below).toBeInViewport({ ratio: 0.95 });
});

test('a saved run file opens again, by button and by drag and drop', async ({ page }) => {
  await open(page, `${RACE}&at=30`);
  const fingerprint = await getFingerprint(page);
  await openExport(page, 'File');
  const file = await downloadFile(page, 'Download lightcone-run.json');
  expect(file.name).toBe('lightcone-run.json');

  await open(page, '#/');
  const chooser = page.waitForEvent('filechooser');
  await pickFile(page);
  await (await chooser).setFiles({ name: 'run.json', mimeType: '', buffer: file.bytes });
  await expect(page.getByText('replayed exactly')).toBeVisible();
  await expectFingerprint(page, fingerprint);

  await drop(page, '{"format":"lightcone-run","version":9}');
  await expect(page.getByRole('alert')).toContainText('created by a newer version of Lightcone');
  await drop(page, file.text.replace('"seed": 1', '"seed": 2').replace(/"fingerprint".*\n/, ''));
  await expectSeed(page, 2);
  await expect(page.getByRole('alert')).toBeHidden();
  await waitForIdle(page);
});

test('UTF-16 files and percent-encoded links open', async ({ page }) => {
  const run = { format: 'lightcone-run', version: 1, spec: { scenario: 'store/counter', seed: 3 } };
  await open(page, '#/');
  const utf16 = Buffer.from(`\ufeff${JSON.stringify(run)}`, 'utf16le');
  const chooser = page.waitForEvent('filechooser');
  await pickFile(page);
  await (await chooser).setFiles({ name: 'run.json', mimeType: '', buffer: utf16 });
  await expectSeed(page, 3);

  await drop(page, '{"format": "lightcone-run",\n"version": }');
  await expect(page.getByRole('alert')).toContainText('Line 2, column 12');
  await open(page, '#%2Fstore%2Fcounter%3Fseed%3D4');
  await expectSeed(page, 4);
});

test('the share tabs and the event search pass axe', async ({ page }) => {
  await open(page, RACE);
  const dialog = await openShareTab(page, 'Image');
  for (const tab of ['Image', 'Export']) {
    await dialog.getByRole('tab', { name: tab }).click();
    await expectNoAxeViolations(page);
  }
  await dialog.getByRole('button', { name: 'Close' }).click();
  await openTables(page, 'Events');
  await page.getByRole('combobox', { name: 'Search events' }).fill('node=nobody kind=');
  await expect(page.getByRole('listbox', { name: 'Suggestions' })).toBeVisible();
  await expectNoAxeViolations(page);
});

async function expectNoAxeViolations(page: Page): Promise<void> {
  await waitForIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);
}

async function downloadFile(page: Page, button: string) {
  const downloaded = page.waitForEvent('download');
  await page.getByRole('button', { name: button, exact: true }).click();
  const download: Download = await downloaded;
  const bytes = await readFile(await download.path());
  return { name: download.suggestedFilename(), bytes, text: bytes.toString() };
}

/** Returns the name of the root element as the browser parses it, or `parsererror`. */
function getRootName(page: Page, text: string): Promise<string> {
  return page.evaluate((svg) => {
    const { documentElement } = new DOMParser().parseFromString(svg, 'image/svg+xml');
    return documentElement.nodeName;
  }, text);
}

async function drop(page: Page, text: string): Promise<void> {
  await page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'run.json', { type: 'application/json' }));
    for (const type of ['dragover', 'drop']) {
      dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
    }
  }, text);
}
