/** `lightcone open` with another tool's files, and the exports of the Share dialog. */
import { expect } from '@playwright/test';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { freshTest, test } from '../support/fixtures.ts';
import { openExport } from '../support/header-actions.ts';
import { open } from '../support/page-actions.ts';

const HISTORY = `{:process 0, :type :invoke, :f :add, :value 2}
{:process 0, :type :ok, :f :add, :value 2}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 0}`;

freshTest(
  'a served history opens with its flags, and exports as Mermaid and EDN',
  async ({ page }) => {
    const args = ['lightcone.js', 'open', '-', '--model', 'counter', '--port', '4290'];
    const child = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'ignore'] });
    try {
      child.stdin.end(HISTORY);
      const [greeting] = await once(child.stdout, 'data');
      await page.goto(/http\S+/.exec(String(greeting))?.[0] ?? '');
      await openExport(page, 'Mermaid');
      const diagram = page.getByRole('textbox', { name: 'Diagram' });
      await expect(diagram).toHaveValue(/read: returns 0[^]*not linearizable/);
      await page.getByRole('radio', { name: 'This view' }).click();
      await expect(diagram).toHaveValue(/read: returns 0[^]*The events from/);
      await page.getByRole('radio', { name: 'Jepsen' }).click();
      await expect(
        page.getByRole('paragraph').filter({ hasText: '--model counter' }),
      ).toBeVisible();
    } finally {
      child.kill('SIGINT');
    }
  },
);

test('a lesson’s history downloads as EDN, with its initial value', async ({ page }) => {
  await open(page, '#/store/counter?seed=7');
  await openExport(page, 'Jepsen');
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download the history' }).click();
  const download = await downloading;
  expect(download.suggestedFilename()).toMatch(/^store-counter-.*-7\.edn$/);
  expect(await readFile(await download.path(), 'utf8')).toMatch(
    /\{:index 0, .*:write, :value "10"/,
  );
});
