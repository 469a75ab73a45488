/** Layouts that no platform has made. No row may ever have the work of two students. */
import { describe, expect, test } from 'vitest';
import { writePack } from '../../sim-core/teaching/pack.ts';
import { EMPTY_FOLDER } from './readers/input.ts';
import { readDownload } from './read-download.ts';
import { file, link, toItems, zip } from './testing/submissions.ts';

const NAMES = ['Ada Roe', 'Bob Kim', 'Cy Lee'];
const LOGINS = ['ada', 'bob', 'cy'];
const toCode = (index) => `import { protocol } from 'lightcone';
export default protocol('Clocks', (sim) => sim.role('clock', { state: ${index} }));`;

const CONTENTS = {
  'typed names': ['json', (index) => file(NAMES[index], `${index}`)],
  'no names': ['json', (index) => file('', `${index}`)],
  'one typed name': ['json', (index) => file(index === 0 ? NAMES[0] : '', `${index}`)],
  code: ['ts', toCode],
};

/** Each resembles one student's folder in a platform's download, or elsewhere. */
const ENCLOSING = [
  'Races, week 3 (late)',
  'Races, second week (late)',
  'Smith, John (tutor)',
  'ds_425_101_submissions',
  'submission_2027',
  '425-101 - Races - 1 March 2027',
  'Races_assignsubmission_file',
  'Races_all_attempt_2027-03-01',
  'John Smith',
];

const PATHS = [
  (login) => `${login}/answers`,
  (login) => `${login}/races/answers`,
  (login) => login,
  (login, index) => `${login}/races_1_471100${index}_answers`,
  (login, index) => `races_1_471100${index}_${login}`,
  (_, index) => `races_1_471100${index}_answers`,
  (_, index) => `471100${index}/answers`,
];

/** Other students stand beside the folder, so that it is not the folder of the whole class. */
const NEIGHBOURS = [[], ['dan/answers', 'eve/answers'], ['Roe, Jane (tutor)/fay/answers']];

describe.each(Object.entries(CONTENTS))('with %s', (_, [extension, write]) => {
  test.each(ENCLOSING)('“%s” is not one student', async (folder) => {
    const merged = [];
    for (const toPath of PATHS) {
      for (const others of NEIGHBOURS) {
        const paths = [...LOGINS.map((one, index) => `${folder}/${toPath(one, index)}`), ...others];
        const files = paths.map((path, index) => [`${path}.${extension}`, write(index)]);
        const { students } = await readDownload(toItems(Object.fromEntries(files)));
        merged.push(...students.map((one) => one.files).filter(({ length }) => length > 1));
      }
    }
    expect(merged).toEqual([]);
  });
});

async function list(files, options, folders = []) {
  const empty = folders.map((path) => ({ path: `handed-in/${path}`, ...EMPTY_FOLDER }));
  const download = await readDownload([...toItems(files), ...empty], options);
  const rows = download.students.map(({ called, flag }) => (flag ? `${called} !` : called));
  return { ...download, rows };
}

const toFiles = (...paths) => Object.fromEntries(paths.map((one, n) => [one, file('', `${n}`)]));

test('a platform’s names count below a folder that only resembles them', async () => {
  const names = ['roeada_101_501_answers.json', 'kimbob_102_502_answers.json'];
  const { students } = await list(toFiles(...names.map((name) => `ds_425_101_all/${name}`)));
  expect(students.map(({ id }) => id)).toEqual(['102', '101']);
});

describe('the level of the students', () => {
  const TUTORS = toFiles('kim/ada/answers.json', 'kim/bob/answers.json', 'lee/cy/answers.json');

  test('is asked for if two levels of nameless folders fit', async () => {
    const { rows, unclear } = await list(TUTORS);
    expect(rows).toEqual(['ada', 'bob', 'cy']);
    expect([...unclear.folders.values()]).toEqual(['handed-in/kim', 'handed-in/kim']);
    expect(unclear.levels).toEqual([
      { level: 2, examples: ['kim', 'lee'] },
      { level: 3, examples: ['ada', 'bob', 'cy'] },
    ]);
  });

  test.each([
    [2, ['kim !', 'lee']],
    [3, ['ada', 'bob', 'cy']],
  ])('%i settles that', async (level, rows) => {
    expect(await list(TUTORS, { level })).toMatchObject({ rows, unclear: null, notices: [] });
  });

  test('has both choices if only one folder is nameless', async () => {
    const { unclear } = await list({ ...TUTORS, 'lee/cy/answers.json': file('Cy') });
    expect(unclear.levels.map(({ examples }) => examples.join())).toEqual([
      'kim,lee',
      'ada,bob,cy',
    ]);
  });

  test('that no path has is reported', async () => {
    expect((await list(TUTORS, { level: 9 })).notices.join()).toMatch(/^Level 9 was not used/);
  });

  test('is asked for if a folder has numbered copies', async () => {
    const files = toFiles('kim/answers.json', 'kim/answers (1).json', 'lee/answers.json');
    const { rows, unclear } = await list(files);
    expect([rows.length, unclear.levels.map(({ level }) => level)]).toEqual([3, [2, 3]]);
    expect((await list(files, { level: 3 })).rows).toHaveLength(3);
  });

  test('keeps apart a grid of topics and students', async () => {
    const paths = ['raft', 'paxos', 'locks'].flatMap((one) => [`${one}/ada`, `${one}/bob`]);
    const { rows, unclear } = await list(toFiles(...paths.map((one) => `${one}/answers.json`)));
    expect([rows.length, unclear.levels.length]).toEqual([6, 2]);
  });

  test('separates two files with one typed name, and never joins two typed names', async () => {
    const namesakes = { 'a.json': file('Wei Li'), 'b.json': file('Wei Li', '2') };
    expect((await list(namesakes, { level: 2 })).rows).toEqual(['Wei Li (a)', 'Wei Li (b)']);
    const others = { 'a.json': file('Ada'), 'b.json': file('Bob') };
    expect((await list(others, { level: 1 })).rows).toEqual(['Ada', 'Bob']);
  });

  test('is not asked for if one level or the typed names decide', async () => {
    const plain = toFiles('ds_425_101_all/ada/answers.json', 'ds_425_101_all/bob/answers.json');
    expect(await list(plain)).toMatchObject({ rows: ['ada', 'bob'], unclear: null });
    const typed = Object.keys(TUTORS).map((path, index) => [path, file(NAMES[index])]);
    expect(await list(Object.fromEntries(typed))).toMatchObject({ rows: NAMES, unclear: null });
  });
});

describe('input that cannot be read has a flagged row', () => {
  const PACK = { id: 'races', title: 'Races', steps: [{ question: 'why', ask: 'Why?' }] };
  const COURSE = writePack(PACK, 'without');
  const SOLVED = writePack({ ...PACK, solutions: { why: { text: 'So.' } } }, 'with solutions');
  const ADA = { 'ada/answers.json': file('Ada') };

  test.each([
    ['an empty file', { 'a.json': file('Ada'), 'b.json': '' }, ['Ada', '(b) !']],
    ['a PDF', { 'a.json': file('Ada'), 'b.pdf': '%PDF' }, ['Ada', '(b.pdf) !']],
    [
      'a cut-off file',
      { 'a.json': file('Ada'), 'b.json': file('Bob').slice(0, 90) },
      ['Ada', 'Bob !'],
    ],
    ['a later cut-off file', { 'a.json': file('Al'), 'b.json': file('Al').slice(0, 90) }, ['Al !']],
    ['nothing else', { 'a.json': '', 'b.pdf': '%PDF' }, ['(a) !', '(b.pdf) !']],
    ['folders only', { 'a1/a.json': '', 'a1/b.pdf': '', 'b1/a.json': '' }, ['a1 !', 'b1 !']],
    ['an empty archive', { ...ADA, 'bob.zip': zip({}) }, ['Ada', '(bob.zip) !']],
    ['the course', { ...ADA, 'bob/races.json': COURSE }, ['Ada', 'bob !']],
    ['the solutions', { ...ADA, 'bob/races-solutions.json': SOLVED }, ['Ada', 'bob !']],
    ['a loose course', { 'a.json': file('Ada'), 'Bob.json': COURSE }, ['Ada', '(Bob) !']],
    ['a picture', { ...ADA, 'ada/pics/a.png': '', 'bob/answers.json': file() }, ['Ada !', 'bob']],
    [
      'a PDF in a tutor’s folder',
      {
        'kim/a1.json': file('Ada'),
        'kim/b1.pdf': '',
        'lee/c1.json': file('Cy'),
        'lee/d1.json': file('Di'),
      },
      ['Ada', 'Cy', 'Di', '(b1.pdf) !'],
    ],
    ['no answers', { 'a.json': file('Ada').replace(/\[[^]*\]/, '[]') }, ['Ada !']],
  ])('%s', async (_, files, rows) => {
    expect((await list(files)).rows).toEqual(rows);
  });

  test('an empty folder, also in an archive', async () => {
    expect((await list(ADA, {}, ['bob'])).rows).toEqual(['Ada', 'bob !']);
    expect((await list({ 'a.zip': zip({ ...ADA, 'bob/': '' }) })).rows).toEqual(['Ada', 'bob !']);
  });

  test('but the lecturer’s own course has none', async () => {
    const hasCourse = () => true;
    const files = { ...ADA, 'races-solutions.json': SOLVED };
    expect((await list(files, { hasCourse })).rows).toEqual(['Ada']);
    expect((await list({ ...ADA, 'races.json': COURSE })).rows).toEqual(['Ada']);
    expect((await list({ ...files, 'races.json': COURSE })).rows).toEqual(['Ada', '(races) !']);
    expect((await list({ ...ADA, 'Bob.json': SOLVED }, { hasCourse })).rows).toHaveLength(2);
  });
});

test.each(['Races, resit (late)', 'ds_425_101_submissions'])(
  '“%s” hides no student who handed in nothing readable',
  async (folder) => {
    const files = { 'Ada/answers.json': file('Ada', '1'), 'Cy/a.pdf': '%PDF', 'Dee/a.json': '' };
    const inside = Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]);
    expect((await list(Object.fromEntries(inside))).rows).toEqual(['Ada', 'Cy !', 'Dee !']);
  },
);

test('a surname that is also an ordinary word keeps two students apart', async () => {
  const files = { 'Alex Day/a.json': file('Alex', '1'), 'Alex Friday/a.json': file('Alex', '2') };
  expect((await list(files)).students).toHaveLength(2);
});

test('an unreadable file with another name in a group’s folder gets a row', async () => {
  const { rows } = await list({
    'kim/Ada.json': file('Ada', '1'),
    'kim/Cy.pdf': '%PDF',
    'lee/Ben.json': file('Ben', '2'),
  });
  expect(rows).toEqual(['Ada', 'Ben', '(Cy.pdf) !']);
});

test('an empty second upload gives a flag', async () => {
  const folder = 'Gil Roe_17_assignsubmission_file';
  const files = { [`${folder}/Gil.json`]: file('Gil', '1'), [`${folder}/Gil (1).json`]: '' };
  expect((await list(files)).rows).toEqual(['Gil Roe !']);
});

test.each(['cy', 'CY', '李伟'])('%s.pdf in a group’s folder gets a row', async (name) => {
  const { rows } = await list({
    'kim/ada.json': file('Ada', '1'),
    [`kim/${name}.pdf`]: '%PDF',
    'lee/ben.json': file('Ben', '2'),
  });
  expect(rows).toEqual(['Ada', 'Ben', `(${name}.pdf) !`]);
});

test('names in a table that differ only in case are two students', async () => {
  const table = `Name,Link\nWei Li,${link('', '1')}\nwei li,${link('', '2')}\n`;
  expect((await list({ 'form.csv': table })).students).toHaveLength(2);
});

test('a name without a capital gets a row beside one that has a capital', async () => {
  const files = { 'kim/Ada.json': file('Ada', '1'), 'lee/Ben.json': file('Ben', '2') };
  const { rows } = await list({ ...files, 'kim/cy.pdf': '%PDF' });
  expect(rows).toEqual(['Ada', 'Ben', '(cy.pdf) !']);
});

describe('groups that have at most one readable file', () => {
  const toGroups = (names, isTyped) => ({
    [`Group A/${names[0]}.json`]: file(isTyped ? 'Ada' : '', '1'),
    [`Group A/${names[1]}.json`]: '',
    [`Group A/${names[2]}.pdf`]: '%PDF',
    [`Group B/${names[3]}.json`]: file(isTyped ? 'Di' : '', '2'),
    [`Group B/${names[4]}.json`]: '',
    [`Group C/${names[5]}.pdf`]: '%PDF',
    [`Group C/${names[6]}.pdf`]: '%PDF',
  });
  const STYLES = [
    '1001 1002 1003 1004 1005 1006 1007',
    '1 2 3 4 5 6 7',
    'jd123 xy456 zz789 qq111 mm222 nn333 pp444',
    'ada bob cy di ed flo gus',
    'races-ada races-bob races-cy races-di races-ed races-flo races-gus',
  ];

  test.each(STYLES)('have a row for each of %s', async (names) => {
    for (const isTyped of [true, false]) {
      const { students, unclear } = await list(toGroups(names.split(' '), isTyped));
      expect(students).toHaveLength(7);
      expect(unclear.levels.map(({ level }) => level)).toEqual([2, 3]);
      const doubtful = new Set([...unclear.folders.values()].map((folder) => folder.at(-1)));
      expect([...doubtful].toSorted().join('')).toBe(isTyped ? 'C' : 'ABC');
    }
  });

  test('are students if the lecturer says so', async () => {
    const { rows, unclear } = await list(toGroups(STYLES[2].split(' '), false), { level: 2 });
    expect([rows, unclear]).toEqual([['Group A !', 'Group B !', 'Group C !'], null]);
  });

  test('are students if their files have one name', async () => {
    const { rows, unclear } = await list({
      ...toFiles('jd123/races.json', 'xy456/races.json'),
      'xy456/photo.png': '',
      'zz789/front.png': '',
      'zz789/back.png': '',
    });
    expect([rows, unclear]).toEqual([['jd123', 'xy456 !', 'zz789 !'], null]);
  });
});

test('a namesake in another group hides no student of an unreadable group', async () => {
  const { rows } = await list({
    'Group A/alex.pdf': '%PDF',
    'Group A/bob.pdf': '%PDF',
    'Group B/alex.json': file('Alex Roe', '1'),
    'Group B/cy.json': file('Cy', '2'),
  });
  expect(rows).toEqual(['Alex Roe', 'Cy', '(alex.pdf) !', '(bob.pdf) !']);
});
