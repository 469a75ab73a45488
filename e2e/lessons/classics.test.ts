/** The classic lessons: reading a protocol, editing it, and sharing the result. */
import { expect, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { chooseLessons } from '../../sim-core/testing/depth.ts';
import { getCatalogue, getState } from '../support/automation.ts';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import {
  getFingerprint,
  getShareLink,
  open,
  waitForIdle,
  openAsNewUser,
  expectFingerprint,
} from '../support/page-actions.ts';

const LESSON = '#/classics/lamport-clocks?variant=max-plus-one&seed=1';
const FILE = readFileSync('scenarios/classics/lessons/lamport-clocks/protocol.ts', 'utf8');
const SOURCE = FILE.replace(/\n {2}\/\/ The lesson\. [^]*/, '});\n');
const VIOLATION = /a → b implies L\(a\) < L\(b\)” is false/;

const editButton = (page: Page) => page.getByRole('button', { name: 'Edit this protocol' }).first();
const editor = (page: Page) => page.getByRole('textbox', { name: 'Protocol source' });

test('a student edits a lesson’s code, breaks it and shares the link', async ({ page }) => {
  await open(page, LESSON);
  const correct = await getFingerprint(page);
  await editButton(page).click();
  await expect(editor(page)).toContainText("from 'lightcone'");
  await expectFingerprint(page, correct);
  await expect(page.getByText(VIOLATION)).toHaveCount(0);

  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(
    SOURCE.replace('#lightcone', 'lightcone').replace('Math.max(clock, L) + 1', 'clock'),
  );
  await waitForIdle(page);
  await expect(page.getByText(VIOLATION).first()).toBeVisible();
  const broken = await getFingerprint(page);
  const link = await getShareLink(page);
  expect(broken).not.toBe(correct);

  await openAsNewUser(page, link);
  await page.getByRole('button', { name: 'Run this code' }).click();
  await waitForIdle(page);
  await expect(page.getByText(VIOLATION).first()).toBeVisible();
  await expectFingerprint(page, broken);
});

test('the story shows the code, and Back leaves the editor', async ({ page }) => {
  await open(page, LESSON);
  await page.getByRole('button', { name: 'Read the code' }).click();
  const source = page.getByRole('group', { name: 'Source of the protocol' });
  await expect(source).toContainText('IR1');
  await expect(source).not.toContainText('sim.question');
  expect(await findAxeViolations(page)).toEqual([]);
  await editButton(page).click();
  await expect(editor(page)).toBeVisible();
  await page.goBack();
  await expect.poll(async () => (await getState(page)).link).toContain('classics/');
});

test(
  'every classic offers its protocol for editing, also on a phone',
  { tag: '@deep' },
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await open(page);
    const classics = (await getCatalogue(page)).filter(({ id }) => id.startsWith('classics/'));
    expect(classics).toHaveLength(18);
    for (const { id } of chooseLessons(classics, (lesson) => lesson.id)) {
      await open(page, `#/${id}?show`);
      await page.getByRole('button', { name: 'Story', exact: true }).first().click();
      await expect(editButton(page), id).toBeVisible();
      await page.keyboard.press('Escape');
    }
  },
);
