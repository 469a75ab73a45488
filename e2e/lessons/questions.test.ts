/**
 * Lesson questions. Every lesson goes from its question to a sample of 100 runs, and nothing on the
 * page reveals the answer early.
 */
import { expect, type Locator, type Page } from '@playwright/test';
import { byDepth, chooseLessons, DEPTH } from '../../sim-core/testing/depth.ts';
import { getCatalogue, openLink } from '../support/automation.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { waitForIdle, open, verdict, openChoices, stepper } from '../support/page-actions.ts';

/** At full depth, the families are divided among tests, so that no test runs long on its own. */
const PARTS = DEPTH === 'all' ? 3 : 1;

for (let part = 0; part < PARTS; part++) {
  freshTest(
    `every lesson asks, takes an answer, and samples 100 runs: part ${part + 1}`,
    { tag: '@deep' },
    async ({ page }) => {
      test.slow();
      // Each Web Worker of a pool compiles the engine again. The other tests use the full pool.
      await page.addInitScript(() =>
        Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 }),
      );
      await open(page);
      const all = chooseLessons(await getCatalogue(page), ({ id }) => id).map(({ id }) => id);
      const families = [...new Set(all.map(getFamily))].filter(
        (_, index) => index % PARTS === part,
      );
      const lessons = all.filter((id) => families.includes(getFamily(id)));
      expect(lessons).not.toEqual([]);
      const counted: string[] = [];
      for (const id of lessons) {
        await test.step(id, async () => {
          await openLink(page, `#/${id}?ask`);
          await answerQuestion(page, id);
          await expect(page.getByRole('button', { name: 'Open your run' })).toBeVisible();
          // Only some questions are followed by a "How often?" guess.
          if (!(await page.getByRole('button', { name: 'How often?' }).isVisible())) return;
          counted.push(id);
          const runs = await countHundredRuns(page);
          await openLink(page, (await runs.nth(7).getAttribute('href')) ?? '');
          await expect(verdict(page, /^Verdict/)).toBeVisible();
        });
      }
      // Every family has such a guess, but a share of its lessons may not.
      for (const family of byDepth([], families)) expect(counted.map(getFamily)).toContain(family);
    },
  );
}

function getFamily(id: string): string {
  return id.split('/')[0];
}

test('a lesson asks, then samples runs that open in tabs', async ({ page }) => {
  await open(page, '#/store/counter');
  await answerQuestion(page, 'store/counter');
  const runs = await countHundredRuns(page);
  const opened = page.waitForEvent('popup');
  await runs.nth(7).click();
  await expect(verdict(await opened, /^Verdict/)).toBeVisible();
});

test('a number key picks a choice, and Page Down does not reveal the answer', async ({ page }) => {
  await open(page, '#/store/put-versus-update');
  await page.keyboard.press('2');
  await expect(page.getByRole('checkbox').nth(1)).toBeChecked();
  await page.keyboard.press('PageDown');
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await openChoices(page);
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText(
    'You ticked this.',
  );
});

test('a prediction’s answer marks the choice that happened', async ({ page }) => {
  await open(page, '#/proxy/rejoin');
  await expect(page.getByRole('radio').first()).toBeVisible();
  await answerQuestion(page, 'proxy/rejoin');
  const choices = page.getByRole('list', { name: 'Choices' }).getByRole('listitem');
  await expect(choices.filter({ hasText: 'This happened.' })).toHaveCount(1);
});

test('a guess can be cancelled, and an untouched slider is not a guess', async ({ page }) => {
  await open(page, '#/store/counter');
  await answerQuestion(page, 'store/counter');
  await page.getByRole('button', { name: 'How often?' }).click();
  await page.getByRole('button', { name: 'Back to your run' }).click();
  await expect(stepper(page)).toBeVisible();
  await page.getByRole('button', { name: 'How often?' }).click();
  await page.getByRole('button', { name: 'Run 100' }).click();
  await waitForIdle(page);
  await expect(page.getByRole('heading', { name: /^\d+ of 100\.$/ })).toBeVisible();
  expect(await page.evaluate(() => localStorage.getItem('lightcone.answers'))).not.toContain(
    'often',
  );
});

test('“Show me” skips one question, and only a switch skips the later ones', async ({ page }) => {
  const showMe = page.getByRole('button', { name: 'Show me', exact: true });
  await open(page, '#/store/put-versus-update');
  await showMe.click();
  await openChoices(page);
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText('Can happen.');
  expect(await page.evaluate(() => localStorage.getItem('lightcone.answers'))).toBeNull();
  await open(page, '#/store/last-seat');
  await showMe.click();
  await openChoices(page);
  await page.getByRole('checkbox', { name: 'Skip all questions in this tab' }).check();
  await open(page, '#/store/counter');
  await expect(verdict(page, /^Verdict/)).toBeVisible();
  await expect(page.getByText('Questions are off in this tab.')).toBeVisible();
  await page.getByRole('link', { name: 'Predict it first' }).click();
  await expect(page.getByRole('group', { name: 'How sure are you?' })).toBeVisible();
});

test('a question survives a reload, and a link to a specific run skips it', async ({ page }) => {
  await open(page, '#/store/put-versus-update');
  await expect(page).toHaveURL(/#\/store\/put-versus-update\?ask$/);
  await page.reload();
  await waitForIdle(page);
  await expect(page.getByRole('button', { name: 'Show me', exact: true })).toBeVisible();
  await open(page, '#/store/put-versus-update?variant=both-update&seed=19');
  await expect(page.getByRole('complementary', { name: 'Story' })).toContainText('A reads sedan');
});

/** Picks the first choice, and checks that the answer was not on the page beforehand. */
async function answerQuestion(page: Page, lesson: string): Promise<void> {
  await expect(page.getByRole('heading', { level: 2 })).toContainText('?');
  const before = await getAllPageText(page);
  await page.getByRole('checkbox').or(page.getByRole('radio')).first().check();
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await openChoices(page);
  const reveal = page.getByRole('region', { name: 'What happened' });
  await expect(reveal).toContainText(/You chose this|You ticked this/);
  // The question and its choices were visible all along.
  const outcome = await reveal.getByRole('heading', { level: 2 }).innerText();
  const answer = [
    outcome.replace(/^.*In this run: /s, ''),
    'Can happen.',
    'Cannot happen.',
    'This happened.',
  ];
  const secrets = [...answer, ...(await getVerdictTexts(page, lesson))];
  const revealed = secrets.filter((text) => before.includes(text));
  expect.soft(revealed, `${lesson} reveals its answer`).toEqual([]);
}

/** Guesses 30 of 100, waits for the count, and returns the links to the runs. */
async function countHundredRuns(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'How often?' }).click();
  await page.getByRole('slider', { name: /How often/ }).fill('30');
  await page.getByRole('button', { name: 'Run 100' }).click();
  await waitForIdle(page);
  await expect(page.getByRole('heading', { name: /^\d+ of \d+\. .* 30/ })).toBeVisible();
  const runs = page.getByRole('group', { name: /runs, each a link$/ }).getByRole('link');
  expect.soft(await runs.count(), page.url()).toBeGreaterThan(60);
  return runs;
}

/** Returns the page's text, accessibility tree, HTML, title and URL. */
async function getAllPageText(page: Page): Promise<string> {
  const body = page.locator('body');
  const html = await body.evaluate((element) => element.outerHTML);
  const tree = await body.ariaSnapshot();
  return [await body.innerText(), tree, html, await page.title(), page.url()].join('\n');
}

/** Returns the run's verdict texts, as the automation API reports them. */
function getVerdictTexts(page: Page, scenario: string): Promise<readonly string[]> {
  return page.evaluate(async (id) => {
    const { lightcone } = window as unknown as {
      lightcone: { run(spec: object): Promise<{ verdicts: { sentence: string }[] }> };
    };
    const { verdicts } = await lightcone.run({ scenario: id });
    return verdicts.map(({ sentence }) => sentence);
  }, scenario);
}
