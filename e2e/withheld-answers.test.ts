/** A course keeps its answers from a student, and records how each one was given. */
import { expect, type Page } from '@playwright/test';
import { readAnswersInLink } from '../sim-core/teaching/read-answers.ts';
import { packText } from '../sim-core/teaching/packed-text.ts';
import { walkControls } from './control-walk.ts';
import { freshTest, test } from './fixtures.ts';
import { answerQuestion, open, openAsNewUser, waitForIdle } from './page-actions.ts';

const ROWS = 'P: a>m\nQ: b<m\nask: lamport';
const STEPS = {
  lesson: { lesson: 'store/counter' },
  sketch: { sketch: 'stamps', title: 'Stamps', rows: ROWS },
  logs: { sketch: 'logs', title: 'Logs', rows: 'S1: 1 1\nS2: 1\nS3: 1' },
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

/** Returns the first path that shows the key while nothing is answered, and counts the paths. */
async function findLeak(page: Page, course: string) {
  await page.addInitScript(() => {
    window.print = () => void Reflect.set(window, 'printed', document.body.textContent);
  });
  await open(page, course);
  const walk = walkControls(page, {
    async restart() {
      await page.evaluate(() => Reflect.deleteProperty(window, 'printed'));
      await openAsNewUser(page, `./${course}`);
    },
    isInside: () =>
      page.evaluate(() => /course=mine(?!&grade)|counter|step=mine/.test(location.hash)),
  });
  const paths = [];
  for await (const path of walk) {
    const isAnswered = await page.evaluate(() => 'lightcone.answers' in localStorage);
    paths.push(path.join(' > '));
    if (!isAnswered && (await page.evaluate(showsKey))) return { leak: paths.at(-1), paths };
  }
  return { leak: null, paths };
}

for (const [name, step] of Object.entries(STEPS)) {
  freshTest(`no control of an unanswered step shows its key: ${name}`, async ({ page }) => {
    // The editor shows no answer of a lesson, so only a course with a sketch stays out of it.
    const steps = name === 'lesson' ? [step, { ...STEPS.sketch }] : [step];
    const { leak, paths } = await findLeak(page, linkToPack(steps));
    console.log(paths.join('\n'));
    expect(leak).toBeNull();
    expect(paths.some((path) => /Start > .*key PageDown/.test(path))).toBe(true);
  });
}
