/** ZIP archives and workbooks, and their limits. */
import { describe, expect, test } from 'vitest';
import { readDownload } from './read-download.ts';
import { file, link, NAMELESS, read, toItems, zip } from './testing/submissions.ts';

const ADA = file('Ada');
const BOB = file('Bob');
const FLAGS = 8;
const METHOD = 10;
const CRC = 16;
const SIZE = 24;

/** Overwrites a field in the directory's record of each file whose name starts with `x`. */
function patch(archive, field, value) {
  const bytes = Buffer.from(archive);
  for (const { index } of bytes.toString('latin1').matchAll(/PK\p{Cc}{2}[^]{42}x/gu)) {
    bytes.writeUIntLE(value, index + field, field < CRC ? 2 : 4);
  }
  return bytes;
}

const repeat = (count, name, content) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [name + index, content]));

describe('an archive', () => {
  test('may have backslashes, names in CP437, system files and inner archives', async () => {
    const files = {
      'class\\Zo?\\answers.json': file(),
      'class/Šárka/work.zip': zip({ 'answers.json': file('', '2') }),
      '__MACOSX/class/._answers.json': '\0',
    };
    const text = Buffer.from(zip(files)).toString('latin1').replaceAll('Zo?', 'Zo\x89');
    const { students, unreadable, notices } = await readDownload(
      toItems({ 'a.zip': Buffer.from(text, 'latin1') }),
    );
    expect(notices).toEqual([expect.stringMatching(/encoding .* not UTF-8.*Zoë/)]);
    expect([students.map(({ called, files: [from] }) => [called, from]), unreadable]).toEqual([
      [
        ['Šárka', 'handed-in/a.zip/class/Šárka/work.zip/answers.json'],
        ['Zoë', 'handed-in/a.zip/class/Zoë/answers.json'],
      ],
      [],
    ]);
  });

  test('may have the directory of ZIP64', async () => {
    const plain = Buffer.from(zip({ 'a.json': ADA }));
    const body = plain.subarray(0, -22);
    const end = plain.subarray(-22);
    const records = Buffer.alloc(76);
    records.writeUInt32LE(0x06064b50, 0);
    for (const field of [24, 32]) end.copy(records, field, 10, 12);
    end.copy(records, 40, 12, 16);
    end.copy(records, 48, 16, 20);
    records.writeUInt32LE(0x07064b50, 56);
    records.writeUInt32LE(body.length, 64);
    const wide = Buffer.concat([body, records, end.fill(0xff, 8, 20)]);
    expect(await read({ 'a.zip': wide })).toEqual({ called: ['Ada'], errors: [] });
  });

  test.each([
    [FLAGS, 1, /is encrypted/],
    [METHOD, 14, /another method/],
    [CRC, 0, /is damaged/],
    [SIZE, 150, /is damaged/],
  ])('with field %d set to %d loses only that file', async (field, value, error) => {
    const archive = patch(zip({ 'a.json': ADA, 'x.json': BOB }), field, value);
    expect(await read({ 'a.zip': archive })).toEqual({
      called: ['Ada', '(x)'],
      errors: [expect.stringMatching(new RegExp(`^In a.zip/x.json: .*${error.source}`))],
    });
  });

  test.each([
    ['cut off', () => zip({ 'b.json': BOB }).subarray(0, -30), /damaged or cut off/],
    ['too many entries', () => zip(repeat(5001, 'x', ''), 0), /more than 5,000 entries/],
    ['a stated size', () => patch(zip(repeat(3, 'x', BOB)), SIZE, 19e6), /more than 50 MB/],
    [
      'sizes that lie',
      () => patch(zip(repeat(60, 'x', 'abc'.repeat(2000))), SIZE, 1000),
      /damaged in its archive/,
    ],
    ['depth', () => zip({ 'c.zip': zip({ 'd.zip': zip({ 'b.json': BOB }) }) }), /inside 3 other/],
  ])('of one student does not affect the others: %s', async (_, create, error) => {
    const { called, errors } = await read({
      'a.zip': zip({ 'ada.json': ADA, 'Bob_2_assignsubmission_file/b.zip': create() }, 0),
    });
    expect([called, errors[0]]).toEqual([['Ada', 'Bob'], expect.stringMatching(error)]);
  });

  test('is refused if it has more entries than it states', async () => {
    const archive = Buffer.from(zip({ 'a.json': ADA, 'b.json': BOB }));
    for (const field of [14, 12]) archive.writeUInt16LE(1, archive.length - field);
    expect((await read({ 'a.zip': archive })).errors).toEqual([expect.stringMatching(/damaged/)]);
  });

  test('may have a name that leaves its folder', async () => {
    const files = { 'a.zip': zip({ '../a.json': ADA, '/b.json': BOB }) };
    expect(await read(files)).toEqual({ called: ['Ada', 'Bob'], errors: [] });
  });

  test('is refused when its false sizes have used up the limit', async () => {
    const noise = Uint8Array.from({ length: 1100 }, (_, at) => (at * at * at) % 1021);
    const content = Buffer.concat([noise, new Uint8Array(5000)]);
    expect(await read({ 'a.zip': patch(zip(repeat(300, 'x', content)), SIZE, 2000) })).toEqual({
      called: ['(a.zip)'],
      errors: [expect.stringMatching(/unpacks to more than 200 MB/)],
    });
  });

  test('does not count dependencies or videos towards its limits', async () => {
    const skipped = { ...repeat(5001, 'node_modules/', ''), 'x.mp4': 'video', 'a.json': ADA };
    const inner = patch(zip(skipped, 0), SIZE, 1e9);
    const files = { 'a.zip': zip({ 'Ada_1_assignsubmission_file/a.zip': inner }, 0) };
    expect(await read(files)).toEqual({ called: ['Ada'], errors: [] });
  });
});

test('a large or irrelevant file is never read', async () => {
  const sizes = { 'a.zip': 3e9, 'b.txt': 3e7, 'c.pdf': 9, 'package.json': 9, '.git/HEAD': 9 };
  const { unreadable } = await readDownload(
    Object.entries(sizes).map(([name, size]) => {
      return { path: `a/${name}`, size, read: () => expect.unreachable(name) };
    }),
  );
  expect(unreadable.map(({ error }) => error)).toEqual([
    expect.stringMatching(/larger than 2 GB/),
    expect.stringMatching(/larger than 20 MB/),
    expect.stringMatching(/not a text file/),
  ]);
});

test('a workbook has shared and inline texts, links behind texts, dates and sheets', async () => {
  const inline = (at, text) => `<c r="${at}" t="inlineStr"><is><t>${text}</t></is></c>`;
  const number = (at, value) => `<c r="${at}" s="1"><v>${value}</v></c>`;
  const headings = ['Completion time', 'Student ID', 'Name', 'Your link'];
  const [address, location] = link('', 'new').split('#');
  const rows = [
    headings.map((text, index) => inline(`${'ABCE'[index]}1`, text)).join(''),
    `${number('A2', 46456.5)}${number('B2', '1.2345678E7')}<c r="C2" t="s"><v>1</v></c>`,
    `${number('A3', 46455.5)}<c r="B3"/><c t="s"><v>1</v></c>${inline('E3', link('', 'old'))}`,
    `${inline('C4', 'Bob')}<c r="E4" t="str"><f>HYPERLINK("${NAMELESS}","here")</f><v>here</v></c>`,
    inline('C5', 'Cy'),
  ];
  const workbook = zip({
    'xl/workbook.xml': '<sheet name="List" r:id="b"/><sheet name="Q&amp;A" r:id="a"/>',
    'xl/_rels/workbook.xml.rels':
      '<Relationship Id="a" Target="/xl/worksheets/1.xml"/>' +
      '<Relationship Id="b" Target="worksheets/2.xml"/>',
    'xl/sharedStrings.xml':
      '<si><t/></si><x:si><r><t>Zo&#235;</t></r>' +
      '<r><t xml:space="preserve"> Roe</t></r><rPh><t>z</t></rPh></x:si>',
    'xl/worksheets/1.xml':
      `<row>${rows.join('</row><row>')}</row>` +
      `<hyperlink ref="E2" r:id="h" location="${location}"/>`,
    'xl/worksheets/_rels/1.xml.rels': `<Relationship Id="h" Target="${address}"/>`,
    'xl/worksheets/2.xml': `<row>${inline('A1', 'Name')}</row><row>${inline('A2', 'Dan')}</row>`,
  });
  const download = await readDownload(toItems({ 'a.zip': zip({ 'form.xlsx': workbook }) }));
  expect(download).toMatchObject({
    students: [
      { called: 'Bob' },
      { called: 'Cy', flag: 'Nothing was handed in.' },
      { called: 'Zoë Roe', id: '12345678', answers: [{ text: 'new' }], flag: null },
    ],
    unreadable: [{ from: 'handed-in/a.zip/form.xlsx, sheet “Q&A”, row 5', name: 'Cy' }],
  });
});
