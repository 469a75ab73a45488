/** The graph that a protocol draws with `me.draw.vertex` and `me.draw.edge`. */
import { expect, type Locator, type Page } from '@playwright/test';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { findAxeViolations } from '../support/axe.ts';
import { test } from '../support/fixtures.ts';
import { open, waitForIdle } from '../support/page-actions.ts';

/** Runs a protocol that makes the given drawings, and moves the playhead to the end. */
async function draw(page: Page, first: string, later = ''): Promise<void> {
  const code = packCode(`import { protocol } from 'lightcone';
export default protocol('Graph', (sim) => {
  const node = sim.role('node');
  node.onStart((me) => { ${first}; me.setTimer('later', 10); });
  node.onTimer('later', (me) => { ${later}; });
});`);
  await open(page, `#/playground/protocol?code=${code}`);
  await page.getByRole('button', { name: 'Run this code' }).click();
  await waitForIdle(page);
  await page.getByRole('slider').first().press('End');
}

function graph(page: Page): Locator {
  return page.getByRole('group', { name: /^Graph/ });
}

test('a cycle appears when the playhead reaches its last edge', async ({ page }) => {
  await draw(
    page,
    `me.draw.edge('T0', 'T1', 'wr x'); me.draw.edge('T0', 'T2', 'wr y');
    me.draw.edge('T1', 'T2', 'rw y')`,
    `me.draw.edge('T2', 'T1', 'rw x')`,
  );
  const vertices = graph(page).getByRole('button');
  await expect(graph(page)).toHaveAccessibleName('Graph with a cycle');
  await expect(vertices.nth(0)).toHaveAccessibleName('T0. Edge to T1 (wr x). Edge to T2 (wr y)');
  await expect(vertices.nth(2)).toHaveAccessibleName('T2. Edge to T1 (rw x), on a cycle');
  expect(await findAxeViolations(page)).toEqual([]);
  await vertices.nth(2).click();
  await expect(graph(page)).toHaveAccessibleName('Graph');
  await expect(vertices.nth(2)).toHaveAccessibleName('T2');
});

test('a block tree grows from its root, with a row for each branch', async ({ page }) => {
  await draw(
    page,
    `for (let i = 1; i < 30; i++) me.draw.edge('b' + i, 'b' + (i - 1))`,
    `me.draw.edge('x', 'b1'); me.draw.edge('y', 'x'); me.draw.vertex('y', { style: 'bad' })`,
  );
  const locate = async (name: RegExp) =>
    (await graph(page).getByRole('button', { name }).boundingBox())!;
  const b0 = await locate(/^b0/);
  const b2 = await locate(/^b2\./);
  const x = await locate(/^x/);
  expect(b2.x).toBeGreaterThan(b0.x);
  expect(b2.y).toBe(b0.y);
  expect(x.x).toBe(b2.x);
  expect(x.y).toBeGreaterThan(b2.y + b2.height);
});

test('a huge graph says that it is incomplete', async ({ page }) => {
  await draw(page, `for (let i = 1; i < 500; i++) me.draw.edge('root', 'v' + i)`);
  await expect(graph(page)).toHaveAccessibleName('Graph: 6 vertices; later drawings omitted');
});
