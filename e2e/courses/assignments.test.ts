/** The assignment page: grading, drafts, a teacher's assignment and the test of its grader. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { solve } from '../../scenarios/testing/assignment-answers.ts';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { toStarter } from '../../sim-core/teaching/students-copy.ts';
import { isDue } from '../../sim-core/testing/depth.ts';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { open, waitForIdle, LONG_WAIT } from '../support/page-actions.ts';

/** Its workload never sends a negative number, so one mutant survives. */
const TEACHERS = `import { protocol } from 'lightcone';
export default protocol('Doubling', (sim) => {
  const server = sim.role('server');
  server.on('ask', (me, { n }) => {
    // BEGIN SOLUTION: reply with twice the number.
    if (n < -5) return;
    me.reply('answer', { n: n + n });
    // STARTER: me.reply('answer', { n });
    // END SOLUTION
  });
  sim.assignment({ role: server, task: 'Double the number.', forbids: ['timers'] });
  const client = sim.role('client', { state: { got: 0 } });
  client.onStart((me) => me.send(server, 'ask', { n: 3 }));
  client.on('answer', (me, { n }) => void (me.state.got = n));
  sim.atEnd('the answer is right', () => client.state.got === 6, {
    explain: () => \`Twice 3 is not \${client.state.got}.\`,
  });
});
`;
const STARTER = toStarter(TEACHERS).value;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const code = (page: Page) => page.getByRole('textbox', { name: 'Protocol source' });
const result = (page: Page) =>
  page.getByRole('region', { name: 'Run' }).getByRole('status').first();
const toLink = (source: string) => `#/assignments?code=${packCode(source)}`;

async function replaceCode(page: Page, source: string): Promise<void> {
  await code(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

async function readSavedFile(page: Page): Promise<string> {
  const saved = page.waitForEvent('download');
  await button(page, 'Save the file').click();
  return readFileSync(await (await saved).path(), 'utf8');
}

test('a student sees a counterexample, fixes the code and hands it in', async ({ page }) => {
  test.slow();
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, '#/assignments');
  await page.getByRole('link', { name: 'Recovery in two-phase commit' }).press('Enter');
  await waitForIdle(page);
  await expect(page.getByRole('region', { name: 'Task' })).toContainText('Your code may send only');
  await expect(code(page).getByText('// Your code')).toBeInViewport();
  await expect(code(page)).not.toContainText('sim.assignment');
  await button(page, 'Grade').press('Enter');
  await waitForIdle(page);
  await expect(result(page)).toContainText(/Your code fails\. The coordinator decided/);
  await expect(result(page)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('img', { name: /^Space-time diagram/ })).toBeInViewport();
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText('crash');
  await waitForIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

  await replaceCode(page, solve('two-phase-commit'));
  await expect(result(page)).toContainText('You have edited the code since.');
  await page.reload();
  await button(page, 'Grade').click();
  await waitForIdle(page);
  await expect(result(page)).toHaveText(
    /Your code passes\. No claim is violated.*every participant finishes.*not a proof/,
  );
  expect(await readSavedFile(page)).toBe(solve('two-phase-commit'));
  expect(await page.evaluate(() => localStorage.getItem('lightcone.protocols'))).toBeNull();
});

test('a teacher’s assignment marks errors, and keeps the draft when it changes', async ({
  page,
}) => {
  test.slow();
  await open(page, `${toLink(STARTER)}&open=course/doubling`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Doubling');
  await expect(page.getByRole('region', { name: 'Task' })).toContainText('comes from a link');
  await expect(code(page)).toBeFocused();
  await page.keyboard.insertText("throw new Error('mine');");
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(result(page)).toContainText(/Your code fails.*mine/, LONG_WAIT);
  await expect(code(page).locator('[data-error]')).toHaveText(/throw new Error/);

  await open(page, `${toLink(STARTER.replace('Double the', 'Twice the'))}&open=course/doubling`);
  const notice = page.getByText('The starter has changed since you began.');
  await expect(notice).toBeVisible();
  await button(page, 'Start again').click();
  await expect(notice).toBeHidden();
  await expect(code(page)).not.toContainText('mine');
  await button(page, 'Undo').click();
  expect(await readSavedFile(page)).toContain("throw new Error('mine');");

  const dataTransfer = await page.evaluateHandle(
    (text) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([text], 'dropped.ts'));
      return transfer;
    },
    STARTER.replace("'answer', { n }", "'answer', { n: 2 * n }"),
  );
  await page.getByRole('region', { name: 'Task' }).dispatchEvent('drop', { dataTransfer });
  await expect(code(page)).toContainText('2 * n');
  await button(page, 'Grade').click();
  await waitForIdle(page);
  await expect(result(page)).toContainText('Your code passes.');

  await open(page, toLink(STARTER.replace(/.*sim.assignment.*/, '')));
  await expect(page.getByRole('alert')).toContainText('does not call sim.assignment');
});

if (isDue('test of the grader')) {
  test(
    'a teacher tests the grader, and goes to a survivor’s line',
    { tag: '@deep' },
    async ({ page }) => {
      test.slow();
      await open(page, `#/playground/protocol?code=${packCode(TEACHERS)}`);
      await button(page, 'Run this code').click();
      await waitForIdle(page);
      const report = page.getByRole('region', { name: 'Test of the grader' });
      await button(page, 'Test the grader').click();
      await waitForIdle(page);
      await expect(report).toContainText('The solution passes, and the starter fails.');
      await report
        .getByRole('button', { name: /^Line 6: / })
        .first()
        .click();
      await expect(code(page)).toBeFocused();
      await page.keyboard.insertText('/* here */');
      await expect(code(page)).toContainText(/\/\* here \*\/\s*if \(n < -5\)/);
      await expect(report).toContainText('This report is out of date.');
    },
  );
}
