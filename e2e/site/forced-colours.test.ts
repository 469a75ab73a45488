/**
 * Forced colours (contrast themes on Windows), which make all backgrounds the same. Selected
 * controls and playback progress must stay visible.
 */
import { expect, type Locator } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import { openViewMenu } from '../support/lab-actions.ts';
import { answerQuestion, open, openChoices } from '../support/page-actions.ts';

const LAB = '#/store/put-versus-update?variant=both-update&seed=1&at=40&selected=40&tab=events';

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`in a ${colorScheme} contrast theme`, () => {
    test.use({ colorScheme, contextOptions: { forcedColors: 'active', reducedMotion: 'reduce' } });

    test('selected controls look different from unselected ones', async ({ page }) => {
      await open(page, LAB);
      const radio = (name: string) => page.getByRole('radio', { name, exact: true });
      const variants = page.getByRole('radiogroup', { name: 'Variant' });
      const variant = (checked: boolean) => variants.getByRole('radio', { checked }).first();
      await expectDistinct(variant(true), variant(false));
      const tab = (name: string) => page.getByRole('tab', { name });
      await expectDistinct(tab('Events'), tab('State'));
      const rows = page.getByRole('grid', { name: 'Events' }).getByRole('row');
      await expectDistinct(rows.and(page.locator('[aria-selected="true"]')), rows.nth(1));
      await openViewMenu(page);
      await expectDistinct(radio('Timeline'), radio('Topology'));
      await open(page, '#/?system=raft');
      await expectDistinct(radio('Raft'), radio('All systems'));
    });

    test('ticks, marked choices and the shown variant stay distinct', async ({ page }) => {
      await open(page, '#/store/counter');
      await page.getByRole('checkbox', { name: 'ends at 10' }).check();
      await page.getByRole('checkbox', { name: 'ends at 10' }).blur();
      const card = (text: string) => page.locator('label', { hasText: text });
      await expect(card('ends at 10')).toHaveCSS('outline-style', 'solid');
      await expect(card('ends at 11')).toHaveCSS('outline-style', 'none');
      await answerQuestion(page, 'ends at 11');
      await openChoices(page);
      const choices = page.getByRole('list', { name: 'Choices' }).getByRole('listitem');
      await expect(choices.filter({ hasText: 'ends at 11' })).toHaveCSS('border-style', 'solid');
      await expect(choices.filter({ hasText: 'ends at 10' })).toHaveCSS('border-style', 'dashed');
      const button = (name: string) => page.getByRole('button', { name });
      await expectDistinct(button('Shown below'), button('Show a run'));
      await button('See the fix').click();
      const variants = page.getByRole('group', { name: 'Variants' });
      await expectDistinct(
        variants.getByRole('button', { pressed: true }),
        variants.getByRole('button', { pressed: false }).first(),
      );
    });

    test('the slider, the play button and the focus ring are visible', async ({ page }) => {
      await open(page, LAB);
      const slider = page.getByRole('slider', { name: 'Time' });
      const bar = page.getByRole('group', { name: 'Playback' });
      const background = await getBackground(page.locator('body'));
      await expect.poll(() => getBackground(slider)).not.toBe(background);
      await expect
        .poll(() => getBackground(bar.getByRole('button', { name: /^Play/ })))
        .not.toBe(background);
      const edge = page.getByRole('separator', { name: 'Width of the story' });
      for (const control of [slider, edge]) {
        await control.focus();
        await page.keyboard.press('Shift');
        await expect(control).toHaveCSS('outline-style', 'solid');
      }
    });
  });
}

async function expectDistinct(selected: Locator, other: Locator): Promise<void> {
  await expect.poll(() => getBackground(selected)).not.toBe(await getBackground(other));
}

function getBackground(element: Locator): Promise<string> {
  return element.evaluate((element) => getComputedStyle(element).backgroundColor);
}
