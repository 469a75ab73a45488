/** The playground claims only what happened: after an edit of a counterexample, and in Share. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import {
  BRIEF,
  getShareLink,
  open,
  openAsNewUser,
  verdict,
  waitForIdle,
} from '../support/page-actions.ts';
import {
  BROKEN,
  button,
  code,
  errors,
  openWith,
  SOURCE,
  write,
} from '../support/playground-actions.ts';

/** The claim fails if the second message overtakes the first. */
const RACE = `import { protocol } from 'lightcone';
export default protocol<{ put: object; get: object }>('Race', (sim) => {
  const client = sim.role('client');
  const server = sim.role('server', { state: { hasValue: false, isStale: false } });
  client.run((me) => {
    me.send(server, 'put');
    me.send(server, 'get');
  });
  server.on('put', (me) => void (me.state.hasValue = true));
  server.on('get', (me) => void (me.state.isStale = !me.state.hasValue));
  sim.always('fresh', () => !server.state.isStale);
});
`;

test('after an edit, a counterexample goes on, and the new code is searched', async ({ page }) => {
  await openWith(page, RACE);
  await open(page, `#/explore/${page.url().split('#/')[1]}&${BRIEF}&check.run=states`);
  const checker = page.getByRole('region', { name: 'All states' });
  await checker.getByRole('link', { name: 'Open as a run' }).click();
  const search = page.getByRole('region', { name: 'Search of this code' });
  await write(page, `${RACE}// A comment`);
  await expect(verdict(page, /“fresh” is false/)).toBeVisible();
  await expect(search).toBeHidden();

  await write(page, RACE.replace("'put');", "'put'); me.sleep(1);"));
  await expect(page.getByText('“deliver get 1 from client to server” matched')).toBeVisible();
  await expect(page.getByText(/every claim holds|too early|#0~0/)).toHaveCount(0);
  await expect(verdict(page, /no violation in these steps/)).toBeVisible();
  await search.getByRole('link', { name: 'Open this counterexample' }).click();
  await expect(verdict(page, /“fresh” is false/)).toBeVisible();

  await write(page, RACE.replace('!me.state.hasValue', 'false'));
  await expect(verdict(page, /no violation in these steps/)).toBeVisible();
  await expect(search).toContainText('found no violation');

  await button(page, 'New').click();
  await write(page, SOURCE);
  await expect(button(page, /^follows/)).toBeHidden();
});

/** The claim fails only if `puts` is at least 3. */
const PUTS = `import { protocol } from 'lightcone';
export default protocol<{ put: object }>('Puts', (sim) => {
  const puts = sim.parameter('puts', 1, { min: 1, max: 5 });
  const client = sim.role('client');
  const server = sim.role('server', { state: { count: 0 } });
  client.run((me) => {
    for (let i = 0; i < puts; i++) me.send(server, 'put');
  });
  server.on('put', (me) => void (me.state.count += 1));
  sim.always('small', () => server.state.count < 3);
});
`;

test('the new code is searched with the parameters of the run', async ({ page }) => {
  await openWith(page, PUTS);
  await button(page, /^Settings/).click();
  await page.getByRole('slider', { name: /puts/ }).press('End');
  await page.keyboard.press('Escape');
  await expect(verdict(page, /“small” is false/)).toBeVisible();
  await waitForIdle(page);
  await open(page, `#/explore/${page.url().split('#/')[1]}&${BRIEF}`);
  await page.getByRole('link', { name: 'Open as a run' }).first().click();
  await waitForIdle(page);
  await write(page, PUTS.replaceAll(/\bput\b/g, 'add'));
  const search = page.getByRole('region', { name: 'Search of this code' });
  await search.getByRole('link', { name: 'Open this counterexample' }).click();
  await expect(search).toBeHidden();
  await expect(verdict(page, /“small” is false/)).toBeVisible();
});

test('Share gives the text in the editor, even if it has a syntax error', async ({ page }) => {
  await openWith(page, SOURCE);
  await write(page, BROKEN);
  await button(page, 'Share').click();
  await expect(page.getByRole('dialog')).toContainText('That text has no run');
  await expect(page.getByRole('dialog')).not.toContainText('Restores');
  await page.keyboard.press('Escape');
  await openAsNewUser(page, await getShareLink(page));
  await expect(code(page)).toContainText("me.send(server, 'ping';");
  await button(page, 'Run this code').click();
  await expect(errors(page)).toContainText('Line 6: Syntax error');
});
