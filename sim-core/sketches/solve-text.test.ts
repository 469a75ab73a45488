/** Sketches with characters outside ASCII, as they are typed now and as 0.4.0 stored them. */
import { describe, expect, test } from 'vitest';
import { formatAnswer, listCells } from './notation/answer-key.ts';
import { readSketchLink, stampReading, writeSketchLink } from './notation/link.ts';
import { markReplies } from './mark.ts';
import { solveText } from './solve-text.ts';

const type = (text) => solveText(text, stampReading(text));
const open = (text) => solveText(text, {}).value;
const listAnswers = (key) => listCells(key).map(({ answer }) => formatAnswer(answer));
const answer = (text) => listAnswers(type(text).value.key);

/** The write ends in column 20. The read follows it after four columns of name and 15 spaces. */
const race = (name, gap) =>
  `A: |------W(x)1-----|\n${name}:${' '.repeat(gap)}|--R(x)0--|\nask: linearizable`;

describe('columns', () => {
  test.each([
    'Bert',
    '读者',
    'ユキ',
    '독자',
    '독자'.normalize('NFD'),
    'ＡＢ',
    '🐈🐕',
    '𠮷田',
    'ｱｲｳｴ',
    'Re\u0301ne\u0301',
    'Рита',
    'น้ำใส',
    'Be\u200br\u2060t\ufeff',
  ])('%s takes four', (name) => {
    expect(answer(race(name, 15))).toEqual(['no']);
    expect(answer(race(name, 14))).toEqual(['yes']);
  });

  test('a wide value moves the end of its call, and the calls after it', () => {
    const { calls } = type('A: |-W(x)甲乙-| ｜－Ｒ（ｘ）１－｜').value.sketch;
    expect(calls.map(({ start, end, label }) => [start, end, label])).toEqual([
      [3, 14, 'W(x)甲乙'],
      [16, 32, 'R(x)1'],
    ]);
  });

  test.each([
    ['गीता', 15, 'गी'],
    ['👩‍👩‍👧', 13, '👩‍👩‍👧'],
    ['A①②', 15, '①'],
    ['甲я', 15, 'я'],
  ])('%s is a mistake only where its width decides', (name, gap, cause) => {
    expect(type(race(name, gap)).error).toContain(`If “${cause}” has a width of`);
    expect(answer(race(name, gap - 5))).toEqual(['yes']);
    expect(answer(race(name, gap + 5))).toEqual(['no']);
    expect(answer(race(name, gap).replace('R(x)0', 'R(x)1'))).toEqual(['yes']);
    expect(answer(race(name, gap).replace('linearizable', 'sequential'))).toEqual(['yes']);
  });

  test('two differences may decide together', () => {
    expect(type(race('गी①', 15)).error).toMatch(/“गी” has .* and “①” has/);
  });

  test('tabs may separate the cells of a table', () => {
    expect(type('A:\t|-------Wx1--------|\nB:\t\t|-Rx0-|').error).toContain('table cells');
    expect(type('A:\t|-Wx1-|\nB:\t|-Rx0-|').ok).toBe(true);
  });

  test('a mistake has its column in the text as it was written', () => {
    expect(type('Zoe\u0308: a\u200b !')).toMatchObject({ line: 1, column: 10 });
  });
});

describe.each(['गीता', 'น้ำฝน', 'Zoe\u0308'])('the name %s', (name) => {
  const composed = name.normalize('NFC');

  test('is a process, a key and a value of a history', () => {
    const text = `${name}: W(${name})${name} R(${composed})?\nask: sequential`;
    expect(answer(text)).toEqual([composed]);
  });

  test('is a process, an event and a message of a diagram', () => {
    const text = `${name}: ${name}>${name}1\nQ: b<${composed}1\nask: ${composed}->b`;
    expect(answer(text)).toEqual(['yes']);
  });

  test('is a server', () => {
    const { servers } = type(`S1: 1 2; ${name}: 1\ndown: ${composed}`).value.sketch;
    expect(servers[1]).toMatchObject({ name: composed, log: [1], isDown: true });
  });

  test('is the same in both spellings', () => {
    expect(type(`${name}: a\n${composed}: b`).error).toContain('is also named');
  });
});

test.each([
  ['Ａ：｜ーーＷ（ｘ、１）ーー｜\u3000｜ーＲ（ｘ）？ー｜', 'A: |--W(x,1)--| |-R(x)?-|'],
  ['＃ 题\nＰ：ａ》ｍ\nＱ：ｂ《ｍ', 'P: a>m\nQ: b<m'],
  ['Ｓ１：【１、１、２】。\nＳ２：１', 'S1: [1,1,2].\nS2: 1'],
])('%j reads as it looks', (typed, plain) => {
  expect(answer(typed)).toEqual(answer(plain));
});

test('the signs of an input method stay in a word or a value', () => {
  const { processes, calls } = type('ユーザー: W(x,「好。」) W(y,"甲、乙")').value.sketch;
  expect(processes).toEqual(['ユーザー']);
  expect(calls.map(({ label }) => label)).toEqual(['W(x)「好。」', 'W(y)甲、乙']);
});

describe('a stored sketch', () => {
  test.each([
    [race('读者', 16), 'no', 'yes'],
    [race('B\u200b\u200b', 16), 'yes', 'no'],
    ['A: W(x,\u00e9) R(x,e\u0301)\nask: sequential', 'yes', 'no'],
  ])('%j has the key of 0.4.0 too', (text, now, then) => {
    const { key, formerKey } = open(text);
    expect([listAnswers(key), listAnswers(formerKey)]).toEqual([[now], [then]]);
    const link = readSketchLink(writeSketchLink({ text, ...stampReading(text) }).split('?')[1]);
    expect(solveText(link.text, link).value.formerKey).toBeNull();
  });

  test.each([
    race('读者', 5),
    race('🐈🐕', 16),
    'A: W(x)1\u200bR(x)1',
    'A: W(x,甲、乙) R(x)?',
    'A: W(x,e\u0301) R(x)?',
  ])('%j opens without a correction', (text) => {
    expect(open(text).formerKey).toBeNull();
  });

  test('keeps its answer if that depends on tabs', () => {
    const text = 'A: |----Wx1----|\nB:\t\t|-Rx0-|\nask: linearizable';
    const { sketch, key, formerKey } = open(text);
    expect([listAnswers(key), formerKey]).toEqual([['no'], null]);
    expect(sketch.warnings).toContain(type(text).error);
  });

  test('keeps the replies that spell a name in parts', () => {
    const name = '독자'.normalize('NFD');
    const { key } = open(`P: ${name}\nask: lamport`);
    expect(markReplies(key, { [`lamport ${name}`]: '1' }).right).toBe(1);
  });
});
