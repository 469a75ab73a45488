/** A lesson that a protocol declares: its preview, and the link that students get. */
import { expect, type Locator, type Page } from '@playwright/test';
import { inflateRawSync } from 'node:zlib';
import { test } from '../support/fixtures.ts';
import { open, openChoices, waitForIdle } from '../support/page-actions.ts';

const SOURCE = `import { protocol } from 'lightcone';
export default protocol<{ add: object }>('Twice', (sim) => {
  const forgets = sim.variant('forgets', { breaks: 'at most once' });
  const client = sim.role('client');
  const server = sim.role('server', { state: { sum: 0 } });
  client.onStart((me) => {
    me.send(server, 'add');
    if (me.choose([true, false])) me.send(server, 'add');
  });
  // BEGIN SOLUTION
  // A secret remark.
  // END SOLUTION
  server.on('add', (me) => void (me.state.sum = forgets ? me.state.sum + 1 : 1));
  sim.always('at most once', () => server.state.sum <= 1);
  sim.lesson({ setting: 'A client <b>may</b> retry.', fix: 'main' });
  sim.question('What can the sum be?', {
    one: () => server.state.sum === 1,
    two: () => server.state.sum === 2,
  });
  sim.step('The server adds one.', { receive: 'add' });
});
`;

const editor = (page: Page): Locator => page.getByRole('textbox', { name: 'Protocol source' });
const answer = (page: Page): Locator => page.getByRole('region', { name: 'What happened' });
const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

async function write(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
  await waitForIdle(page);
}

async function press(control: Locator): Promise<void> {
  await control.click();
  await waitForIdle(control.page());
}

test('a preview shows the students’ lesson, and stores nothing', async ({ page }) => {
  test.slow();
  await open(page, '#/playground');
  await write(page, SOURCE.replace('  // END SOLUTION\n', ''));
  await expect(page.getByRole('log', { name: 'Errors' })).toContainText('Line 10: BEGIN SOLUTION');
  await expect(button(page, 'Preview as a student')).toBeDisabled();
  await write(page, SOURCE);
  const readStorage = () =>
    page.evaluate(() => JSON.stringify(Object.entries(localStorage).sort()));
  const stored = await readStorage();

  await press(button(page, 'Preview as a student'));
  await expect(page.getByText('A client <b>may</b> retry.')).toBeVisible();
  await expect(page.locator('body')).not.toContainText('at most once');
  const code = /code=\d+\.([\w-]+)/.exec(page.url())?.[1] ?? '';
  expect(inflateRawSync(Buffer.from(code, 'base64url')).toString()).not.toContain('secret');
  for (const choice of await page.getByRole('checkbox').all()) await choice.check();
  await press(button(page, 'Check'));
  await expect(page.getByRole('main')).toContainText('The server adds one.');
  await openChoices(page);
  await press(button(page, 'Show a run: one'));
  await expect(answer(page)).toContainText(/Correct.*“one”/);

  await press(button(page, 'See the fix'));
  await page.reload();
  await waitForIdle(page);
  await expect(answer(page)).toContainText('The fix Every claim holds in this run.');
  await press(button(page, 'Open your run'));
  await expect(page.getByRole('complementary', { name: 'Story' })).toContainText('may');
  await expect(editor(page)).toBeHidden();

  await press(page.getByRole('link', { name: 'Back to your code' }));
  await expect(editor(page)).toContainText('A secret remark.');
  expect(await readStorage()).toBe(stored);
});
