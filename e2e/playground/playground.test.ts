/** The playground: editing, errors, the language service, drafts, links and watch mode. */
import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { findAxeViolations } from '../support/axe.ts';
import { freshTest, test } from '../support/fixtures.ts';
import {
  getFingerprint,
  getShareLink,
  open,
  waitForIdle,
  openAsNewUser,
  expectFingerprint,
} from '../support/page-actions.ts';
import {
  SOURCE,
  BROKEN,
  retitle,
  code,
  errors,
  heading,
  button,
  write,
  openWith,
  listDrafts,
  chooseExample,
} from '../support/playground-actions.ts';

test('a syntax error keeps the last run, and its text survives a reload', async ({ page }) => {
  await open(page, '#/playground');
  const starter = await getFingerprint(page);
  await write(page, SOURCE);
  await expect(heading(page)).toHaveText('Ping');
  await expect(code(page)).toBeFocused();
  const fingerprint = await getFingerprint(page);
  expect(fingerprint).not.toBe(starter);
  await write(page, BROKEN);
  for (const isReloaded of [false, true]) {
    if (isReloaded) await page.reload();
    await waitForIdle(page);
    await expect(errors(page)).toContainText(/out of date.*Line 6: Syntax error/);
    await expect(page.locator('.cm-line[data-error]')).toHaveText("me.send(server, 'ping';");
    await expectFingerprint(page, fingerprint);
  }
  await write(page, SOURCE);
  await expect(errors(page)).toBeEmpty();
});

test('a draft that does not compile opens without a run, and keeps the focus when it runs', async ({
  page,
}) => {
  await openWith(page, BROKEN);
  await open(page);
  await page.getByRole('link', { name: 'Playground' }).click();
  await expect(page.getByText('There is no run yet')).toBeVisible();
  await write(page, SOURCE);
  await expect(heading(page)).toHaveText('Ping');
  await expect(code(page)).toBeFocused();
});

test('errors in a handler and in a claim appear at their lines', async ({ page }) => {
  await openWith(page, SOURCE.replace("me.note('pinged')", 'me.note(`${Math.random()}`)'));
  await expect(page.locator('.cm-line[data-error*="Math.random"]')).toContainText('server.on');
  await errors(page)
    .getByRole('button', { name: /^Line 8:/ })
    .click();
  await expect(code(page)).toBeFocused();
  await write(page, SOURCE.replace(/}\);\n$/, "sim.always('x', () => JSON.parse('{'));\n});"));
  await expect(page.locator('.cm-line[data-error]')).toContainText('sim.always');
});

freshTest(
  'the language service loads on focus, and a type error does not block the run',
  async ({ page }) => {
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    await open(page, '#/playground');
    expect(requests.join()).not.toContain('/typescript-');
    await write(page, `${SOURCE}const n: number = 'one';\n`);
    await expect(errors(page)).toContainText('Line 10: Type error.');
    await expect(page.locator('.cm-lintRange-error')).toHaveText('n');
    await expect(heading(page)).toHaveText('Ping');
    expect(requests.join()).toContain('/typescript-');
    expect(requests.join()).not.toContain('/xstate-declarations-');
    await code(page).getByText('note', { exact: true }).first().hover();
    await expect(page.locator('.cm-help')).toContainText(/^[A-Z].*\(method\) .*note/s);
    await page.keyboard.type('protocol.len');
    await expect(page.getByRole('option', { name: /^length/ })).toBeVisible();
    await write(page, "import { createMachine } from 'xstate';\ncreateMachine({ id: 1 });");
    await expect(errors(page)).toContainText('Line 2: Type error.');
  },
);

test('a selected event highlights its line, while the text is the text that ran', async ({
  page,
}) => {
  await openWith(page, `${'\n'.repeat(80)}${SOURCE}${'\n'.repeat(80)}`);
  await code(page).blur();
  const selected = page.locator('.cm-line[data-selected]');
  await page.keyboard.press('End');
  await expect(selected).toContainText('server.on');
  await expect(selected).toBeInViewport();
  await expect(code(page)).not.toBeFocused();
  await code(page).press('(');
  await expect(selected).toHaveCount(0);
});

test('typing fires no shortcut, Ctrl+Enter runs at once, and Tab leaves', async ({ page }) => {
  await openWith(page, SOURCE);
  const fingerprint = await getFingerprint(page);
  await page.keyboard.type('// r v x ?');
  await expect(code(page)).toContainText('// r v x ?');
  await expectFingerprint(page, fingerprint);
  // Without timers, only the key can start the run.
  await page.evaluate(
    'window.later = setTimeout; setTimeout = (f, ms) => ms === 300 ? 0 : later(f, ms); 0',
  );
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(retitle('Now'));
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(heading(page)).toHaveText('Now');
  await page.evaluate('setTimeout = later; delete window.later');
  // The dropped timer would keep the page busy, if the key had not cancelled it.
  await waitForIdle(page);
  await page.keyboard.press('Tab');
  await expect(code(page)).not.toBeFocused();
});

test('every example runs, and none replaces a draft', async ({ page }) => {
  await openWith(page, SOURCE);
  const titles = ['Deposit with a retry', 'Leader election in XState', 'Lease lock', 'Paxos'];
  const seen = new Set<string>();
  for (const name of titles) {
    await chooseExample(page, name);
    seen.add(await getFingerprint(page));
    await expect(errors(page)).toBeEmpty();
  }
  expect(seen.size).toBe(titles.length);
  await button(page, 'New').click();
  await write(page, retitle('Second'));
  const drafts = await listDrafts(page);
  await expect(drafts).toHaveText([/^Second/, /^Ping/]);
  await button(page, 'Delete Second').click();
  await expect(drafts).toHaveCount(1);
  await button(page, /^Ping/).click();
  await expect(heading(page)).toHaveText('Ping');
});

test('a real bug opens at its counterexample, and other examples drop its steps', async ({
  page,
}) => {
  await open(page, '#/playground');
  await chooseExample(page, 'Three-phase commit One site');
  await expect(button(page, /^Verdict: “agreement” is false/)).toBeVisible();
  await expect(code(page)).toContainText('The bug:');
  await page.getByRole('radio', { name: 'main' }).click();
  await expect(button(page, /^Verdict: “agreement” is false/)).toBeHidden();
  await expect(button(page, 'follows 18 steps')).toBeVisible();
  await chooseExample(page, 'Lease lock');
  await expect(heading(page)).toHaveText('Lease lock with fencing');
  await expect(button(page, /^follows/)).toBeHidden();
});

test('full storage is reported, and the protocol still runs', async ({ page }) => {
  await open(page, '#/playground');
  const restore = await page.evaluateHandle(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
    return () => void (Storage.prototype.setItem = setItem);
  });
  await write(page, SOURCE);
  await expect(page.getByRole('alert')).toContainText('browser storage is full');
  await expect(heading(page)).toHaveText('Ping');
  await restore.evaluate((undo) => undo());
});

test('a file can be opened, dropped and downloaded', async ({ page }) => {
  await open(page, '#/playground');
  const choose = (name: string, text: string) =>
    page
      .getByLabel('Protocol file')
      .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await choose('big.ts', ';'.repeat(100_001));
  await expect(page.getByRole('alert')).toContainText('larger than the limit');
  const windowsText = SOURCE.replaceAll('\n', '\r\n');
  await choose('ping.ts', windowsText);
  await expect(heading(page)).toHaveText('Ping');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Download').click(),
  ]);
  expect(download.suggestedFilename()).toBe('ping.ts');
  expect(readFileSync(await download.path(), 'utf8')).toBe(windowsText);
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'dropped.ts'));
    return transfer;
  }, retitle('Dropped'));
  await code(page).dispatchEvent('drop', { dataTransfer });
  await expect(heading(page)).toHaveText('Dropped');
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('a file that is dropped outside the editor opens as a further draft', async ({ page }) => {
  const drop = async (text: string) => {
    const dataTransfer = await page.evaluateHandle((content) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([content], 'dropped.ts'));
      return transfer;
    }, text);
    await page.locator('body').dispatchEvent('drop', { dataTransfer });
  };
  await open(page, '#/');
  await drop('export default broken(');
  await expect(page.getByRole('heading', { name: 'There is no run yet' })).toBeVisible();
  for (const title of ['First', 'Second', 'First']) {
    await drop(retitle(title));
    await expect(heading(page)).toHaveText(title);
  }
  await button(page, 'Drafts').click();
  const drafts = page.getByRole('dialog', { name: 'Drafts' }).getByRole('listitem');
  await expect(drafts).toHaveText([/^Second/, /^First/, /1 line/]);
});

for (const route of ['#/', '#/explore/']) {
  test(`a link to ${route}playground runs only after a click`, async ({ page }) => {
    await openWith(page, SOURCE);
    const link = (await getShareLink(page)).replace('#/', route);
    const fingerprint = await getFingerprint(page);
    await openAsNewUser(page, link);
    await code(page).press('x');
    await code(page).press('ControlOrMeta+Enter');
    await waitForIdle(page);
    await expect(code(page)).toContainText(/^import.*server\.on/);
    await expect(page.locator('body')).not.toHaveAttribute('data-fingerprint');
    expect(await findAxeViolations(page)).toEqual([]);
    await button(page, 'Run this code').click();
    await waitForIdle(page);
    await expect(page).toHaveTitle(route === '#/' ? /^Ping/ : /^Explore Ping/);
    await waitForIdle(page);
    await expect.poll(() => page.url()).toContain(fingerprint);
  });
}

test('damaged or newer code gets its error', async ({ page }) => {
  await open(page, '#/playground/protocol?code=1.AAAA');
  await expect(page.getByRole('alert')).toContainText('damaged');
  await open(page, '#/playground/protocol?code=99.AAAA');
  await expect(page.getByRole('alert')).toContainText('has format 99');
});

freshTest(
  'watch mode follows a file, read-only, and shares links without ?watch',
  async ({ page }) => {
    let save: (source: string) => void = () => undefined;
    const saves = [SOURCE, new Promise<string>((resolve) => (save = resolve))];
    // Each response ends at once, so the browser reports a lost connection and reconnects.
    await page.route('**/saves', async (route) => {
      // Each save is sent once. A repeat would restart a run that is still loading.
      const source = await saves.shift();
      if (source === undefined) return;
      const body = `retry: 1000\ndata: ${JSON.stringify({ name: 'mine.ts', source })}\n\n`;
      return route.fulfill({ contentType: 'text/event-stream', body });
    });
    await page.goto('./?watch#/playground');
    await expect(heading(page)).toHaveText('Ping');
    await expect(page.getByText('Following mine.ts.')).toBeVisible();
    await expect(page.getByText('The connection is lost.')).toBeVisible();
    await expect(code(page)).toHaveAttribute('aria-readonly', 'true');
    save(retitle('Saved'));
    await expect(heading(page)).toHaveText('Saved');
    await expect(code(page)).toContainText('Saved');
    await expect(page.getByText('API reference')).toHaveAttribute('href', /^\/#\/docs/);
    expect(await getShareLink(page)).not.toContain('watch');
  },
);

freshTest('a watching tab that loads the manual stays there', async ({ page }) => {
  const body = `retry: 100\ndata: ${JSON.stringify({ name: 'mine.ts', source: SOURCE })}\n\n`;
  await page.route('**/saves', () => undefined);
  await page.route(
    '**/saves',
    (route) => route.fulfill({ contentType: 'text/event-stream', body }),
    { times: 1 },
  );
  // The browser reconnects after it has handled the first event.
  let requests = 0;
  const reconnected = page.waitForRequest((one) => one.url().endsWith('/saves') && ++requests > 1);
  await page.goto('./?watch#/docs');
  await reconnected;
  await waitForIdle(page);
  await expect(heading(page)).toHaveText('Manual');
  await page.goto('./?watch#/playground');
  await expect(heading(page)).toHaveText('Ping');
});

test('the editor can be resized and collapsed, and keeps its undo history', async ({ page }) => {
  await openWith(page, SOURCE);
  const splitter = page.getByRole('separator', { name: 'Width of the editor' });
  await splitter.press('Home');
  await expect(splitter).toHaveAttribute('aria-valuenow', /^3(19|20)$/);
  await button(page, 'Editor').click();
  await expect(code(page)).toHaveCount(0);
  await button(page, 'Editor').click();
  await code(page).press('ControlOrMeta+z');
  await expect(heading(page)).not.toHaveText('Ping');
});

for (const [colorScheme, width] of [
  ['light', 1280],
  ['dark', 360],
] as const) {
  test(`the playground passes axe in the ${colorScheme} theme at ${width} px`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 740 });
    await open(page, '#/playground');
    expect(await findAxeViolations(page)).toEqual([]);
    await write(page, BROKEN);
    expect(await findAxeViolations(page)).toEqual([]);
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  });
}

test('the diagram’s toolbar fits beside the editor at every width', async ({ page }) => {
  await open(page, '#/playground');
  const toolbar = page.getByRole('toolbar', { name: 'Diagram' });
  const measureOverflow = () => toolbar.evaluate((bar) => bar.scrollWidth - bar.clientWidth);
  // Narrowing shows the controls of the wider layout until the toolbar has adapted.
  for (let width = 1920; width >= 360; width -= 20) {
    await page.setViewportSize({ width, height: 800 });
    await expect.poll(measureOverflow, `at ${width} px`).toBe(0);
  }
});

test('imported code survives an edit, and its errors name its file', async ({ page }) => {
  const main = `import { greet } from './greet.ts';\n${SOURCE.replace("'pinged'", 'greet(1)')}`;
  const text = `export function greet(n) {\n  if (n > 1) throw new Error('No');\n  return 'hi';\n}`;
  const files = [{ name: 'greet.ts', text, imports: {} }];
  const carried = { imports: { './greet.ts': 'greet.ts' }, files, packages: null };
  await openWith(page, `${main}\n//# lightconeImports=${JSON.stringify(carried)}\n`);
  await expect(page.getByRole('group', { name: 'Imported code' })).toContainText('greet.ts');
  await expect(code(page)).not.toContainText('lightconeImports');
  await expect(errors(page)).toBeEmpty();
  await write(page, main.replace('greet(1)', 'greet(2)'));
  await expect(errors(page)).toHaveText('server fails. Line 2 of greet.ts: Error: No.');
  expect(await getShareLink(page)).toContain('code=2.');
});
