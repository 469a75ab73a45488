/** A course keeps its answers from a student, and records how each one was given. */
import { expect, type Page } from '@playwright/test';
import { writeLink } from '../../sim-core/spec/link.ts';
import { readAnswersInLink } from '../../sim-core/teaching/read-answers.ts';
import { packText } from '../../sim-core/teaching/packed-text.ts';
import { writeAnswersLink } from '../../sim-core/teaching/submission.ts';
import { byDepth } from '../../sim-core/testing/depth.ts';
import { walkControls } from '../support/control-walk.ts';
import { freshTest, test } from '../support/fixtures.ts';
import {
  answerQuestion,
  LONG_WAIT,
  open,
  openAsNewUser,
  waitForIdle,
} from '../support/page-actions.ts';

const ROWS = 'P: a>m\nQ: b<m\nask: lamport';
const STEPS = {
  lesson: { lesson: 'store/counter' },
  sketch: { sketch: 'stamps', title: 'Stamps', rows: ROWS },
  logs: { sketch: 'logs', title: 'Logs', rows: 'S1: 1 1\nS2: 1\nS3: 1\nask: safe' },
};

function linkToPack(steps, fields = {}) {
  const pack = {
    format: 'lightcone-pack',
    version: 1,
    id: 'mine',
    title: 'Mine',
    steps,
    ...fields,
  };
  return `#/teach?packed=${packText(JSON.stringify(pack))}`;
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const stamp = (page: Page, event: string) => page.getByLabel(`Lamport stamp of ${event}`);

/** Runs in the page. It looks at the screen, at printed pages and at the links to copy. */
function showsKey(): boolean {
  const text = `${document.body.textContent} ${Reflect.get(window, 'printed') ?? ''}`;
  const isTold = /increment was lost|Can happen|Lost update\.|: solutions/.test(text);
  const isOnScreen = document.querySelector('[aria-label="Answers"], [aria-label="Story"]');
  const fields = [...document.querySelectorAll<HTMLInputElement>('input, textarea')];
  const isLinked = fields.some(({ value }) => /#\/(sketch|store)(?!.*\bask\b)/.test(value));
  return isTold || isLinked || isOnScreen !== null || /#\/live|\?make/.test(location.hash);
}

/** Returns the paths that were walked, up to the first that shows a key without an answer. */
async function findLeak(page: Page, course: string) {
  await page.addInitScript(() => {
    window.print = () => void Reflect.set(window, 'printed', document.body.textContent);
  });
  await open(page, course);
  const isAnswered = () =>
    page.evaluate(() => /"answers":\[\{/.test(Object.values(localStorage).join()));
  const walk = walkControls(page, {
    maxLength: byDepth(3, Infinity),
    async restart() {
      await page.evaluate(() => Reflect.deleteProperty(window, 'printed'));
      await openAsNewUser(page, `./${course}`);
    },
    isInside: async () =>
      /course=mine(?!&grade)|counter|step=mine/.test(page.url()) && !(await isAnswered()),
  });
  const paths = [];
  for await (const path of walk) {
    paths.push(path.join(' > '));
    if (!(await isAnswered()) && (await page.evaluate(showsKey)))
      return { leak: paths.at(-1), paths };
  }
  return { leak: null, paths };
}

freshTest(
  'no control of a student’s unanswered steps shows a key',
  { tag: '@deep' },
  async ({ page }) => {
    // After another lesson of its system, the counter opens at its question.
    const steps = [{ lesson: 'store/aba' }, ...Object.values(STEPS)];
    const { leak, paths } = await findLeak(page, linkToPack(steps));
    expect(leak).toBeNull();
    for (const reached of [
      /Present > button Continue|Present > key PageDown/,
      /Logs > /,
      /Print the worksheet/,
    ])
      expect(paths).toContainEqual(expect.stringMatching(reached));
  },
);

freshTest('the same walk finds a key in the lecturer’s copy', async ({ page }) => {
  const { leak } = await findLeak(page, linkToPack([STEPS.sketch], { solutions: {} }));
  expect(leak).toContain('Print the solutions');
});

async function listFlags(page: Page) {
  await open(page, '#/teach?course=mine');
  const handed = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  const read = readAnswersInLink(handed.replace(/.*answers=/, ''));
  return read.value.handed.answers.map(({ flag }) => flag ?? 'none');
}

async function answerSketch(page: Page) {
  await link(page, 'Stamps').first().click();
  await stamp(page, 'a').fill('1');
  await button(page, 'Check').click();
  await expect(page.getByText('1 of 2 right')).toBeVisible();
}

test('the lecturer’s copy presents a lesson and a sketch without an answer', async ({ page }) => {
  await open(page, linkToPack([STEPS.lesson, STEPS.sketch], { solutions: {} }));
  await open(page, '#/store/counter');
  await button(page, 'Present').click();
  await button(page, 'Continue').click();
  await expect(page.getByRole('heading', { name: /one increment was lost/ })).toBeVisible();
  await open(page, '#/teach?course=mine');
  await link(page, 'Stamps').click();
  await button(page, 'Present').click();
  await button(page, 'First answer').click();
  await expect(page.getByRole('region', { name: 'Answers' })).toBeVisible();
});

test('answers that were shown first, or deleted, are handed in with a flag', async ({ page }) => {
  await open(page, '#/store/counter');
  await answerQuestion(page, 'The counter ends at 10');
  await open(page, `#/sketch?text=${encodeURIComponent(`# Mine\n${ROWS}`)}`);
  await open(page, linkToPack([STEPS.sketch, STEPS.lesson]));
  await expect(page.getByText('0 of 2 answered')).toBeVisible();
  await answerSketch(page);
  await open(page, '#/store/counter');
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(0);
  await expect(page.getByText('This browser has shown the answer before')).toBeVisible();
  await answerQuestion(page, 'The counter ends at 11');
  expect(await listFlags(page)).toEqual(['shown', 'shown']);

  await button(page, 'Delete my answers to this course').click();
  await answerSketch(page);
  expect(await listFlags(page)).toEqual(['repeated']);
  await button(page, 'Undo').click();
  expect(await listFlags(page)).toEqual(['shown', 'shown']);
});

test('grading someone else’s answers shows the keys, and gives a flag', async ({ page }) => {
  const run = { variant: 'get-and-update', seed: 1, parameters: {}, possible: [0], sure: 'sure' };
  const answers = [
    { lesson: 'store/counter', ...run },
    { sketch: 'mine/stamps', number: 1, text: ROWS, replies: {} },
  ];
  await open(page, linkToPack([STEPS.sketch, STEPS.lesson]));
  await open(page, writeAnswersLink({ name: 'Ben', pack: 'mine', answers }));
  await button(page, 'Grade these answers').click();
  await expect(page.getByRole('row', { name: /^Ben/ })).toBeVisible(LONG_WAIT);
  await open(page, '#/teach?course=mine');
  await answerSketch(page);
  await open(page, '#/store/counter');
  await answerQuestion(page, 'The counter ends at 11');
  expect(await listFlags(page)).toEqual(['shown', 'shown']);
});

test('the tour gives its lesson a flag, and leads back to the course', async ({ page }) => {
  await open(page, linkToPack([{ lesson: 'store/last-seat' }]));
  await open(page, '#/tour');
  while (await button(page, 'Next').isVisible()) {
    await button(page, 'Next').click();
    await waitForIdle(page);
  }
  await expect(link(page, 'Back to the course')).toHaveAttribute('href', '#/teach?course=mine');
  await open(page, '#/store/last-seat');
  await expect(page.getByText('This browser has shown the answer before')).toBeVisible();
});

test('an honest student gets no flag, sees their answer again, and reaches Hand in', async ({
  page,
}) => {
  await open(page, '#/store/aba');
  await button(page, 'Show me').click();
  await button(page, 'Choices').click();
  await page.getByLabel('Skip all questions in this tab').check();
  await open(page, linkToPack([STEPS.sketch, STEPS.lesson]));
  await answerSketch(page);
  await open(page, '#/store/counter');
  await answerQuestion(page, 'The counter ends at 11');
  await button(page, 'See the fix').click();
  await link(page, 'Hand in').click();
  await expect(page.getByRole('heading', { name: 'Hand in' })).toBeInViewport();
  expect(await listFlags(page)).toEqual(['none', 'none']);
  await open(page, '#/store/counter?ask');
  await expect(page.getByRole('checkbox', { name: 'The counter ends at 11' })).toBeChecked();
});

freshTest('a sketch keeps its replies and its course over tabs and reloads', async ({ page }) => {
  await open(page, linkToPack([STEPS.sketch, STEPS.lesson]));
  await link(page, 'Start').click();
  await stamp(page, 'a').fill('1');
  const other = await page.context().newPage();
  await open(other, '#/teach?course=mine');
  await expect(other.getByText(/Your replies to Stamps are left out/)).toBeVisible();
  await open(other, '#/teach?course=ninety-minutes');
  await page.reload();
  await expect(page.getByRole('navigation', { name: 'Course' })).toContainText('Mine');
  // A tab that this one opens starts in its course.
  await page.keyboard.press('Shift');
  const third = await page.context().newPage();
  await open(third, '#/store/counter');
  await expect(third.getByText('Step 2 of 2')).toBeVisible();
  await open(other, '#/teach?course=syllabus');
  await other.goto(page.url());
  await expect(other.getByRole('navigation', { name: 'Course' })).toContainText('Mine');
  await expect(stamp(other, 'a')).toHaveValue('1');

  await open(page, `#/sketch?ask=1&text=${encodeURIComponent(ROWS)}`);
  await stamp(page, 'b').fill('2');
  await button(page, 'Check').click();
  await waitForIdle(page);
  await page.reload();
  await expect(page.getByText('1 of 2 right')).toBeVisible();
  await button(page, 'Try again').click();
  await expect(stamp(page, 'b')).toHaveValue('');
});

test('a bookmark of a step returns to its course, and the manual earns a flag', async ({
  page,
}) => {
  await open(page, linkToPack([STEPS.lesson]));
  await open(page, '#/docs/guide/embedding');
  await open(page, linkToPack([STEPS.sketch], { id: 'other', title: 'Other' }));
  const bookmark = await page.context().newPage();
  await open(bookmark, '#/store/counter?ask');
  await expect(link(bookmark, 'Mine')).toBeVisible();
  await answerQuestion(bookmark, 'The counter ends at 11');
  expect(await listFlags(bookmark)).toEqual(['shown']);
});

test('an embed starts with a question only if it has one', async ({ page }) => {
  const openEmbedTab = async (hash: string) => {
    await open(page, hash);
    await button(page, 'Share').click();
    await page.getByRole('tab', { name: 'Embed' }).click();
    await waitForIdle(page);
  };
  const drop = { do: 'drop', from: 'B', to: 'server', type: 'get', n: 0, copy: 0 };
  const spec = { scenario: 'store/counter', seed: 7, parameters: {}, interventions: [drop] };
  await openEmbedTab(writeLink({ spec, view: {} }));
  await page.getByText('With its question').click();
  await expect(page.frameLocator('iframe').getByRole('button', { name: 'Check' })).toBeVisible();
  await page.keyboard.press('Escape');
  await openEmbedTab('#/rpc/call-cycle?variant=time-outs');
  await expect(page.getByText('With its question')).toBeHidden();
});
