/** Wrappers for the parts of the automation API, `window.lightcone`, that these tests use. */
import type { Page } from '@playwright/test';

export interface RunSummary {
  readonly fingerprint: string;
  readonly events: number;
}

export interface PageState {
  readonly place: 'gallery' | 'lab';
  readonly link: string;
  readonly fingerprint: string | null;
  readonly event: number | null;
  readonly selected: number | null;
  readonly at: number;
  readonly playing: boolean;
  readonly problem: string | null;
}

export interface CatalogueEntry {
  readonly id: string;
  readonly variants: readonly { readonly id: string }[];
}

/**
 * The documented interface. Tests see the page from outside, so they do not use the app's own type.
 */
interface AutomationWindow {
  readonly lightcone: {
    catalogue(): readonly CatalogueEntry[];
    run(spec: object): Promise<RunSummary>;
    check(
      scenario: string,
      options: { readonly seeds: number; readonly effort: number },
    ): Promise<readonly object[]>;
    open(link: string): Promise<void>;
    state(): PageState;
  };
}

export function getState(page: Page): Promise<PageState> {
  return page.evaluate(() => (window as unknown as AutomationWindow).lightcone.state());
}

export function getCatalogue(page: Page): Promise<readonly CatalogueEntry[]> {
  return page.evaluate(() => (window as unknown as AutomationWindow).lightcone.catalogue());
}

export function openLink(page: Page, link: string): Promise<void> {
  return page.evaluate((to) => (window as unknown as AutomationWindow).lightcone.open(to), link);
}

/** Executes runs in the page, one after another, without showing them. */
export function runInPage(page: Page, specs: readonly object[]): Promise<readonly RunSummary[]> {
  return page.evaluate(async (requested) => {
    const { lightcone } = window as unknown as AutomationWindow;
    const summaries: RunSummary[] = [];
    for (const spec of requested) {
      const { fingerprint, events } = await lightcone.run(spec);
      summaries.push({ fingerprint, events });
    }
    return summaries;
  }, specs);
}

export function checkInPage(
  page: Page,
  scenario: string,
  seeds: number,
): Promise<readonly object[]> {
  return page.evaluate(
    ([id, count]) =>
      (window as unknown as AutomationWindow).lightcone.check(id, { seeds: count, effort: 0 }),
    [scenario, seeds] as const,
  );
}
