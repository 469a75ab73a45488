/**
 * Submissions in the forms that teachers receive. These tests read and group them without marking.
 */
import { describe, expect, test } from 'vitest';
import { ADA, BOB, file, link, NAMELESS, PAGE, read } from './testing/submissions.ts';
import { readDownload } from './read-download.ts';

const COURSE = `${PAGE}#/teach?course=semester`;
const NO_LINK = 'There is no submission link.';

const safeLink = (url: string) =>
  `https://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(url)}&data=05%7C01`;
const proofpointV2 = (url: string) => {
  const encoded = encodeURIComponent(url).replaceAll('-', '%2D').replaceAll('_', '%5F');
  const swapped = encoded.replaceAll('%2F', '_').replaceAll('%', '-');
  return `https://urldefense.proofpoint.com/v2/url?u=${swapped}&d=DwMFaQ&c=abc&e=`;
};
const proofpointV3 = (url: string) => {
  const moved = Buffer.from(url.match(/[#%]/g)!.join('')).toString('base64url');
  return `https://urldefense.com/v3/__${url.replaceAll(/[#%]/g, '*')}__;${moved}!!AbC!dEf$`;
};
const wrap = (text: string, width: number, by: string) =>
  text.match(new RegExp(`.{1,${width}}`, 'g'))!.join(by);

describe('a rewritten link is graded once', () => {
  const REWRITES: Record<string, (url: string) => string> = {
    'with %23': (url) => url.replace('#', '%23'),
    'percent-encoded twice': (url) => encodeURIComponent(encodeURIComponent(url)),
    'Safe Links': safeLink,
    'Google around Safe Links': (url) =>
      `https://www.google.com/url?q=${encodeURIComponent(safeLink(url))}&sa=D`,
    'Proofpoint v2': proofpointV2,
    'Proofpoint v3': proofpointV3,
    'Proofpoint v3 around Safe Links': (url) => proofpointV3(safeLink(url)),
    'Safe Links around Proofpoint v2': (url) => safeLink(proofpointV2(url)),
    'HTML entities': (url) => url.replace('=', '&equals;').replaceAll('.', '&#x2e;'),
    'JSON escapes': (url) => url.replaceAll('/', '\\/').replaceAll('.', '\\u002e'),
    'quoted-printable': (url) => wrap(url.replace('=', '=3D'), 75, '=\r\n'),
    'wrapped in a reply': (url) => wrap(url, 36, '\n> '),
    Slack: (url) => `<${url}|${url.slice(0, 70)}…>`,
    Markdown: (url) => `[${url.replaceAll(/[_.-]/g, '\\$&')}](${url})`,
    'in italics': (url) => `_${url}_`,
    'inside prose': (url) => `(${url}).Thanks`,
    'with zero-width spaces': (url) => wrap(url, 20, '\u200b'),
    'as target and text': (url) => `<a href="${safeLink(url)}">${wrap(url, 50, '<wbr>')}</a>`,
  };

  test.each(Object.entries(REWRITES))('%s', async (_, rewrite) => {
    const both = { called: ['Ada', 'Bob'], errors: [] };
    expect(await read({ 'a.txt': `Mine is ${ADA}\nAnd this ${rewrite(BOB)}\n` })).toEqual(both);
    const cell = `"${rewrite(NAMELESS).replaceAll('"', '""')}"`;
    expect(await read({ 'a.csv': `Name,Link\nAda,${NAMELESS}\nBob,${cell}\n` })).toEqual(both);
    expect(await readDownload([{ link: rewrite(BOB) }])).toMatchObject({
      students: [{ name: 'Bob' }],
      unreadable: [],
    });
  });
});

describe('a table', () => {
  const rows = [
    ['Name', 'Comment', 'Link'],
    ['Šárka', 'a, b; c', NAMELESS],
    ['Zoë', '', NAMELESS],
  ];
  const csv = (separator: string, end = '\r\n') =>
    rows.map((row) => row.map((cell) => `"${cell}"`).join(separator)).join(end);
  const utf16 = (text: string) => Buffer.from(text, 'utf16le');

  test.each<[string, string | Buffer]>([
    ['commas and a byte order mark', `\ufeff${csv(',')}`],
    ['semicolons', csv(';')],
    ['tabs', csv('\t')],
    ['pipes', csv('|')],
    ['carets', csv('^')],
    ['colons', csv(':')],
    ['colons and no quotes', csv(':').replaceAll('"', '').replaceAll('.org', '.org:8080')],
    ['a space after each comma', csv(', ')],
    ['carriage returns', csv(',', '\r')],
    ['a sep= line', `sep=^\n${csv('^')}`],
    ['titles and empty rows', `Week 1\n,,\n${csv(',', '\n,,\n')}`],
    ['a stray NUL', csv(',').replace('Zoë', 'Zoë\0')],
    ['a Markdown fence', ['```csv', csv(','), '```'].join('\n')],
    ['UTF-16 LE', utf16(`\ufeff${csv('\t')}`)],
    ['UTF-16 BE', utf16(`\ufeff${csv('\t')}`).swap16()],
    ['Markdown', `| Name | Link |\n|---|---|\n| Šárka | ${NAMELESS} |\n| Zoë | ${NAMELESS} |`],
  ])('is read with %s', async (_, content) => {
    for (const name of ['a.csv', 'a.txt']) {
      expect(await read({ [name]: content })).toEqual({ called: ['Šárka', 'Zoë'], errors: [] });
    }
  });

  test.each([
    ['Student', 'Ada Lovelace', 'Ada Lovelace'],
    ['Surname,First name', 'Lovelace,Ada', 'Ada Lovelace'],
    ['Name,Vorname', 'Lovelace,Ada', 'Ada Lovelace'],
    ['Nom,Prénom', 'Lovelace,Ada', 'Ada Lovelace'],
    ['File name,What is your name?', 'a.txt,Ada', 'Ada'],
    ['Timestamp,Email Address', '2027-03-01,ada@example.org', 'ada@example.org'],
    ['姓名', '王芳', '王芳'],
  ])('takes the name from %s', async (headings, cells, name) => {
    const table = `${headings},Link\n${cells},${NAMELESS}`;
    expect(await read({ 'a.csv': table })).toEqual({ called: [name], errors: [] });
  });

  test.each([
    ['Course,Name,Student', 'DB,Homework 1,'],
    ['Name,Submitted by', 'Raft,'],
    ['Name,Author', 'Raft,'],
    ['Name,Wer', 'Homework 1,'],
    ['Kurs,Wer', 'DB,'],
  ])('with the columns %s does not name students after the task', async (headings, task) => {
    const table = `${headings},Link\n${task}Ada,${NAMELESS}\n${task}Bob,${NAMELESS}`;
    expect(await read({ 'a.csv': table })).toEqual({ called: ['Ada', 'Bob'], errors: [] });
  });

  test.each([' ', ':', '~'])('without a header has names before “%s”', async (separator) => {
    const table = ['Ada Roe', 'Bob'].map((name) => name + separator + NAMELESS).join('\n');
    expect(await read({ 'a.csv': table })).toEqual({ called: ['Ada Roe', 'Bob'], errors: [] });
  });

  test.each([
    ['a.csv', `Name,Raft,Paxos\nAda,,${ADA}\nBob,${BOB},https://example.org/drive/1`],
    ['a.csv', `Name,Week 1,Week 2\nAda,${ADA},\nBob,${BOB},https://example.org/drive/1`],
    ['a.csv', `Name,Link,Notes\nAda,${ADA},\nBob,${BOB},https://eu.protection.sophos.com?u=a`],
    ['a.csv', `Name,Link,Site\nAda,${ADA},https://example.org/ada\nBob,${BOB} bit.ly/abc,`],
    ['a.txt', `Ada: ${ADA}\nBob: ${BOB} and https://bit.ly/abc`],
    [
      'a.json',
      JSON.stringify([
        { name: 'Ada', avatar: 'https://example.org/ada.png', week1: ADA },
        { name: 'Bob', week1: BOB, week2: 'https://example.org/drive/1' },
      ]),
    ],
  ])('%# (%s) reports an unreadable link beside a submission', async (name, content) => {
    expect(await read({ [name]: content })).toEqual({
      called: ['Ada', 'Bob'],
      errors: [expect.stringMatching(/\(Bob\): .* is not a submission/)],
    });
  });

  test.each(['Will send tomorrow', 'Ill', 'No link'])(
    'does not take “%s” for a heading',
    async (text) => {
      expect(await read({ 'a.csv': `Bob Ray,${text}\nAda,${NAMELESS}` })).toEqual({
        called: ['Ada', 'Bob Ray'],
        errors: [`In a.csv, line 1 (Bob Ray): ${NO_LINK}`],
      });
    },
  );

  test('names every row that it cannot grade', async () => {
    const lines = [
      'Name,Link',
      `Ada,"Hello,\n${ADA}"`,
      'Bob,',
      `Cleo,${ADA.slice(0, -30)}`,
      `Dan,${COURSE}`,
      'Eve,https://example.org/drive/1',
      `Fay,${link('Fay')} ${COURSE}`,
    ];
    expect(await read({ 'a.csv': lines.join('\n') })).toEqual({
      called: ['Ada', 'Bob', 'Cleo', 'Dan', 'Eve', 'Fay'],
      errors: [
        `In a.csv, line 4 (row 3) (Bob): ${NO_LINK}`,
        expect.stringMatching(/row 4\) \(Cleo\): .*cut off/),
        expect.stringMatching(/\(Dan\): .*course=semester is not a submission/),
        expect.stringMatching(/\(Eve\): .*drive\/1 is not a submission/),
        expect.stringMatching(/\(Fay\): .*course=semester is not a submission/),
      ],
    });
  });

  test('loses no row to a missing header or an unbalanced quote', async () => {
    expect(await read({ 'a.csv': `Bob,forgot it\nAda,${NAMELESS}` })).toEqual({
      called: ['Ada', 'Bob'],
      errors: [`In a.csv, line 1 (Bob): ${NO_LINK}`],
    });
    expect(
      await read({ 'a.csv': `Name,Link\n"Ada,${NAMELESS}\nBob,\n"Cleo",${NAMELESS}` }),
    ).toEqual({
      called: ['Ada', 'Bob', 'Cleo'],
      errors: [`In a.csv, line 3 (Bob): ${NO_LINK}`],
    });
  });
});

describe('an export', () => {
  const records = [
    { name: 'Ada', link: NAMELESS },
    { name: 'Bob', link: '' },
    { name: 'Zoë', link: NAMELESS },
  ];
  const nested = records.map(({ name, link: url }, id) => ({ id, user: { name }, url }));
  const cells = records.map(({ name, link: url }) => {
    const profile = `<a href="https://example.org/user">${name.replace('ë', '&euml;')}</a>`;
    return `<tr><td>${profile}<td>${url && `<a href='${url}'>open</a>`}`;
  });
  const toJson = JSON.stringify;

  test.each([
    ['a.json', toJson(records).replaceAll('/', '\\/')],
    ['a.jsonl', records.map((record) => toJson(record)).join('\n')],
    ['a.json', toJson({ name: 'Course', tasks: [{ name: 'Task', submissions: nested }] })],
    ['a.json', toJson({ count: 3, data: nested })],
    ['a.json', toJson({ values: [['Name', 'Link'], ...records.map(Object.values)] })],
    ['a.html', `<a href="${PAGE}">Home</a><table><tr><th>Name<th>Link${cells.join('')}</table>`],
    ['a.html', `<table>${cells.join('')}</table>`],
    ['a.json', toJson(Object.fromEntries(records.map(Object.values)))],
  ])('%# (%s) has names, and lists the student without a link', async (name, content) => {
    expect(await read({ [name]: content })).toEqual({
      called: ['Ada', 'Bob', 'Zoë'],
      errors: [expect.stringContaining(`(Bob): ${NO_LINK}`)],
    });
  });

  test.each([
    ['a.json', toJson(records.map(({ name, link: text }) => ({ user: name, date: '1', text })))],
    ['a.html', `<ul>${records.map((one) => `<li>${one.name}: ${one.link}</li>`).join('')}</ul>`],
    ['a.txt', records.map((one) => `${one.name}: ${one.link}`).join('\n')],
  ])('%# (%s) may be a chat, and lists a line without a link', async (name, content) => {
    expect(await read({ [name]: content })).toEqual({
      called: ['Ada', 'Bob', 'Zoë'],
      errors: [expect.stringContaining(`(Bob): ${NO_LINK}`)],
    });
  });

  test.each<(name: string, text: string) => string>([
    (name, text) => `[10:15] ${name}: ${text}`,
    (name, text) => `01/03/2027, 10:15 - ${name}: ${text}`,
    (name, text) => `10:15:02 From ${name} to Everyone:\n\t${text}`,
    (name, text) => `<${name}> ${text}`,
    (name, text) => `3/1/27, 10:15 a. m. - ${name}: ${text}`,
    (name, text) => `[3/1 10:15 AM] ${name}\n${text}`,
    (name, text) => `${name}\n  10:15 AM\n${text}`,
    (name, text) => `${name} — Yesterday at 10:15\n${text}`,
    (name, text) => `${name}, [01.03.2027 10:15]\n${text}`,
    (name, text) => `Von: ${name} <a@example.org>\nBetreff: Abgabe\n\n${text}`,
    (name, text) => `${name}  10:15 AM\n${text}`,
    (name, text) => `From: ${name} <a@example.org>\nSubject: Week 1\n\n${text}`,
    (name, text) => toJson({ ts: '1', user: 'U1', user_profile: { real_name: name }, text }),
  ])('%# of a chat has its authors, and may have conversation', async (say) => {
    const log = [
      say('Teacher', 'Links, please'),
      say('Ada', NAMELESS),
      say('Bob', NAMELESS),
      say('Ada', `Again, ${NAMELESS}`),
      say('Cleo', COURSE),
    ];
    expect(await read({ 'chat.log': log.join('\n') })).toEqual({
      called: ['Ada', 'Bob', 'Cleo'],
      errors: [expect.stringMatching(/\(Cleo\): .* is not a submission/)],
    });
  });

  test.each([
    ['01.03.27, 10:16 - \u202a+49 170 1234567\u202c:', '+49 170 1234567'],
    ['[3/1/27, 10:16:00 AM] +1 (555) 010-1234:', '+1 (555) 010-1234'],
    ['From: =?UTF-8?Q?J=C3=BCrgen_M=C3=BCller?=\n <j@example.org>\n\n', 'Jürgen Müller'],
    ['From: =?iso-8859-1?q?Zo=EB?= <z@example.org>\n\n', 'Zoë'],
    ['From: =?UTF-8?B?5p2O?=\n =?UTF-8?B?5piO?= <l@example.org>\n\n', '李明'],
  ])('has the sender in %j', async (header, name) => {
    expect(await read({ 'a.txt': `${header} ${NAMELESS}` })).toEqual({
      called: [name],
      errors: [],
    });
  });

  test('may contain whole files of answers, or hide a link in a script', async () => {
    const lines = ['Ada', 'Bob'].map((name) => toJson(JSON.parse(file(name))));
    const page = `<html><script>open(${toJson(link('Cleo'))})</script></html>`;
    expect(await read({ 'a.jsonl': lines.join('\n'), 'b.html': page })).toEqual({
      called: ['Ada', 'Bob', 'Cleo'],
      errors: [],
    });
  });
});

test('answers in a part of an e-mail that cannot be read are reported', async () => {
  const mail = [ADA, 'Content-Transfer-Encoding: base64', file('Bob')].join('\n');
  expect(await read({ 'a.eml': mail })).toEqual({
    called: ['Ada', '(a.eml, line 2)', '(a.eml, line 4)'],
    errors: [expect.stringMatching(/line 2: .*encoded/), expect.stringMatching(/line 4: .*pasted/)],
  });
});

test('an answers file may mention a pack and another submission', async () => {
  const text = `See "format": "lightcone-pack" and ${BOB}`;
  expect(await read({ 'a.json': file('Ada', text) })).toEqual({ called: ['Ada'], errors: [] });
});

test('an unreadable file is named with its cause, and system files are skipped', async () => {
  const { errors } = await read({
    '.DS_Store': '\0',
    'Ada/.hidden': '',
    'a.xlsx': 'PK\u0003\u0004',
    'b.pdf': '%PDF-1.7',
    'c.txt': 'Sorry, I was ill.',
    'd.json': file('Dan').slice(0, -20),
    'e.json': file('Eve', 'x'.repeat(4_100_000)),
  });
  expect(errors).toEqual([
    expect.stringMatching(/^In a\.xlsx: .*damaged/),
    expect.stringMatching(/^In b\.pdf: This is not a text file/),
    `In c.txt: ${NO_LINK}`,
    expect.stringMatching(/^In d\.json: .*cannot be read as an answers file/),
    expect.stringMatching(/^In e\.json: .*The maximum for an answers file is 2000000/),
  ]);
});
