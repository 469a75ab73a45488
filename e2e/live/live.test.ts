/**
 * The live screen. It opens paused under reduced motion. Tests move it with Step, and with Finish,
 * which lets the cluster settle in one click; the next action opens the run again.
 */
import { expect, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { writeLink } from '../../sim-core/spec/link.ts';
import { MAX_INTERVENTIONS } from '../../sim-core/spec/pack-interventions.ts';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { runCli } from '../support/node.ts';
import { getFingerprint, open, waitForIdle, expectFingerprint } from '../support/page-actions.ts';
import { button, caption, press, results } from '../support/live-page.ts';

async function choose(page: Page, button: string | RegExp, item: string | RegExp): Promise<void> {
  await page.getByRole('button', { name: button, exact: true }).click();
  await page.getByRole('menuitem', { name: item, exact: true }).click();
  await waitForIdle(page);
}

async function give(page: Page, client: string, command: RegExp): Promise<void> {
  const group = page.getByRole('group', { name: `Commands of ${client}` });
  await group.getByRole('button', { name: command }).click();
  await waitForIdle(page);
}

const getState = (page: Page) => page.evaluate(() => window.lightcone.state());

/** Waits until the playhead has passed a time. */
async function waitForTime(page: Page, after: number | null): Promise<void> {
  await expect.poll(async () => (await getState(page)).at).toBeGreaterThan(after ?? 0);
}

test('a lecture in Present replays in the terminal', async ({ page }) => {
  await open(page, '#/live/raft');
  await press(page, 'Present');
  await give(page, 'A', /^write/);
  await press(page, 'More', 'Finish');
  await choose(page, /^S\d: leader/, 'Crash');
  await give(page, 'A', /^write/);
  await press(page, 'More', 'Finish');
  await expect(results(page)).toContainText('write of 2 is committed');
  await choose(page, /^S\d: down/, 'Restart');
  await choose(page, 'Partition', /^The leader in the minority/);
  await give(page, 'A', /^write/);
  await give(page, 'B', /^write/);
  await press(page, 'More', 'Finish');
  await expect(page.getByRole('button', { name: /^S\d: leader/ })).toHaveCount(2);
  await expect(results(page)).not.toContainText('write of 3 is committed');
  await expect(results(page)).toContainText('write of 4 is committed');
  await press(page, 'Heal', 'More', 'Finish', 'More', 'Step back');
  await expect(page.getByRole('button', { name: /^S\d: leader/ })).toHaveCount(1);
  await press(page, 'More');
  await expect(button(page, /^Verdict: .*holds/)).toBeVisible();
  await expect(page).toHaveURL(/&present/);
  const fingerprint = await getFingerprint(page);
  expect(await runCli('replay', page.url())).toMatchObject({ fingerprint });
});

test('a reload keeps the run and its Undo, and so does Back from the lab', async ({ page }) => {
  await open(page, '#/live/raft');
  const start = await getFingerprint(page);
  await give(page, 'A', /^write/);
  await press(page, 'Step');
  const { fingerprint, at } = await getState(page);
  await page.reload();
  await waitForIdle(page);
  expect(await getState(page)).toMatchObject({ fingerprint, at, notices: [] });
  await press(page, 'Inspect');
  await expect.poll(() => getState(page)).toMatchObject({ place: 'lab', fingerprint });
  await page.goBack();
  await press(page, 'Undo');
  await expectFingerprint(page, start);
});

test('a bug switch repeats the actions, and a violation is announced', async ({ page }) => {
  await open(page, '#/live/raft');
  await choose(page, 'Partition', /^The leader in the minority/);
  await give(page, 'B', /^write/);
  await press(page, 'More', 'Finish');
  await give(page, 'A', /^read/);
  await press(page, 'Heal', 'Undo', 'More', 'Finish', 'Settings');
  await page.getByRole('switch', { name: 'local reads' }).click();
  const alert = results(page).getByRole('alert');
  await expect(alert).toBeVisible();
  await waitForIdle(page);
  expect(await findAxeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await page.getByRole('slider', { name: 'Rewind' }).press('Home');
  await expect(alert).toBeHidden();
  await expect(page.getByRole('button', { name: /^Verdict: Later/ })).toBeVisible();
  await press(page, 'Inspect');
  await expect.poll(() => getState(page)).toMatchObject({ place: 'lab', at: 0 });
  await page.goBack();
  await press(page, 'Return to now', 'Why?');
  await expect(page).toHaveURL(/variant=local-reads.*run\.screen=lab.*claim=/);
});

test('Space plays after a click, and Back returns to a run that started over', async ({ page }) => {
  await open(page, '#/live/rpc');
  await give(page, 'A', /^deposit/);
  const fingerprint = await getFingerprint(page);
  await press(page, 'More', 'Start over', 'Inspect');
  await page.goBack();
  await press(page, 'Undo');
  await expectFingerprint(page, fingerprint);
  await page.keyboard.press('Space');
  await press(page, 'Pause', 'More', 'Start over');
  await page.goBack();
  await expect(caption(page)).toContainText('deposit');
});

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('a new run plays, takes an action, and plays in the lab', async ({ page }) => {
    await page.goto('./#/live/raft');
    await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
    await waitForTime(page, (await getState(page)).at);
    await page.getByRole('button', { name: /^S2:/ }).click();
    await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
    await expect(page.getByRole('button', { name: /^S2: down/ })).toBeVisible();
    await waitForTime(page, (await getState(page)).at);
    await page.getByRole('button', { name: 'write 1' }).first().click();
    await page.getByRole('button', { name: 'Inspect' }).click();
    await expect(page.getByRole('link', { name: 'Go live' })).toBeVisible();
    const { at } = await getState(page);
    // On a slow machine, the lab may have played to its end already.
    const isMoving = (now: { at: number | null; playing: boolean }) =>
      now.at !== at || !now.playing;
    await expect.poll(async () => isMoving(await getState(page))).toBe(true);
  });
});

test('a hidden tab pauses, and so does leaving', async ({ page }) => {
  await open(page, '#/live/raft');
  const start = await getState(page);
  await page.getByRole('button', { name: 'Play' }).click();
  await waitForTime(page, start.at);
  await expect(page.locator('body')).not.toHaveAttribute('data-idle');
  await page.evaluate(() => {
    Object.defineProperty(document, 'hidden', { value: true, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
    Reflect.deleteProperty(document, 'hidden');
  });
  await waitForIdle(page);
  const { playing, at } = await getState(page);
  expect(playing).toBe(false);
  await expect.poll(() => page.url()).toContain(`run.until=${at}&`);
  await page.getByRole('button', { name: 'Play' }).click();
  await page.getByRole('link', { name: 'Lightcone: all lessons' }).click();
  await waitForIdle(page);
  expect(await getState(page)).toMatchObject({ place: 'gallery', playing: false });
});

test('an embed has the actions, and offers the run file at a limit', async ({ page }) => {
  const fault = { type: 'weather', rules: [] } as const;
  const interventions = Array.from({ length: MAX_INTERVENTIONS - 1 }, (_, n) => {
    return { do: 'fault', at: n + 1, fault } as const;
  });
  const spec = { scenario: 'live/raft', parameters: {}, interventions };
  await open(page, writeLink({ spec, view: { embed: true } }));
  await give(page, 'A', /^write/);
  const full = page.getByRole('link', { name: 'Open in Lightcone' });
  await expect(full).toHaveAttribute('href', page.url().replace('&embed', ''));
  await give(page, 'A', /^write/);
  await expect(page.getByRole('main').getByRole('alert')).toContainText('limit of 500 actions');
  const download = page.waitForEvent('download');
  await press(page, 'Download the run file');
  expect((await download).suggestedFilename()).toBe('lightcone-run.json');
});

test('a link to a protocol goes live after the consent', async ({ page }) => {
  const code = packCode(readFileSync('examples/chain.ts', 'utf8'));
  await open(page, `#/${PROTOCOL_ID}?code=${code}&run.screen=live`);
  await press(page, 'Run this code');
  await give(page, 'B', /^write/);
  expect(await getState(page)).toMatchObject({ place: 'live', problem: null });
  await expect(page).toHaveURL(/&x=.*run\.screen=live/);
  await press(page, 'Edit the code');
  await expect(page.getByRole('region', { name: 'Editor' })).toBeVisible();
  await page.getByRole('link', { name: 'Go live' }).click();
  await expect(results(page)).toContainText(/B.* write/);
});
