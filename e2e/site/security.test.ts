/**
 * Security. The page loads nothing from other origins, runs only its own code, and treats all
 * outside input as text.
 */
import { expect, type Page } from '@playwright/test';
import { parse, type AnyNode } from 'acorn';
import { readdirSync, readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { freshTest, plainTest, test } from '../support/fixtures.ts';
import { pickFile, typeSeed } from '../support/header-actions.ts';
import { waitForIdle, open } from '../support/page-actions.ts';

const LAB = '#/store/put-versus-update?seed=1';

/** Routes to check. */
const ROUTES: readonly string[] = [
  '',
  `${LAB}&selected=68&cone&claim=silent-conflict`,
  ...['state', 'operations', 'verdicts'].map((tab) => `${LAB}&tab=${tab}`),
  ...['logical', 'warped'].map((axis) => `${LAB}&axis=${axis}`),
  `${LAB}&show=topology`,
  `${LAB}&with-variant=both-put`,
  `${LAB}&embed`,
  '#/raft/forgotten-vote',
  '#/store/nothing',
];

const OVERLAYS = ['Share', 'Help', /^Settings/];

const POLICY =
  "default-src 'self'; script-src 'self'; style-src 'self'; frame-src 'self'; " +
  "object-src 'none'; base-uri 'none'; form-action 'none'";

freshTest('no route violates the policy or has an inline style or script', async ({ page }) => {
  await listenForViolations(page);
  await open(page);
  for (const route of ROUTES) {
    await freshTest.step(route, async () => {
      await navigate(page, route);
      await expectClean(page);
    });
  }
  await navigate(page, LAB);
  for (const name of OVERLAYS) {
    await page.getByRole('button', { name, exact: true }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await expectClean(page);
    await page.keyboard.press('Escape');
  }
  await page.setViewportSize({ width: 390, height: 844 });
  for (const name of ['Story', 'Inspector']) {
    await page.getByRole('button', { name, exact: true }).click();
    await expect(page.getByRole('dialog', { name })).toBeVisible();
    await expectClean(page);
    await page.keyboard.press('Escape');
  }
});

plainTest('the policy is strict, and the browser enforces it', async ({ page }) => {
  await listenForViolations(page);
  await open(page);
  const policy = page.locator('meta[http-equiv="Content-Security-Policy"]');
  await expect(policy).toHaveAttribute('content', POLICY);
  await page.evaluate(() => {
    const script = document.createElement('script');
    script.textContent = 'document.body.dataset.injected = "yes"';
    const style = document.createElement('style');
    style.textContent = 'body { display: none }';
    document.head.append(script, style);
  });
  await expect(page.locator('body')).toBeVisible();
  await expect(page.locator('body')).not.toHaveAttribute('data-injected');
  await expect
    .poll(() => getViolations(page))
    .toEqual(expect.arrayContaining(['script-src-elem', 'style-src-elem']));
});

/**
 * Lists the uses of the global `eval` and the calls of `Function`. Strings do not count, because
 * the page holds the sandbox's script as one and never runs it. Neither do the names of properties
 * and methods: re2js has a method called `eval`.
 */
function findEvaluations(script: string): string[] {
  const found: string[] = [];
  const visit = (node: AnyNode): void => {
    if (node.type === 'Identifier' && node.name === 'eval') found.push('eval');
    if ('callee' in node && node.callee.type === 'Identifier' && node.callee.name === 'Function') {
      found.push('Function');
    }
    for (const field in node) {
      const value = node[field];
      if (typeof value !== 'object') continue;
      if ((field === 'key' || field === 'property') && node.computed === false) continue;
      for (const child of Array.isArray(value) ? value : [value]) if (child?.type) visit(child);
    }
  };
  visit(parse(script, { ecmaVersion: 'latest', sourceType: 'module' }));
  return found;
}

plainTest('nothing in the page or its workers evaluates text', () => {
  expect(findEvaluations('eval(a); (0, eval)(b); new Function(c); "eval(d)"')).toHaveLength(3);
  expect(findEvaluations('a = { eval }; b[eval(c)]; class D { eval(e) { eval(e) } }')).toEqual([
    'eval',
    'eval',
    'eval',
  ]);
  // Parsing is slow, and few scripts have either word.
  const suspects = readScripts().filter(([, text]) =>
    /\beval\b|new Function\b|\bFunction\s*[(?)]/.test(text),
  );
  const calls = suspects.flatMap(([file, text]) =>
    findEvaluations(text).map((call) => `${file}: ${call}`),
  );
  expect(calls).toEqual([]);
  expect(readFileSync('dist/index.html', 'utf8')).not.toMatch(
    /<script(?![^>]* src=)|<style|style=/,
  );
});

/**
 * Markup, bidi controls, right-to-left text, multi-code-point emoji, and a long unbreakable word.
 */
const HOSTILE =
  '<img src=x onerror="document.body.dataset.hostile=1"><b data-hostile>' +
  '\u202Egnp.exe\u202C \u2066left\u2069 שלום مرحبا 👩🏽‍💻🇺🇳' +
  'x'.repeat(300);

test('input from a link is treated as text', async ({ page }) => {
  // A name of the maximum length, with the same kinds of content.
  const name = `<b data-hostile>\u202Egnp\u202C שלום 👩🏽‍💻${'x'.repeat(64)}`.slice(0, 64);
  const links = [
    `#/${encodeURIComponent(HOSTILE)}`,
    `${LAB}&${encodeURIComponent(HOSTILE)}=1`,
    `${LAB}&seed=${encodeURIComponent(HOSTILE)}`,
    `${LAB}&claim=${encodeURIComponent(name)}`,
    `${LAB}&find=${encodeURIComponent(HOSTILE.slice(0, 200))}`,
    `${LAB}&x=${packEdits([['drop', name, 'server', 'get', 0, 0]])}`,
    `${LAB}&x=${packEdits([['drop', 'A', 'server', name, 0, 0]])}`,
  ];
  await open(page);
  for (const link of links) {
    await test.step(decodeURIComponent(link).slice(0, 60), async () => {
      await navigate(page, link);
      await expectHarmless(page);
    });
  }
});

test('typed input is treated as text', async ({ page }) => {
  await open(page);
  await page.getByRole('searchbox', { name: 'Search lessons' }).fill(HOSTILE);
  await expect(page.getByText(/^No lesson matches/)).toBeVisible();
  await expectHarmless(page);
  await navigate(page, LAB);
  await typeSeed(page, HOSTILE);
  await expect(page.getByRole('alert')).toContainText('The seed must be a whole number');
  await expectHarmless(page);
});

test('input from a file is treated as text', async ({ page }) => {
  await open(page);
  const run = { format: 'lightcone-run', version: 1, spec: { scenario: 'store/counter', seed: 1 } };
  for (const file of [
    { ...run, title: HOSTILE.slice(0, 200) },
    { ...run, [HOSTILE]: 1 },
    { ...run, format: HOSTILE },
    { ...run, spec: { ...run.spec, scenario: HOSTILE } },
    { ...run, spec: { ...run.spec, variant: HOSTILE } },
    { ...run, view: { claim: HOSTILE.slice(0, 60) } },
  ]) {
    const chooser = page.waitForEvent('filechooser');
    await open(page, '#/');
    await pickFile(page);
    const buffer = Buffer.from(JSON.stringify(file));
    await (await chooser).setFiles({ name: `${HOSTILE.slice(0, 40)}.json`, mimeType: '', buffer });
    await expectHarmless(page);
  }
});

freshTest('a scenario’s node names and stored values are treated as text', async ({ page }) => {
  // A link cannot rename a node, so the scenario is patched in every script of the page.
  const value = HOSTILE.replaceAll(/[\u202a-\u202e\u2066-\u2069]/g, '');
  // A name with an angle bracket is rejected before the run starts.
  const node = value.replaceAll(/[<>]/g, '&');
  await page.route(/assets\/.*\.js$/, async (route) => {
    const script = readFileSync(`dist${new URL(route.request().url()).pathname}`, 'utf8');
    const body = script
      .replaceAll('`server`', `\`${node}\``)
      .replaceAll('`roadster`', `\`${value}\``);
    await route.fulfill({ contentType: 'text/javascript', body });
  });
  await open(page, '#/store/put-versus-update?variant=both-update&seed=1&selected=45');
  await expect(page.getByRole('list', { name: 'Nodes' })).toContainText('&img src=x');
  for (const tab of ['store', 'events', 'state', 'operations', 'verdicts']) {
    await navigate(page, `#/store/put-versus-update?variant=both-update&seed=1&tab=${tab}`);
    await expectHarmless(page);
  }
  await navigate(page, '#/store/put-versus-update?variant=both-update&seed=1&show=topology');
  await expectHarmless(page);
});

/** Changes the route without reloading the page. */
async function navigate(page: Page, hash: string): Promise<void> {
  await page.evaluate((to) => void (location.hash = to), hash);
  await waitForIdle(page);
}

async function expectHarmless(page: Page): Promise<void> {
  await waitForIdle(page);
  await expect(page.locator('[data-hostile], img')).toHaveCount(0);
  // Bidi control characters are made visible and do not change the text direction.
  await expect(page.getByText(/[\u202a-\u202e\u2066-\u2069]/)).toHaveCount(0);
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 844 });
    await expect
      .poll(() => page.evaluate(() => document.documentElement.scrollWidth))
      .toBeLessThanOrEqual(width);
  }
}

async function expectClean(page: Page): Promise<void> {
  await waitForIdle(page);
  expect(await getViolations(page)).toEqual([]);
  const inPage = page.locator('style, script:not([src]), [onclick], object, embed, base');
  await expect(inPage).toHaveCount(0);
}

interface ViolationWindow {
  violations?: string[];
}

async function listenForViolations(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const seen: string[] = ((window as ViolationWindow).violations = []);
    document.addEventListener('securitypolicyviolation', ({ violatedDirective }) =>
      seen.push(violatedDirective),
    );
  });
}

function getViolations(page: Page): Promise<readonly string[]> {
  return page.evaluate(
    () => (window as ViolationWindow).violations ?? ['no listener was installed'],
  );
}

function readScripts(): readonly (readonly [file: string, text: string])[] {
  const files = readdirSync('dist/assets').filter((file) => file.endsWith('.js'));
  return files.map((file) => [file, readFileSync(`dist/assets/${file}`, 'utf8')]);
}

/** Encodes interventions as a link does, as a deflated list of lists. */
function packEdits(rows: readonly unknown[]): string {
  return `1.${deflateRawSync(JSON.stringify(rows)).toString('base64url')}`;
}
