/** The layouts of downloads: who a file belongs to, and which attempt is the latest. */
import { expect, test } from 'vitest';
import { packCode } from '../../sim-core/spec/protocol-code.ts';
import { readDownload } from './read-download.ts';
import { answer, choose, readReleased, STARTER } from './testing/code.ts';
import { file, PAGE, toItems, zip } from './testing/submissions.ts';

const [A, B, OLD] = ['a', 'b', 'old'].map((tag) => answer(tag));
const toLink = (source) => `${PAGE}#/playground/protocol?code=${packCode(source)}`;
const flagged = (pattern) => expect.stringMatching(pattern);

const brightspace = (who, date, name = 'clocks.ts') => `${who} - ${date}/${name}`;
const ADA = '1234-5678 - Ada Roe';
const BOB = '1235-5678 - Bob Kim-Lee';
const blackboard = (head, day, end = '_clocks.ts') =>
  `${head}_attempt_2027-03-${day}-10-15-00${end}`;
const receipt = (who, text = 'There is no student submission text data for this assignment.') =>
  `Name: ${who}\nAssignment: Clocks\n\nSubmission Field:\n${text}\n\nComments:\nNone\n\nFiles:\n`;
const repository = (name, code) => ({
  [`${name}/README.md`]: '# Clocks\nSee https://example.org',
  [`${name}/package.json`]: '{}',
  [`${name}/.git/HEAD`]: 'ref',
  [`${name}/node_modules/lightcone/clocks.ts`]: OLD,
  [`${name}/src/clocks.ts`]: code,
  [`${name}/src/util.ts`]: 'export const one = 1;',
  [`${name}/test/clocks.test.ts`]: "import { test } from 'node:test';",
});

const METADATA = `---
submission_2001:
  :submitters:
  - :name: "Zo\\xEB Roe"
    :sid: '701'
    :email: zoe@example.org
  - :name: 'Al O''Neil'
    :sid:
    :email: al@example.org
  :created_at: 2027-03-10 09:00:00.000000000 Z
  :results:
    tests:
    - name: A test
      output: |
        :name: Nobody
  :history:
  - :submitters:
    - :name: Former Partner
    :created_at: 2027-03-09 23:00:00.000000000 -08:00
    :id: 999
submission_2002:
  :submitters:
  - :name: !binary |-
      5p2O5piO
`;

test.each([
  [
    'Moodle, with and without folders',
    {
      'Ada Roe_1_assignsubmission_file_/clocks.ts': A,
      'Ada Roe_1_assignsubmission_onlinetext_/onlinetext.html': '<p>Sorry: late</p>',
      'Bob Kim_2_assignsubmission_file_clocks.ts': B,
      'Bob Kim_2_assignsubmission_file_starter.ts': STARTER,
    },
    ['Ada Roe: a', 'Bob Kim: b'],
  ],
  [
    'Moodle, with groups',
    {
      'Group 1_7_assignsubmission_file/a.ts': A,
      'Group 2_8_assignsubmission_file/a.ts': A,
      'Default group_assignsubmission_file/a.ts': B,
      'Default group_assignsubmission_file/b.ts': STARTER,
    },
    ['Default group: b', 'Group 1: a', 'Group 2: a'],
  ],
  [
    'Canvas',
    {
      'roeada_101_999_clocks.ts': OLD,
      'roeada_LATE_101_1002_clocks-1.ts': A,
      'kimbob_102_link.html': `<meta content="0; url=${toLink(B)}"><h1>Paxos: Bob</h1>`,
      'group1_103_text.html': `<h1>Paxos: Cy</h1><pre>${A.replaceAll('<', '&lt;')}</pre>`,
      'LATE_anon_x7Kq2_1003_clocks.ts': B,
    },
    ['anon_x7Kq2: b', 'group1: a', 'kimbob: b', 'roeada: a'],
  ],
  [
    'Canvas, with an id like a year and a helper that was uploaded again',
    {
      'kimcy_2045_3460_clocks-1.ts': `import './helper.ts';\n${A}`,
      'kimcy_2045_3461_helper-1.ts': 'export const one = 1;',
    },
    ['kimcy: a'],
  ],
  [
    'Blackboard, without receipts',
    {
      [blackboard('Vector_clocks_a_user', '09', '_z.ts')]: OLD,
      [blackboard('Vector_clocks_a_user', '10')]: A,
      [blackboard('Vector_clocks_b_user', '01')]: B,
    },
    ['a_user: a', 'b_user: b'],
  ],
  [
    'Blackboard, with receipts',
    {
      [blackboard('HW_1_s_ada', '01')]: A,
      [blackboard('HW_1_s_ada', '01', '.txt')]: receipt('Ada Roe (s_ada)'),
      [blackboard('HW_1_s_bob', '01', '.txt')]: receipt('Bob (Rob) Kim (s_bob)', toLink(B)),
      [blackboard('HW_1_s_cy', '01', '.txt')]: receipt('Cy Lee (s_cy)'),
      [blackboard('HW_1_s_dan', '01')]: B,
    },
    ['Ada Roe: a', 'Bob (Rob) Kim: b', flagged(/^Cy Lee: none ! Nothing/), 's_dan: b'],
  ],
  [
    'Brightspace',
    {
      'index.html': '<table><tr><td><b>Roe, Ada</b></td></tr><tr><td>clocks.ts</td></tr></table>',
      [brightspace(ADA, 'Mar 9, 2027 915 AM')]: OLD,
      [brightspace(ADA, 'Mar 10, 2027 1215 AM')]: OLD,
      [brightspace(ADA, 'Mar 10, 2027 1115 AM')]: OLD,
      [brightspace(ADA, 'Mar 10, 2027 105 PM')]: A,
      [`${BOB}- 30 March 2027 2015 - clocks.ts`]: OLD,
      [`${BOB}- 2 April 2027 0915 - my - clocks.ts`]: B,
    },
    ['Ada Roe: a', 'Bob Kim-Lee: b'],
  ],
  [
    'a latest attempt without changed code',
    {
      [brightspace(ADA, 'Mar 9, 2027 915 AM')]: A,
      [brightspace(ADA, 'Apr 1, 2027 915 AM', 'a.pdf')]: '%PDF',
      [brightspace(BOB, 'Mar 9, 2027 915 AM')]: B,
      [brightspace(BOB, 'Apr 1, 2027 915 AM')]: STARTER,
    },
    [
      flagged(/^Ada Roe: a ! The latest attempt .*Apr 1/),
      flagged(/^Bob Kim-Lee: b ! The latest attempt .*Apr 1/),
      flagged(/a.pdf \(Ada Roe\): This is not a text file/),
    ],
  ],
  [
    'attempts that cannot be ordered',
    { [brightspace(ADA, '3-4-2027 915')]: OLD, [brightspace(ADA, '4-3-2027 915')]: A },
    [flagged(/^Ada Roe: a ! .* differs and may be newer/)],
  ],
  [
    'Gradescope',
    {
      'export/submission_metadata.yml': METADATA,
      'export/submission_2001/clocks.ts': A,
      'export/submission_999/clocks.ts': OLD,
    },
    ["Al O'Neil: a", 'Zoë Roe: a', flagged(/^李明: none ! .*no files/), flagged(/^In .*2002/)],
  ],
  [
    'repositories',
    { ...repository('clocks-ada-roe', A), ...repository('clocks-bob', B) },
    ['ada-roe: a', 'bob: b'],
  ],
  [
    'repositories with a roster, one of them without code',
    {
      'classroom_roster.csv': '"identifier","github_username"\n"Roe, Ada","Ada"\n"Cy",""\n',
      ...repository('hw-1-submissions/hw-1-ada', A),
      'hw-1-submissions/hw-1-bob/README.md': '# Clocks',
    },
    [flagged(/^bob: none ! Nothing/), 'Roe, Ada: a', flagged(/README.md \(bob\)/)],
  ],
  [
    'a folder that only resembles a platform’s',
    {
      'cs_4410_2027_hw/Systems, Fall (2027)/ada/a.ts': A,
      'cs_4410_2027_hw/Systems, Fall (2027)/bob/a.ts': B,
    },
    ['ada: a', 'bob: b'],
  ],
  [
    'folders with two assignments each',
    Object.fromEntries(
      ['ada', 'bob'].flatMap((name) => [
        [`${name}/warmup.ts`, A],
        [`${name}/bank.ts`, answer('other', readReleased('paxos'))],
      ]),
    ),
    ['ada: a', 'bob: a'],
  ],
  ['one repository', repository('clocks-ada', A), ['clocks-ada: a']],
  [
    'folders of students, with folders of their own',
    {
      'ada/vector-clocks/mine.ts': A,
      'ada/starter.ts': STARTER,
      'bob/stuff/clocks.ts': B,
      'cy.zip': zip({ 'foo.ts': A, 'bar.ts': STARTER }),
      'dan/report.pdf': '%PDF',
    },
    ['ada: a', 'bob: b', 'cy: a', flagged(/^dan: none ! /), flagged(/^In dan/)],
  ],
  [
    'folders of tutors',
    { 'kim/ada/clocks.ts': A, 'kim/bob/clocks.ts': B, 'lee/cy/clocks.ts': A },
    ['ada: a', 'bob: b', 'cy: a'],
  ],
  [
    'loose files',
    { 'ada.ts': A, 'bob.ts': B, 'package.json': '{}', 'vite.config.ts': '' },
    ['(ada.ts): a', '(bob.ts): b'],
  ],
  [
    'a form with pasted code, and rows that are not in the order of time',
    {
      'form.csv': [
        'Timestamp,Name,Code',
        `3/10/2027 9:00:00,Ada,"${A.replaceAll('"', '""')}"`,
        `3/9/2027 10:00:00,Ada,${toLink(OLD)}`,
        `3/9/2027 10:00:00,Bob,${toLink(B)}`,
        `3/13/2027 1:00:00,Bob,${toLink(OLD).slice(0, -99)}`,
      ].join('\n'),
    },
    ['Ada: a', flagged(/^Bob: b ! The latest attempt/), flagged(/\(Bob\): .*cut off/)],
  ],
])('%s', async (_, files, rows) => {
  expect(await choose(files)).toEqual(rows);
});

test('a URL that was submitted on Canvas counts once', async () => {
  const toPage = (url) =>
    `<meta http-equiv="Refresh" content="0; url=${url}" />\n<br/>\n<a href="${url}">Go</a>`;
  const files = {
    'roeada_101_link.html': toPage('https://github.com/ada/clocks'),
    'kimbob_102_link.html': toPage(toLink(B)),
  };
  const { unreadable, students } = await readDownload(toItems(files));
  expect(unreadable).toMatchObject([{ name: 'roeada', error: flagged(/is not a submission/) }]);
  expect(students.find(({ called }) => called === 'kimbob').submissions).toHaveLength(1);
});

test('an archive gives the same rows as its files, in any order', async () => {
  const files = { ...repository('clocks-ada', A), ...repository('clocks-bob', B) };
  expect(await choose({ 'class.zip': zip(files) })).toEqual(await choose(files));
  const items = toItems({ ...files, 'x.json': file(), 'y.json': file('', '2') });
  expect(await readDownload(items.toReversed())).toEqual(await readDownload(items));
});

test('the answers of the latest attempt count, and a doubt is flagged', async () => {
  const { students } = await readDownload(
    toItems({
      [brightspace(ADA, 'Mar 10, 2027 915 AM', 'a.json')]: file('', 'new'),
      [brightspace(ADA, 'Mar 9, 2027 915 AM', 'a.json')]: file('', 'old'),
      [brightspace(BOB, 'Mar 9, 2027 915 AM', 'a.json')]: file('', 'one'),
      [brightspace(BOB, 'Mar 9, 2027 915 AM', 'b.json')]: file('', 'two'),
      [brightspace('1236-5678 - Cy', 'Mar 9, 2027 915 AM', 'a.pdf')]: '%PDF',
    }),
  );
  expect(students).toMatchObject([
    { answers: [{ text: 'new' }], flag: null },
    { answers: [{ text: 'two' }], flag: flagged(/neither is known to be newer/) },
    { called: 'Cy', answers: [], flag: flagged(/^Nothing/) },
  ]);
});
