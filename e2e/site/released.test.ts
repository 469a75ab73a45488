/** Compatibility with the browser storage and the files that an earlier release wrote. */
import { expect, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { freshTest, test } from '../support/fixtures.ts';
import { getFingerprint, open, verdict } from '../support/page-actions.ts';

const DATA = 'compatibility/testdata';

type StoredValues = Record<'localStorage' | 'sessionStorage', Record<string, string>>;
const STORED = readJson('storage-09a683c.json') as StoredValues;
/** Also has the `link` and `fingerprint` of the playground's last run. */
const WITH_CODE = readJson('storage-9150c62.json');
/** A course with its own lesson and assignment, as its author and a student left it. */
const OWN_COURSE = readJson('storage-f44e75c.json');
/** A course of sketches, an unchecked reply at `sketchLink`, and two drafts of protocols. */
const SKETCHES = readJson('storage-f0c7a47.json');

freshTest('stored packs, answers, name and draft are used', async ({ page }) => {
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
    const draft = WITH_CODE.localStorage['lightcone.assignment.two-phase-commit'];
    expect(await saveFile(page, 'Save the file')).toBe(draft);

    await open(page, '#/teach?course=syllabus');
    // One is the stored answer, and the other is the assignment's draft.
    await expect(page.getByText(/\b2 of \d+ answered/)).toBeVisible();
    await expect(page.getByLabel(/^Your name or number/)).toHaveValue('Grace');
  },
);

freshTest('a stored course with code keeps its progress, answers and draft', async ({ page }) => {
  await restoreStorage(page, OWN_COURSE);
  const { stops } = JSON.parse(OWN_COURSE.localStorage['lightcone.course']);
  await open(page, stops[1].href);
  const draft = OWN_COURSE.localStorage[`lightcone.assignment.${stops[1].name}`];
  expect(await saveFile(page, 'Save the file')).toBe(draft);

  await page.getByRole('link', { name: 'Stored course' }).click();
  // The question is answered, the assignment has a draft, and the live cluster was opened.
  await expect(page.getByText('3 of 5 done')).toBeVisible();
  const { pack, answers } = readJson('files-f44e75c/answers.json');
  expect(JSON.parse(await saveFile(page, 'Save as a file'))).toMatchObject({ pack, answers });

  await open(page, '#/teach?make');
  await expectReleasedPacks(page);
});

freshTest('stored sketches, replies and playground drafts are used', async ({ page }) => {
  await restoreStorage(page, SKETCHES);
  await open(page, SKETCHES.sketchLink);
  await expect(page.getByRole('textbox', { name: 'Vector stamp of a' })).toHaveValue('1,0');

  const { pack, answers } = readJson('files-f0c7a47/answers.json');
  await open(page, `#/teach?course=${pack}`);
  await expect(page.getByText('Score: 50%.')).toBeVisible();
  expect(JSON.parse(await saveFile(page, 'Save as a file'))).toMatchObject({ pack, answers });
  await open(page, '#/teach?make');
  const saved = JSON.parse(await saveFile(page, 'Save for students'));
  expect(saved).toMatchObject(readJson('files-f0c7a47/pack.json'));

  await open(page, SKETCHES.link);
  expect(await getFingerprint(page)).toBe(SKETCHES.fingerprint);
  await page.getByRole('button', { name: 'Drafts', exact: true }).click();
  const drafts = page.getByRole('dialog', { name: 'Drafts' }).getByRole('listitem');
  await expect(drafts).toHaveText([/^Second/, /^Ping/]);
});

test('a released course with code opens, and saving it loses nothing', async ({ page }) => {
  await openFile(page, '../files-f44e75c/pack-with-solutions.json');
  await expect(page.getByText('0 of 5 done')).toBeVisible();
  await page.getByRole('button', { name: 'Edit this course' }).click();
  await expectReleasedPacks(page);
});

test('a released live run file replays exactly', async ({ page }) => {
  await openFile(page, '../files-f44e75c/live-run.json');
  await expect(page.locator('body')).toHaveAttribute('data-fingerprint', 'd3cd3325ec0de971');
});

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

function readJson(name: string) {
  return JSON.parse(readFileSync(`${DATA}/${name}`, 'utf8'));
}

/** Expects the course editor to save the two files that release f44e75c saved. */
async function expectReleasedPacks(page: Page): Promise<void> {
  const forStudents = JSON.parse(await saveFile(page, 'Save for students'));
  expect(forStudents).toMatchObject(readJson('files-f44e75c/pack.json'));
  const withSolutions = JSON.parse(await saveFile(page, 'Save with solutions'));
  expect(withSolutions).toMatchObject(readJson('files-f44e75c/pack-with-solutions.json'));
}

async function saveFile(page: Page, button: string): Promise<string> {
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: button }).click();
  return readFileSync(await (await saved).path(), 'utf8');
}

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
