/** Grading a class from files and links. `sim-core` tests the file format. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { CATALOGUE } from '../../scenarios/catalogue.ts';
import { CHALLENGES } from '../../scenarios/challenges/all.ts';
import { gradeSubmission } from '../../scenarios/challenges/load.ts';
import { loadScenariosFor } from '../../scenarios/load.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import type { StudentAnswer } from '../../sim-core/teaching/answer.ts';
import {
  writeAnswersLink,
  writeAnswers,
  type StudentAnswers,
} from '../../sim-core/teaching/submission.ts';
import { writePack, type Pack } from '../../sim-core/teaching/pack.ts';
import { grade } from './grade.ts';
import { write } from './grade/testing/folder.ts';

const LESSON = 'store/put-versus-update';
/** B writes before A reads, so A's value is overwritten. */
const OVERWRITTEN_RUN = { lesson: LESSON, variant: 'both-update', seed: 19, parameters: {} };
const answerWith = (choice: number, sure: 'sure' | 'guess' = 'guess') => ({
  ...OVERWRITTEN_RUN,
  choice,
  sure,
});

const PACK: Pack = {
  id: 'mine',
  title: 'Databases',
  steps: [
    { lesson: LESSON },
    { question: 'who', ask: 'Who knew?', choices: ['A', 'B'] },
    { question: 'why', ask: 'Why?' },
    { heading: 'Next week' },
    { lesson: 'store/counter' },
  ],
  solutions: { who: { choice: 1 }, why: { text: 'The answer was lost.' } },
};

describe('a class', () => {
  test('has a mark per answer, a score, and common wrong answers with links', async () => {
    const folder = writeClass({
      ada: { name: 'Ada', answers: [answerWith(1)] },
      bob: { name: 'Bob', answers: [answerWith(0, 'sure')] },
      cleo: { name: 'Cleo', answers: [answerWith(0)] },
      dan: { name: 'Dan', answers: [answerWith(2)] },
    });
    const { out, errors, exit } = await runGrade(join(folder, '*.json'));
    expect({ errors, exit }).toEqual({ errors: [], exit: 0 });
    expect(out).toMatch(/^4 students, 1 question\n/);
    expect(out).toMatch(/^Ada {3}1 of 1 {3}✓$/m);
    expect(out).toMatch(/^Bob {3}0 of 1 {3}✕$/m);
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(
      / 2 students, 1 sure “[^”]+ its own value”, instead of “[^”]+ other client’s value”: A /,
    );
    expect(out.indexOf('2 students')).toBeLessThan(out.indexOf('1 student '));
    expect(out).toContain('#/store/put-versus-update?variant=both-update&seed=19');
  });

  test('is marked by replay, so the right answer depends on the seed', async () => {
    const folder = writeClass({
      ada: { name: 'Ada', answers: [{ ...answerWith(0), seed: await findSeed(0) }] },
      bob: { name: 'Bob', answers: [{ ...answerWith(0), seed: await findSeed(1) }] },
    });
    const { out } = await runGrade('--json', join(folder, '*.json'));
    const { students } = JSON.parse(out);
    expect(students).toMatchObject([
      { name: 'Ada', right: 1, of: 1, marks: ['right'] },
      { name: 'Bob', right: 0, of: 1, marks: ['wrong'] },
    ]);
  });

  test('with a pack includes its questions and free-text answers', async () => {
    const own = { question: 'mine/who', choice: 0, text: 'B' };
    const folder = writeClass({
      ada: { name: 'Ada', answers: [own, { question: 'mine/why', text: 'It was\nlost.' }] },
      bob: { name: 'Bob', answers: [{ question: 'mine/who', choice: 0, text: 'A' }] },
    });
    const pack = join(folder, 'pack.txt');
    writeFileSync(pack, writePack(PACK, 'with solutions'));
    const { out, exit } = await runGrade('--pack', pack, join(folder, '*.json'));
    expect(exit).toBe(0);
    expect(out).toMatch(/^Databases: 2 students, 3 questions\n/);
    expect(out).toMatch(/^Ada {2}1 of 3 {3}· ✓ \?$/m);
    expect(out).toMatch(/^Bob {2}0 of 3 {3}· ✕ ·$/m);
    expect(out).toMatch(/Model answer: The answer was lost\.\n.*Ada {2}It was lost\./);
    writeFileSync(join(folder, 'pack.json'), writePack(PACK, 'with solutions'));
    expect((await runGrade(join(folder, '*.json'))).out).toBe(out);
  });
});

test('an attempt at a challenge is replayed, whatever the student claims', async () => {
  const drop = { do: 'drop', to: 'server', n: 0, copy: 0 } as const;
  const attempt = (from: string, type: string) => {
    const spec = {
      scenario: 'store/last-seat',
      variant: 'look-think-update',
      seed: 1,
      parameters: {},
      interventions: [{ ...drop, from, type }],
    };
    return { challenge: 'make/lost-booking', link: writeLink({ spec, view: {} }), hints: 1 };
  };
  const folder = writeClass({
    ada: { name: 'Ada', answers: [attempt('B', 'update')] },
    bob: { name: 'Bob', answers: [attempt('A', 'get')] },
    cleo: { name: 'Cleo', answers: [{ challenge: 'make/no-such', tiles: [] }] },
  });
  const { out, errors } = await runGrade('--json', join(folder, '*.json'));
  const { students, commonest } = JSON.parse(out);
  expect(students.map(({ marks }: { marks: unknown }) => marks)).toEqual([
    ['right', null],
    ['wrong', null],
    [null, 'unread'],
  ]);
  expect(commonest[0].link).toContain('#/store/last-seat?');
  expect(errors).toEqual([expect.stringMatching(/^make\/no-such cannot be marked/)]);
});

test('a solved challenge is graded the same if its file states points', async () => {
  const solved = { challenge: 'predict/one-more-server', guesses: { four: 'no', six: 'no' } };
  const folder = writeClass({ ada: { name: 'Ada', answers: [{ ...solved, points: 6 }] } });
  const file = join(folder, 'ada.json');
  const first = await runGrade('--json', file);
  expect(first.errors).toEqual([]);
  expect(JSON.parse(first.out).students).toMatchObject([{ marks: ['right'] }]);
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, text.replace('"challenge"', '"points": 6, "challenge"'));
  expect(await runGrade('--json', file)).toEqual(first);
});

test('a course that repeats a lesson has a column for each run', async () => {
  const other = await findSeed(0);
  const steps = [
    { lesson: LESSON, seed: OVERWRITTEN_RUN.seed },
    { lesson: LESSON, seed: other },
  ];
  const folder = writeClass({
    ada: { name: 'Ada', answers: [answerWith(1), { ...answerWith(0), seed: other }] },
    bob: { name: 'Bob', answers: [{ ...answerWith(1), seed: other }] },
  });
  writeFileSync(join(folder, 'pack.json'), writePack({ ...PACK, steps }, 'without'));
  const { out } = await runGrade('--json', join(folder, '*.json'));
  const { questions, students } = JSON.parse(out);
  const titles = questions.map(({ title }: { title: string }) => title);
  expect(titles).toEqual(['Put versus update, seed 19', `Put versus update, seed ${other}`]);
  expect(students).toMatchObject([
    { name: 'Ada', marks: ['right', 'right'] },
    { name: 'Bob', marks: [null, 'wrong'] },
  ]);
});

describe('a submission', () => {
  test('that is unreadable is reported, and the others are graded', async () => {
    const folder = writeClass({ ada: { name: 'Ada', answers: [answerWith(1)] } });
    writeFileSync(join(folder, 'bob.json'), '{"format": "lightcone-answers", "version": 7}');
    const { out, errors, exit } = await runGrade(join(folder, '*.json'));
    expect(out).toMatch(/^\(bob\) +0 of 1 +· +! Nothing that was handed in can be graded/m);
    expect(errors).toEqual([
      expect.stringMatching(/bob\.json: .* created by a newer version of Lightcone/),
    ]);
    expect(exit).toBe(1);
    expect(await runGrade(join(folder, 'bob.json'))).toMatchObject({ out: '', exit: 2 });
  });

  test('without a name is labelled with its file name and listed last', async () => {
    const folder = writeClass({
      'a 17': { answers: [answerWith(1)] },
      b: { name: '9', answers: [] },
    });
    const { students } = JSON.parse((await runGrade('--json', join(folder, '*'))).out);
    expect(students).toMatchObject([{ name: '9' }, { name: null, called: '(a 17)' }]);
  });

  test('repeated by one student counts once, with the newer answer', async () => {
    const folder = writeClass({
      a: { name: 'Ada ', saved: '2027-03-02T10:00:00Z', answers: [answerWith(1)] },
      b: { name: 'Ada', saved: '2027-03-01T10:00:00Z', answers: [answerWith(0)] },
    });
    const { out, errors } = await runGrade('--json', join(folder, '*.json'));
    expect(JSON.parse(out).students).toMatchObject([{ marks: ['right'], right: 1 }]);
    expect(errors).toEqual([expect.stringMatching(/is the name in .*b\.json and .*a\.json/)]);
    const table = (await runGrade(folder)).out;
    expect(table).toMatch(/^Ada +1 of 1 +✓ +2027-03-02 10:00 UTC +! /m);
    expect(table).toMatch(/Ada +2027-03-01 10:00 UTC +\S+b\.json\n +2027-03-02 10:00 UTC/);
  });

  test("may be a link, alone or in a course platform's table", async () => {
    const link = (name: string) =>
      `https://example.org/lightcone/${writeAnswersLink({ name, answers: [answerWith(1)] })}`;
    const one = await runGrade('--json', link('Ada'));
    expect(JSON.parse(one.out).students).toMatchObject([{ name: 'Ada', right: 1 }]);
    const folder = writeClass({});
    writeFileSync(join(folder, 'a.csv'), `who;link\n1;"${link('Bob')}"\n2;${link('Cleo')}\n`);
    const { out } = await runGrade('--json', join(folder, 'a.csv'));
    expect(JSON.parse(out).students).toMatchObject([{ name: 'Bob' }, { name: 'Cleo' }]);
  });

  test('may be in a folder for each student', async () => {
    const folder = writeClass({});
    for (const name of ['Ada_1', 'Bob_2']) {
      mkdirSync(join(folder, name));
      writeFileSync(join(folder, name, 'a.json'), writeAnswers({ name, answers: [answerWith(1)] }));
    }
    const { out } = await runGrade('--json', join(folder, '*', '*.json'));
    expect(JSON.parse(out).students).toMatchObject([{ name: 'Ada_1' }, { name: 'Bob_2' }]);
  });

  test('that is only a PDF has a flagged row, although nothing was readable', async () => {
    const folder = writeClass({});
    writeFileSync(join(folder, 'Ada_1_assignsubmission_file_a.pdf'), '%PDF');
    const { out, exit } = await runGrade('--csv', folder);
    expect(out).toMatch(/^Ada,1,.*Nothing that was handed in can be graded/m);
    expect(exit).toBe(2);
  });

  test('in an unclear layout asks for --level, and fails until it is given', async () => {
    const handed = writeAnswers({ answers: [answerWith(1)] });
    const paths = ['kim/ada/answers.json', 'kim/bob/answers.json', 'lee/cy/answers.json'];
    const folder = write(Object.fromEntries(paths.map((path) => [path, handed])));
    const { out, errors, exit } = await runGrade('--csv', folder);
    expect(out).toMatch(/^ada,.*kim may be the work of one student or of several/m);
    expect(errors.slice(1)).toEqual(['  --level 2  kim, lee …', '  --level 3  ada, bob, cy …']);
    expect(exit).toBe(1);
    const stated = await runGrade('--csv', folder, '--level', '3');
    expect(stated).toMatchObject({ errors: [], exit: 0 });
    expect(stated.out).not.toContain('Flags');
  });

  test('that is the course’s file fails the command, unless --pack names it', async () => {
    const folder = write({
      'mine.txt': writePack(PACK, 'with solutions'),
      'ada/answers.json': writeAnswers({ answers: [answerWith(1)] }),
      'bob/databases.json': writePack(PACK, 'without'),
    });
    const { out, exit } = await runGrade('--json', '--pack', join(folder, 'mine.txt'), folder);
    expect(JSON.parse(out).students).toMatchObject([
      { called: 'ada', flags: [] },
      { called: 'bob', flags: [expect.stringContaining('This is a course’s file')] },
    ]);
    expect(exit).toBe(1);
  });

  test('cannot move the terminal’s cursor', async () => {
    const folder = writeClass({ a: { name: '\u001b[2J\nA', answers: [answerWith(1)] } });
    expect((await runGrade(join(folder, 'a.json'))).out).not.toContain('\u001b');
  });
});

describe('the report', () => {
  test('as CSV has one row per student, and no text that a spreadsheet evaluates', async () => {
    const folder = writeClass({
      a: { name: '=1+1', answers: [answerWith(1)] },
      b: { name: 'Roe, "Zoë"', answers: [answerWith(0)] },
      c: { name: '-5', answers: [] },
    });
    writeFileSync(join(folder, 'd.json'), '');
    const { out, errors, exit } = await runGrade('--csv', folder);
    expect(`${out}\n`.replaceAll(`${basename(folder)}/`, '').split('\r\n')).toEqual([
      '\ufeffName,ID,Email,Right,Out of,1. Put versus update (both-update),' +
        'Typed name,Other engine,Source,Saved,Flags,Notes',
      "'-5,,,0,1,,'-5,,c.json,,c.json has no answers.,",
      "'=1+1,,,1,1,1,'=1+1,,a.json,,,",
      '"Roe, ""Zoë""",,,0,1,0,"Roe, ""Zoë""",,b.json,,,',
      '(d),,,0,1,,,,d.json,,Nothing that was handed in can be graded. ' +
        'In d.json: This file is empty.,',
      '',
    ]);
    expect(errors).toEqual([expect.stringMatching(/d\.json: This file is empty/)]);
    expect(exit).toBe(1);
  });

  test('names a row without a link on standard error, and lists its student', async () => {
    const file = join(writeClass({}), 'class.csv');
    writeFileSync(file, `Name,Link\nAda,${writeAnswersLink({ answers: [answerWith(1)] })}\nBob,\n`);
    const { out, errors, exit } = await runGrade('--json', file);
    expect(errors).toEqual(['In class.csv, line 3 (Bob): There is no submission link.']);
    expect(JSON.parse(out)).toMatchObject({
      students: [
        { name: 'Ada', right: 1 },
        { name: 'Bob', right: 0 },
      ],
      unreadable: [{ from: `${file}, line 3`, name: 'Bob' }],
    });
    expect(exit).toBe(1);
    const csv = await runGrade('--csv', file);
    expect(csv.out).toMatch(/^Bob,,,0,1,,.*,Nothing was handed in\.,/m);
  });

  test('never shortens two names to the same text', async () => {
    const a = 'Maria de los Angeles Fernandez Ruiz';
    const b = 'Maria de los Angeles Fernandez Soto';
    const c = 'Wolfgang Amadeus Theophilus Mozart';
    const answers = [answerWith(1)];
    const { out } = await runGrade(
      writeClass({ a: { name: a, answers }, b: { name: b, answers }, c: { name: c, answers } }),
    );
    const names = out.match(/^.*?(?= +1 of 1 +✓)/gm);
    expect(names).toEqual([a, b, 'Wolfgang Amadeus Theophilus…']);
  });

  test('lists answers that were made with another engine', async () => {
    const folder = writeClass({ bob: { name: 'Bob', answers: [answerWith(1)] } });
    const old = writeAnswers({ name: 'Ada', answers: [answerWith(1)] });
    writeFileSync(join(folder, 'ada.json'), old.replace(/"engine": \d+/, '"engine": 1'));
    const { out, errors, exit } = await runGrade(folder);
    expect(out).toMatch(/another engine.*\n {2}Ada {2}engine 1\n\n/);
    expect(errors).toEqual([expect.stringMatching(/^Ada answered with engine 1/)]);
    expect(exit).toBe(0);
    const { students } = JSON.parse((await runGrade('--json', folder)).out);
    expect(students).toMatchObject([{ otherEngines: [1] }, { otherEngines: [] }]);
  });
});

test.each([
  [['--csv', '--json', 'a.json'], /either --json or --csv/],
  [[], /Name the files or links to grade/],
  [['nowhere/*.json'], /There is no file nowhere\/\*\.json\./],
  [['--pack', 'nowhere', 'a.json'], /In nowhere: The file does not exist/],
  [['--mutants'], /--mutants needs --protocol or --assignment/],
  [['--mutants', '--assignment', 'paxos', 'a.ts'], /takes no submissions/],
  [['--cores', '0', 'a.json'], /--cores should be a whole number/],
  [['--packs', 'a'], /Did you mean --pack, /],
])('%j is rejected with an error message', async (args, sentence) => {
  const { out, errors, exit } = await runGrade(...args);
  expect({ out, exit }).toEqual({ out: '', exit: 2 });
  expect(errors).toEqual([expect.stringMatching(sentence)]);
});

const root = mkdtempSync(join(tmpdir(), 'lightcone-grade-'));
afterAll(() => rmSync(root, { recursive: true }));

function writeClass(files: Readonly<Record<string, StudentAnswers>>): string {
  const folder = mkdtempSync(join(root, 'class-'));
  for (const [name, handed] of Object.entries(files)) {
    writeFileSync(join(folder, `${name}.json`), writeAnswers(handed));
  }
  return folder;
}

function runGrade(...args: readonly string[]) {
  const ink = { good: String, bad: String, unsure: String, soft: String };
  const terminal = { ink, width: 100, progress: () => undefined };
  const catalogue = { lessons: CATALOGUE, challenges: CHALLENGES };
  return grade(args, { ...catalogue, load: loadScenariosFor, grade: gradeSubmission }, terminal);
}

/** Finds the first seed for which this choice is right. */
async function findSeed(choice: number): Promise<number> {
  for (let seed = 1; seed < 100; seed++) {
    const answers: readonly StudentAnswer[] = [{ ...answerWith(choice), seed }];
    const { out } = await runGrade('--json', writeAnswersLink({ answers }));
    if (JSON.parse(out).students[0].marks[0] === 'right') return seed;
  }
  return -1;
}
