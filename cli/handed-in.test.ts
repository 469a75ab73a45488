/** Hand-ins as teachers receive them. These tests read and group them, and mark nothing. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { linkOfAnswers, writeAnswers, type HandedIn } from '../sim-core/teaching/handed-in.ts';
import { studentsOf } from './class.ts';
import { describeUnreadable, listWarnings } from './grade/warnings.ts';
import { gather } from './handed-in.ts';

const PAGE = 'https://example.org/lightcone/';

function handIn(name?: string, text = 'Why not? ¿Qué? The reply was lost.'): HandedIn {
  return { ...(name && { name }), answers: [{ question: 'mine/why', text }] };
}
const link = (name?: string, text?: string) => PAGE + linkOfAnswers(handIn(name, text));
const file = (name?: string, text?: string) => writeAnswers(handIn(name, text));

const [ADA, BOB, NAMELESS] = [link('Ada'), link('Bob'), link()];
const COURSE = `${PAGE}#/teach?course=semester`;
const NO_LINK = 'There is no hand-in link.';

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
    'in a sentence': (url) => `(${url}).Thanks`,
    'with zero-width spaces': (url) => wrap(url, 20, '\u200b'),
    'as target and text': (url) => `<a href="${safeLink(url)}">${wrap(url, 50, '<wbr>')}</a>`,
  };

  test.each(Object.entries(REWRITES))('%s', (_, rewrite) => {
    const both = { called: ['Ada', 'Bob'], errors: [] };
    expect(read({ 'a.txt': `Mine is ${ADA}\nAnd this ${rewrite(BOB)}\n` })).toEqual(both);
    const cell = `"${rewrite(NAMELESS).replaceAll('"', '""')}"`;
    expect(read({ 'a.csv': `Name,Link\nAda,${NAMELESS}\nBob,${cell}\n` })).toEqual(both);
    expect(gather([rewrite(BOB)])).toMatchObject({ handed: [{ name: 'Bob' }], unreadable: [] });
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
    ['UTF-16 BE without a mark', utf16(csv('\t')).swap16()],
    ['Windows-1252', Buffer.from(csv(';').replace('Š', '\x8a'), 'latin1')],
    ['Markdown', `| Name | Link |\n|---|---|\n| Šárka | ${NAMELESS} |\n| Zoë | ${NAMELESS} |`],
  ])('is read with %s', (_, content) => {
    for (const name of ['a.csv', 'a.txt']) {
      expect(read({ [name]: content })).toEqual({ called: ['Šárka', 'Zoë'], errors: [] });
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
  ])('takes the name from %s', (headings, cells, name) => {
    const table = `${headings},Link\n${cells},${NAMELESS}`;
    expect(read({ 'a.csv': table })).toEqual({ called: [name], errors: [] });
  });

  test.each([
    ['Course,Name,Student', 'DB,Homework 1,'],
    ['Name,Submitted by', 'Raft,'],
    ['Name,Author', 'Raft,'],
    ['Name,Wer', 'Homework 1,'],
    ['Kurs,Wer', 'DB,'],
  ])('with the columns %s does not name students after the task', (headings, task) => {
    const table = `${headings},Link\n${task}Ada,${NAMELESS}\n${task}Bob,${NAMELESS}`;
    expect(read({ 'a.csv': table })).toEqual({ called: ['Ada', 'Bob'], errors: [] });
  });

  test.each([' ', ':', '~'])('without a header has names before “%s”', (separator) => {
    const table = ['Ada Roe', 'Bob'].map((name) => name + separator + NAMELESS).join('\n');
    expect(read({ 'a.csv': table })).toEqual({ called: ['Ada Roe', 'Bob'], errors: [] });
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
  ])('%# (%s) names an unreadable link beside a hand-in', (name, content) => {
    expect(read({ [name]: content })).toEqual({
      called: ['Ada', 'Bob'],
      errors: [expect.stringMatching(/\(Bob\): .* is not a hand-in/)],
    });
  });

  test.each(['Will send tomorrow', 'Ill', 'No link'])(
    'does not take “%s” for a heading',
    (text) => {
      expect(read({ 'a.csv': `Bob Ray,${text}\nAda,${NAMELESS}` })).toEqual({
        called: ['Ada'],
        errors: [`In a.csv, line 1 (Bob Ray): ${NO_LINK}`],
      });
    },
  );

  test('names every row that it cannot grade', () => {
    const lines = [
      'Name,Link',
      `Ada,"Hello,\n${ADA}"`,
      'Bob,',
      `Cleo,${ADA.slice(0, -30)}`,
      `Dan,${COURSE}`,
      'Eve,https://example.org/drive/1',
      `Fay,${link('Fay')} ${COURSE}`,
    ];
    expect(read({ 'a.csv': lines.join('\n') })).toEqual({
      called: ['Ada', 'Fay'],
      errors: [
        `In a.csv, line 4 (row 3) (Bob): ${NO_LINK}`,
        expect.stringMatching(/row 4\) \(Cleo\): .*cut off/),
        expect.stringMatching(/\(Dan\): .*course=semester is not a hand-in/),
        expect.stringMatching(/\(Eve\): .*drive\/1 is not a hand-in/),
        expect.stringMatching(/\(Fay\): .*course=semester is not a hand-in/),
      ],
    });
  });

  test('loses no row to a missing header or an unbalanced quote', () => {
    expect(read({ 'a.csv': `Bob,forgot it\nAda,${NAMELESS}` })).toEqual({
      called: ['Ada'],
      errors: [`In a.csv, line 1 (Bob): ${NO_LINK}`],
    });
    expect(read({ 'a.csv': `Name,Link\n"Ada,${NAMELESS}\nBob,\n"Cleo",${NAMELESS}` })).toEqual({
      called: ['Ada', 'Cleo'],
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
    ['a.json', toJson(records.map(({ name, link: text }) => ({ user: name, date: '1', text })))],
    ['a.html', `<table>${cells.join('')}</table>`],
    ['a.json', toJson({ values: [['Name', 'Link'], ...records.map(Object.values)] })],
    ['a.json', toJson(Object.fromEntries(records.map(Object.values)))],
    ['a.html', `<a href="${PAGE}">Home</a><table><tr><th>Name<th>Link${cells.join('')}</table>`],
    ['a.html', `<ul>${records.map((one) => `<li>${one.name}: ${one.link}</li>`).join('')}</ul>`],
    ['a.txt', records.map((one) => `${one.name}: ${one.link}`).join('\n')],
  ])('%# (%s) has names, and reports the record without a link', (name, content) => {
    expect(read({ [name]: content })).toEqual({
      called: ['Ada', 'Zoë'],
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
  ])('%# of a chat has its authors, and may have conversation', (say) => {
    const log = [
      say('Teacher', 'Links, please'),
      say('Ada', NAMELESS),
      say('Bob', NAMELESS),
      say('Ada', `Again, ${NAMELESS}`),
      say('Cleo', COURSE),
    ];
    expect(read({ 'chat.log': log.join('\n') })).toEqual({
      called: ['Ada', 'Bob'],
      errors: [expect.stringMatching(/\(Cleo\): .* is not a hand-in/)],
    });
  });

  test.each([
    ['01.03.27, 10:16 - \u202a+49 170 1234567\u202c:', '+49 170 1234567'],
    ['[3/1/27, 10:16:00 AM] +1 (555) 010-1234:', '+1 (555) 010-1234'],
    ['From: =?UTF-8?Q?J=C3=BCrgen_M=C3=BCller?=\n <j@example.org>\n\n', 'Jürgen Müller'],
    ['From: =?iso-8859-1?q?Zo=EB?= <z@example.org>\n\n', 'Zoë'],
    ['From: =?UTF-8?B?5p2O?=\n =?UTF-8?B?5piO?= <l@example.org>\n\n', '李明'],
  ])('has the sender in %j', (header, name) => {
    expect(read({ 'a.txt': `${header} ${NAMELESS}` })).toEqual({ called: [name], errors: [] });
  });

  test('may contain whole files of answers, or hide a link in a script', () => {
    const lines = ['Ada', 'Bob'].map((name) => toJson(JSON.parse(file(name))));
    const page = `<html><script>open(${toJson(link('Cleo'))})</script></html>`;
    expect(read({ 'a.jsonl': lines.join('\n'), 'b.html': page })).toEqual({
      called: ['Ada', 'Bob', 'Cleo'],
      errors: [],
    });
  });
});

describe('students', () => {
  const moodle = (name: string, id: number) => `${name}_${id}_assignsubmission_file_/answers.json`;

  test.each<[string, Files, string[]]>([
    ['one link twice', { 'a.txt': `${ADA}\n${ADA}` }, ['Ada']],
    ['a file and its link', { 'a.json': file(), 'b.txt': NAMELESS }, ['(a)']],
    ['a reposted link', { 'a.txt': `[10:15] Ada: ${ADA}\n[10:16] Bob: ${ADA}` }, ['Ada']],
    ['weekly files', { 'a/x.json': file('Ada'), 'b/x.json': file('ada', '2') }, ['Ada']],
    ['weekly folders', { 'week1/x.json': file('Ada'), 'ps2/x.json': file('Ada', '2') }, ['Ada']],
    [
      'weekly folders with a login',
      { 'hw1-aroe/x.json': file('Ada'), 'hw2-aroe/x.json': file('Ada', '2') },
      ['Ada'],
    ],
    [
      'weekly folders of a class, named after topics',
      { 'raft/a.json': file('Ada'), 'raft/b.json': file('Bob'), 'paxos/a.json': file('Ada', '2') },
      ['Ada', 'Bob'],
    ],
    [
      'several nameless hand-ins in a folder',
      {
        'Ada/answers.json': file(),
        'Ada/answers (1).json': file('', '2'),
        'Ada/link.txt': link('', '3'),
        'Bob/answers.json': file(),
      },
      ['Ada', 'Bob'],
    ],
    ['a single folder', { 'aroe/answers.json': file() }, ['aroe']],
    [
      'weekly downloads from Moodle',
      { [`a/${moodle('Ada Roe', 1)}`]: file(), [`b/${moodle('Ada Roe', 2)}`]: file('ar', '2') },
      ['Ada Roe'],
    ],
    [
      'weekly files in a folder',
      { 'Ada/week1.json': file(), 'Ada/week2.json': file('', '2'), 'Bob/week1.json': file() },
      ['Ada', 'Bob'],
    ],
    [
      'a student number in weekly tables',
      { 'a.csv': `ID,Link\n1001,${NAMELESS}`, 'b.csv': `Student,Link\n1001,${link('', '2')}` },
      ['1001'],
    ],
    [
      'two responses from one address',
      { 'a.csv': `ID,Email,Link\n1,a@example.org,${NAMELESS}\n2,A@example.org,${link('', '2')}` },
      ['a@example.org'],
    ],
  ])('count once with %s', (_, files, called) => {
    expect(read(files)).toEqual({ called, errors: [] });
  });

  test.each<[string, Files, string[]]>([
    ['in folders', { '1001/answers.json': file(), '1002/answers.json': file() }, ['1001', '1002']],
    [
      'in rows, beside a file with the same answers',
      { 'a.json': file(), 'b.csv': `Link\n${NAMELESS}\n${NAMELESS}` },
      ['(a)', '(b.csv, line 3)'],
    ],
    [
      'in a row and a folder',
      { 'Ada/answers.json': file(), 'b.csv': `Name,Link\nBob,${NAMELESS}` },
      ['Ada', 'Bob'],
    ],
    [
      'who typed the same name',
      { 'a.csv': `Name,Link\nAda Kim,${ADA}\nAda Roe,${ADA}` },
      ['Ada Kim', 'Ada Roe'],
    ],
    [
      'whose folders have their full names',
      { 'Ada Kim/a.json': file('Ada'), 'Ada Roe/a.json': file('Ada') },
      ['Ada Kim', 'Ada Roe'],
    ],
    [
      'who have the same name in Moodle',
      { [moodle('Ada Roe', 1)]: file(), [moodle('Ada Roe', 2)]: file() },
      ['Ada Roe (1)', 'Ada Roe (2)'],
    ],
    [
      'in files from Canvas',
      { 'roeada_101_501_answers.json': file(), 'kimbob_LATE_102_502_answers.json': file() },
      ['kimbob', 'roeada'],
    ],
    [
      'in one forwarded message',
      { 'a.txt': `From: Tutor\n\n${NAMELESS}\n${link('', '2')}\nBest wishes` },
      ['(a.txt, line 3)', '(a.txt, line 4)'],
    ],
    [
      'in a list beside the name of the task',
      { 'a.json': JSON.stringify({ name: 'Task', links: [NAMELESS, link('', '2')] }) },
      ['(a, field “links”, item 1)', '(a, field “links”, item 2)'],
    ],
    [
      'in folders with equal subfolders',
      { 'Ada/db/answers.json': file(), 'Bob/db/answers.json': file() },
      ['Ada', 'Bob'],
    ],
    [
      'who typed the same name, in folders',
      { 'akim/answers.json': file('Ada'), 'aroe/answers.json': file('Ada') },
      ['Ada (akim)', 'Ada (aroe)'],
    ],
    [
      'who typed the same name, in weekly tables without a header',
      { 'a.csv': `akim,${ADA}\naroe,${ADA}`, 'b.csv': `aroe,${link('Ada', '2')}` },
      ['Ada (akim)', 'Ada (aroe)'],
    ],
    [
      'in a table from GitHub Classroom',
      { 'a.csv': `github_username,roster_identifier,url\nak,Ada Kim,${ADA}\nar,Ada Roe,${ADA}` },
      ['Ada Kim', 'Ada Roe'],
    ],
    [
      'with one name and two addresses',
      { 'a.txt': ['a', 'b'].map((to) => `From: Ada <${to}@example.org>\n\n${ADA}`).join('\n') },
      ['Ada (a@example.org)', 'Ada (b@example.org)'],
    ],
    [
      'with one name and two accounts',
      {
        'a.json': JSON.stringify([
          { ts: '1', user: 'U1', user_profile: { real_name: 'Ada' }, text: NAMELESS },
          { ts: '2', author: { id: 'U2', name: 'Ada' }, text: NAMELESS },
        ]),
      },
      ['Ada (U1)', 'Ada (U2)'],
    ],
    [
      'in a tutor’s folder of many downloads',
      {
        ...Object.fromEntries([1, 2, 3].map((n) => [`Kim/answers (${n}).json`, file('', `${n}`)])),
        'Roe/answers.json': file(),
      },
      ['Kim (answers (1))', 'Kim (answers (2))', 'Kim (answers (3))', 'Roe'],
    ],
    ['who share an ID', { 'a.csv': `ID,Link\n4711,${ADA}\n4711,${BOB}` }, ['Ada', 'Bob']],
    ['in one row', { 'a.csv': `ID,Name,Link\n1,Ada,${ADA} ${BOB}` }, ['Ada', 'Bob']],
    [
      'with a placeholder for a name',
      { 'a.csv': `Name,Link\nanonymous,${ADA}\nanonymous,${BOB}` },
      ['Ada', 'Bob'],
    ],
  ])('stay apart %s', (_, files, called) => {
    expect(read(files)).toEqual({ called, errors: [] });
  });
});

test('two rows with one name get a warning', () => {
  const { handed } = gather([write({ 'akim/a.json': file('Al'), 'aroe/a.json': file('Al', '2') })]);
  expect(listWarnings(studentsOf(handed).map((one) => ({ ...one, marks: [] })))).toContain(
    'Al (akim) and Al (aroe) have the same name but may be different students. Each is graded.',
  );
});

test('answers in a part of an e-mail that cannot be read are reported', () => {
  const mail = [ADA, 'Content-Transfer-Encoding: base64', file('Bob')].join('\n');
  expect(read({ 'a.eml': mail })).toEqual({
    called: ['Ada'],
    errors: [expect.stringMatching(/line 2: .*encoded/), expect.stringMatching(/line 4: .*pasted/)],
  });
});

test('a file of answers may mention a pack and another hand-in', () => {
  const text = `See "format": "lightcone-pack" and ${BOB}`;
  expect(read({ 'a.json': file('Ada', text) })).toEqual({ called: ['Ada'], errors: [] });
});

test('an unreadable file is named with its cause, and system files are skipped', () => {
  const { errors } = read({
    '.DS_Store': '\0',
    'Ada/.hidden': '',
    'a.xlsx': 'PK\u0003\u0004',
    'b.pdf': '%PDF-1.7',
    'c.txt': 'Sorry, I was ill.',
    'd.json': file('Dan').slice(0, -20),
    'e.json': file('Eve', 'x'.repeat(4_100_000)),
  });
  expect(errors).toEqual([
    expect.stringMatching(/^In Ada.*folder is empty/),
    expect.stringMatching(/^In a\.xlsx: .*save it as CSV/),
    expect.stringMatching(/^In b\.pdf: This is not a text file/),
    `In c.txt: ${NO_LINK}`,
    expect.stringMatching(/^In d\.json: .*cannot be read as a file of answers/),
    expect.stringMatching(/^In e\.json: .*characters; a file of answers has at most 500000/),
  ]);
});

type Files = Readonly<Record<string, string | Buffer>>;

const root = mkdtempSync(join(tmpdir(), 'lightcone-handed-in-'));
afterAll(() => rmSync(root, { recursive: true }));

function write(files: Files): string {
  const folder = mkdtempSync(join(root, 'class-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

function read(files: Files): { called: string[]; errors: string[] } {
  const folder = write(files);
  const { handed, unreadable } = gather([folder]);
  return {
    called: studentsOf(handed).map(({ called }) => called),
    errors: unreadable.map((one) => describeUnreadable(one).replace(folder + sep, '')),
  };
}
