/**
 * Linearizability witnesses. The order of the calls is drawn as a path through their bars, and the
 * call that cannot come next is red. The inspector explains the same order in text.
 */
import { deflateRawSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { runCli } from '../support/node.ts';
import { test } from '../support/fixtures.ts';
import { waitForIdle, inspector, open } from '../support/page-actions.ts';

/**
 * A's update is executed twice, the second time after B's. B then reads the value that it had
 * replaced.
 */
const LATE_COPY = [
  { do: 'duplicate', from: 'A', to: 'server', type: 'update', n: 0, copy: 0 },
  { do: 'delay', by: 10_000, from: 'A', to: 'server', type: 'update', n: 0, copy: 1 },
];
const RUN = '#/store/put-versus-update?variant=both-update&seed=2';
const encoded = deflateRawSync(JSON.stringify(LATE_COPY)).toString('base64url');
const VIOLATED = `${RUN}&x=2.${encoded}`;
const CLAIM = 'store-is-linearizable';

const SECOND = "2 B's update of sedan — car holds sedan";
const STEPS = [
  "1 A's update of roadster — car holds roadster",
  SECOND,
  "B's get of roadster cannot come next: car holds sedan",
];

test('the next-verdict key shows the witness', async ({ page }) => {
  await open(page, VIOLATED);
  await press(page, '.');
  await expect(callOrder(page)).toBeHidden();
  await press(page, '.');
  await expect(callOrder(page).getByRole('listitem')).toHaveText(STEPS);
  await expect(legend(page, 'call order')).toBeVisible();
  await expect(legend(page, 'cannot come next')).toBeVisible();
  await press(page, 'Escape');
  await expect(legend(page, 'cannot come next')).toBeHidden();
});

test('a request executed twice is drawn as one thread before it is selected', async ({ page }) => {
  await open(page, VIOLATED);
  await expect(legend(page, 'request path')).toBeVisible();
  await page.getByRole('button', { name: 'Legend', exact: true }).click();
  await page.getByRole('button', { name: 'request path: go to next' }).click();
  await expect(inspector(page)).toContainText(
    'A#1 was sent once, duplicated once in flight, executed twice, and 2 replies arrived',
  );
});

test('each step of the order links to its call, also by keyboard', async ({ page }) => {
  await open(page, `${VIOLATED}&claim=${CLAIM}`);
  const second = callOrder(page).getByRole('button', { name: SECOND });
  await second.focus();
  await press(page, 'Enter');
  await expect(second).toHaveAttribute('aria-current', 'true');
  await expect(inspector(page)).toContainText('B calls update (alias car, content sedan)');
  await expect(legend(page, 'cannot come next')).toBeVisible();
});

test('the red ✕ is drawn only while its verdict is selected', async ({ page }) => {
  await open(page, `${VIOLATED}&claim=${CLAIM}`);
  expect(await countRedColumnsBelow(page, 'B')).toBeGreaterThan(60);
  await open(page, `${VIOLATED}&claim=both-clients-read-back`);
  // Only the number of a step that states a violation may be there, and it is 18 px wide.
  expect(await countRedColumnsBelow(page, 'B')).toBeLessThanOrEqual(18);
  await expect(legend(page, 'cannot come next')).toBeHidden();
});

test('the table of verdicts matches the CLI', async ({ page }) => {
  await open(page, `${VIOLATED}&tab=verdicts`);
  const { link } = await getState(page);
  const fromCli = await runCli<{ readonly verdicts: readonly CliVerdict[] }>('replay', link);
  const reported = fromCli.verdicts.find(({ claim }) => claim === CLAIM);
  expect(reported?.outcome).toBe('violated');
  const row = page.getByRole('row', { name: /violated the store is linearizable/ });
  await expect(row).toContainText('violated');
  await expect(row).toContainText(reported?.sentence ?? 'a verdict from the CLI');
  await row.click();
  await expect(callOrder(page).getByRole('listitem')).toHaveText(STEPS);
});

test('a claim that holds shows a valid order of the calls', async ({ page }) => {
  await open(page, `${RUN}&claim=${CLAIM}`);
  await expect(callOrder(page)).toContainText('An order that explains every response');
  await expect(callOrder(page).getByRole('listitem')).toHaveCount(4);
  await expect(legend(page, 'call order')).toBeVisible();
  await expect(legend(page, 'cannot come next')).toBeHidden();
});

test('a user’s edits break linearizability', async ({ page }) => {
  await open(page, `${RUN}&tab=events`);
  await page.getByRole('combobox', { name: 'Search events' }).fill('A sent update');
  await page.getByRole('row', { name: /A sent update/ }).click();
  await inspector(page).getByRole('button', { name: 'Duplicate' }).click();
  await waitForIdle(page);
  await page.getByRole('combobox', { name: 'Search events' }).fill('a duplicate update');
  await page.getByRole('row', { name: /server received a duplicate update/ }).click();
  await inspector(page).getByRole('button', { name: 'Delay by 10 ms' }).click();
  await waitForIdle(page);
  await page.getByRole('tab', { name: 'Verdicts' }).click();
  await page.getByRole('row', { name: /violated the store is linearizable/ }).click();
  await expect(callOrder(page).getByRole('listitem')).toHaveText(STEPS);
});

test('a verdict stays open while the run changes', async ({ page }) => {
  await open(page, `${VIOLATED}&claim=${CLAIM}`);
  const verdictPanel = inspector(page).getByRole('region', { name: 'Verdict' });
  const reported = page.getByRole('status').filter({ hasText: 'The store is not linearizable' });
  await expect(reported).toContainText('car holds sedan in every valid order');
  await page.getByRole('button', { name: 'Clear', exact: true }).click();
  await waitForIdle(page);
  await expect(verdictPanel).toContainText('store is linearizable');
  await expect(verdictPanel).not.toContainText('violated');
  const undoNotice = page.getByRole('status').filter({ hasText: /^Removed: / });
  await expect(undoNotice).toContainText('Now holds: the store is linearizable.');
  await expect(legend(page, 'cannot come next')).toBeHidden();
  await press(page, 'v');
  await expect(verdictPanel).toContainText('store is linearizable');
  await expect(page).toHaveURL(new RegExp(`variant=a-put-b-update.*claim=${CLAIM}`));
});

test('the story reports the claims that an edit violated', async ({ page }) => {
  await open(page, VIOLATED);
  const story = page.getByRole('complementary', { name: 'Story' });
  const ended = story.getByRole('list', { name: 'How it ended' });
  await expect(ended.getByRole('button')).toHaveText([
    /^A silent conflict occurred\./,
    /^The store is not linearizable\./,
    /^server executed A#1 twice:/,
    /^Holds: each client reads its own writes, in order\./,
  ]);
  const warning = 'You edited this run, and it shows something that the lesson says never happens:';
  await expect(story).toContainText(`${warning} The store is not linearizable,`);
  await page.getByRole('button', { name: 'Clear', exact: true }).click();
  await expect(story).not.toContainText(warning);
});

test('a verdict without a witness event clears the selected event', async ({ page }) => {
  await open(page, `${RUN}&selected=45&tab=verdicts`);
  await expect(inspector(page)).toContainText('Selected event');
  await page.getByRole('row', { name: /holds each call is executed exactly once/ }).click();
  await waitForIdle(page);
  await expect(inspector(page)).not.toContainText('Selected event');
  await inspector(page).getByRole('button', { name: 'Clear selection' }).click();
  await expect(inspector(page).getByRole('region', { name: 'Verdict' })).toBeHidden();
});

test('an embedded run shows the verdict of the claim in its link', async ({ page }) => {
  await open(page, `${VIOLATED}&claim=${CLAIM}&embed`);
  const title = page.getByRole('heading', { level: 1 });
  await expect(title).toContainText('The store is not linearizable');
  await expect(title).toContainText('B got roadster after its own update of sedan');
});

test('on a phone, a verdict’s text is below its claim', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, `${VIOLATED}&tab=verdicts`);
  const row = page.getByRole('row', { name: /store is linearizable/ });
  const [, claim, sentence] = await row.getByRole('gridcell').all();
  const over = await claim!.boundingBox();
  const under = await sentence!.boundingBox();
  expect(under!.y).toBeGreaterThanOrEqual(over!.y + over!.height);
  expect(under!.width).toBeGreaterThan(350);
  const head = await page.getByRole('columnheader', { name: 'Claim' }).boundingBox();
  expect(head!.height).toBeLessThan(20);
});

interface CliVerdict {
  readonly claim: string;
  readonly outcome: string;
  readonly sentence: string;
}

function callOrder(page: Page) {
  return inspector(page).getByRole('group', { name: 'Order of operations' });
}

function legend(page: Page, label: string) {
  return page.getByRole('list', { name: 'Legend' }).getByText(label, { exact: true });
}

async function press(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key);
  await waitForIdle(page);
}

/** Counts the columns of pixels that have the error colour, among the calls below a lane. */
function countRedColumnsBelow(page: Page, lane: string): Promise<number> {
  const header = page.getByRole('list', { name: 'Nodes' }).getByRole('button', { name: lane });
  return header.evaluate((element) => {
    const layers = [...document.querySelectorAll<HTMLCanvasElement>('[role="img"] canvas')];
    const width = layers.map((one) => one.width);
    const height = layers.map((one) => one.height);
    const copy = new OffscreenCanvas(Math.max(...width), Math.max(...height));
    const context = copy.getContext('2d')!;
    for (const layer of layers) context.drawImage(layer, 0, 0);
    const laneY = element.closest('li')!.offsetTop;
    const { data } = context.getImageData(0, laneY + 11, copy.width, 50);
    const hex = getComputedStyle(document.body).getPropertyValue('--bad').trim();
    const bad = [1, 3, 5].map((from) => Number.parseInt(hex.slice(from, from + 2), 16));
    const columns = new Set<number>();
    for (let i = 0; i < data.length; i += 4) {
      if (data[i] === bad[0] && data[i + 1] === bad[1] && data[i + 2] === bad[2])
        columns.add((i / 4) % copy.width);
    }
    return columns.size;
  });
}
