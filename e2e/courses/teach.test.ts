/** Courses. A teacher creates one, and a student opens it, answers it and submits the answers. */
import { expect, type Page } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import { findAxeViolations } from '../support/axe.ts';
import { runCli } from '../support/node.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { LONG_WAIT, waitForIdle, open, verdict } from '../support/page-actions.ts';
import { caption, press } from '../support/live-page.ts';

test('a teacher creates a course, and a student answers and submits it', async ({ page }) => {
  await open(page, '#/teach?make');
  await page.getByLabel('Title').fill('Databases <b>2027</b>');
  await page
    .getByRole('combobox', { name: 'Lesson' })
    .selectOption({ label: 'Lost update: A counter' });
  await page.getByRole('button', { name: 'Add lesson' }).click();
  await page.getByRole('button', { name: 'Add a multiple-choice question' }).click();
  await expect(page.getByText(/^Not ready yet\. Step 2: The “ask” of a question/)).toBeVisible();
  await page.getByLabel('Question', { exact: true }).fill('Who knew?');
  await page.getByLabel('Choice 1', { exact: true }).fill('A');
  await page.getByLabel('Choice 2', { exact: true }).fill('neither');
  const unsolved = page.getByText(/^No choice is marked as correct/);
  await expect(unsolved).toBeVisible();
  await page.getByRole('radio', { name: 'Choice 2 is correct' }).check();
  await page.getByRole('button', { name: 'Move choice 2 up' }).click();
  await expect(page.getByRole('radio', { name: 'Choice 1 is correct' })).toBeChecked();
  // The focus has followed the choice, so this moves it back.
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('Choice 2', { exact: true })).toHaveValue('neither');
  await expect(unsolved).toBeHidden();
  const teacherCopy = await saveFile(page, 'Save with solutions');
  const studentCopy = await saveFile(page, 'Save for students');
  expect(studentCopy.text).not.toContain('solutions');

  await open(page, '#/');
  await drop(page, studentCopy.text);
  await expect(page.getByRole('heading', { name: 'Databases <b>2027</b>' })).toBeVisible();
  await page.getByRole('radio', { name: 'neither' }).check();
  await expect(page.getByText('1 of 2 answered')).toBeVisible();
  await page.getByLabel(/^Your name or number/).fill('Ada');
  const answers = await saveFile(page, 'Save as a file');
  expect(answers.name).toBe('Ada.json');
  const args = ['grade', '--pack', teacherCopy.path, answers.path];
  const { students } = await runCli<{ students: unknown }>(...args);
  expect(students).toMatchObject([{ name: 'Ada', marks: [null, 'right'] }]);

  await page.getByRole('button', { name: 'Delete my answers to this course' }).click();
  await expect(page.getByText('0 of 2 answered')).toBeVisible();
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByText('1 of 2 answered')).toBeVisible();
});

test('a corrected choice stays selected, and a removed one is named', async ({ page }) => {
  const dropChoices = (...choices: string[]) => {
    const steps = [{ question: 'who', ask: 'Who knew?', choices }];
    const pack = { format: 'lightcone-pack', version: 1, id: 'mine', title: 'Mine', steps };
    return drop(page, JSON.stringify(pack));
  };
  await open(page, '#/');
  await dropChoices('Ada', 'neither');
  await page.getByRole('radio', { name: 'neither' }).check();
  await dropChoices('Ada', 'no one');
  await expect(page.getByRole('radio', { name: 'no one' })).toBeChecked();
  await dropChoices('Ben', 'Ada');
  await expect(page.getByText('You chose “neither”, which is no longer a choice.')).toBeVisible();
  await expect(page.getByRole('radio', { checked: true, name: /Ada|Ben/ })).toHaveCount(0);
});

test('a change under “See the sketch” reaches the step, and an old link does not', async ({
  page,
}) => {
  await open(page, '#/teach?make');
  await page.getByRole('button', { name: 'Add sketch' }).click();
  const rows = page.getByLabel('Rows', { exact: true });
  await rows.fill('P: a');
  await page.getByRole('link', { name: 'See the sketch' }).click();
  await expect(page.getByText(/^Changes here go into the step/)).toBeVisible();
  const oldLink = new URL(page.url()).hash;
  await page.getByLabel('Rows of the sketch').press('End');
  await page.keyboard.type(' b');
  await page.getByRole('link', { name: 'Back to the course editor' }).click();
  await expect(rows).toHaveValue('P: a b');
  await open(page, oldLink);
  await expect(page.getByRole('button', { name: 'Use this text in the step' })).toBeVisible();
  await open(page, '#/teach?make');
  await expect(rows).toHaveValue('P: a b');
});

test('the editor refuses an assignment whose solution students would get', async ({ page }) => {
  const solved = (await readFile('examples/lesson.ts', 'utf8')).replace('// END SOLUTION', '');
  await open(page, '#/teach?make');
  for (const [comment, error] of [
    ['// Your code', 'The solution is not marked'],
    ['// BEGIN SOLUTION\n// END SOLUTION', 'passes the grader as it is'],
  ]) {
    const buffer = Buffer.from(solved.replace(/\/\/ BEGIN SOLUTION.*/, comment));
    const file = { name: 'bank.ts', mimeType: 'text/plain', buffer };
    await page.getByLabel('Your code as a file').setInputFiles(file);
    await expect(page.getByText(error)).toBeVisible(LONG_WAIT);
  }
  await expect(page.getByText('None yet.')).toBeVisible();
});

test('a solved challenge is submitted and graded', async ({ page }) => {
  await open(page, '#/challenges?play=predict/one-more-server');
  for (const no of await page.getByRole('radio', { name: /^No/ }).all()) await no.check();
  await page.getByRole('button', { name: 'See what happens' }).click();
  await waitForIdle(page);
  await expect(page.getByText('6 points', { exact: true })).toBeVisible();
  await open(page, '#/teach');
  const { path } = await saveFile(page, 'Save as a file');
  const graded = await runCli<{ students: unknown }>('grade', path);
  expect(graded.students).toMatchObject([{ marks: ['right'] }]);
});

test('a lesson in a course omits what the teacher has hidden', async ({ page }) => {
  const run = '#/store/put-versus-update?variant=both-update&seed=19';
  await open(page, run);
  const story = page.getByRole('complementary', { name: 'Story' });
  await expect(verdict(page, /^Verdict:/)).toBeVisible();
  const step = { lesson: 'store/put-versus-update', hide: ['text', 'verdicts'] };
  const pack = { format: 'lightcone-pack', version: 1, id: 'mine', title: 'Mine', steps: [step] };
  await drop(page, JSON.stringify(pack));
  await expect(page.getByRole('heading', { name: 'Mine' })).toBeVisible();
  await open(page, run);
  await expect(page.getByRole('img', { name: /^Space-time/ })).toBeVisible();
  await expect(verdict(page, /^Verdict:/)).toBeHidden();
  await expect(story).toContainText('This course hides the story');
  await expect(
    story.getByRole('button', { name: 'Find a seed where the race occurs' }),
  ).toBeHidden();
  await expect(story.getByRole('heading', { name: 'Your turn' })).toBeHidden();
  await page.getByRole('link', { name: 'Go live' }).click();
  await press(page, 'More', 'Finish');
  await expect(caption(page)).toHaveText('The run is finished.');
  await expect(verdict(page, /^Verdict:/)).toBeHidden();

  await open(page, '#/teach');
  await page.getByRole('button', { name: 'Remove Mine' }).click();
  await open(page, run);
  await expect(verdict(page, /^Verdict:/)).toBeVisible();
  await expect(story.getByRole('heading', { name: 'Your turn' })).toBeVisible();
});

test('a course presents a view of a run and a live cluster in turn', async ({ page }) => {
  await open(page, '#/teach?make');
  await page.getByLabel('Title').fill('Views');
  for (const link of ['#/live/raft', '#/store/counter?seed=7&time=9000&show=topology']) {
    await page.getByLabel('Link to a run').fill(link);
    await page.getByRole('button', { name: 'Add run' }).click();
  }
  await page.getByRole('button', { name: 'Preview the course' }).click();
  await page.getByRole('link', { name: 'Start', exact: true }).click();
  const strip = page.getByRole('navigation', { name: 'Course' });
  await expect(strip).toContainText('Step 1 of 2');
  await page.getByRole('button', { name: 'Present' }).click();
  await expect(page.getByRole('button', { name: 'End', exact: true })).toBeVisible();
  await expect(strip).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page).toHaveURL(/store\/counter.*time=9000.*show=topology.*present/);
  await waitForIdle(page);
  await page.keyboard.press('Escape');
  await strip.getByRole('link', { name: 'Hand in' }).click();
  await expect(page.getByText('2 of 2 done')).toBeVisible();
});

test('steps can be reordered by mouse and by keyboard, and changes can be undone', async ({
  page,
}) => {
  await open(page, '#/teach?make');
  for (const lesson of ['store/counter', 'store/last-seat', 'store/take-all']) {
    await page.getByRole('combobox', { name: 'Lesson' }).selectOption(lesson);
    await page.getByRole('button', { name: 'Add lesson' }).click();
  }
  const rows = page.getByRole('listitem').locator('strong');
  await page.getByRole('button', { name: 'Move A mailbox up' }).press('Enter');
  await expect(rows).toHaveText(['A counter', 'A mailbox', 'The last seat']);
  await expect(page.getByRole('button', { name: 'Move A mailbox up' })).toBeFocused();
  await page.keyboard.press('Alt+ArrowUp');
  await expect(rows).toHaveText(['A mailbox', 'A counter', 'The last seat']);
  const grips = page.getByTitle('Drag to reorder');
  await grips.nth(0).dragTo(grips.nth(2));
  await expect(rows).toHaveText(['A counter', 'The last seat', 'A mailbox']);
  await page.getByRole('button', { name: 'Remove A counter' }).click();
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(rows).toHaveText(['A counter', 'The last seat', 'A mailbox']);
  await page.reload();
  await expect(rows).toHaveText(['A counter', 'The last seat', 'A mailbox']);
});

freshTest(
  'a pack loads from the page’s own host, and an invalid one changes nothing',
  async ({ page }) => {
    const pack = { format: 'lightcone-pack', version: 1, id: 'mine', title: 'Mine', steps: [] };
    await page.route('**/courses/mine.json', (route) => route.fulfill({ json: pack }));
    // The link includes the full stop of the sentence that it was copied from.
    await open(page, '#/teach?pack=courses/mine.json.');
    await expect(page.getByRole('heading', { name: 'Mine' })).toBeVisible();
    await expect(page).toHaveURL(/#\/teach\?course=mine$/);
    await open(page, '#/teach?packed=1.abc');
    await expect(page.getByRole('alert')).toContainText('damaged or cut off');
    await expect(page.getByRole('link', { name: 'Mine' })).toBeVisible();
    await drop(page, JSON.stringify({ ...pack, version: 2 }));
    await expect(page.getByRole('alert').first()).toContainText(
      'created by a newer version of Lightcone',
    );
  },
);

test('the semester course has goals, readings and notes, and no model answers', async ({
  page,
}) => {
  await open(page, '#/teach');
  await expect(page.getByRole('heading', { name: /^Distributed systems/ })).toHaveText([
    /syllabus/,
  ]);
  await page.getByRole('link', { name: 'a course built around real systems' }).click();
  const week = page.getByRole('listitem').filter({ hasText: '2. Check, then act' });
  await expect(week).toContainText(/Goals: .*To submit: /s);
  await week.getByText(/^Readings/).click();
  await expect(week.getByRole('link').first()).toHaveAttribute('href', /^https:/);
  await expect(page.getByText(/^Have the room list the orders/)).toBeVisible();
  await expect(page.getByRole('link', { name: /model answers/i })).toHaveCount(0);
});

test('the syllabus has readings for each week, and links to its assignments', async ({ page }) => {
  await open(page, '#/teach?course=syllabus');
  await expect(page.getByText(/^Readings \(/)).toHaveCount(14);
  await page.getByRole('link', { name: '#/assignments?open=paxos' }).click();
  await expect(page.getByRole('heading', { name: 'The Paxos acceptor' })).toBeVisible();
});

test('the 90-minute course starts with a link to the tour', async ({ page }) => {
  await open(page, '#/teach?course=ninety-minutes');
  await page.getByRole('link', { name: '#/tour' }).click();
  await expect(page.getByText('Each lane is a node').first()).toBeVisible();
});

test('the course list, a course and the course maker pass axe', async ({ page }) => {
  for (const route of ['#/teach', '#/teach?course=ninety-minutes', '#/teach?make']) {
    await open(page, route);
    if (route.endsWith('make')) {
      await page.getByRole('button', { name: 'Add lesson' }).click();
      await page.getByRole('button', { name: 'Add a multiple-choice question' }).click();
    }
    expect(await findAxeViolations(page), route).toEqual([]);
  }
});

async function saveFile(page: Page, button: string) {
  const downloaded = page.waitForEvent('download');
  await page.getByRole('button', { name: button, exact: true }).click();
  const download = await downloaded;
  const path = await download.path();
  return { name: download.suggestedFilename(), path, text: await readFile(path, 'utf8') };
}

async function drop(page: Page, text: string): Promise<void> {
  await page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'course.json', { type: 'application/json' }));
    for (const type of ['dragover', 'drop']) {
      dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
    }
  }, text);
}
