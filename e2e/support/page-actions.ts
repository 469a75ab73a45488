/**
 * Actions that many tests share. Elements are found by role and name, and `data-idle` is the only
 * signal to wait for.
 */
import { expect, type Locator, type Page } from '@playwright/test';
import { isWaitingForLink, resetPage } from './shared-page.ts';

/** Link fields for Explore: few seeds and swaps, and a coarse curve. The page is soon idle. */
export const BRIEF = 'seeds.count=20&races.pairs=3000&races.curve=3000';

/** The timeout for long work: a search, grading, saving offline, or loading the compiler. */
export const LONG_WAIT = { timeout: 150_000 };

/** Opens a route such as `#/store/counter?seed=7`, relative to the site root. */
export async function open(page: Page, hash = ''): Promise<void> {
  // A URL without a fragment would load the page again.
  await page.goto(hash === '' && isWaitingForLink(page) ? './#' : `./${hash}`);
  await waitForIdle(page);
}

/**
 * Opens a URL, by default the current one, with no state or storage. This costs a fraction of a
 * reload or a new context, because the page's code stays compiled.
 */
export async function openAsNewUser(page: Page, url?: string): Promise<void> {
  await waitForIdle(page);
  const link = url ?? page.url();
  await resetPage(page);
  await page.goto(link);
  await waitForIdle(page);
}

/** Waits until nothing is computing, loading or animating. */
export async function waitForIdle(page: Page): Promise<void> {
  // `expect` would take a snapshot of the whole accessibility tree after each unsuccessful poll.
  await page.locator('body[data-idle]').waitFor({ state: 'attached', ...LONG_WAIT });
}

/**
 * Stops the page's timers and animation frames, so that no time passes in the page between test
 * steps on a slow machine. Call `page.clock.install()` before the page loads.
 */
export async function pauseClock(page: Page): Promise<void> {
  // Pause at a time far ahead. The clock runs until `pauseAt` reaches the page, and `pauseAt`
  // rejects a time in the past.
  const anHourLater = await page.evaluate(() => Date.now() + 3_600_000);
  await page.clock.pauseAt(anHourLater);
}

/** Ticks an outcome of the open question, and submits the answer. */
export async function answerQuestion(page: Page, outcome: string): Promise<void> {
  await page.getByRole('checkbox', { name: outcome }).check();
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await waitForIdle(page);
}

/** Unfolds an answer's marked choices. */
export async function openChoices(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Choices', exact: true }).click();
}

/** The stepper's buttons and position. */
export function stepper(page: Page): Locator {
  return page.getByRole('group', { name: 'Steps of the story' });
}

/** Presses *Next* until the stepper shows the overview. */
export async function stepToOverview(page: Page): Promise<void> {
  await waitForIdle(page);
  const next = stepper(page).getByRole('button', { name: 'Next', exact: true });
  while (await next.isVisible()) await next.click();
  await waitForIdle(page);
}

/** Returns the fingerprint of the displayed run. */
export async function getFingerprint(page: Page): Promise<string> {
  await waitForIdle(page);
  const body = page.locator('body');
  await expect(body).toHaveAttribute('data-fingerprint', /^[0-9a-f]{16}$/);
  return (await body.getAttribute('data-fingerprint')) ?? '';
}

export async function expectFingerprint(page: Page, fingerprint: string): Promise<void> {
  await waitForIdle(page);
  await expect(page.locator('body')).toHaveAttribute('data-fingerprint', fingerprint);
}

export async function expectOtherFingerprint(page: Page, former: string): Promise<void> {
  await waitForIdle(page);
  const other = new RegExp(`^(?!${former})[0-9a-f]{16}$`);
  await expect(page.locator('body')).toHaveAttribute('data-fingerprint', other);
}

/** `evaluateAll` needs fewer round trips than `evaluate`, which matters in a loop. */
export function hasFocus(control: Locator): Promise<boolean> {
  return control.evaluateAll(([element]) => element === document.activeElement);
}

/** The selected row of the table of events. */
export function currentRow(page: Page) {
  return page.getByRole('grid', { name: 'Events' }).getByRole('row', { selected: true });
}

export function verdict(page: Page, text: string | RegExp) {
  const name = typeof text === 'string' ? new RegExp(`^Verdict: .*${text}`) : text;
  return page.getByRole('banner').getByRole('button', { name });
}

export function inspector(page: Page) {
  return page.getByRole('complementary', { name: 'Inspector' });
}

/** Docks the inspector beside the diagram, where it stays open without a selection. */
export async function dockInspector(page: Page): Promise<void> {
  await expand(page, page.getByRole('button', { name: 'Inspector', exact: true }));
}

export function tablesButton(page: Page): Locator {
  return page.getByRole('contentinfo').getByRole('button', { name: /Tables$/ });
}

/** Opens the tables, at the named tab or else at the run's default. */
export async function openTables(page: Page, tab?: string): Promise<void> {
  await expand(page, tablesButton(page));
  if (tab !== undefined)
    await page.getByRole('contentinfo').getByRole('tab', { name: tab }).click();
}

async function expand(page: Page, toggle: Locator): Promise<void> {
  if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
  // A focused button would take the Space key from the page's shortcuts.
  await toggle.blur();
  await waitForIdle(page);
}

/** Returns the link to the current view from the share dialog. */
export async function getShareLink(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: 'Share this run' });
  const link = await dialog.getByRole('textbox', { name: 'Link' }).inputValue();
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(dialog).toBeHidden();
  await waitForIdle(page);
  return link;
}

/** Omits the workers for statechart layout and TypeScript, which outlast a reset. */
export function countSimulationWorkers(page: Page): number {
  return page.workers().filter((one) => !/\/(elk-worker|typescript)/.test(one.url())).length;
}
