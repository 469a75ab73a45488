/**
 * Browser storage. No work is lost with several tabs, with full or blocked storage, or in a new
 * browser.
 */
import { expect, type BrowserContext, type Page } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import { findAxeViolations } from '../support/axe.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { waitForIdle, open, openAsNewUser } from '../support/page-actions.ts';

const LESSON = '#/store/put-versus-update';
const COURSE = '#/teach?course=ninety-minutes';
const CHALLENGE = '#/challenges?play=predict/one-more-server';
const PACK = JSON.stringify({
  format: 'lightcone-pack',
  version: 1,
  id: 'mine',
  title: 'Mine',
  steps: [
    { question: 'who', ask: 'Who knew?', choices: ['Ada', 'Bob', 'neither'] },
    { question: 'why', ask: 'Why?' },
  ],
  solutions: { who: { choice: 2 } },
});

test('answers from two tabs are both stored', async ({ page: first, context }) => {
  const course = await openTab(context, COURSE);
  await open(first, LESSON);
  const second = await openTab(context, '#/store/counter');
  await answerLesson(first);
  await answerLesson(second);
  await expect(course.getByText(/^2 of \d+ answered/)).toBeVisible();
  await course.reload();
  await expect(course.getByText(/^2 of \d+ answered/)).toBeVisible();
});

test('two tabs edit one draft, and each undoes only its own edits', async ({
  page: first,
  context,
}) => {
  await open(first, '#/teach?make');
  const second = await openTab(context, '#/teach?make');
  expect(await readStorage(first)).toEqual({});
  await first.getByLabel('Title').fill('Locks');
  await expect(second.getByLabel('Title')).toHaveValue('Locks');
  await second.getByRole('button', { name: 'Add a heading' }).click();
  await expect(first.getByRole('button', { name: 'Remove A heading' })).toBeVisible();
  await first.getByRole('button', { name: 'Undo' }).click();
  await expect(second.getByLabel('Title')).toHaveValue('');

  await open(second, COURSE);
  await second.getByRole('button', { name: 'Copy and edit' }).click();
  await first.getByRole('button', { name: 'Open Untitled course' }).click();
  await expect(second.getByRole('button', { name: 'Remove A heading' })).toBeVisible();
  expect(await findAxeViolations(second)).toEqual([]);
});

test('a removed step, a draft and a removed course come back after a reload', async ({ page }) => {
  await open(page, '#/teach?make');
  await page.getByLabel('Title').fill('Locks');
  await page.getByRole('button', { name: 'Add a heading' }).click();
  await page.getByRole('button', { name: 'Remove A heading' }).click();
  await page.reload();
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByRole('button', { name: 'Remove A heading' })).toBeVisible();
  await page.getByRole('button', { name: 'Start over' }).click();
  await expect(page.getByText('Earlier draft: “Locks”, 1 step')).toBeVisible();

  await openFile(page, PACK);
  await expect(page.getByLabel('Why?')).toBeVisible();
  await open(page, '#/teach');
  await page.getByRole('button', { name: 'Remove Mine' }).click();
  await page.reload();
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByRole('button', { name: 'Remove Mine' })).toBeVisible();
});

freshTest('two tabs that write code at once lose none', async ({ page: first, context }) => {
  const link = '#/assignments?open=two-phase-commit';
  // These tabs miss each other's events, as frozen tabs do.
  await context.addInitScript(() => {
    for (const type of ['storage', 'focus', 'visibilitychange']) {
      addEventListener(type, (event) => event.stopImmediatePropagation(), true);
    }
  });
  await open(first, link);
  const second = await openTab(context, link);
  const code = (page: Page) => page.locator('.cm-content');
  for (const page of [first, second]) await expect(code(page)).toBeFocused();
  await Promise.all(
    [first, second].map((page, tab) => page.keyboard.insertText(`/* Tab ${tab} */`)),
  );
  await second.close();
  await first.reload();
  await expect(first.getByText('Two tabs changed this code at the same time.')).toBeVisible();
  await expect(code(first)).toContainText('/* Tab');
  const shown = (await code(first).innerText()).includes('Tab 0') ? 0 : 1;
  await first.getByText('Earlier versions (1)').click();
  expect(await findAxeViolations(first)).toEqual([]);
  await first.getByRole('button', { name: 'Open version 1' }).click();
  await expect(code(first)).toContainText(`Tab ${1 - shown}`);
  await first.reload();
  await first.getByRole('button', { name: 'Undo' }).click();
  await expect(code(first)).toContainText(`Tab ${shown}`);
});

test('tabs share the theme, the name and the packs, but not their course', async ({
  page: first,
  context,
}) => {
  await open(first, COURSE);
  const second = await openTab(context, '#/teach');
  await first.getByRole('button', { name: /dark/i }).click();
  await expect(second.locator('html')).toHaveAttribute('data-theme', 'dark');
  await openFile(second, PACK);
  await second.getByLabel('Why?').fill('Because.');
  await second.getByLabel(/^Your name/).fill('Ada');
  await expect(first.getByRole('button', { name: 'Leave the course' })).toBeVisible();
  await open(first, '#/teach');
  await expect(first.getByLabel(/^Your name/)).toHaveValue('Ada');
  await first.getByRole('button', { name: 'Remove Mine' }).click();
  await expect(second.getByRole('alert')).toContainText('That course is not on this device.');
  // The second tab leaves the removed course, and a new tab starts in the first tab's.
  await expect(second.getByText('You are in the course “Mine”')).toBeHidden();
  expect((await readStorage(second))['lightcone.course']).toMatch(/^\{"id":"ninety-minutes"/);
});

freshTest(
  'a course whose pack is unreadable can be left, and opening writes nothing',
  async ({ page }) => {
    const stored = {
      'lightcone.course': '{"id":"gone","title":"Gone","stops":[]}',
      'lightcone.packs': '["{\\"version\\":2}"]',
      'lightcone.answers': '{"answers":[{"less',
    };
    await page.addInitScript((items) => Object.assign(localStorage, items), stored);
    await open(page, '#/teach');
    await expect(page.getByText('cannot read 1 stored course')).toBeVisible();
    expect(await readStorage(page)).toEqual(stored);
    expect(await download(page, 'Save the unreadable data')).toBe(stored['lightcone.answers']);
    await page.getByRole('button', { name: 'Leave the course' }).click();
    await expect
      .poll(() => readStorage(page))
      .toMatchObject({ ...stored, 'lightcone.course': 'null' });
  },
);

freshTest(
  'full storage is reported wherever work is done, until there is room',
  async ({ page }) => {
    await open(page, LESSON);
    await fillStorage(page);
    const warning = (subject: string) =>
      page.getByRole('alert').filter({ hasText: new RegExp(`${subject} cannot be saved.* full`) });
    await answerLesson(page);
    await expect(warning('answers')).toBeVisible();
    expect(await download(page, 'Save answers as a file')).toContain('store/put-versus-update');
    await answerChallenge(page);
    await expect(warning('answers')).toBeVisible();

    await open(page, '#/teach?make');
    await page.getByRole('button', { name: 'Add a multiple-choice question' }).click();
    await expect(warning('draft')).toBeVisible();
    await expect(page.getByText(/stored (only )?on this device/)).toBeHidden();
    await openFile(page, await download(page, 'Save draft as a file'));
    await expect(warning('courses')).toBeVisible();
    await page.getByRole('radio').first().check();
    await expect(page.getByRole('listitem').getByRole('alert')).toBeVisible();
    await expect(page.getByText(/stored (only )?on this device/)).toBeHidden();
    expect(await findAxeViolations(page)).toEqual([]);

    await page.evaluate(() => localStorage.clear());
    await expect(page.getByRole('alert')).toHaveCount(0);
    await page.reload();
    await expect(page.getByText('1 of 1 answered')).toBeVisible();
    await open(page, '#/teach');
    await expect(page.getByText('3 answers, stored only on this device')).toBeVisible();
  },
);

for (const failure of ['throws', 'is null']) {
  freshTest(`answers stay in the tab if localStorage ${failure}`, async ({ page }) => {
    await page.addInitScript((isNull) => {
      const get = () => {
        if (isNull) return null;
        throw new DOMException('Denied.', 'SecurityError');
      };
      Object.defineProperty(window, 'localStorage', { get });
    }, failure === 'is null');
    await open(page, LESSON);
    await answerLesson(page);
    await expect(page.getByRole('alert')).toContainText('storage is blocked');
    await open(page, '#/teach');
    const submission = page.getByRole('region', { name: 'Hand in' });
    await expect(submission).toContainText('storage is blocked');
    await expect(submission).not.toContainText(/stored (only )?on this device/);
    expect(await download(page, 'Save as a file')).toContain('store/put-versus-update');
  });
}

test('a saved file restores answers, points and name, but only on request', async ({ page }) => {
  await open(page, COURSE);
  await open(page, LESSON);
  await answerLesson(page);
  await answerChallenge(page);
  await open(page, '#/teach');
  await page.getByLabel(/^Your name/).fill('Ada');
  const file = await download(page, 'Save as a file');
  await openAsNewUser(page);

  await openFile(page, file);
  const restore = page.getByRole('button', { name: 'Restore my answers' });
  await expect(restore).toBeVisible();
  expect(await readStorage(page)).toEqual({});
  await restore.click();
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect
    .poll(() => readStorage(page))
    .toMatchObject({ 'lightcone.answers': '{"answers":[]}' });
  await restore.dblclick();
  await expect(page.getByText('2 new answers restored.')).toBeVisible();
  expect(await findAxeViolations(page)).toEqual([]);
  await open(page, '#/challenges');
  await expect(page.getByRole('banner')).toContainText('6 points');
  await open(page, COURSE);
  await expect(page.getByText(/^1 of \d+ answered/)).toBeVisible();
  await expect(page.getByLabel(/^Your name/)).toHaveValue('Ada');
});

test('a restored free text replaces the stored one only on request', async ({ page }) => {
  await open(page, '#/teach');
  await openFile(page, PACK);
  await page.getByLabel('Why?').fill('Written here.');
  const answers = [{ question: 'mine/why', text: 'Written at home.' }];
  const file = { format: 'lightcone-answers', version: 1, pack: 'mine', answers };
  await openFile(page, JSON.stringify(file));
  await page.getByRole('button', { name: 'Restore my answers' }).click();
  await expect(page.getByRole('listitem').getByRole('heading')).toHaveText('Why?');
  await expect(page.getByRole('listitem')).toContainText('Written here.');
  await page.getByRole('button', { name: 'Replace it with the file’s text' }).click();
  await page.getByRole('link', { name: 'Continue “Mine”' }).click();
  await expect(page.getByLabel('Why?')).toHaveValue('Written at home.');
});

test('a second answer to a lesson does not replace the first', async ({ page: first, context }) => {
  await open(first, LESSON);
  const second = await openTab(context, LESSON);
  await answerLesson(first, 0);
  await expect(
    second.getByText('You have already answered. Your first answer counts.'),
  ).toBeVisible();
  await answerLesson(second, 1);
  await expect(second.getByText('Your first answer counts:')).toBeVisible();
  const stored = await readStorage(second);
  expect(JSON.parse(stored['lightcone.answers'] ?? '')).toMatchObject({
    answers: [{ possible: [0] }],
  });
});

test('a course’s question counts the first choice, and arrow keys do not choose', async ({
  page,
}) => {
  await open(page, '#/teach');
  await openFile(page, PACK);
  await page.getByRole('radio', { name: 'Ada' }).press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Space');
  await expect(page.getByText('The correct answer is: neither.')).toBeVisible();
  await page.getByRole('radio', { name: 'neither' }).check();
  await expect(page.getByText('Your first answer counts: Bob')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('radio', { name: 'Bob' })).toBeChecked();
});

async function openTab(context: BrowserContext, hash: string): Promise<Page> {
  const page = await context.newPage();
  await open(page, hash);
  return page;
}

async function answerLesson(page: Page, position = 0): Promise<void> {
  await page.bringToFront();
  await page.getByRole('checkbox').nth(position).check();
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(page.getByRole('region', { name: 'What happened' })).toBeVisible();
}

async function answerChallenge(page: Page): Promise<void> {
  await open(page, CHALLENGE);
  const choices = page.getByRole('radio', { name: /^No/ });
  await expect(choices).toHaveCount(2);
  for (const choice of await choices.all()) await choice.check();
  await page.getByRole('button', { name: 'See what happens' }).click();
  await waitForIdle(page);
  await expect(page.getByText('Solved: 6 points.')).toBeVisible();
}

async function openFile(page: Page, text: string): Promise<void> {
  const file = { name: 'file.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await page.getByLabel('Run file').setInputFiles(file);
}

async function download(page: Page, button: string): Promise<string> {
  const started = page.waitForEvent('download');
  await page.getByRole('button', { name: button, exact: true }).click();
  return readFile(await (await started).path(), 'utf8');
}

function readStorage(page: Page): Promise<Record<string, string>> {
  return page.evaluate(() => Object.fromEntries(Object.entries<string>(localStorage)));
}

/** Uses up the origin's quota, as another page of the same host might. */
function fillStorage(page: Page): Promise<void> {
  return page.evaluate(() => {
    for (let size = 2 ** 20, count = 0; size >= 1; count++) {
      try {
        localStorage.setItem(`other ${count}`, 'x'.repeat(size));
      } catch {
        size /= 2;
      }
    }
  });
}
