/** Executes the links and command that the docs and the page offer for copying, verbatim. */
import { expect, type Page } from '@playwright/test';
import { exec } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { plainTest, test } from './fixtures.ts';
import { expectSeed } from './header-actions.ts';
import { openTables, waitForIdle, getFingerprint, open, BRIEF, LONG_WAIT } from './page-actions.ts';

const lessons = readFileSync('docs/guide/lessons.md', 'utf8');

plainTest('the three-line test passes in an ordinary project', async ({ browser, baseURL }) => {
  const [example = ''] = findCodeBlocks('ts', readFileSync('docs/reference/api.md', 'utf8'));
  expect(example.split('\n')).toHaveLength(3);
  const page = await browser.newPage({ baseURL: baseURL ?? '', reducedMotion: 'reduce' });
  const run = new Function('page', 'expect', `return (async () => { ${example} })();`);
  await (run as (page: Page, check: typeof expect) => Promise<void>)(page, expect);
  await page.close();
});

test('the links in docs/guide/lessons.md open as described', async ({ page }) => {
  const links = lessons.match(/(?<=`)#\/[\w/-]+\?[^`]+/g) ?? [];
  const [duplicated = '', shared = '', explored = '', ...more] = links;
  expect(more).toEqual([]);

  await page.goto(`/${explored}&${BRIEF}`);
  const shortest = {
    name: /^The failing run has 1,\d{3} events\. Eight steps reproduce the result/,
  };
  await expect(page.getByRole('heading', shortest)).toBeVisible(LONG_WAIT);

  await open(page, duplicated);
  await openTables(page, 'Verdicts');
  await page.getByRole('row', { name: /store is linearizable/ }).click();
  const text = 'B got roadster after its own update of sedan had returned';
  expect(lessons).toContain(text);
  await page.getByRole('button', { name: 'Close the inspector' }).click();
  await expect(page.getByRole('complementary', { name: 'Story' })).toContainText(text);

  await open(page, shared);
  await expectSeed(page, 19);
  await waitForIdle(page);
  await expect(page).toHaveURL(/at=40/);
});

test('the copied terminal command reproduces the run', async ({ page }) => {
  await open(
    page,
    '#/store/put-versus-update?variant=both-update&seed=2&find=node%3DA%20%24%28B%29',
  );
  const fingerprint = await getFingerprint(page);
  await page.getByRole('button', { name: 'Share' }).click();
  const command = await page.getByRole('textbox', { name: 'Terminal' }).inputValue();
  const { stdout } = await promisify(exec)(command);
  expect(stdout).toContain(`The run is identical (fingerprint ${fingerprint}).`);
});

/** Returns the fenced code blocks in this language. */
function findCodeBlocks(language: string, markdown: string): string[] {
  const fenced = markdown.matchAll(/^```(\w*)[^\n]*\n(.*?)\n```$/gms);
  return [...fenced].filter(([, text]) => text === language).map(([, , text = '']) => text);
}
