/** A lesson's path, from setting to next lesson: by keyboard, on a phone and on a clicker. */
import { expect, type Locator, type Page } from '@playwright/test';
import { deflateRawSync } from 'node:zlib';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import {
  answerQuestion,
  getFingerprint,
  hasFocus,
  open,
  openChoices,
  openAsNewUser,
  expectFingerprint,
  expectOtherFingerprint,
} from '../support/page-actions.ts';
import { stepper, waitForIdle } from '../support/page-actions.ts';

test('the whole path works by keyboard', async ({ page }) => {
  await walkPath(page, async (control) => {
    await tabTo(page, control);
    const isCheckbox = (await control.getAttribute('type')) === 'checkbox';
    await page.keyboard.press(isCheckbox ? 'Space' : 'Enter');
  });
});

test.describe('at 390 px', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('the whole path works by touch, and the next step is always in view', async ({ page }) => {
    let previous: string | undefined;
    await walkPath(page, async (control) => {
      const name = await control.innerText();
      if (/^(See the fix|Next)/.test(name)) await expect(control).toBeInViewport({ ratio: 1 });
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
      // The steps of one story have the same controls.
      if (name !== previous) expect(await findAxeViolations(page)).toEqual([]);
      previous = name;
      await control.tap();
    });
  });
});

test('ticked outcomes are stored, and the first answer counts', async ({ page }) => {
  await open(page, '#/store/counter');
  for (const key of ['1', '2', '1']) await page.keyboard.press(key);
  const [first, second] = await page.getByRole('checkbox').all();
  await expect(first!).not.toBeChecked();
  await expect(second!).toBeChecked();
  const text = await page
    .locator('label', { has: page.locator(':checked') })
    .locator('strong')
    .innerText();
  await page.getByRole('button', { name: 'guess' }).click();
  await expect(answer(page)).toBeHidden();
  await page.getByRole('button', { name: 'Check' }).click();
  await openChoices(page);
  await expect(answer(page)).toContainText('Not quite');
  await expect(answer(page)).toContainText('You missed this.');
  await open(page, '#/');
  await open(page, '#/store/counter');
  await answerQuestion(page, 'ends at 12');
  await openChoices(page);
  await expect(answer(page)).toContainText(`Your first answer counts: ${text}`);
  const stored = await page.evaluate(() => localStorage.getItem('lightcone.answers'));
  expect(JSON.parse(stored!).answers).toMatchObject([
    { possible: [expect.any(Number)], sure: 'guess' },
  ]);
});

test('a reload and Back return to the answer, and a double click shows the fix', async ({
  page,
}) => {
  await open(page, '#/store/counter');
  await answerQuestion(page, 'ends at 11');
  const stored = await page.evaluate(() => localStorage.getItem('lightcone.answers'));
  expect(JSON.parse(stored!).answers).toMatchObject([{ sure: 'think so', isSureChosen: false }]);
  await page.reload();
  await openChoices(page);
  await expect(answer(page)).toContainText(/Not quite.*You ticked this/);
  await expect(answer(page)).not.toContainText('Your first answer counts');
  await page.getByRole('button', { name: 'See the fix' }).click();
  const next = page.getByRole('link', { name: /^Next lesson/ });
  await next.dispatchEvent('click', { detail: 2 });
  await waitForIdle(page);
  expect(getLessonId(page)).toBe('store/counter');
  await next.click();
  await expect(page.getByRole('group', { name: 'How sure are you?' })).toBeVisible();
  await page.goBack();
  await expect(answer(page)).toContainText('The fix');
  await page.goBack();
  await expect(answer(page)).toContainText('Not quite');
});

test('an embedded question leads to its fix', async ({ page }) => {
  await open(page, '#/store/counter?embed&ask');
  await page.getByRole('button', { name: 'Show me' }).click();
  await page.getByRole('button', { name: 'See the fix' }).click();
  await expect(answer(page).getByRole('heading')).toHaveText(/^The fix/);
  await expect(stepper(page)).toContainText('1 /');
  const out = page.getByRole('link', { name: 'Open in Lightcone' });
  await expect(out).toHaveAttribute('href', /story.stage=fix&story.step=1/);
});

test('a clicker follows a course that also has the fix as a step', async ({ page }) => {
  const steps = [
    { lesson: 'store/counter', variant: 'compare-and-swap' },
    { lesson: 'store/counter' },
    { lesson: 'locks/lease' },
  ];
  const pack = { format: 'lightcone-pack', version: 1, id: 'fix-first', title: 'Fix first', steps };
  const packed = deflateRawSync(JSON.stringify({ ...pack, solutions: {} })).toString('base64url');
  await open(page, `#/teach?packed=1.${packed}`);
  await page.locator('a[href^="#/store/counter"]').last().click();
  await page.getByRole('button', { name: 'Present' }).click();
  await click(page);
  await click(page, 'PageUp');
  await expect(page.getByText('Show of hands.')).toBeVisible();
  await click(page);
  expect((await clickThroughSlides(page)).join()).toContain('The fix');
  expect(getLessonId(page)).toBe('locks/lease');
});

test('a clicker goes through three lessons, with their steps and fixes', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, '#/store/counter?ask&present');
  const lessons: string[] = [];
  for (let count = 0; count < 3; count++) {
    lessons.push(getLessonId(page));
    await expect(page.getByText('Show of hands.')).toBeVisible();
    await click(page);
    await expect(answer(page)).toContainText('In this run');
    const captions = await clickThroughSlides(page);
    const fix = captions.findIndex((caption) => /^(The fix|Is there a fix\?)/.test(caption));
    // At least three steps and the overview come first.
    expect(fix).toBeGreaterThanOrEqual(4);
    expect(new Set(captions).size).toBeGreaterThan(fix);
  }
  expect(new Set([...lessons, getLessonId(page)]).size).toBe(4);
});

test('a clicker goes back from the fix to the run that it fixes', async ({ page }) => {
  await open(page, '#/store/counter?seed=7&present');
  const buggy = await getFingerprint(page);
  const caption = page.locator('footer').getByRole('status');
  while (!(await caption.innerText()).startsWith('The fix:')) await click(page);
  await click(page);
  await expect(stepper(page)).toContainText('1 / 4');
  await click(page, 'PageUp');
  await expect(caption).toContainText('The fix: compare-and-swap loop.');
  await click(page, 'PageUp');
  await expectFingerprint(page, buggy);
});

test('a reload keeps the slide, and the slides before and after it', async ({ page }) => {
  await open(page, '#/store/counter?present&story.slide=summary');
  await expect(page.getByText('unknown slide “summary”. The options are concept.')).toBeVisible();
  await expect(stepper(page)).toContainText('Overview');
  const buggy = await getFingerprint(page);
  const caption = page.locator('footer').getByRole('status');
  for (const [slide, text] of [
    ['concept', /^Lost update\./],
    ['fix', /^The fix:/],
  ] as const) {
    await click(page);
    await expect(page).toHaveURL(new RegExp(`story.slide=${slide}`));
    await (slide === 'fix' ? page.reload() : openAsNewUser(page));
    await waitForIdle(page);
    await expect(caption).toHaveText(text);
  }
  await click(page, 'PageUp');
  await expectFingerprint(page, buggy);
  await page.goBack();
  await expect(caption).toHaveText(/^The fix:/);
  expect((await clickThroughSlides(page)).join()).not.toContain('Lost update.');
});

test('a clicker shows a course’s own question, and ends the course', async ({ page }) => {
  await open(page, '#/teach?course=ninety-minutes');
  await page.getByRole('button', { name: 'Copy and edit' }).click();
  await page.getByRole('button', { name: 'Preview the course' }).click();
  await page.locator('a[href^="#/raft/leader-in-the-minority"]').first().click();
  await page.getByRole('button', { name: 'Go to the question' }).click();
  await page.getByRole('button', { name: 'Present' }).click();
  await click(page);
  expect((await clickThroughSlides(page)).at(-1)).toMatch(/^Next: a question\. Which system/);
  expect(getLessonId(page)).toBe('store/put-as-lock');
  await click(page);
  expect((await clickThroughSlides(page)).at(-1)).toMatch(/^The end\./);
  await expect(page.getByRole('complementary', { name: 'Story' })).toBeVisible();
});

test('a slide key makes the page busy at once', async ({ page }) => {
  await open(page, '#/store/counter?present&story.slide=concept');
  // The key that leaves the lesson changes only the URL, and `hashchange` comes later.
  const next = stepper(page).getByRole('button', { name: 'Next lesson' });
  while (!(await next.isVisible())) await click(page);
  const isIdle = await page.evaluate(() => {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
    return document.body.hasAttribute('data-idle');
  });
  expect(isIdle).toBe(false);
  await waitForIdle(page);
  expect(getLessonId(page)).not.toBe('store/counter');
});

/** Follows `store/counter` to the next lesson, and uses each control through `activate`. */
async function walkPath(page: Page, activate: (control: Locator) => Promise<void>): Promise<void> {
  const press = async (role: 'button' | 'link' | 'checkbox', name: string | RegExp) => {
    await activate(page.getByRole(role, { name }));
    await waitForIdle(page);
  };
  await open(page, '#/store/counter');
  await expect(page.getByRole('banner')).toContainText('Lost update');
  await expect(page.getByRole('main')).toContainText('key-value store');
  await expect(page.getByRole('main')).not.toContainText('buggy');
  const question = await page.getByRole('heading', { level: 2 }).innerText();
  expect(question).toContain('Which of these can happen?');
  await press('checkbox', 'ends at 11');
  await press('checkbox', 'ends at 12');
  await press('button', 'Check');

  const heading = answer(page).getByRole('heading', { level: 2 });
  await expect(heading).toHaveText(/^Correct .*The counter holds 11/);
  await expect(stepper(page)).toContainText('1 / 4');
  const concept = page.getByRole('region', { name: 'Concept' });
  await expect(concept).toBeHidden();
  await press('button', 'Choices');
  await expect(answer(page).getByRole('heading', { level: 3 })).toHaveText(question);
  await expect(answer(page)).toContainText(/ends at 10.*Cannot happen\. .+\. Sampled: 0 of 1,000/);

  const lost = await getFingerprint(page);
  await press('button', /^Show a run: .*12/);
  await expect(heading).toContainText('The counter holds 12');
  await expectOtherFingerprint(page, lost);
  const next = stepper(page).getByRole('button', { name: 'Next', exact: true });
  while (await next.isVisible()) await press('button', /^Next$/);
  await expect(page.getByRole('region', { name: 'Notes' })).toContainText('buggy');
  await expect(concept).toContainText(/^Lost update\. .{80,} Further reading/);
  await expect(concept.getByRole('link')).toHaveAttribute('href', /^https:/);

  await press('button', 'See the fix');
  await expect(heading).toHaveText(/^The fix .*The counter holds 12/);
  await expect(heading).toBeInViewport();
  await expect(page.getByRole('group', { name: 'Variants' })).toHaveText(/buggy.*fixed1 more/);
  while (await next.isVisible()) await press('button', /^Next$/);
  await expect(page.getByRole('region', { name: 'Notes' })).toContainText('Your turn.');

  await press('button', 'Next lesson');
  expect(getLessonId(page)).not.toBe('store/counter');
  await expect(page.getByRole('group', { name: 'How sure are you?' })).toBeVisible();
}

async function tabTo(page: Page, control: Locator): Promise<void> {
  await control.waitFor({ state: 'attached' });
  for (let presses = 0; presses < 80; presses++) {
    if (await hasFocus(control)) return;
    await page.keyboard.press('Tab');
  }
  await expect(control).toBeFocused();
}

/** Clicks from a lesson's answer to the next lesson, and returns each slide's heading and text. */
async function clickThroughSlides(page: Page): Promise<string[]> {
  const captions: string[] = [];
  const lesson = getLessonId(page);
  while (getLessonId(page) === lesson && page.url().includes('present')) {
    const heading = await answer(page).getByRole('heading', { level: 2 }).allInnerTexts();
    const text = await page.getByRole('status', { name: 'This step' }).innerText();
    captions.push([...heading, text].join(' '));
    expect(captions.length, 'the slides end').toBeLessThan(40);
    await click(page);
  }
  return captions;
}

async function click(page: Page, key = 'PageDown'): Promise<void> {
  await page.keyboard.press(key);
  await waitForIdle(page);
}

function answer(page: Page): Locator {
  return page.getByRole('region', { name: 'What happened' });
}

function getLessonId(page: Page): string {
  return /#\/([^?]*)/.exec(page.url())![1]!;
}
