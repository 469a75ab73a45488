/** Histories in CSV, as spreadsheets and programs save them. */
import { gzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { exportRecording } from '../../export.ts';
import { detectFile } from '../../open/find-input.ts';
import { toInputFile } from '../given.ts';
import { isForeign, judgeInput, readForJudging } from '../../open/judge-files.ts';
import { openFiles } from '../../open/open.ts';
import { readCsvEntries } from './read.ts';

const HEADER = 'process,type,f,value\n';
const ROWS =
  '0,invoke,write,1\n0,ok,write,1\n0,invoke,write,2\n0,ok,write,2\n1,invoke,read,\n1,ok,read,1\n';
const STALE = HEADER + ROWS;

const eachLine = (change) => STALE.replace(/^.+$/gm, change);

describe.each([',', ';', '\t', '|'])(
  'with the separator %j, a stale read is found',
  (separator) => {
    it.each([
      ['as it is', STALE, 7],
      ['with CRLF and a BOM', `\ufeff${STALE.replaceAll('\n', '\r\n')}`, 7],
      ['with CR', STALE.replaceAll('\n', '\r'), 7],
      ['without a last line break', STALE.trim(), 7],
      ['in capitals', STALE.toUpperCase().replace('READ,\n', 'READ,NIL\n'), 7],
      ['with keywords', STALE.replace(/[a-z]+/g, ':$&'), 7],
      ['with quoted cells', eachLine((line) => `"${line.replaceAll(',', '","')}"`), 7],
      ['with spaces', STALE.replaceAll(',', ' , '), 7],
      ['with empty rows', `\n,,,\n${STALE.replaceAll('\n', '\n\n,,,\n')}`, 21],
      ['below a padded title', `Run 5" of type 1; value,,,\nStatus,OK,,\n${STALE}`, 9],
      ['below a title in brackets', `[Test] history\n${STALE}`, 8],
      ['below a comment', `// "process": 1\n${STALE}`, 8],
      ['below a directive', `sep=,\n${STALE}`, 8],
      ['with empty columns', eachLine(',$&,,'), 7],
      ['with a separator after each entry', HEADER + ROWS.replaceAll('\n', ',\n'), 7],
      ['with its columns reversed', eachLine((line) => line.split(',').reverse().join()), 7],
      ['with other headings', `Client,Type,Operation,Value\n${ROWS}`, 7],
      ['with formatted numbers', STALE.replace(/\d/g, '$&.00'), 7],
      ['with a rule and a footer', `${HEADER}---,---,---,---\n${ROWS}Exported today,,,\n`, 8],
      ['with a repeated header', STALE.replace('1,invoke', `${HEADER}$&`), 8],
    ])('%s', (_, text, line) => {
      expect(judge(text.replaceAll(',', separator))).toMatchObject({
        verdict: 'not linearizable',
        operations: 3,
        failures: [{ line }],
        warnings: [],
      });
    });
  },
);

it('reads UTF-16, gzip and a stated separator, and does not need a name', () => {
  const wide = Buffer.from(`\ufeff${STALE}`, 'utf16le');
  const stated = `sep=~\n${STALE.replaceAll(',', '~')}`;
  for (const content of [wide, Buffer.from(wide).swap16(), gzipSync(Buffer.from(STALE)), stated]) {
    expect(isForeign(toFile(content))).toBe(true);
    expect(judge(content).verdict).toBe('not linearizable');
  }
});

it.each([
  [
    ['NIL', 'null', 'None', 'TRUE', 'False', ':a', 'A b'],
    [null, null, null, true, false, 'a', 'A b'],
  ],
  [
    ['1,5', '1.234', '1,234', '1.234.567,5', '2,00', '−3'],
    [1.5, 1234, 1.234, 1234567.5, 2, -3],
  ],
  [
    ['1.5', '1.234', '1,234', '1,234,567'],
    [1.5, 1.234, 1234, 1234567],
  ],
  [
    ['1\u00a0234', '1’234', '1.00E+01', '1,5E-03', '1e21'],
    [1234, 1234, 10, 0.0015, 1e21],
  ],
  [
    ['007', '="7"', '"7"', '9007199254740993'],
    ['007', '7', '7', '9007199254740993'],
  ],
  [
    ['[1, 2]', '#{2 1}', '{"a":1,"b": null}', '{"a" :b}'],
    [[1, 2], [1, 2], { a: 1, b: null }, { a: 'b' }],
  ],
  [['[[:R :x NIL]]', "[['r', 'x', None]]", '[["r","x",null]]'], Array(3).fill([['r', 'x', null]])],
  [
    ['NA', 'NaN', '\\N', 'Na'],
    [null, null, null, 'Na'],
  ],
  [['["W" "null" "a;b"]'], [['W', 'null', 'a;b']]],
])('reads the values %j', (cells, values) => {
  const rows = cells.map((cell) => `0;ok;read;"${cell.replaceAll('"', '""')}"\n`);
  const read = readCsvEntries({ name: '', text: `process;type;f;value\n${rows.join('')}` });
  expect(read.value.entries.map(({ value }) => value)).toEqual(values);
});

it.each([
  [
    'keys',
    `key,${HEADER}a,0,invoke,write,1\na,0,ok,write,1\nb,0,invoke,write,2\nb,0,ok,write,2\n` +
      `a,0,invoke,read\na,0,ok,read,1\n`,
    'linearizable',
  ],
  [
    'digits that are appended',
    `${HEADER}0,invoke,put,1\n0,ok,put,1\n0,invoke,append,2\n0,ok,append,2\n0,invoke,get,\n` +
      `0,ok,get,12\n`,
    'linearizable',
  ],
  [
    'a lock',
    'process,type,f\n0,invoke,acquire\n0,ok,acquire\n1,invoke,acquire\n1,ok,acquire\n',
    'not linearizable',
  ],
  [
    'transactions',
    'process,type,value\n0,invoke,[[:w "x" 1]]\n0,ok,[[:w "x" 1]]\n0,invoke,[[:r "x" nil]]\n' +
      '0,ok,[[:r "x" nil]]\n',
    'not strict-serializable',
  ],
  [
    'a final read',
    `Final?,${HEADER},0,invoke,add,1.0\nTRUE,1,invoke,read,\n,0,ok,add,1\nTRUE,1,ok,read,7\n`,
    'not valid',
  ],
  [
    'a point in a comma-separated file',
    `${HEADER}0,invoke,write,1.000\n0,ok,write,1\n0,invoke,read,\n0,ok,read,1\n`,
    'linearizable',
  ],
])('reads %s', (_, text, verdict) => {
  expect(judge(text)).toMatchObject({ verdict, warnings: [] });
});

it.each([
  [ROWS, 'no header'],
  [`who,phase,call,data\n${ROWS}`, 'no header'],
  [`0,invoke,write,3\n${STALE}`, 'Line 1: this entry is above the header'],
  [STALE.replace('type', 'status'), 'Line 1: there is no column “type”'],
  [STALE.replace('value', 'result'), 'Line 1: there is no column “value”'],
  [STALE.replace('value', 'value,Value'), 'Line 1: two columns mean “value”'],
  [eachLine('"$&"'), 'Line 1: the whole row is in one cell'],
  [`${STALE}1,invoke,cas,[1,2]\n`, 'Line 8: the cell “2]” has no column'],
  [`${eachLine('$&,')}1,invoke,write,1,5\n`, 'Line 8: the cell “5” has no column'],
  ['process,type,f,value,error\n0,invoke,write,1,\n0,ok,write,1,5,\n', 'Line 3: the cell “5”'],
  [`${STALE}1,invoke,write,"1\n1,ok,write,1\n`, 'Line 8: a quote is misplaced'],
  [`${STALE}1,invoke,write,"a\nb"\n1,okay,write,1\n`, 'Line 10: “type” must be'],
  [`${STALE}1;invoke;write;1\n`, 'Line 8: “type” must be'],
  [`${STALE}1\n`, 'Line 8: “type” must be'],
  [`${STALE}1,invoke,cas,[1 2\n`, 'Line 8: in the column “value”, “[1 2” is not one whole value'],
  [`${STALE}1,invoke,cas,[1;2]\n`, 'is not one whole value'],
  [
    `${STALE}1,invoke,write,"1,234"\n`,
    'Line 8: in the column “value”, “1,234” may mean 1.234 or 1234',
  ],
  [`${STALE}1,invoke,write,1.234\n`.replaceAll(',', ';'), 'may mean 1.234 or 1234'],
  [`${STALE}1,invoke,write,1.23457E+15\n`, 'may be rounded'],
  [`${STALE}1,invoke,write,#NAME?\n`, 'error or formula'],
  [Buffer.from(`${STALE}1,invoke,write,é\n`, 'latin1'), 'is not UTF-8 text'],
  [`final?,${HEADER}WAHR,0,invoke,read,\n`, 'should be true, false or empty'],
])('refuses case %#', (content, message) => {
  expect(isForeign(toFile(content))).toBe(true);
  expect(readForJudging([toFile(content)], {}).error).toContain(message);
});

it.each([
  [eachLine('x,$&').replace('x', 'Register'), 'sentence', 'ignores the column “register”'],
  [eachLine('x,$&').replace('x', 'Notes'), 'notices', 'ignores the column “notes”'],
  [eachLine(',x,$&').replace('x', ''), 'sentence', 'column 2, which has no heading'],
  [eachLine('2/1/24,$&').replace('2/1/24', 'Time'), 'notices', '“2/1/24” on line 2'],
  [`${STALE}0,invoke,read,\n0,ok,read`, 'warnings', 'Line 9 lacks cells'],
])('says what it did not read: case %#', (text, field, part) => {
  expect([judge(text)[field]].flat()).toEqual([expect.stringContaining(part)]);
});

it('is unknown if the rows were sorted, and their times give another verdict', () => {
  const times = ['time', '900', '1.000', '3.000', '4.000', '1.500', '2.000'];
  const text = STALE.replaceAll(',', ';').replace(/^(?=.)/gm, () => `${times.shift()};`);
  expect(judge(text).sentence).toContain('--assume time-order');
});

it('reads the errors of a history.txt that has a header', () => {
  const text = `${STALE}1,:invoke,:write,3\n1,:fail,:write,3,:timeout\n`.replaceAll(',', '\t');
  expect(readCsvEntries({ name: '', text }).value.entries.at(-1).error).toBe('timeout');
  expect(readCsvEntries({ name: '', text: text.replace('fail', 'ok') }).ok).toBe(false);
});

it('converts to EDN with the same verdict', () => {
  const imported = openFiles([toFile(STALE.toUpperCase())]).value.convert({}).value;
  const { text } = exportRecording(imported, 'edn', {}).value;
  expect(text).toContain('{:process 1, :type :invoke, :f :read, :value nil}');
  expect(judge(text).verdict).toBe('not linearizable');
});

it('does not take another table for a history', () => {
  for (const text of ['Name,Type,Value\nAnn,ok,1\n', 'Student;Link\nAnn;https://example.org\n'])
    expect(detectFile(toFile(text))).toEqual({ is: 'refused', reason: 'unknown' });
});

describe('characters that look alike', () => {
  const writeAndRead = (written, read) =>
    `${HEADER}0,invoke,write,${written}\n0,ok,write,${written}\n1,invoke,read\n1,ok,read,${read}\n`;
  const refuse = (text) => readForJudging([toFile(text)], {}).error;

  it.each([
    ['12', '１２'],
    ['-1.5', 'ー１。５'],
    ['Zo\u00eb', 'Zoe\u0308'],
    ['7', '\u200b7'],
  ])('%j is the value %j', (written, read) => {
    expect(judge(writeAndRead(written, read)).verdict).toBe('linearizable');
    expect(judge(writeAndRead('3', read)).verdict).toBe('not linearizable');
  });

  it('reads a file that has only full-width characters', () => {
    const wide = STALE.replace(/[!-~]/g, (one) => String.fromCharCode(one.charCodeAt(0) + 0xfee0));
    expect(judge(wide).verdict).toBe('not linearizable');
  });

  it('reads a list in full-width characters, apart from its strings', () => {
    const { entries } = readCsvEntries({ text: writeAndRead('［ｘ\u3000２］', '[１ "２"]') }).value;
    expect([entries[0].value, entries[3].value]).toEqual([
      ['x', 2],
      [1, '２'],
    ]);
  });

  it('keeps text as it is, and refuses two texts that differ only in width', () => {
    const { entries } = readCsvEntries({ text: writeAndRead('好，Ａ！', '="１"') }).value;
    expect(entries.map(({ value }) => value)).toEqual(['好，Ａ！', '好，Ａ！', null, '１']);
    expect(refuse(writeAndRead('k1', 'k１'))).toMatch(/^Line 5: .* only in full-width/);
    expect(judge(writeAndRead('k1', '="k１"')).verdict).toBe('not linearizable');
  });

  it.each(['1，ok，read，1', '1，ok,read,1', '1,ok,read，1'])('refuses the row %j', (row) => {
    expect(refuse(STALE.replace('1,ok,read,1', row))).toMatch(/^Line 7: .* mixes separators/);
  });
});

it('reads rows of any length, with line breaks in their cells', () => {
  const text = 'process,type,f,value,error\n0,invoke,write,"a\nb"\n0,fail,write,"a,",late\n';
  expect(readCsvEntries({ text }).value.entries).toMatchObject([
    { line: 2, value: 'a\nb', error: null },
    { line: 4, value: 'a,', error: 'late' },
  ]);
});

function toFile(content: string | Uint8Array) {
  return toInputFile('events', typeof content === 'string' ? Buffer.from(content) : content);
}

function judge(content: string | Uint8Array) {
  const input = readForJudging([toFile(content)], {});
  expect(input.error).toBeUndefined();
  return judgeInput(input.value, {});
}
