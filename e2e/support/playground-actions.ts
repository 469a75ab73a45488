/** A small protocol, and the locators and actions of the playground's tests. */
import type { Locator, Page } from '@playwright/test';
import { open, waitForIdle } from './page-actions.ts';

export const SOURCE = `import { protocol } from 'lightcone';
export default protocol<{ ping: object }>('Ping', (sim) => {
  const client = sim.role('client');
  const server = sim.role('server');
  client.onStart((me) => {
    me.send(server, 'ping');
  });
  server.on('ping', (me) => me.note('pinged'));
});
`;
export const BROKEN = SOURCE.replace("'ping');", "'ping';");
export const retitle = (title: string): string => SOURCE.replace("'Ping'", `'${title}'`);

export const code = (page: Page): Locator => page.getByRole('textbox', { name: 'Protocol source' });
export const errors = (page: Page): Locator => page.getByRole('log', { name: 'Errors' });
export const heading = (page: Page): Locator => page.getByRole('heading', { level: 1 });
export const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });

export async function write(page: Page, source: string): Promise<void> {
  await code(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
  await waitForIdle(page);
}

export async function openWith(page: Page, source: string): Promise<void> {
  await open(page, '#/playground');
  await write(page, source);
}

export async function listDrafts(page: Page): Promise<Locator> {
  await button(page, 'Drafts').click();
  return page.getByRole('list', { name: 'Saved drafts' }).getByRole('listitem');
}

export async function chooseExample(page: Page, name: string): Promise<void> {
  await button(page, 'Examples').click();
  await page.getByRole('dialog', { name: 'Examples' }).getByRole('button', { name }).click();
}
