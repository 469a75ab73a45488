/** Links that contain an explicit list of steps, opened in the lab. */
import { expect } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { storySteps } from '../support/lab-actions.ts';
import { dockInspector, waitForIdle, getFingerprint, open } from '../support/page-actions.ts';

/** An earlier output of `lightcone shrink "#/raft/forgotten-vote"`. */
const STEPS =
  '2.jc47DsIwDAbgqyCzVupry1BxhhaxoA5R64qKkITEGaIqnJ0A5TFQwZTY_iz_-wl6BQwsobaQzC-Lbe' +
  'JHjIOmSA0fKEWBHY1KbscTKkebVQYheavyL1VUTc5qPDu0tFOE6-zyAAN3goBNIFV_l3nMQl7f_p3h9h' +
  'BLJ62XHfaxJZQlCL8WTbzCzQxfQZciPEFeNeUnqFEL_00VC6oN7RU';
const ORDINARY = '#/raft/forgotten-vote?variant=in-memory&seed=6';

test('the story lists the link’s steps, and they can be removed', async ({ page }) => {
  await open(page, ORDINARY);
  const ordinary = await getFingerprint(page);
  const hint = page.getByText(/^Click a .*message/);
  await expect(hint).not.toHaveCount(0);

  await open(page, `${ORDINARY}&x=${STEPS}`);
  await expect(page.getByRole('banner')).toContainText('follows 8 steps');
  await expect(storySteps(page).filter({ hasText: /S1 votes for S\d/ })).toHaveCount(2);
  await expect(page.getByRole('list', { name: 'How it ended' })).toContainText(
    'were both elected in term 1',
  );
  await expect(hint.or(page.getByRole('group', { name: /^Actions on/ }))).toHaveCount(0);
  await dockInspector(page);
  expect(await findAxeViolations(page)).toEqual([]);

  await page.getByRole('button', { name: 'Remove: Follow 8 steps, then stop' }).click();
  await waitForIdle(page);
  await expect.poll(() => getFingerprint(page)).toBe(ordinary);
});
