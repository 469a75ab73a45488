/**
 * The page on which a scenario is shown. Playwright starts a browser for any fixture that depends
 * on `page`, so `scenario` does not. It borrows the test's page if the test has one, and otherwise
 * opens its own when it first has something to show.
 */
import type { Browser, BrowserContext, Page, TestInfo } from '@playwright/test';
import { checkFingerprint, goToEnd, needsConsent, showLink } from './show-link.ts';

/** Each call that shows a run extends the test's time limit by this many milliseconds. */
const SHOW_TIME = 15_000;

/** Playwright cuts off a text attachment in the terminal after this many characters. */
const MAX_PRINTED_ATTACHMENT = 300;

/** Matches the source of a test that takes the fixture `page`. */
const TAKES_PAGE = /^[^)]*\bpage\b/;

/** The browser of one worker. */
export class LazyBrowser {
  /** Playwright's own browser, once a test has needed it. */
  borrowed: Browser | null = null;
  private own: Browser | null = null;

  constructor(private readonly launch: () => Promise<Browser>) {}

  async get(): Promise<Browser> {
    return this.borrowed ?? (this.own ??= await this.launch());
  }

  async close(): Promise<void> {
    await this.own?.close();
  }
}

export class Stage {
  /** The test's context, while it has one. */
  context: BrowserContext | null = null;
  private page: Page | null = null;
  private ownContext: BrowserContext | null = null;
  private shown: Parameters<Stage['show']> | null = null;

  constructor(
    private readonly browser: LazyBrowser,
    private readonly info: TestInfo,
  ) {}

  /** A hook may have opened a run before the test asked for its page. */
  async borrow(page: Page): Promise<void> {
    this.page = page;
    if (this.shown) await this.show(...this.shown);
  }

  async show(address: string, link: string, fingerprint: string): Promise<void> {
    const { info } = this;
    if (info.timeout > 0) info.setTimeout(info.timeout + SHOW_TIME);
    this.shown = [address, link, fingerprint];
    const page = (this.page ??= this.findReplacedPage() ?? (await this.openTab()));
    await showLink(page, address + link, needsConsent(link));
    await checkFingerprint(page, fingerprint);
    await goToEnd(page, link);
  }

  /** Draws the figure in a new tab, because the test may have moved or closed its own. */
  async attachRun(address: string, link: string): Promise<void> {
    const { info } = this;
    await info.attach('link', { body: link, contentType: 'text/plain' });
    const isPrinted = info.errors.some(({ message }) => message?.includes(link));
    if (link.length > MAX_PRINTED_ATTACHMENT && !isPrinted)
      console.warn(`The link of “${info.title}”:\n${link}`);
    // Without a browser, the test's own failure must remain its only error.
    const tab = await this.openTab().catch(() => null);
    if (!tab) return;
    await showLink(tab, address + link, needsConsent(link));
    const path = info.outputPath('figure.png');
    await tab.screenshot({ path });
    info.attachments.push({ name: 'figure', path, contentType: 'image/png' });
    await tab.close();
  }

  async close(): Promise<void> {
    await this.ownContext?.close();
  }

  /** A project's own fixture `page` may replace ours without calling it. */
  private findReplacedPage(): Page | undefined {
    if (!TAKES_PAGE.test(String(this.info.fn))) return undefined;
    const contexts = this.browser.borrowed?.contexts() ?? [];
    return contexts.flatMap((context) => context.pages()).at(-1);
  }

  private async openTab(): Promise<Page> {
    if (this.context) return this.context.newPage();
    const browser = await this.browser.get().catch((error: unknown) => {
      const advice = 'To run without one, write “test.use({ show: false })”.';
      throw new Error(`The scenario cannot start a browser. ${advice}\n${String(error)}`);
    });
    this.ownContext ??= await browser.newContext();
    return this.ownContext.newPage();
  }
}
