/** Grading of a class in the page. `grading/class/` tests the marks themselves. */
import { expect, type Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { readFileSync, writeFileSync } from 'node:fs';
import { toConfidenceFields } from '../../sim-core/teaching/answer.ts';
import { writeAnswers, writeAnswersLink } from '../../sim-core/teaching/submission.ts';
import { findAxeViolations } from '../support/axe.ts';
import { freshTest, test } from '../support/fixtures.ts';
import { readCli } from '../support/node.ts';
import { open, waitForIdle, LONG_WAIT } from '../support/page-actions.ts';
import { recordRequests } from '../support/requests.ts';

/** Ruling out the impossible outcome would take seconds. */
const SOLUTION = readFileSync('examples/lesson.ts', 'utf8').replace(/^ *'0': {[^}]*},\n/m, '');
const STARTER = SOLUTION.replace(/\/\/ BEGIN SOLUTION[^]*END SOLUTION/, '// Your code');
const FORGETFUL = SOLUTION.replace('me.state.seen.add(id);', '');

const PACK = {
  format: 'lightcone-pack',
  version: 1,
  id: 'bank',
  title: 'Banking',
  steps: [
    { protocol: 'twice', title: 'Twice', source: STARTER, view: { ask: true } },
    { assignment: 'once', title: 'Once', source: STARTER },
    { question: 'who', ask: 'Who retries?', choices: ['The client', 'The bank'] },
    { question: 'why', ask: 'Why?' },
  ],
};

function handIn(name: string, possible: readonly number[]): string {
  const run = { variant: 'forgets-requests', seed: 1, parameters: {}, sure: 'sure' };
  const answers = [
    { protocol: 'bank/twice', ...run, possible },
    { question: 'bank/who', choice: 0, text: 'The client' },
    { question: 'bank/why', text: `${name} blames a slow reply.` },
  ];
  const about = { name, pack: 'bank', saved: '2027-03-01T10:15:00Z' };
  return JSON.stringify({ format: 'lightcone-answers', version: 1, ...about, answers });
}

const DOWNLOAD = zipSync({
  'Ada Lovelace_1_assignsubmission_file/answers.json': strToU8(handIn('Ada', [0, 1])),
  'Zoë Roe_2_assignsubmission_file/answers.json': strToU8(handIn('Zoë', [0])),
  'Zoë Roe_2_assignsubmission_file/a.ts': strToU8(`${FORGETFUL}\nvoid 1;`),
  'Zoë Roe_2_assignsubmission_file/b.ts': strToU8(FORGETFUL),
});

freshTest(
  'a ZIP on a course gives the terminal’s CSV, and sends nothing',
  async ({ page }, info) => {
    const zip = info.outputPath('class.zip');
    const pack = info.outputPath('pack.json');
    const solutions = { once: { source: SOLUTION }, who: { choice: 0 } };
    writeFileSync(zip, DOWNLOAD);
    writeFileSync(pack, JSON.stringify({ ...PACK, solutions }));
    await open(page, '#/teach');
    await page.getByLabel('Run file').setInputFiles(pack);
    await expect(page.getByRole('heading', { name: 'Banking', level: 1 })).toBeVisible();
    const requests = recordRequests(page);
    // Only the browser itself can put a file from disk into a drop.
    const browser = await page.context().newCDPSession(page);
    const data = { items: [], files: [zip], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
      await browser.send('Input.dispatchDragEvent', { type, x: 300, y: 300, data });
    }
    const downloaded = page.waitForEvent('download', LONG_WAIT);
    await page.getByRole('button', { name: 'Save CSV' }).click(LONG_WAIT);
    const csv = readFileSync(await (await downloaded).path(), 'utf8');
    await expect(page.getByRole('row', { name: /^Ada Lovelace/ })).toContainText('2 of 4✓·✓?');
    await expect(page.getByRole('rowgroup').last()).toContainText(/1 of 4✕✕✓\?.*a\.ts/);
    await expect(page.getByText('Zoë blames a slow reply.')).toBeVisible();
    await page.getByRole('button', { name: 'Zoë Roe' }).click();
    await expect(page.getByRole('table').getByRole('listitem').first()).toContainText('deposit');
    const code = page.getByRole('link', { name: 'Open the code' });
    await expect(code).toHaveAttribute('href', /^#\/playground\/protocol\?code=/);
    await waitForIdle(page);
    expect(requests.others).toEqual([]);
    expect(requests.siteFiles.join()).toContain('assignment-worker');
    expect(await findAxeViolations(page)).toEqual([]);
    expect(csv).toBe(await readCli('grade', '--pack', pack, '--csv', zip));
  },
);

freshTest(
  'grading can be stopped, and names the questions without a solution',
  async ({ page }) => {
    await open(page, '#/teach');
    await choose(page, 'Run file', JSON.stringify({ ...PACK, steps: PACK.steps.slice(2) }));
    // The list of courses has a link of the same name.
    await expect(page.getByRole('heading', { name: 'Banking', level: 1 })).toBeVisible();
    await page.getByRole('link', { name: 'Grade a class' }).click();
    await expect(page.getByText(/has no correct choice for “Who retries\?”/)).toBeVisible();
    // The worker never loads, so the job is still going on.
    await page.route('**/class-worker-*', () => undefined);
    await choose(page, 'Class files', handIn('Ada', [0]));
    await expect(page.getByRole('progressbar', { name: 'Grading' })).toBeVisible();
    await expect(page.locator('body')).not.toHaveAttribute('data-idle');
    await page.getByRole('button', { name: 'Stop' }).click();
    await waitForIdle(page);
    await page.unroute('**/class-worker-*');
    await page.getByRole('button', { name: 'Grade again' }).click();
    await waitForIdle(page);
    await expect(page.getByRole('row', { name: /^Ada/ })).toContainText('0 of 2??');
  },
);

freshTest('drops add up, and points for free text outlast the tab', async ({ page, context }) => {
  const solved = { ...PACK, steps: PACK.steps.slice(2), solutions: { who: { choice: 0 } } };
  await open(page, '#/teach');
  await choose(page, 'Run file', JSON.stringify(solved));
  await expect(page.getByRole('heading', { name: 'Banking', level: 1 })).toBeVisible();
  await page.getByRole('link', { name: 'Grade a class' }).click();
  await choose(page, 'Class files', handIn('Ada', [0]), 'answers.json');
  await mark(page, 'Ada', '0.5');
  // A drop anywhere on the page takes this route.
  await choose(page, 'Run file', handIn('Ben', [0]), 'answers.json');
  await expect(page.getByRole('row', { name: /^Ben/ })).toContainText('2027-03-01 10:15 UTC');
  await choose(page, 'Class files', handIn('Ben', [0]), 'answers.json');
  await waitForIdle(page);
  await expect(page.getByRole('rowheader')).toHaveText(['Ada', 'Ben']);

  const other = await context.newPage();
  await other.goto(page.url());
  await choose(other, 'Class files', handIn('Ben', [0]));
  await mark(other, 'Ben', '1');
  await expect(page.getByRole('row', { name: /^Ben/ })).toContainText('2 of 2');
  await other.close();

  await page.reload();
  await choose(page, 'Class files', handIn('Ada', [0]));
  const downloaded = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save CSV' }).click();
  const csv = readFileSync(await (await downloaded).path(), 'utf8');
  expect(csv).toMatch(/^Ada,,,1,2,1\.5,1,0\.5,.*,Ada blames a slow reply\./m);
  await page.getByRole('button', { name: 'Start again' }).click();
  await expect(page.getByRole('table')).toBeHidden();
});

test('an unclear layout asks for the level of the students', async ({ page }) => {
  const paths = ['kim/ada/answers.json', 'kim/bob/answers.json', 'lee/cy/answers.json'];
  const text = writeAnswers({ answers: [{ question: 'bank/why', text: 'So.' }] });
  const archive = zipSync(Object.fromEntries(paths.map((path) => [path, strToU8(text)])));
  await open(page, '#/teach?grade');
  await choose(page, 'Class files', archive, 'class.zip');
  await expect(page.getByRole('rowheader')).toHaveText(['ada!', 'bob!', 'cy']);
  await page.getByRole('button', { name: 'kim, lee' }).click();
  await expect(page.getByRole('rowheader')).toHaveText(['kim', 'lee']);
});

test('a ZIP may have a workbook, a page, a mail and a file in another encoding', async ({
  page,
}) => {
  const toLink = (text: string) =>
    `https://example.org/${writeAnswersLink({ answers: [{ question: 'bank/why', text }] })}`;
  const toRow = (...cells: string[]) =>
    `<row>${cells.map((cell) => `<c t="str"><v>${cell}</v></c>`).join('')}</row>`;
  const archive = zipSync({
    'a.xlsx': zipSync({
      'xl/workbook.xml': strToU8('<sheet r:id="a"/>'),
      'xl/_rels/workbook.xml.rels': strToU8('<Relationship Id="a" Target="worksheets/1.xml"/>'),
      'xl/worksheets/1.xml': strToU8(toRow('Name', 'Link') + toRow('Ada', toLink('1'))),
    }),
    'b.html': strToU8(`<table><tr><th>Name<th>Link<tr><td>Bob<td>${toLink('2')}</table>`),
    'c.eml': strToU8(`From: =?iso-8859-1?q?Zo=EB?= <z@example.org>\n\n${toLink('3')}`),
    'd.txt': strToU8(`René: ${toLink('4')}`, true),
  });
  await open(page, '#/teach?grade');
  await choose(page, 'Class files', archive, 'class.zip');
  await expect(page.getByRole('rowheader')).toHaveText([/^Ada/, /^Bob/, /^Zoë/, /d\.txt/]);
  await expect(page.getByText(/Save it as UTF-8/).first()).toBeVisible();
});

freshTest('a stop keeps the finished rows, and the rest can follow', async ({ page }) => {
  const steps = PACK.steps.slice(1, 3);
  const solutions = { once: { source: SOLUTION }, who: { choice: 0 } };
  await open(page, '#/teach');
  await choose(page, 'Run file', JSON.stringify({ ...PACK, steps, solutions }));
  await expect(page.getByRole('heading', { name: 'Banking', level: 1 })).toBeVisible();
  await page.getByRole('link', { name: 'Grade a class' }).click();
  // The grader of code never loads, so only the student without code is finished.
  await page.route('**/assignment-worker-*', () => undefined);
  await choose(page, 'Class files', DOWNLOAD, 'class.zip');
  await expect(page.getByText('Grading code: 0 of 1 student')).toBeVisible();
  await page.getByRole('button', { name: 'Stop' }).click();
  await expect(page.getByText('partial: 1 of 2 students is not graded')).toBeVisible();
  await expect(page.getByRole('row', { name: /^Ada/ })).toContainText('1 of 2');
  await expect(page.getByRole('row', { name: /^Zoë/ })).toContainText('not graded');
  await page.unroute('**/assignment-worker-*');
  await page.getByRole('button', { name: 'Grade the rest' }).click();
  await expect(page.getByRole('row', { name: /^Zoë/ })).toContainText('1 of 2', LONG_WAIT);
});

test('on a course, one file of answers can be graded, and a history opens', async ({ page }) => {
  await open(page, '#/teach?course=syllabus');
  const run = { lesson: 'store/counter', variant: 'get-update', seed: 1, parameters: {} };
  const answers = [{ ...run, choice: 0, ...toConfidenceFields(null) }];
  await choose(page, 'Run file', writeAnswers({ answers }), 'late-s1234.json');
  await expect(page.getByRole('button', { name: 'Restore my answers' })).toBeVisible();
  await expect(page.getByText('One outcome predicted, confidence not chosen')).toBeVisible();
  await page.getByRole('button', { name: 'Grade these answers' }).click();
  await expect(page.getByRole('row', { name: /late-s1234/ })).toBeVisible(LONG_WAIT);
  await expect(page).toHaveURL(/course=syllabus&grade$/);
  await open(page, '#/teach?course=syllabus');
  const write = ':process 0 :f :write :value 1';
  await choose(
    page,
    'Run file',
    `{:type :invoke ${write}}\n{:type :ok ${write}}`,
    'run/history.edn',
  );
  await expect(page.getByRole('img', { name: /^Space-time/ })).toBeVisible();
});

freshTest(
  'a picker starts the class worker, and drops a broken one',
  async ({ page, browserErrors }) => {
    await open(page, '#/teach');
    const events: string[] = [];
    page.on('worker', (worker) => {
      if (!worker.url().includes('class-worker')) return;
      events.push('start');
      worker.on('close', () => events.push('end'));
    });
    const openPicker = async () => {
      const chooser = page.waitForEvent('filechooser');
      await page.getByRole('button', { name: 'Open', exact: true }).click();
      await page.getByRole('button', { name: 'Open a file' }).click();
      return chooser;
    };
    await page.route('**/recognise-*', (route) => route.abort());
    await openPicker();
    await expect.poll(() => events).toEqual(['start', 'end']);
    await page.unroute('**/recognise-*');
    expect(browserErrors.splice(0).join()).toContain('recognise-');
    const picker = await openPicker();
    await expect.poll(() => events).toEqual(['start', 'end', 'start']);
    await picker.setFiles('examples/postgres/serializable.edn');
    await expect(page.getByRole('img', { name: /^Space-time/ })).toBeVisible();
    await expect.poll(() => events).toEqual(['start', 'end', 'start', 'end']);
  },
);

async function mark(page: Page, student: string, points: string): Promise<void> {
  const group = page.getByRole('radiogroup', { name: `Points for ${student}` });
  await group.getByRole('radio', { name: points, exact: true }).click();
}

async function choose(
  page: Page,
  input: string,
  text: string | Uint8Array,
  name = 'a.json',
): Promise<void> {
  const file = { name, mimeType: 'text/plain', buffer: Buffer.from(text) };
  await page.getByLabel(input).setInputFiles(file);
}

test('a late course file and a cut-off file are added to the table', async ({ page }) => {
  const course = { ...PACK, steps: PACK.steps.slice(2) };
  const drop = async (name: string, text: string) => {
    const files = [{ name, mimeType: 'application/json', buffer: Buffer.from(text) }];
    await page.getByLabel('Run file').setInputFiles(files);
    await waitForIdle(page);
  };
  await open(page, '#/teach');
  await drop('mine.json', JSON.stringify({ ...course, solutions: { who: { choice: 0 } } }));
  await page.getByRole('link', { name: 'Grade a class' }).click();
  await drop('Ada.json', handIn('Ada', [0]));
  await expect(page.getByRole('row', { name: /^Ada/ })).toContainText('1 of 2', LONG_WAIT);
  await drop('Cy.json', JSON.stringify(course));
  await drop('Dee.json', handIn('Dee', [0]).slice(0, 200));
  for (const name of [/^\(?Cy/, /^\(?Dee/])
    await expect(page.getByRole('row', { name })).toBeVisible();
  await expect(page.getByRole('row', { name: /^Ada/ })).toContainText('1 of 2');
});
