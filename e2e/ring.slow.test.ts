/** The ring family's main case, in which a member crashes while the ring is resized. */
import { expect, type Page } from '@playwright/test';
import { atRest, fingerprintOf, open, shareLink, test, verdict } from './visitor.ts';

test('a user crashes a member in phase 1, in the original ring and in the fixed one', async ({
  page,
}) => {
  await open(page, '#/ring/resize?variant=as-written&seed=5&at=40');
  await expect(verdict(page, /^Verdict: /)).toContainText(/every (?:exercised )?claim holds/);

  // Start the resize earlier than the operator does in this run.
  await command(page, 'Master resize fire');
  await expect(done(page).getByRole('listitem')).toHaveText([/^Master’s resize fires at \d+/]);
  await command(page, 'crash A');
  await expect(done(page).getByRole('listitem').nth(1)).toHaveText(/^A crashes at \d+/);
  await page.keyboard.press('End');
  const ring = page.getByRole('region', { name: 'Ring' });
  await expect(ring.getByRole('heading')).toHaveText('B, C and D are blocked by A, which is down');
  await expect(ring.getByRole('button', { name: 'Master phase 1' })).toBeVisible();
  const stuck = { link: await shareLink(page), fingerprint: await fingerprintOf(page) };

  await page.getByRole('combobox', { name: 'variant' }).selectOption({ label: 'repaired' });
  await atRest(page);
  await page.keyboard.press('End');
  await expect(ring.getByRole('heading')).toHaveText('All 24 jobs are done, each once');
  const repaired = { link: await shareLink(page), fingerprint: await fingerprintOf(page) };

  for (const { link, fingerprint } of [stuck, repaired]) {
    await page.goto(link);
    expect(await fingerprintOf(page)).toBe(fingerprint);
  }
});

async function command(page: Page, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  // Type without waiting. Keys pressed before the palette opens must not be lost or act as
  // shortcuts.
  await page.keyboard.type(words);
  const search = page.getByRole('dialog', { name: 'Commands' }).getByRole('combobox');
  await expect(search).toHaveValue(words);
  await search.press('Enter');
  await atRest(page);
}

function done(page: Page) {
  return page.getByRole('region', { name: 'Your interventions' });
}
