/**
 * Browser translation. A translator replaces text nodes with its own elements, and does so again
 * whenever a text changes. After any user action, the page must show the same text as it does
 * without a translator.
 */
import { expect, type Page } from '@playwright/test';
import { freshTest } from '../support/fixtures.ts';
import { chooseView } from '../support/lab-actions.ts';
import { openTables, waitForIdle, open, verdict } from '../support/page-actions.ts';

const LAB = '#/store/put-versus-update?variant=both-update&seed=19';

freshTest(
  'a translated lab shows the same text as an untranslated one',
  async ({ page, context }) => {
    const untranslated = await context.newPage();
    await page.addInitScript(translate);
    await open(page, LAB);
    await open(untranslated, LAB);
    const pages = [page, untranslated];
    await expect(page.locator('font').first()).toBeAttached();
    for (const [actionName, act] of Object.entries(ACTIONS)) {
      await freshTest.step(actionName, async () => {
        for (const each of pages) {
          await act(each);
          await waitForIdle(each);
        }
        const [translated, original] = await Promise.all(pages.map(getPageText));
        expect(translated, actionName).toBe(original);
      });
    }
  },
);

/** Actions that change, remove and insert text. */
const ACTIONS: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  'stepping back': (page) => page.keyboard.press('ArrowLeft'),
  'stepping back again': (page) => page.keyboard.press('ArrowLeft'),
  'the next verdict': (page) => page.keyboard.press('.'),
  'no selection': (page) => page.keyboard.press('Escape'),
  'another variant': (page) => page.keyboard.press('v'),
  'another seed': (page) => page.keyboard.press('r'),
  'the new verdict': (page) => verdict(page, /^Verdict/).click(),
  'the states': (page) => openTables(page, 'State'),
  'the start': (page) => page.keyboard.press('Home'),
  'the topology': (page) => chooseView(page, 'Topology'),
  'some steps in the topology': async (page) => {
    for (let step = 0; step < 5; step++) await page.keyboard.press('ArrowRight');
  },
  'a crash': (page) => page.keyboard.press('x'),
  'undoing the crash': (page) => page.keyboard.press('Control+z'),
  'a comparison': (page) => page.evaluate(() => void (location.hash += '&with-variant=both-put')),
};

/** Returns the page's visible text, without the translator's markup. */
function getPageText(page: Page): Promise<string> {
  return page.locator('body').innerText();
}

/** Imitates Chrome's translator, translating into the same language. */
function translate(): void {
  const translateText = (text: ChildNode): void => {
    const parent = text.parentNode;
    if (!parent || parent.nodeName === 'FONT' || !text.textContent?.trim()) return;
    if (parent instanceof SVGElement || parent.nodeName === 'OPTION') return;
    const inner = document.createElement('font');
    const outer = document.createElement('font');
    inner.textContent = text.textContent;
    outer.append(inner);
    text.replaceWith(outer);
  };
  const translateTree = (root: Node): void => {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const texts = [walker.currentNode];
    while (walker.nextNode()) texts.push(walker.currentNode);
    for (const text of texts) if (text instanceof Text) translateText(text);
  };
  addEventListener('DOMContentLoaded', () => {
    translateTree(document.body);
    new MutationObserver((changes) => {
      for (const { target, addedNodes } of changes) {
        for (const node of addedNodes) if (node.nodeName !== 'FONT') translateTree(node);
        if (target instanceof Text) translateText(target);
      }
    }).observe(document.body, { childList: true, subtree: true, characterData: true });
  });
}
