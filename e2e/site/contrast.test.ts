/** Contrast of selected controls on hover, and of a lesson's answer, measured in both themes. */
import { expect, type Locator, type Page } from '@playwright/test';
import { openLink } from '../support/automation.ts';
import { test } from '../support/fixtures.ts';
import {
  answerQuestion,
  waitForIdle,
  open,
  openChoices,
  stepToOverview,
} from '../support/page-actions.ts';

const LAB = '#/store/put-versus-update?variant=both-update&seed=1';

/**
 * Routes that together show every kind of selected control, each with the buttons to click first.
 */
const ROUTES: Readonly<Record<string, readonly [hash: string, ...push: readonly string[]]>> = {
  'the gallery': ['#/?theme=waiting'],
  'a run and its events': [`${LAB}&at=20&tab=events`],
  'lanes that can be hidden': [`${LAB}&lanes=0p-1-2`, 'View'],
  'a verdict and its order': [`${LAB}&claim=store-is-linearizable&selected=68`],
  'the topology': [`${LAB}&at=20&show=topology`],
  'two runs': [`${LAB}&with-variant=both-put&at=20`],
  'ranks of a KVS': ['#/kvs/watch-chaining?at=60&selected=60&tab=store'],
  'the share dialog': [LAB, 'Share'],
};

const SELECTED = [
  ...['aria-pressed', 'aria-checked', 'aria-selected'].map((name) => `[${name}="true"]`),
  ...['on', 'checked', 'active'].map((state) => `[data-state="${state}"]:is(button, [role])`),
  '[aria-current]',
].join();

/** WCAG 2.2, 1.4.3 and 1.4.11. */
const MIN_CONTRAST = { text: 4.5, sign: 3 } as const;

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`the ${colorScheme} theme`, () => {
    test.use({ colorScheme });

    test('keeps selected controls readable on hover', async ({ page }) => {
      await open(page);
      for (const [name, [hash, ...buttons]] of Object.entries(ROUTES)) {
        await test.step(name, async () => {
          await openLink(page, hash);
          for (const button of buttons) {
            await page.getByRole('button', { name: button }).first().click();
          }
          await waitForIdle(page);
          await expectReadable(page);
        });
      }
    });

    test('keeps a question, its answer and the fix readable', async ({ page }) => {
      await open(page, '#/store/counter');
      await page.getByRole('checkbox', { name: 'ends at 10' }).check();
      await expectContrast(page.getByRole('region', { name: 'Which of these can happen?' }));
      await answerQuestion(page, 'ends at 11');
      const answer = page.getByRole('region', { name: 'What happened' });
      await expect(answer).toContainText('Not quite');
      await openChoices(page);
      await expectContrast(answer);
      await stepToOverview(page);
      await expectContrast(page.getByRole('region', { name: 'Concept' }));
      await expectReadable(page);
      await page.getByRole('button', { name: 'See the fix' }).click();
      await waitForIdle(page);
      const variants = page.getByRole('group', { name: 'Variants' });
      await variants.getByRole('button', { name: '1 more variant' }).click();
      await expect(variants).toContainText(/buggy.*tempting.*fixed/);
      await expectContrast(variants);
      await expectContrast(answer);
      await expectReadable(page);
    });
  });
}

async function expectReadable(page: Page): Promise<void> {
  const selected = await findSelectedControls(page);
  expect(selected.length).toBeGreaterThan(0);
  for (const control of selected) {
    const before = await control.evaluate(getBackground);
    await control.hover({ force: true });
    const hovered = await control.evaluate(getBackground);
    // If a control has its own background, that background marks it as selected and must not change
    // on hover.
    if (before !== TRANSPARENT)
      expect.soft(hovered, 'the control still looks selected').toBe(before);
    await expectContrast(control);
  }
}

async function expectContrast(element: Locator): Promise<void> {
  for (const { what, ratio, kind } of await element.evaluate(measureContrasts)) {
    expect.soft(ratio, what).toBeGreaterThanOrEqual(MIN_CONTRAST[kind]);
  }
}

/**
 * Returns one visible selected control per style. Controls that differ only in their text are
 * measured once.
 */
async function findSelectedControls(page: Page): Promise<readonly Locator[]> {
  const controls = page.locator(SELECTED);
  const styles = await controls.evaluateAll((all) =>
    all.map((element) => {
      element.scrollIntoView({ block: 'nearest' });
      const { x, y, width, height } = element.getBoundingClientRect();
      const topElement = document.elementFromPoint(x + width / 2, y + height / 2);
      const isVisible = topElement !== null && element.contains(topElement);
      return isVisible ? `${element.parentElement?.className} ${element.className}` : '';
    }),
  );
  return styles.flatMap((style, index) =>
    style !== '' && styles.indexOf(style) === index ? [controls.nth(index)] : [],
  );
}

const TRANSPARENT = 'rgba(0, 0, 0, 0)';

function getBackground(element: Element): string {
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
function measureContrasts(element: Element): Contrast[] {
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!;
  const parts = [element, ...element.querySelectorAll('*')].filter((part) => {
    const text = [...part.childNodes].some((node) => {
      return node.nodeType === Node.TEXT_NODE && node.textContent?.trim() !== '';
    });
    return (text || part instanceof SVGSVGElement) && part.getBoundingClientRect().width > 1;
  });
  return parts.map((part) => {
    const behind: string[] = [];
    for (let at: Element | null = part; at; at = at.parentElement) {
      behind.unshift(getComputedStyle(at).backgroundColor);
    }
    const background = luminance(['white', ...behind]);
    const foreground = luminance(['white', ...behind, getComputedStyle(part).color]);
    const low = Math.min(background, foreground);
    const high = Math.max(background, foreground);
    const text = part.textContent?.trim().slice(0, 40) ?? '';
    const isIcon = part instanceof SVGSVGElement;
    const ratio = Math.round(((high + 0.05) / (low + 0.05)) * 100) / 100;
    const what = `${text || part.tagName} in “${element.textContent?.trim().slice(0, 40)}”`;
    return { what, ratio, kind: isIcon ? 'sign' : 'text' };
  });

  /** Returns the luminance of colours painted over one another. */
  function luminance(colours: readonly string[]): number {
    for (const colour of colours) {
      context.fillStyle = colour;
      context.fillRect(0, 0, 1, 1);
    }
    const [r = 0, g = 0, b = 0] = [...context.getImageData(0, 0, 1, 1).data].map((part) => {
      const fraction = part / 255;
      return fraction <= 0.03928 ? fraction / 12.92 : ((fraction + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  }
}

test('a diagram follows a theme that was chosen on another page', async ({ page }) => {
  const link = '#/store/counter?variant=get-and-update&seed=7';
  const diagram = page
    .getByRole('img', { name: /^Space-time/ })
    .locator('canvas')
    .first();
  const readPixels = () => diagram.evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  await open(page, link);
  const light = await readPixels();
  await open(page, '#/assignments');
  await page.getByRole('button', { name: 'Dark theme' }).click();
  await open(page, link);
  expect((await readPixels()) === light).toBe(false);
});
