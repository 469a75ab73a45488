/** Compatibility with the browser storage and the files that an earlier release wrote. */
import { expect, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { freshTest, test } from './fixtures.ts';
import { getFingerprint, open, verdict } from './page-actions.ts';

const DATA = 'compatibility/testdata';

type StoredValues = Record<'localStorage' | 'sessionStorage', Record<string, string>>;
const STORED = JSON.parse(readFileSync(`${DATA}/storage-09a683c.json`, 'utf8')) as StoredValues;
/** Also has the `link` and `fingerprint` of the playground's last run. */
const WITH_CODE = JSON.parse(readFileSync(`${DATA}/storage-9150c62.json`, 'utf8'));

freshTest('stored packs, answers, name and draft are used', { tag: '@smoke' }, async ({ page }) => {
  await restoreStorage(page);
  await open(page, '#/teach?course=databases');
  await expect(page.getByRole('heading', { name: 'Databases, spring 2027' })).toBeVisible();
  await expect(page.getByText('2 of 3 answered')).toBeVisible();
  await expect(page.getByRole('radio', { name: 'neither' })).toBeChecked();
  await expect(page.getByText('Both were told ok.')).toBeVisible();
  await expect(page.getByLabel(/^Your name or number/)).toHaveValue('Ada');

  await open(page, '#/challenges');
  await expect(page.getByRole('banner')).toContainText('6 points');

  await open(page, '#/teach?make');
  await expect(page.getByLabel('Title')).toHaveValue('Locks, autumn 2027');
  await expect(page.getByRole('button', { name: 'Remove A counter' })).toBeVisible();
  await page.getByText('Text and settings').last().click();
  await expect(page.getByRole('textbox', { name: 'Question' })).toHaveValue('Who knew?');
  await expect(page.getByRole('radio', { name: 'Choice 2 is correct' })).toBeChecked();
});

freshTest('the stored theme, panels, course and "Show me" choice are used', async ({ page }) => {
  await restoreStorage(page);
  // The stored `lightcone.shown` skips the question. Without it, this link would show no verdict.
  await open(page, '#/store/put-versus-update');
  await expect(verdict(page, /^Verdict:/)).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  const edge = page.getByRole('separator', { name: 'Width of the story' });
  await expect(edge).toHaveAttribute('aria-valuenow', '344');
  const story = page.getByRole('complementary', { name: 'Story' });
  await expect(story).toContainText('This course hides the story');
  await story.getByRole('link', { name: 'Next: a question' }).click();
  await expect(page.getByText('Which client was told that its car is gone?')).toBeInViewport();
});

freshTest(
  'stored protocols, confirmed code, assignments and ticked answers are used',
  async ({ page }) => {
    await restoreStorage(page, WITH_CODE);
    // The code was confirmed, so it runs without a click. The editor has a later, unfinished edit.
    await open(page, WITH_CODE.link);
    expect(await getFingerprint(page)).toBe(WITH_CODE.fingerprint);
    await expect(page.getByRole('textbox', { name: 'Protocol source' })).toContainText("'ping';");
    await page.getByRole('button', { name: 'Drafts', exact: true }).click();
    const drafts = page.getByRole('dialog', { name: 'Drafts' }).getByRole('listitem');
    await expect(drafts).toHaveText([/^Second/, /^Ping/]);

    await open(page, '#/assignments?open=two-phase-commit');
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save the file' }).click();
    const draft = WITH_CODE.localStorage['lightcone.assignment.two-phase-commit'];
    expect(readFileSync(await (await saved).path(), 'utf8')).toBe(draft);

    await open(page, '#/teach?course=syllabus');
    // One is the stored answer, and the other is the assignment's draft.
    await expect(page.getByText(/\b2 of \d+ answered/)).toBeVisible();
    await expect(page.getByLabel(/^Your name or number/)).toHaveValue('Grace');
  },
);

test('a released run file replays exactly', async ({ page }) => {
  await openFile(page, 'run.json');
  await expect(page.getByText('replayed exactly')).toBeVisible();
  expect(await getFingerprint(page)).toBe('0abd66f80efbd1f5');
});

test('a released recording opens with all its events and its verdict', async ({ page }) => {
  await openFile(page, 'recording.json');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('A lock that expires: a lease');
  await expect(page.getByRole('img', { name: /^Space-time.* 181 events/ })).toBeVisible();
  await expect(verdict(page, 'A wrote file over an update')).toBeVisible();
});

test('a released course pack opens with its steps and solutions', async ({ page }) => {
  await openFile(page, 'pack.json');
  await expect(page.getByRole('main').getByRole('heading')).toContainText([
    'Databases, spring 2027',
    'First week',
    'Put versus update',
  ]);
  await page.getByRole('radio', { name: 'neither' }).check();
  await expect(page.getByText('Both were told ok.')).toBeVisible();
  await expect(page.getByText('1 of 3 answered')).toBeVisible();
});

async function restoreStorage(page: Page, values = STORED): Promise<void> {
  await page.addInitScript((stored) => {
    // The frame that runs a protocol has no storage.
    if (window !== top) return;
    Object.assign(localStorage, stored.localStorage);
    Object.assign(sessionStorage, stored.sessionStorage);
  }, values);
}

async function openFile(page: Page, name: string): Promise<void> {
  await open(page);
  await page.getByLabel('Run file').setInputFiles(`${DATA}/files/${name}`);
}
