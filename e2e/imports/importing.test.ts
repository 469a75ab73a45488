/** The way in for other tools' files: drops, pickers, the user's choices, progress and errors. */
import { expect, type Page } from '@playwright/test';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { freshTest, test } from '../support/fixtures.ts';
import { inspector, open, openTables, verdict, waitForIdle } from '../support/page-actions.ts';
import { recordRequests } from '../support/requests.ts';

const manual = ['guide/importing', 'reference/imports']
  .map((page) => readFileSync(`docs/${page}.md`, 'utf8'))
  .join('');
const EXAMPLES = new Map(
  [...manual.matchAll(/^```\w+ (\S+)\n(.*?)^```/gms)].map(([, name, text]) => [name!, text!]),
);

function toUpload(name: string, text = EXAMPLES.get(name)!) {
  return { name, mimeType: '', buffer: Buffer.from(text) };
}

const bar = (page: Page) => page.getByRole('region', { name: 'Imported file' });

freshTest(
  'a dropped folder offers its runs, and nothing leaves the browser',
  async ({ page }, info) => {
    const files = {
      'store/1/history.txt': EXAMPLES.get('history.txt')!,
      'store/2/history.edn.gz': gzipSync(EXAMPLES.get('history.edn')!),
      'store/2/results.edn': '{:valid? true}',
      'store/2/rate.png': 'not a picture',
    };
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(info.outputPath(name)), { recursive: true });
      writeFileSync(info.outputPath(name), content);
    }
    await open(page, '#/');
    const requests = recordRequests(page);
    // Only the browser itself can put a folder into a drop.
    const browser = await page.context().newCDPSession(page);
    const data = { items: [], files: [info.outputPath('store')], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
      await browser.send('Input.dispatchDragEvent', { type, x: 300, y: 300, data });
    }
    await expect(verdict(page, 'Key x is not linearizable')).toBeVisible();
    await expect(bar(page).getByRole('button', { name: /^Jepsen: .* valid/ })).toBeVisible();
    await bar(page).getByRole('combobox', { name: 'Input' }).selectOption('store/1');
    await expect(verdict(page, 'The register is linearizable')).toBeVisible();
    expect(requests.others).toEqual([]);

    await page.goto('./#/teach');
    await page.getByLabel('Run folder').setInputFiles(join(info.outputPath('store'), '2'));
    await expect(verdict(page, 'Key x is not linearizable')).toBeVisible();
  },
);

test('a counter can be checked as an object, and the initial value can change', async ({
  page,
}) => {
  const lines = ['0 :invoke :add 1', '0 :ok :add 1', '0 :invoke :read nil', '0 :ok :read 6'];
  await open(page, '#/');
  await page.getByLabel('Run file').setInputFiles(toUpload('counter.txt', lines.join('\n')));
  await expect(bar(page)).toContainText('an eventually consistent counter');
  await bar(page).getByRole('button', { name: 'Model: g-counter or pn-counter' }).click();
  await page.getByRole('combobox', { name: 'Model' }).selectOption('counter');
  await expect(verdict(page, 'is not linearizable')).toBeVisible();
  await page.getByRole('textbox', { name: 'Initial value' }).fill('5');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(verdict(page, 'The counter is linearizable')).toBeVisible();
});

test('a doubt makes the verdict unknown, until an assumption settles it', async ({ page }) => {
  const lines = ['0 :invoke :write 1', '0 :ok :write 1', '1 :invoke :read nil', '1 :ok :read 1'];
  await open(page, '#/');
  const file = toUpload('cut.txt', `${lines.join('\n')}\n1 :inv`);
  await page.getByLabel('Run file').setInputFiles(file);
  await expect(verdict(page, 'The verdict is unknown')).toBeVisible();
  await expect(page.getByText('Under “Assume”, tick harmless-gaps if').first()).toBeVisible();
  await verdict(page, 'The verdict is unknown').click();
  await expect(inspector(page)).toContainText('Under “Assume”');
  await expect(page.locator('body')).not.toContainText('--assume');
  await bar(page).getByRole('button', { name: 'Assume' }).click();
  await page.getByRole('checkbox', { name: 'harmless-gaps' }).click();
  await expect(verdict(page, 'The register is linearizable')).toBeVisible();
});

test('the initial value of a workload settles a doubt, as the page advises', async ({ page }) => {
  const calls = [':read nil', ':read 5', ':add 1', ':add 1', ':read nil', ':read 6'];
  const lines = calls.map((call, index) => `0 ${index % 2 === 0 ? ':invoke' : ':ok'} ${call}`);
  await open(page, '#/');
  await page.getByLabel('Run file').setInputFiles(toUpload('counter.txt', lines.join('\n')));
  await expect(page.getByText('Under “Model”, apply the right initial').first()).toBeVisible();
  await bar(page).getByRole('button', { name: 'Model' }).click();
  await page.getByRole('textbox', { name: 'Initial value' }).fill('5');
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(verdict(page, 'counter: valid')).toBeVisible();
});

test('a weaker model shows its valid order', async ({ page }) => {
  await open(page, '#/');
  await page.getByLabel('Run file').setInputFiles(toUpload('history.edn'));
  await bar(page).getByLabel('Consistency').selectOption('sequential');
  await expect(verdict(page, 'Sequentially consistent')).toBeVisible();
  const order = inspector(page).getByRole('group', { name: 'Order of operations' });
  await expect(order.getByRole('listitem')).toHaveText([/write of 1/, /read of 1/, /write of 2/]);
});

test('a sketch file opens on the sketch screen', async ({ page }) => {
  await open(page, '#/');
  await page.getByLabel('Run file').setInputFiles(toUpload('sketch.txt'));
  await expect(page.getByRole('textbox').first()).toHaveValue(EXAMPLES.get('sketch.txt')!);
});

test('an example opens at its cycle, and is valid at a weaker level', async ({ page }) => {
  await open(page, '#/');
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await page.getByRole('button', { name: /^REPEATABLE READ/ }).click();
  await expect(verdict(page, 'G2-item')).toBeVisible();
  await expect(page.getByRole('figure')).toContainText('must come before');
  const edges = inspector(page).getByRole('group', { name: 'Cycle' }).getByRole('button');
  await expect(edges).toHaveText([/^T31 append 3 7.* rw 1 T31 /, /^T32 .* rw 3 T32 /]);
  await edges.first().press('Enter');
  await expect(edges.first()).toHaveAttribute('aria-current', 'true');
  await expect(inspector(page)).toContainText('p3 calls txn');
  const sentences = page.getByRole('list', { name: /^Why each must come/ }).getByRole('listitem');
  await expect(sentences).toHaveCount(0);
  await page.setViewportSize({ width: 1000, height: 700 });
  await expect(sentences).toHaveText([/^rw 1 T31 /, /^rw 3 T32 /]);
  await bar(page).getByLabel('Isolation level').selectOption('snapshot-isolation');
  await expect(verdict(page, /^Verdict: Snapshot isolation/)).toHaveAttribute('data-tone', 'holds');
});

test('several files give a list of traces, and skew correction can be off', async ({ page }) => {
  await open(page, '#/');
  const names = ['otlp.json', 'jaeger.json', 'zipkin.json'];
  await page.getByLabel('Run file').setInputFiles(names.map((name) => toUpload(name)));
  await expect(bar(page)).toContainText('The slowest failed trace is shown');
  await bar(page).getByRole('button', { name: '3 traces' }).click();
  await page.getByRole('searchbox', { name: 'Search traces' }).fill('reserve');
  await page.getByRole('button', { name: 'shop: reserve' }).click();
  await expect(bar(page)).toContainText('moved 1 span');
  await bar(page).getByRole('checkbox', { name: 'Correct clock skew' }).click();
  await expect(bar(page)).toContainText('Times are as logged');
  await openTables(page, 'Spans');
  await expect(page.getByRole('grid')).toContainText(/20(\.0+)? ms.*30(\.0+)? ms/);
});

freshTest('a spreadsheet’s CSV opens by a drop and by the picker', async ({ page }, info) => {
  const text = EXAMPLES.get('events.csv')!;
  const saved = `Run 1;;;;\n;;;;\n${text.toUpperCase().replace(/,(?! )/g, ';')}`;
  writeFileSync(info.outputPath('events.csv'), `\ufeff${saved}`, 'utf16le');
  // This page also takes a class's download as CSV.
  await open(page, '#/teach');
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [info.outputPath('events.csv')], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
    await browser.send('Input.dispatchDragEvent', { type, x: 300, y: 300, data });
  }
  await expect(verdict(page, 'Key X is not linearizable')).toBeVisible();

  const forgetful = ['0\tok\t[[:w 1 1]]', '1\tok\t[[:r 1 nil]]'];
  await page.goto('./#/');
  await page
    .getByLabel('Run file')
    .setInputFiles(toUpload('a.tsv', ['process\ttype\tvalue', ...forgetful].join('\r\n')));
  await expect(page.getByText('no read saw another transaction’s write').first()).toBeVisible();
});

test('an error names the line, and a refusal names the format', async ({ page }) => {
  const broken = EXAMPLES.get('history.edn')!.replace('[:x 2]}', '[:x 2}}');
  await open(page, '#/');
  await page.getByLabel('Run file').setInputFiles(toUpload('broken.edn', broken));
  await expect(page.getByRole('alert')).toContainText('Line 3');
  await page.getByLabel('Run file').setInputFiles(toUpload('x', '{"vars":[],"states":[]}'));
  await expect(page.getByRole('alert')).toContainText('This is an ITF trace');
});

freshTest('reading shows its progress, and can be cancelled', async ({ page }) => {
  await open(page, '#/');
  // The worker's script never arrives, so the reading lasts until it is cancelled.
  await page.route('**/assets/import-worker-*.js', () => undefined);
  await page.getByLabel('Run file').setInputFiles(toUpload('history.edn'));
  const progress = page.getByRole('region', { name: 'Opening the file' });
  await expect(progress.getByRole('progressbar')).toBeVisible();
  await expect(page.locator('body[data-idle]')).toHaveCount(0);
  await progress.getByRole('button', { name: 'Cancel' }).click();
  await waitForIdle(page);
  await expect(progress).toHaveCount(0);
  await expect(bar(page)).toHaveCount(0);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.getByLabel('Run file').setInputFiles(toUpload('history.edn'));
  await expect(bar(page)).toBeVisible();
});
