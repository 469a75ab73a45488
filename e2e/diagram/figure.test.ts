/** The figure that a run opens as: its axis and window, its numbered steps, and links to it. */
import { expect, type Locator, type Page } from '@playwright/test';
import { getState } from '../support/automation.ts';
import { test } from '../support/fixtures.ts';
import {
  chooseAction,
  chooseView,
  expectAxis,
  hoverAt,
  storySteps,
} from '../support/lab-actions.ts';
import { dockInspector, inspector, open, waitForIdle } from '../support/page-actions.ts';

const ELECTION = '#/raft/election?seed=3';

test('a lesson opens on Elastic, and View gives Time', async ({ page }) => {
  await open(page, '#/raft/election?show');
  await expectAxis(page, 'Elastic');
  const figure = await getWindow(page);
  await chooseView(page, 'Time');
  await expectAxis(page, 'Time');
  expect(await getWindow(page)).toEqual(figure);
  await expect(page).not.toHaveURL(/axis=/);
});

test('the address names the Elastic axis, and a reload shows the same view', async ({ page }) => {
  await open(page, '#/raft/election?show');
  const address = page.url();
  expect(address).toMatch(/&axis=story\b/);
  const state = await getState(page);
  const picture = await diagram(page).screenshot();
  await page.reload();
  await waitForIdle(page);
  await expectAxis(page, 'Elastic');
  await expect(page).toHaveURL(address);
  expect(await getState(page)).toEqual(state);
  expect((await diagram(page).screenshot()).equals(picture), 'the same pixels').toBe(true);
});

test('the steps are numbered, and a click opens the frame of each', async ({ page }) => {
  await open(page, ELECTION);
  const count = await storySteps(page).count();
  expect(count).toBeGreaterThan(2);
  const numbers = Array.from({ length: count }, (_step, i) => new RegExp(`^${i + 1}\\D`));
  await expect(storySteps(page)).toHaveText(numbers);
  for (const number of [1, count]) {
    const step = storySteps(page).nth(number - 1);
    await step.click();
    await expect(step).toHaveAttribute('aria-current', 'step');
    await expect(page.getByRole('status', { name: 'This step' })).toHaveText(numbers[number - 1]);
    await expect(page).toHaveURL(new RegExp(`story\\.step=${number}&`));
  }
});

test('a click on a verdict brings its whole witness back into view', async ({ page }) => {
  await open(page, ELECTION);
  await storySteps(page).first().click();
  await waitForIdle(page);
  const firstTimeout = (await getState(page)).at;
  await expectToReveal(page, verdicts(page).first());
  expect((await getWindow(page)).from).toBeLessThan(firstTimeout);
});

test('Show all removes the note about hidden messages', async ({ page }) => {
  await open(page, ELECTION);
  const note = page.getByText(/^\d+ messages folded/);
  const showAll = page.getByRole('button', { name: 'Show all', exact: true });
  await expect(note).toBeVisible();
  const drawn = await listTooltips(page);
  await showAll.click();
  await expect(showAll).toHaveAttribute('aria-pressed', 'true');
  await expect(note).toBeHidden();
  expect((await listTooltips(page)).size).toBeGreaterThan(drawn.size);
  await showAll.click();
  await expect(note).toBeVisible();
});

test('a recording with a violation opens at its witness', async ({ page }) => {
  await open(page);
  const buffer = Buffer.from(JSON.stringify(recordPings(200, 120)));
  const file = { name: 'pings.json', mimeType: 'application/json', buffer };
  await page.getByLabel('Run file').setInputFiles(file);
  await expectAxis(page, 'Elastic');
  const tooltips = [...(await listTooltips(page)).keys()];
  const pings = tooltips.flatMap((text) => /ping-(\d+)/.exec(text)?.[1] ?? []).map(Number);
  expect(pings).toContain(120);
  expect(Math.min(...pings)).toBeGreaterThan(100);
  expect(Math.max(...pings)).toBeLessThan(140);
});

test('a message that is dropped by pointer stays in view', async ({ page }) => {
  // Without its first message, this run's story happens a term later.
  await open(page, '#/raft/forgotten-vote?seed=1');
  await dockInspector(page);
  const vote = /S3 sent RequestVote.* to S2|S2 .*RequestVote.* from S3/;
  const [, position] = [...(await listTooltips(page, vote))].find(([text]) => vote.test(text))!;
  await diagram(page).click({ position });
  await chooseAction(page, /^Drop/);
  const edits = page.getByRole('region', { name: 'Your interventions' });
  await expect(edits.getByRole('listitem')).toHaveText([/^Drop “.+” from S3 to S2/]);
  await page.keyboard.press('Escape');
  await expectAxis(page, 'Elastic');
  const visible = await getWindow(page);
  await edits.getByRole('button', { name: /^Drop / }).click();
  await expect(inspector(page)).toContainText('was lost: your edit');
  expect(contains(visible, (await getState(page)).at)).toBe(true);
});

function diagram(page: Page): Locator {
  return page.getByRole('img', { name: /^Space-time diagram/ });
}

function verdicts(page: Page): Locator {
  return page.getByRole('list', { name: 'How it ended' }).getByRole('button');
}

/** A time range in microseconds. */
interface TimeWindow {
  readonly from: number;
  readonly until: number;
}

const WHOLE_RUN: TimeWindow = { from: 0, until: Infinity };

/** Reads the visible time range from the link. */
async function getWindow(page: Page): Promise<TimeWindow> {
  await waitForIdle(page);
  const fields = new URLSearchParams((await getState(page)).link.split('?')[1]);
  if (!fields.has('until')) return WHOLE_RUN;
  return { from: Number(fields.get('from')), until: Number(fields.get('until')) };
}

function contains({ from, until }: TimeWindow, at: number): boolean {
  return from <= at && at <= until;
}

/** Zooms in on the end of the run, clicks a button, and expects the view to follow its event. */
async function expectToReveal(page: Page, button: Locator): Promise<void> {
  await diagram(page).hover();
  await page.mouse.wheel(0, -1500);
  await waitForIdle(page);
  // Pan to the end of the run.
  await page.mouse.wheel(1e6, 0);
  const away = await getWindow(page);
  await button.click();
  const back = await getWindow(page);
  const { at } = await getState(page);
  expect(contains(away, at), 'in view before the click').toBe(false);
  expect(contains(back, at), 'in view after the click').toBe(true);
  expect(back).not.toEqual(WHOLE_RUN);
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Moves the pointer along the gap between the last two lanes. Returns where each tooltip shows. */
async function listTooltips(page: Page, last?: RegExp): Promise<ReadonlyMap<string, Point>> {
  await waitForIdle(page);
  const box = (await diagram(page).boundingBox())!;
  const names = page.getByRole('list', { name: 'Nodes' }).getByRole('listitem');
  const upper = await names.nth(-2).boundingBox();
  const lower = await names.last().boundingBox();
  const y = (upper!.y + lower!.y + lower!.height) / 2 - box.y;
  const element = (await diagram(page).elementHandle())!;
  const tooltips = new Map<string, Point>();
  for (let x = 0; x < box.width; x += 12) {
    await hoverAt(page, { x: box.x + x, y: box.y + y });
    const text = await element.innerText();
    if (text !== '' && !tooltips.has(text)) tooltips.set(text, { x, y });
    if (last?.test(text)) break;
  }
  return tooltips;
}

/** Returns a recording of evenly spaced messages, one of which violates a claim. */
function recordPings(count: number, wrong: number): object {
  const events = Array.from({ length: count }, (_ping, i) => {
    const id = `ping-${i}`;
    return [
      { at: i * 10_000, kind: 'send', node: 'A', peer: 'B', type: id, id },
      { at: i * 10_000 + 4000, kind: 'deliver', node: 'B', cause: id, id: `${id} arrives` },
    ];
  });
  const witness = [`ping-${wrong} arrives`];
  return {
    format: 'lightcone-recording',
    version: 1,
    nodes: [{ name: 'A' }, { name: 'B' }],
    verdicts: [{ claim: 'pings-are-valid', outcome: 'violated', sentence: 'Invalid.', witness }],
    events: events.flat(),
  };
}
