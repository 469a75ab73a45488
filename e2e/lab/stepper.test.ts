/** The stepper of the lab. It tells an edited run, and its step is in the link. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { open, waitForIdle } from '../support/page-actions.ts';

/** The leader, S4, crashes soon after its election. */
const CRASH =
  '#/raft/election?variant=five&seed=3' +
  '&x=2.i65WSixRsjIyNDUxNddRSslXslJKSyzNKVHSgdJW1Up5-SmpQPFgE6BgSWUBiJ1clFicoVRbGwsA';

test('a crashed leader’s successor is a step', async ({ page }) => {
  await open(page, CRASH);
  const stepper = page.getByRole('group', { name: 'Steps of the story' });
  const sentence = page.getByRole('status', { name: 'This step' });
  await stepper.getByRole('button', { name: 'Step through' }).click();
  await waitForIdle(page);
  const told = [];
  const total = Number(/\/ (\d+)/.exec(await stepper.innerText())?.[1]);
  for (let step = 1; step <= total; step++) {
    await expect(page).toHaveURL(new RegExp(`story\\.step=${step}&`));
    told.push(await sentence.innerText());
    await stepper.getByRole('button', { name: 'Next' }).click();
  }
  expect(told.join(' ')).toMatch(/You crash S4.*S\d becomes leader in term 2/s);
  await expect(stepper).toContainText('Overview');
  await expect(page).not.toHaveURL(/story\.step/);
});
