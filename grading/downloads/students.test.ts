/** Grouping of submissions by student. */
import { describe, expect, test } from 'vitest';
import { ADA, BOB, file, link, PAGE, NAMELESS, read, type Files } from './testing/submissions.ts';

describe('students', () => {
  const moodle = (name: string, id: number) => `${name}_${id}_assignsubmission_file_/answers.json`;

  test.each<[string, Files, string[]]>([
    ['one link twice', { 'a.txt': `${ADA}\n${ADA}` }, ['Ada']],
    [
      'a form that numbers its responses',
      { 'a.csv': `ID,Timestamp,Name,Link\n1,9.3.27,Ada,${ADA}\n2,10.3.27,Ada,${NAMELESS}` },
      ['Ada'],
    ],
    ['a file and its link', { 'a.json': file(), 'b.txt': NAMELESS }, ['(a)']],
    ['a reposted link', { 'a.txt': `[10:15] Ada: ${ADA}\n[10:16] Bob: ${ADA}` }, ['Ada']],
    ['weekly files', { 'a/x.json': file('Ada'), 'b/x.json': file('Ada ', '2') }, ['Ada']],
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
      'several nameless submissions in a folder',
      {
        'Ada/answers.json': file(),
        'Ada/answers final.json': file('', '2'),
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
      'a student number that a spreadsheet has made a decimal',
      { 'a.csv': `ID,Link\n1001.0,${NAMELESS}`, 'b.csv': `Student ID;Link\n1001;${link('', '2')}` },
      ['1001'],
    ],
    [
      'two responses from one address',
      { 'a.csv': `ID,Email,Link\n1,a@example.org,${NAMELESS}\n2,A@example.org,${link('', '2')}` },
      ['a@example.org'],
    ],
  ])('count once with %s', async (_, files, called) => {
    expect(await read(files)).toEqual({ called, errors: [] });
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
    [
      'who typed similar names',
      { 'a.json': file('Wei Li'), 'b.json': file('wei li'), 'c.json': file('Wei') },
      ['Wei', 'Wei Li (a)', 'wei li (b)'],
    ],
    [
      'who typed the same name, in similar folders',
      { 'Wei Li/a.json': file('Wei Li'), 'Wei Li 2/a.json': file('Wei Li') },
      ['Wei Li', 'Wei Li (Wei Li 2)'],
    ],
    [
      'who have one name in two classes',
      { 'group 1/al/a.json': file('Al'), 'group 2/al/a.json': file('Al', '2') },
      ['Al (handed-in/group 1/al/a.json)', 'Al (handed-in/group 2/al/a.json)'],
    ],
    [
      'if a late file fits two of them',
      { 'a.json': file('Al', '3'), 'akim/a.json': file('Al'), 'aroe/a.json': file('Al', '2') },
      ['Al', 'Al (akim)', 'Al (aroe)'],
    ],
    [
      'in a team’s folder of Moodle',
      {
        [moodle('Team 1', 1)]: file('Ada'),
        'Team 1_1_assignsubmission_file_/b.json': file('Bob'),
        [moodle('Cy Lee', 2)]: file(),
      },
      ['Ada', 'Bob', 'Cy Lee'],
    ],
    ['who share an ID', { 'a.csv': `ID,Link\n4711,${ADA}\n4711,${BOB}` }, ['Ada', 'Bob']],
    ['in one row', { 'a.csv': `ID,Name,Link\n1,Ada,${ADA} ${BOB}` }, ['Ada', 'Bob']],
    [
      'with a placeholder for a name',
      { 'a.csv': `Name,Link\nanonymous,${ADA}\nanonymous,${BOB}` },
      ['Ada', 'Bob'],
    ],
  ])('stay separate %s', async (_, files, called) => {
    expect(await read(files)).toEqual({ called, errors: [] });
  });
});

test.each([
  ['each named student', `Name,Link\nAda,${ADA}\nBob,\nCleo,\nBob,`, ['Ada', 'Bob', 'Cleo']],
  ['a row without a name', `Name,Link\nAda,${ADA}\n,10:15`, ['Ada', '(a.csv, line 3)']],
  ['a remark without a name', `Name,Link\nAda,${ADA}\n,I sent it`, ['Ada', '(a.csv, line 3)']],
  ['the names of a table without headings', `Ada,${ADA}\nBob,\nBob,soon`, ['Ada', 'Bob']],
  ['no second row without headings', `ada1,${ADA}\nada1,\nAda,`, ['Ada']],
  ['a student with another link', `Name,Link\nAda,${ADA}\nBob,${PAGE}`, ['Ada', 'Bob']],
  ['a student with a cut link', `Ada,${ADA}\nBob,${BOB.slice(0, -30)}`, ['Ada', 'Bob']],
  ['no second row for two cells', `Time,Link,Link\n10:15,${ADA},${PAGE}`, ['Ada']],
  ['a namesake', `Name,ID,Link\nAda,1001,${ADA}\nAda,1002,`, ['Ada (1001)', 'Ada (1002)']],
  ['no second row for a student with a link', `Name,Link\nAda,\nAda,${ADA}`, ['Ada']],
  ['one row for a table without any link', 'Name,Count\nBob,1\nCleo,2', ['(a.csv)']],
  ['each student if no link is readable', `Name,Link\nAda,${PAGE}\nBob,`, ['Ada', 'Bob']],
])('rows without a link add %s', async (_name, table, called) => {
  expect((await read({ 'a.csv': table })).called).toEqual(called);
});
