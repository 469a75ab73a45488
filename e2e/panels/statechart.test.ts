/** A selected node's statechart: it needs no scrolling, and it follows the run. */
import { expect, type Page } from '@playwright/test';
import { deflateRawSync } from 'node:zlib';
import { test } from '../support/fixtures.ts';
import { open } from '../support/page-actions.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('a lane’s name opens its statechart, which follows the playhead', async ({ page }) => {
  await open(page, '#/raft/election?seed=1');
  await selectLane(page, 'S3');
  const time = page.getByRole('slider', { name: 'Time' });
  await time.press('End');
  await expectActiveState(page, 'leader');
  await time.press('Home');
  await expectActiveState(page, 'candidate');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expectActiveState(page, 'leader');
});

test('a question and its answer show a selected node’s statechart', async ({ page }) => {
  await open(page, '#/raft/forgotten-vote');
  await selectLane(page, 'S2');
  await expectActiveState(page, 'follower');
  await page.getByRole('button', { name: 'Show me' }).click();
  await expect(page.getByRole('region', { name: 'Chart' })).toHaveCount(0);
  await selectLane(page, 'S2');
  await page.keyboard.press('n');
  await expect(page.getByRole('img', { name: /^State machine of S2/ })).toBeInViewport();
});

test('a phone shows a selected node’s statechart in the lab', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, '#/raft/election?seed=1');
  await selectLane(page, 'S3');
  await page.getByRole('slider', { name: 'Time' }).press('End');
  await expectActiveState(page, 'leader');
});

const DOOR = `import { protocol } from 'lightcone';
import { createMachine } from 'xstate';
export default protocol('Door', (sim) => {
  const states = { shut: { on: { 'door:push': 'ajar' } }, ajar: { on: { PULL: 'shut' } } };
  sim.role('wall');
  sim.machine('door', createMachine({ initial: 'shut', states }));
});`;

test('a machine’s live event moves its statechart, and the link replays it', async ({ page }) => {
  const code = `2.${deflateRawSync(DOOR).toString('base64url')}`;
  await open(page, `#/playground/protocol?code=${code}&run.screen=live`);
  await page.getByRole('button', { name: 'Run this code' }).click();
  await expectActiveState(page, 'shut');
  await page.getByRole('group', { name: 'Events of door' }).getByText('door:push').click();
  await expectActiveState(page, 'ajar');
  await page.getByRole('button', { name: 'Close the state machine' }).click();
  await expect(page.getByRole('region', { name: 'Chart' })).toHaveCount(0);
  await page.getByRole('list', { name: 'Nodes' }).getByRole('button', { name: /^door/ }).click();
  await expectActiveState(page, 'ajar');
  await page.getByRole('menu').press('Escape');
  await expect(page).toHaveURL(/[?&]x=/);
  await page.reload();
  await expectActiveState(page, 'ajar');
});

async function selectLane(page: Page, name: string): Promise<void> {
  await page.getByRole('list', { name: 'Nodes' }).getByRole('button', { name }).click();
  await page.getByRole('menu').press('Escape');
}

async function expectActiveState(page: Page, name: string): Promise<void> {
  const chart = page.getByRole('region', { name: 'Chart' });
  await expect(chart.locator('g[data-live]')).toContainText([name]);
  await expect(chart.locator('g[data-live]').last()).toBeInViewport({ ratio: 1 });
  await expect(chart.getByRole('img', { name: /^State machine/ })).toBeInViewport({ ratio: 1 });
}
