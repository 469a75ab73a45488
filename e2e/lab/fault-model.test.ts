/** Fault models on the page: beside the fix, and after an edit that breaks an assumption. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { answerQuestion, open, stepToOverview } from '../support/page-actions.ts';

const REDIS_RESTARTS =
  '#/locks/lease?variant=all-checked&x=2.i65WSixRsjKysDQw11FKyVeyUkpLLM0pUdKB0lbVSnn5KalA8aDU' +
  'lMxioHhJZQGIm1yUWJyhVFurAzHBnHQTilKLSxKLSoBmxAIA&seed=2';
const TCP_DUPLICATES =
  '#/store/put-versus-update?variant=both-put&x=2.i45WSiktyMlMTixJVdJRcgTi4tSistQiICM9tURJx0D' +
  'HIDYWAA&seed=19';

test('the story names a broken assumption', async ({ page }) => {
  await open(page, REDIS_RESTARTS);
  const story = page.getByRole('complementary', { name: 'Story' });
  const note = story.getByRole('note');
  await expect(note).toContainText(
    'Fencing assumes that Redis keeps its counter. You restarted Redis.',
  );
  await expect(note).toBeInViewport();
  await page.getByRole('button', { name: 'Clear', exact: true }).click();
  await expect(note).toBeHidden();
  await expect(story.getByRole('group', { name: 'Fault model' })).toContainText('holds despite');
});

test('a duplicate on a TCP link gets a notice, and leads to its lesson', async ({ page }) => {
  await open(page, TCP_DUPLICATES);
  await expect(page.getByText('Your edit duplicates a message on a TCP link.')).toBeVisible();
  await page.getByRole('note').getByRole('link').click();
  await expect(page).toHaveURL(/#\/rpc\/executed-twice/);
});

test('a phone shows the broken assumption above the diagram', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, REDIS_RESTARTS);
  await expect(page.getByRole('note')).toContainText('You restarted Redis.');
  await expect(page.getByRole('note')).toBeInViewport();
});

test('the fix states what it tolerates and assumes', async ({ page }) => {
  await open(page, '#/store/counter');
  await answerQuestion(page, 'ends at 11');
  await page.getByRole('button', { name: 'See the fix' }).click();
  await stepToOverview(page);
  const model = page.getByRole('group', { name: 'Fault model' });
  await model.getByText(/^Fault model/).click();
  await expect(model.getByText(/^Safety: .* holds/)).toBeVisible();
  await expect(model.getByRole('listitem').filter({ hasText: 'TCP' }).first()).toBeVisible();
});
