/**
 * The inspector. Covers the statechart, executed rules and their source, state changes, messages
 * and causes.
 */
import { expect, type Page } from '@playwright/test';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { waitForIdle, inspector, open } from '../support/page-actions.ts';

/** A sends its update and waits. */
const SENT = '#/store/put-versus-update?variant=both-update&seed=1&selected=36';

test('a user follows a message through the statecharts of both ends', async ({ page }) => {
  await open(page, SENT);
  await expect(statechart(page, 'A’s store: in waiting')).toBeVisible();
  await expect(executed(page)).toContainText('state idle → waiting, trigger invoke');
  await page.keyboard.press(']');
  await expect(statechart(page, 'server’s store: in serving')).toBeVisible();
  await expect(executed(page)).toContainText('state serving, trigger update');
  const highlighted = page.locator('text[data-ran]', { hasText: 'update' });
  await expect(highlighted.first()).toBeVisible();
  await inspector(page).getByRole('button', { name: '50.422 ms' }).first().click();
  await expect(statechart(page, 'A’s store: in waiting')).toBeVisible();
  await page.keyboard.press('Shift+ArrowRight');
  await expect(inspector(page)).toContainText('A received reply');
  await inspector(page).getByRole('tab', { name: 'store' }).click();
  await expect(statechart(page, 'A’s store: in idle')).toBeVisible();
  await expect(executed(page)).toContainText(
    'state waiting → idle, trigger reply, guard isAwaited',
  );
});

test('the executed rule and the changed state are shown', async ({ page }) => {
  await open(page, SENT);
  await executed(page).getByRole('button', { name: 'begin(operation)' }).click();
  const source = page.getByRole('figure', { name: 'Source of operation' });
  await expect(source).toContainText('store/protocol/nodes/client.machine.ts:');
  await expect(source).toContainText('function operation(library: ClientContext');
  await executed(page).getByRole('button', { name: 'update(startRequest)' }).click();
  const other = page.getByRole('figure', { name: 'Source of startRequest' });
  await expect(other).toContainText('return { request, sent: sent + 1');
  const tree = inspector(page).getByRole('tree', { name: 'Context of store' });
  const sent = tree.getByRole('treeitem', { name: /^sent/ });
  await expect(sent).toContainText('(changed)');
  await expect(sent.getByRole('deletion')).toHaveText('0');
  await tree.getByRole('treeitem').first().focus();
  await page.keyboard.press('ArrowDown');
  await expect(sent).toBeFocused();
  await page.keyboard.press('End');
  await expect(tree.getByRole('treeitem').last()).toBeFocused();
});

test('a node’s start is listed as a cause, but is not an event of the cone', async ({ page }) => {
  await open(page, '#/store/put-versus-update?variant=both-update&seed=19&selected=10');
  const why = inspector(page).getByRole('region', { name: 'Why?' });
  await expect(why).toContainText('A starts');
  await expect(why).toContainText('0 events could have caused it');
});

test('a user follows causes step by step, goes back, and collapses them', async ({ page }) => {
  await open(page, '#/store/put-versus-update?variant=both-update&seed=1&selected=68');
  const why = inspector(page).getByRole('region', { name: 'Why?' });
  for (let step = 0; step < 3; step++)
    await why.getByRole('listitem').first().getByRole('button').click();
  await expect(why).toContainText('3 steps back from');
  await why.getByRole('button', { name: /returned roadster$/ }).click();
  await expect(why).not.toContainText('back from');
  const fold = inspector(page).getByRole('button', { name: 'Why?' });
  await fold.click();
  await page.keyboard.press('ArrowLeft');
  await expect(fold).toHaveAttribute('aria-expanded', 'false');
  await expect(why.getByRole('listitem')).toHaveCount(0);
  await expectNoAxeViolations(page);
});

test('every field of a long message is visible, with log entries described in words', async ({
  page,
}) => {
  await open(page, '#/raft/replication?variant=after-one&seed=7&selected=340');
  const fields = inspector(page).getByRole('tree', { name: 'Payload' }).getByRole('treeitem');
  await expect(fields.first()).toHaveText(/entries \[write 2 \(A#2\) of term 1\]/);
  const panel = (await inspector(page).boundingBox())!;
  for (const field of await fields.all()) {
    const { x, width } = (await field.boundingBox())!;
    expect(x + width).toBeLessThanOrEqual(panel.x + panel.width);
  }
});

test('a large statechart opens in a dialog, and keys pan and zoom it', async ({ page }) => {
  await open(page, '#/raft/election?seed=1&selected=60');
  await page.getByRole('button', { name: 'Enlarge' }).click();
  const dialog = page.getByRole('dialog', { name: 'State machine of raft' });
  const drawing = dialog.getByRole('img', { name: /^State machine of S\d’s raft/ });
  await expect(drawing).toContainText('RequestVote [canVoteFor] / update(vote)');
  const before = await drawing.getAttribute('viewBox');
  await dialog.getByRole('group', { name: 'Pan and zoom the state machine' }).press('ArrowDown');
  await dialog.getByRole('group', { name: 'Pan and zoom the state machine' }).press('-');
  await expect(drawing).not.toHaveAttribute('viewBox', before);
  await dialog.getByRole('button', { name: 'Zoom to fit' }).click();
  await expectNoAxeViolations(page);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test.describe('by touch, on a phone, in the dark theme', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, colorScheme: 'dark' });

  test('the inspector opens in a dialog, and nothing is cut off', async ({ page }) => {
    await open(page, SENT);
    await page.getByRole('button', { name: 'Inspector' }).tap();
    const sheet = page.getByRole('dialog', { name: 'Inspector' });
    await expect(sheet.getByRole('img', { name: /^State machine of A’s store/ })).toBeVisible();
    await sheet.getByRole('button', { name: 'update(startRequest)' }).tap();
    await expect(sheet.getByRole('figure', { name: 'Source of startRequest' })).toBeVisible();
    const overflow = await sheet.evaluate(
      ({ scrollWidth, clientWidth }) => scrollWidth - clientWidth,
    );
    expect(overflow).toBeLessThanOrEqual(0);
    await expectNoAxeViolations(page);
  });
});

function statechart(page: Page, label: string) {
  return inspector(page).getByRole('img', { name: `State machine of ${label}` });
}

function executed(page: Page) {
  return inspector(page).getByRole('group', { name: 'Transitions taken' });
}

async function expectNoAxeViolations(page: Page): Promise<void> {
  await waitForIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);
}
