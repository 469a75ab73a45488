/** A recording with more lanes than fit: scrolling, long names and folded groups. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { open } from '../support/page-actions.ts';

const CLIENTS = Array.from({ length: 60 }, (_, n) => `production/eu-west/checkout-client/${n}`);

const RECORDING = {
  format: 'lightcone-recording',
  version: 1,
  time: 'logical',
  nodes: [...CLIENTS.map((name) => ({ name, group: 'clients' })), { name: 'n0', group: 'servers' }],
  events: [...CLIENTS, 'n0'].map((node, at) => ({ at, kind: 'note', node, data: 'started' })),
};

test('clients unfold, scroll behind the axis and fold again, by keyboard', async ({ page }) => {
  await open(page);
  const buffer = Buffer.from(JSON.stringify(RECORDING));
  const file = { name: 'crowd.json', mimeType: 'application/json', buffer };
  await page.locator('input[type=file]:not([webkitdirectory])').first().setInputFiles(file);
  const heads = page.getByRole('list', { name: 'Nodes' }).getByRole('button');
  await expect(heads).toHaveText(['60 clients', 'n0']);

  await heads.first().press('Enter');
  await expect(heads.first()).toBeFocused();
  await expect(heads.nth(59)).toHaveText('…client/59');
  await expect(heads.nth(59)).toHaveAccessibleName(CLIENTS[59]!);
  await expect(heads.last()).not.toBeInViewport();

  const diagram = page.getByRole('img', { name: /^Space-time diagram/ });
  const box = await diagram.boundingBox();
  await heads.nth(59).focus();
  await expect(heads.nth(59)).toBeInViewport();
  await expect(heads.first()).not.toBeInViewport();
  expect(await diagram.boundingBox()).toEqual(box);

  await page.keyboard.press('Enter');
  await page.getByRole('menuitem', { name: 'Fold 60 clients into one lane' }).press('Enter');
  await expect(heads).toHaveText(['60 clients', 'n0']);
  await expect(heads.first()).toBeInViewport();
  await expect(heads.first()).toBeFocused();
});
