/** Executes the links and command that the docs and the page offer for copying, verbatim. */
import { expect, type Page } from '@playwright/test';
import { exec } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { plainTest, test } from '../support/fixtures.ts';
import { expectSeed } from '../support/header-actions.ts';
import {
  openTables,
  waitForIdle,
  getFingerprint,
  open,
  BRIEF,
  LONG_WAIT,
} from '../support/page-actions.ts';

plainTest('the three-line test passes in an ordinary project', async ({ browser, baseURL }) => {
  const [example = ''] = findCodeBlocks('ts', readFileSync('docs/reference/api.md', 'utf8'));
  expect(example.split('\n')).toHaveLength(3);
  const page = await browser.newPage({ baseURL: baseURL ?? '', reducedMotion: 'reduce' });
  const run = new Function('page', 'expect', `return (async () => { ${example} })();`);
  await (run as (page: Page, check: typeof expect) => Promise<void>)(page, expect);
  await page.close();
});

test('the links in the pages for learners open as described', async ({ page }) => {
  const diagram = readFileSync('docs/reference/diagram.md', 'utf8');
  const explored = findLink(readFileSync('docs/guide/explore.md', 'utf8'), '#/explore/');
  const solved = findLink(readFileSync('docs/guide/lessons.md', 'utf8'), '&x=');

  await page.goto(`/${explored}&${BRIEF}`);
  const shortest = {
    name: /^The failing run has 1,\d{3} events\. Eight steps reproduce the result/,
  };
  await expect(page.getByRole('heading', shortest)).toBeVisible(LONG_WAIT);

  await open(page, findLink(diagram, '&x='));
  await openTables(page, 'Verdicts');
  await page.getByRole('row', { name: /store is linearizable/ }).click();
  const text = 'B got roadster after its own update of sedan had returned';
  expect(diagram).toContain(text);
  await page.getByRole('button', { name: 'Close the inspector' }).click();
  await expect(page.getByRole('complementary', { name: 'Story' })).toContainText(text);

  await open(page, solved);
  await expect(page.getByRole('banner')).toContainText('Solved');

  await open(page, findLink(diagram, '&at='));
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

/** Returns the first address in backticks that contains this text. */
function findLink(markdown: string, text: string): string {
  const links = markdown.match(/(?<=`)#\/[^`]+/g) ?? [];
  return links.find((link) => link.includes(text)) ?? '';
}

/** Returns the fenced code blocks in this language. */
function findCodeBlocks(language: string, markdown: string): string[] {
  const fenced = markdown.matchAll(/^```(\w*)[^\n]*\n(.*?)\n```$/gms);
  return [...fenced].filter(([, text]) => text === language).map(([, , text = '']) => text);
}
