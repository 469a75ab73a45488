/** A lecturer writes, hands out and grades a course of their own, with only a static host. */
import { expect, type Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { readFileSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { inflateRawSync } from 'node:zlib';
import { freshTest } from '../support/fixtures.ts';
import { stepToOverview, waitForIdle, openAsNewUser, LONG_WAIT } from '../support/page-actions.ts';
import { serve } from '../support/static-host.ts';

const SOLUTION = 'if (number < me.state.latest) return;';
const SOURCE = `import { protocol } from 'lightcone';

export default protocol('A late reading', (sim) => {
  const sensor = sim.role('sensor');
  const display = sim.role('display', { state: { shown: 0, latest: 0 } });

  sensor.onStart((me) => {
    me.send(display, 'reading', { number: 1, degrees: 18 });
    me.send(display, 'reading', { number: 2, degrees: 21 });
  });
  display.on('reading', (me, { number, degrees }) => {
    // BEGIN SOLUTION: ignore an outdated reading.
    ${SOLUTION}
    // END SOLUTION
    me.state.latest = number;
    me.state.shown = degrees;
    me.mark('shows', degrees);
  });

  sim.network({ latency: [1, 20] });
  sim.atEnd('the newest reading is shown', () => display.state.shown === 21, {
    explain: () => \`The display ends at \${display.state.shown} degrees, and not at 21.\`,
  });

  sim.lesson({
    setting: 'A sensor sends two readings. Messages can overtake each other, and none is lost.',
    fix: { text: 'The display compares the numbers of the readings.' },
  });
  sim.question('What can the display show at the end?', {
    nothing: () => display.state.shown === 0,
    '18 degrees': () => display.state.shown === 18,
    '21 degrees': () => display.state.shown === 21,
  });
  sim.step('The display shows {data} degrees.', { mark: 'shows', nth: 2 });
  sim.assignment({ role: display, task: 'Keep the newest reading on the display.' });
});
`;

const STUDENTS = [
  {
    name: 'Ada Lovelace',
    ticks: ['18 degrees', '21 degrees'],
    code: 'if (me.state.latest >= number) return;',
  },
  { name: 'Zoë Roe', ticks: ['21 degrees'], code: 'if (me.state.latest > 0) return;' },
] as const;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const editor = (page: Page) => page.getByRole('textbox', { name: 'Protocol source' });

freshTest('an original lesson and assignment need no terminal', async ({ page }, info) => {
  freshTest.slow();
  const server = await serve('dist', '/courses/lightcone/');
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}/courses/lightcone/`;
  try {
    await writeAndPreview(page, site);
    const { students, own } = await makeCourse(page, site);

    const files: Record<string, Uint8Array> = {};
    for (const [index, student] of STUDENTS.entries()) {
      const folder = `${student.name}_${index + 1}_assignsubmission_file`;
      files[`${folder}/answers.json`] = strToU8(await takeCourse(page, site, students, student));
    }
    const zip = info.outputPath('download.zip');
    writeFileSync(zip, zipSync(files));

    await openCourse(page, site, own);
    // Only the browser itself can put a file from disk into a drop.
    const session = await page.context().newCDPSession(page);
    const data = { items: [], files: [zip], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
      await session.send('Input.dispatchDragEvent', { type, x: 300, y: 300, data });
    }
    const [header, ada, zoe] = (await saveFile(page, 'Save CSV')).split(/\r?\n/);
    expect(header).toContain('1. A late reading: question,2. A late reading,');
    await expect(page.getByRole('row', { name: /^Ada Lovelace/ })).toContainText('2 of 2✓✓');
    await expect(page.getByRole('row', { name: /^Zoë Roe/ })).toContainText('0 of 2✕✕');
    expect(ada).toMatch(/^Ada Lovelace,\d*,,2,2,1,1,/);
    expect(zoe).toMatch(/^Zoë Roe,\d*,,0,2,0,0,.*The display ends at 18 degrees/);
  } finally {
    server.close();
  }
});

async function writeAndPreview(page: Page, site: string): Promise<void> {
  await page.goto(`${site}#/playground`);
  await waitForIdle(page);
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(SOURCE);
  await button(page, 'Preview as a student').click();
  await waitForIdle(page);
  await answer(page, ['18 degrees']);
  await link(page, 'See the assignment').click();
  await expect(editor(page)).toContainText('// Your code: ignore an outdated reading.');
  await expect(editor(page)).not.toContainText(SOLUTION);
  expect(await page.evaluate(() => localStorage.getItem('lightcone.answers'))).toBeNull();
}

async function makeCourse(page: Page, site: string) {
  await page.goto(`${site}#/teach?make`);
  await page.getByLabel('Title').fill('Sensors');
  await button(page, 'Add draft').click();
  await waitForIdle(page);
  await expect(page.getByText(/was added as a lesson and an assignment/)).toBeVisible();
  const students = await saveFile(page, 'Save for students');
  const own = await saveFile(page, 'Save with solutions');
  expect(own).toContain(SOLUTION);
  expectNoSolution(students);
  expectNoSolution(unpack(await page.getByLabel('Link', { exact: true }).inputValue()));
  return { students, own };
}

/** Returns the student's submission. */
async function takeCourse(
  page: Page,
  site: string,
  pack: string,
  { ticks, code }: (typeof STUDENTS)[number],
): Promise<string> {
  await openCourse(page, site, pack);
  await link(page, 'Start').click();
  await answer(page, ticks);
  expectNoSolution(unpack(page.url()));
  await stepToOverview(page);
  await button(page, 'See the fix').click();
  await stepToOverview(page);
  await button(page, 'Go to the assignment').click();
  await expect(editor(page)).toBeFocused();
  expectNoSolution(unpack(page.url()));
  await page.keyboard.insertText(code);
  await link(page, 'Hand in').click();
  await expect(page.getByText('2 of 2 answered')).toBeVisible();
  const submission = await saveFile(page, 'Save as a file');
  expectNoSolution(submission);
  expect(await page.evaluate(() => localStorage.getItem('lightcone.confirmed-code'))).toBeNull();

  return submission;
}

async function openCourse(page: Page, site: string, pack: string): Promise<void> {
  await openAsNewUser(page, `${site}#/teach`);
  const file = { name: 'sensors.json', mimeType: 'application/json', buffer: Buffer.from(pack) };
  await page.getByLabel('Run file').setInputFiles(file);
  await expect(page.getByRole('heading', { name: 'Sensors', level: 1 })).toBeVisible();
  await waitForIdle(page);
}

async function answer(page: Page, ticks: readonly string[]): Promise<void> {
  for (const name of ticks) await page.getByRole('checkbox', { name }).check();
  await button(page, 'Check').click();
  await waitForIdle(page);
}

async function saveFile(page: Page, name: string): Promise<string> {
  const downloaded = page.waitForEvent('download', LONG_WAIT);
  await button(page, name).click(LONG_WAIT);
  return readFileSync(await (await downloaded).path(), 'utf8');
}

/** Returns the code or the course in a link. */
function unpack(url: string): string {
  const [, packed = ''] = /(?:code=2|packed=1)\.([\w-]+)/.exec(url) ?? [];
  return inflateRawSync(Buffer.from(packed, 'base64url')).toString();
}

function expectNoSolution(text: string): void {
  expect(text).toContain('// Your code: ignore an outdated reading.');
  expect(text).not.toContain(SOLUTION);
  expect(text).not.toContain('SOLUTION');
}
