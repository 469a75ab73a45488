/** The ring family's main case, in which a member crashes while the ring is resized. */
import { expect, type Page } from '@playwright/test';
import { freshTest, test } from '../support/fixtures.ts';
import { chooseVariant } from '../support/header-actions.ts';
import {
  dockInspector,
  waitForIdle,
  getFingerprint,
  open,
  getShareLink,
  verdict,
  expectFingerprint,
} from '../support/page-actions.ts';

freshTest(
  'a user crashes a member in phase 1, in the original ring and in the fixed one',
  async ({ page }) => {
    await open(page, '#/ring/resize?variant=as-written&seed=5&at=40&show=topology');
    await dockInspector(page);
    await expect(verdict(page, /^Verdict: /)).toContainText(/every (?:exercised )?claim holds/);

    // Start the resize earlier than the operator does in this run.
    await runCommand(page, 'Master resize fire');
    await expect(edits(page).getByRole('listitem')).toHaveText([/^Master’s resize fires at \d+/]);
    await runCommand(page, 'crash A');
    await expect(edits(page).getByRole('listitem').nth(1)).toHaveText(/^A crashes at \d+/);
    await page.keyboard.press('End');
    const ring = page.getByRole('region', { name: 'Ring' });
    await expect(ring.getByRole('heading')).toHaveText(
      'B, C and D are blocked by A, which is down',
    );
    await expect(ring.getByRole('button', { name: 'Master phase 1' })).toBeVisible();
    const stuck = { link: await getShareLink(page), fingerprint: await getFingerprint(page) };

    await chooseVariant(page, 'retransmission');
    await page.keyboard.press('End');
    await expect(ring.getByRole('heading')).toHaveText('All 24 jobs are done, each once');
    const repaired = { link: await getShareLink(page), fingerprint: await getFingerprint(page) };

    for (const { link, fingerprint } of [stuck, repaired]) {
      await page.goto(link);
      await expectFingerprint(page, fingerprint);
    }
  },
);

test('the fix has the ring beside its figure, and the ring’s words', async ({ page }) => {
  await open(page, '#/ring/resize?story.stage=fix');
  await expect(page.getByRole('region', { name: 'Ring' })).toContainText('4 members are active');
  await page.getByRole('button', { name: 'Legend' }).click();
  const legend = page.getByRole('dialog', { name: 'Full legend' });
  await expect(legend).toContainText('Master (one colour per epoch)');
  await expect(legend).not.toContainText('follower');
});

async function runCommand(page: Page, query: string): Promise<void> {
  await page.keyboard.press('Control+k');
  // Type without waiting. Keys pressed before the palette opens must not be lost or act as
  // shortcuts.
  await page.keyboard.type(query);
  const search = page.getByRole('dialog', { name: 'Commands' }).getByRole('combobox');
  await expect(search).toHaveValue(query);
  await search.press('Enter');
  await waitForIdle(page);
}

function edits(page: Page) {
  return page.getByRole('region', { name: 'Your interventions' });
}
