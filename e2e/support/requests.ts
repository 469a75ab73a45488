/** Records a page's network requests, for tests that the user's files stay in the browser. */
import type { Page } from '@playwright/test';

/** Code loads on demand, and Chrome fetches the icon again when the fragment changes. */
const SITE_FILE = /^(assets\/[\w.-]+|favicon\.svg)$/;

export interface RecordedRequests {
  /** The paths of the site's own static files that were fetched. */
  readonly siteFiles: readonly string[];
  /** Every other request: one with a query or a body, or to another address. */
  readonly others: readonly string[];
}

/** The lists grow from now on, and include the requests of the page's workers. */
export function recordRequests(page: Page): RecordedRequests {
  const root = new URL('./', page.url()).href;
  const siteFiles: string[] = [];
  const others: string[] = [];
  page.context().on('request', (request) => {
    const url = request.url();
    const path = url.slice(root.length);
    if (request.method() === 'GET' && url.startsWith(root) && SITE_FILE.test(path)) {
      siteFiles.push(path);
    } else {
      others.push(`${request.method()} ${url}`);
    }
  });
  return { siteFiles, others };
}
