/** The fixtures' use of the page: opening a link, and reading what the page reports about it. */
import type { Page } from '@playwright/test';
import { opensLive } from '../../sim-core/lesson/live.ts';
import { decodeLink } from '../../sim-core/spec/decode-link.ts';
import { STORY_FIELDS } from '../../sim-core/spec/link-fields.ts';

/** The fields of `window.lightcone.state()` that the fixtures read. */
interface PageState {
  readonly problem: string | null;
  readonly notices: readonly string[];
  readonly verdicts: readonly { readonly sentence: string }[];
}

/** Resolves when the page is idle. */
export async function showLink(page: Page, url: string, trust: boolean): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const [address] = url.split('#');
  const open = (link: string) => page.evaluate(`lightcone.open(${link}, { trust: ${trust} })`);
  // After a change of the fragment alone, `data-idle` may still be that of the previous run.
  if (page.url().startsWith(`${address}#`)) return void (await open(JSON.stringify(url)));
  await page.goto(url);
  await page.locator('body[data-idle]').waitFor();
  // A crowded run has opened on one of its steps, and a script gets the overview.
  const hasStep = (link: string): boolean => link.includes(`${STORY_FIELDS.step}=`);
  if (hasStep(page.url()) && !hasStep(url)) await open(JSON.stringify(url));
  else if (trust) await open('location.hash');
}

/** A run opens at the end of its figure, which may be before the end of the run. */
export async function goToEnd(page: Page, link: string): Promise<void> {
  if (isLiveLink(link)) return;
  if (!(await page.getByRole('button', { name: 'Play', exact: true }).isVisible())) return;
  await page.keyboard.press('End');
  // End also selects the last event.
  await page.keyboard.press('Escape');
  await page.locator('body[data-idle]').waitFor();
}

export function isLiveLink(link: string): boolean {
  const decoded = decodeLink(link);
  return decoded.ok && opensLive(decoded.value);
}

/** Lists the page's error and its notices, except for those that only repeat a verdict. */
export async function listPageProblems(page: Page): Promise<string[]> {
  const { problem, notices, verdicts } = await page.evaluate<PageState>('lightcone.state()');
  if (problem !== null) return [problem];
  return notices.filter((notice) => !verdicts.some(({ sentence }) => sentence === notice));
}

export async function checkFingerprint(page: Page, expected: string): Promise<void> {
  const shown = await page.locator('body[data-idle]').getAttribute('data-fingerprint');
  if (shown === expected) return;
  const problems = (await listPageProblems(page)).join(' ');
  throw new Error(`The page shows ${shown ?? 'no run'} instead of ${expected}. ${problems}`.trim());
}

/** A scenario shows untrusted code as an embed, which needs no consent. */
export function needsConsent(link: string): boolean {
  return /[?&]code=/.test(link) && !/&embed&/.test(link);
}
