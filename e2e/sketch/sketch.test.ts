/** The sketch screen's wiring. Unit tests cover the notation and the keys. */
import { expect } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { open, waitForIdle } from '../support/page-actions.ts';

const DIAGRAM = '# <b>Two</b> rows\nP: a>m1 | b\nQ: c | d<m1';

const link = (text, fields = '') => `#/sketch?${fields}text=${encodeURIComponent(text)}`;
const button = (page, name) => page.getByRole('button', { name });
const drawing = (page) => page.locator('figure').getByRole('img');

async function readPixels(page) {
  await waitForIdle(page);
  return page.locator('figure canvas').evaluate((canvas) => canvas.toDataURL());
}

test('the figure follows the text, and survives a mistake and a reload', async ({ page }) => {
  await open(page, '#/sketch');
  const box = page.getByRole('textbox', { name: 'Rows of the sketch' });
  await box.fill(DIAGRAM);
  await expect(drawing(page)).toHaveAccessibleName(/\[1,2]/);
  await expect(page.locator('figure h2')).toHaveText('<b>Two</b> rows');
  await box.pressSequentially(' e<');
  await expect(page.getByText('Row 3, column 15')).toBeVisible();
  await expect(drawing(page)).toHaveAccessibleName(/\[1,2]/);
  const before = await readPixels(page);
  await box.pressSequentially('b');
  await expect(drawing(page)).toHaveAccessibleName(/\[2,3]/);
  expect(await readPixels(page)).not.toBe(before);
  await page.reload();
  await expect(box).toHaveValue(`${DIAGRAM} e<b`);
  await page.locator('figure').getByRole('button').first().click();
  await expect(page.locator('figure')).toContainText('Events concurrent with a: c.');
  expect(await findAxeViolations(page)).toEqual([]);
  await page.goto(`./${link('P: z<m')}`);
  await expect(page.getByText('Row 1, column 6')).toBeVisible();
  await expect(drawing(page)).toHaveCount(0);
});

test('a typed sketch outlasts the kind switch, the example and a link', async ({ page }) => {
  await open(page, '#/sketch');
  const box = page.getByRole('textbox', { name: 'Rows of the sketch' });
  const example = await box.inputValue();
  await box.fill(DIAGRAM);
  await page.getByRole('radio', { name: 'History' }).click();
  await expect(box).toHaveValue(/W\(x\)/);
  await page.getByRole('radio', { name: 'Diagram' }).click();
  await expect(box).toHaveValue(DIAGRAM);
  await page.getByText('Your sketches').click();
  await button(page, 'Delete').click();
  await button(page, 'Undo').click();
  expect(await findAxeViolations(page)).toEqual([]);
  await page.getByRole('link', { name: 'Open the example' }).click();
  await expect(box).toHaveValue(example);
  await page.reload();
  await page.goto(`./${link('P: linked')}`);
  await expect(box).toHaveValue('P: linked');
  await page.goto('./#/sketch');
  await expect(box).toHaveValue(DIAGRAM);
});

test('a link from 0.4.0 says that its answer has changed, until it is edited', async ({ page }) => {
  await open(page, link('A:  |-W(x)1-|\n读者甲:       |-R(x)0-|'));
  const notice = page.getByRole('note').filter({ hasText: 'Lightcone 0.4.0 misread' });
  await expect(notice).toContainText('It said “Linearizable: yes.”');
  await expect(button(page, /^Linearizable: ?no/)).toBeVisible();
  await page.getByRole('textbox').pressSequentially(' ');
  await expect(notice).toHaveCount(0);
  await expect(page).toHaveURL(/reading=2/);
  await page.reload();
  await expect(button(page, /^Linearizable: /)).toBeVisible();
  await expect(notice).toHaveCount(0);
});

test('a long figure scrolls to the event that it explains', async ({ page }) => {
  await open(page, link(`P: ${Array.from({ length: 60 }, (_, n) => `e${n}`).join(' ')}`));
  const last = page.locator('figure').getByRole('button').last();
  await expect(last).not.toBeInViewport();
  await button(page, 'Lamport stamp of e59').click();
  await expect(last).toBeInViewport();
});

test('Check marks each cell, and explains the first wrong one', async ({ page }) => {
  await open(page, link(`${DIAGRAM}\nask: cut vector`, 'ask=1&'));
  await expect(drawing(page)).not.toHaveAccessibleName(/\[1,2]/);
  await button(page, 'yes').click();
  await button(page, 'm1').click();
  for (const [event, stamp] of Object.entries({ a: '1,0', b: '(2 0)', c: '01', d: '0,2' }))
    await page.getByRole('textbox', { name: `Vector stamp of ${event}` }).fill(stamp);
  await page.reload();
  await waitForIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);
  await button(page, 'Check').click();
  await expect(page.getByText('5 of 6 right')).toBeFocused();
  await expect(page.locator('figure')).toContainText('m1 carries [1,0]');
  await page.getByRole('radio', { name: 'Edit' }).click();
  await page.getByRole('radio', { name: 'Practise' }).click();
  await expect(button(page, 'Check')).toBeDisabled();
  await button(page, 'Another one').click();
  await expect(button(page, 'Check')).toBeVisible();
  await expect(page).toHaveURL(/kind=diagram&level=1&seed=\d+&ask=1&text=P/);
});

test('a remote goes from a presented question to its answers', async ({ page }) => {
  await open(page, link('# A stale read\nA: W(x)1\nB:        R(x)0'));
  await button(page, 'Present').click();
  const cells = page.locator('td button');
  await expect(cells).toHaveText([/\?$/, /\?$/, /\?$/]);
  await expect(page.getByText('A stale read')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(cells).toHaveText([/no$/, /\?$/, /\?$/]);
  await expect(page.locator('figure').getByRole('status')).toContainText('Linearizable: no.');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('textbox', { name: 'Rows of the sketch' })).toBeVisible();
  await button(page, 'Present').click();
  await expect(cells.first()).toHaveText(/\?$/);
});

test('a sketch can be exported and embedded', async ({ page }) => {
  await open(page, link(DIAGRAM));
  await button(page, 'Share').click();
  await page.getByRole('tab', { name: 'Image' }).click();
  const download = page.waitForEvent('download');
  await button(page, 'Download SVG').click();
  const svg = (await (await (await download).createReadStream()).toArray()).join('');
  expect(svg).toContain('&lt;b&gt;Two');
  expect(svg).toContain('[1,2]');
  await page.getByRole('tab', { name: 'Embed' }).click();
  const snippet = await page.getByRole('textbox', { name: 'Embed' }).inputValue();
  await open(page, /#[^"]*/.exec(snippet)[0].replaceAll('&amp;', '&'));
  await expect(page.getByRole('link', { name: 'Open in Lightcone' })).toBeVisible();
  await expect(drawing(page)).toHaveAccessibleName(/\[1,2]/);
  await expect(page.getByRole('banner')).toHaveCount(0);
  const light = await readPixels(page);
  await page.goto(`${page.url()}&theme=dark`);
  await page.reload();
  await expect(drawing(page)).toBeVisible();
  expect(await readPixels(page)).not.toBe(light);
});

test('a lesson leads to logs, and logs lead to live Raft', async ({ page }) => {
  await open(page, '#/raft/figure-8?seed=1');
  await page.getByRole('link', { name: 'Practise exam questions on Raft’s logs' }).click();
  await expect(page.getByRole('radio', { name: 'Raft logs' })).toBeChecked();
  await page.getByRole('radio', { name: 'Edit' }).click();
  await page.getByRole('textbox').fill('S1: 1 2\nS2: 1\nS3: 1 1');
  await page.getByRole('link', { name: 'Go live' }).click();
  await expect(page).toHaveURL(/#\/live\/raft\?/);
  await expect(page.locator('[aria-label="Timeline"] canvas').first()).toBeVisible();
});
