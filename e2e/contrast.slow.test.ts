/** Measured contrast of selected controls under the pointer, in both themes. */
import { expect, type Locator, type Page } from '@playwright/test';
import { openLink } from './automation.ts';
import { atRest, open, test } from './visitor.ts';

const LAB = '#/store/put-versus-update?variant=both-update&seed=1';

/**
 * Routes that together show every kind of selected control, each with the buttons to click first.
 */
const PLACES: Readonly<Record<string, readonly [hash: string, ...push: readonly string[]]>> = {
  'the gallery': ['#/?theme=waiting'],
  'a run and its events': [`${LAB}&at=20&tab=events`, 'Drop a message'],
  'lanes that can be hidden': [`${LAB}&lanes=0p-1-2`, 'Lanes'],
  'a verdict and its order': [`${LAB}&claim=store-is-linearizable&selected=68`],
  'the topology': [`${LAB}&at=20&show=topology`],
  'two runs': [`${LAB}&with-variant=both-put&at=20`],
  'ranks of a KVS': ['#/kvs/watch-chaining?at=60&selected=60'],
  'the share dialog': [LAB, 'Share'],
};

const CHOSEN = [
  ...['aria-pressed', 'aria-checked', 'aria-selected'].map((name) => `[${name}="true"]`),
  ...['on', 'checked', 'active'].map((state) => `[data-state="${state}"]:is(button, [role])`),
  '[aria-current]',
].join();

/** WCAG 2.2, 1.4.3 and 1.4.11. */
const LEAST = { text: 4.5, sign: 3 } as const;

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`the ${colorScheme} theme`, () => {
    test.use({ colorScheme });

    test('keeps selected controls readable on hover', async ({ page }) => {
      await open(page);
      for (const [name, [hash, ...push]] of Object.entries(PLACES)) {
        await test.step(name, async () => {
          await openLink(page, hash);
          for (const button of push) {
            await page.getByRole('button', { name: button }).first().click();
          }
          await atRest(page);
          await expectReadable(page);
        });
      }
    });
  });
}

async function expectReadable(page: Page): Promise<void> {
  const chosen = await visible(page);
  expect(chosen.length).toBeGreaterThan(0);
  for (const one of chosen) {
    const before = await one.evaluate(groundOf);
    await one.hover({ force: true });
    const under = await one.evaluate(groundOf);
    // A control's own background is what marks it as selected.
    if (before !== NO_GROUND) expect.soft(under, 'the control still looks selected').toBe(before);
    for (const { what, ratio, kind } of await one.evaluate(contrastsIn)) {
      expect.soft(ratio, what).toBeGreaterThanOrEqual(LEAST[kind]);
    }
  }
}

/**
 * Returns one visible selected control per style. Controls that differ only in their text are
 * measured once.
 */
async function visible(page: Page): Promise<readonly Locator[]> {
  const looks = new Set<string>();
  const found: Locator[] = [];
  for (const one of await page.locator(CHOSEN).all()) {
    const look = await one.evaluate((element) => {
      element.scrollIntoView({ block: 'nearest' });
      const { x, y, width, height } = element.getBoundingClientRect();
      const there = document.elementFromPoint(x + width / 2, y + height / 2);
      const isSeen = there !== null && element.contains(there);
      return isSeen ? `${element.parentElement?.className} ${element.className}` : '';
    });
    if (look === '' || looks.has(look)) continue;
    looks.add(look);
    found.push(one);
  }
  return found;
}

const NO_GROUND = 'rgba(0, 0, 0, 0)';

function groundOf(element: Element): string {
  return getComputedStyle(element).backgroundColor;
}

interface Contrast {
  readonly what: string;
  readonly ratio: number;
  readonly kind: 'text' | 'sign';
}

/**
 * Runs in the page. Measures each text and icon in an element against everything painted behind it.
 */
function contrastsIn(element: Element): Contrast[] {
  const brush = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!;
  const parts = [element, ...element.querySelectorAll('*')].filter((part) => {
    const words = [...part.childNodes].some((node) => {
      return node.nodeType === Node.TEXT_NODE && node.textContent?.trim() !== '';
    });
    return (words || part instanceof SVGSVGElement) && part.getBoundingClientRect().width > 1;
  });
  return parts.map((part) => {
    const behind: string[] = [];
    for (let at: Element | null = part; at; at = at.parentElement) {
      behind.unshift(getComputedStyle(at).backgroundColor);
    }
    const ground = luminance(['white', ...behind]);
    const ink = luminance(['white', ...behind, getComputedStyle(part).color]);
    const [low, high] = [Math.min(ground, ink), Math.max(ground, ink)];
    const words = part.textContent?.trim().slice(0, 40) ?? '';
    const isSign = part instanceof SVGSVGElement;
    const ratio = Math.round(((high + 0.05) / (low + 0.05)) * 100) / 100;
    const what = `${words || part.tagName} in “${element.textContent?.trim().slice(0, 40)}”`;
    return { what, ratio, kind: isSign ? 'sign' : 'text' };
  });

  /** Returns the luminance of colours painted over one another. */
  function luminance(colours: readonly string[]): number {
    for (const colour of colours) {
      brush.fillStyle = colour;
      brush.fillRect(0, 0, 1, 1);
    }
    const [r = 0, g = 0, b = 0] = [...brush.getImageData(0, 0, 1, 1).data].map((part) => {
      const share = part / 255;
      return share <= 0.03928 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  }
}
