/** Texts that look alike: a verdict that depends on their difference is unknown. */
import { expect, it } from 'vitest';
import { describeDoubts } from '../../../testing/describe-doubts.ts';
import {
  add,
  call,
  convert,
  entry,
  final,
  judge,
  own,
} from '../../../testing/histories/history-texts.ts';
import { read, stamp, toLines, txn, write } from '../../../testing/histories/history-texts.ts';
import { exportRecording } from '../../export.ts';
import { judgeInput, readOwnHistory } from '../../open/judge-files.ts';

const ONE = 'caf\u00e9';
const TWO = 'cafe\u0301';
const A = `"${ONE}"`;
const B = `"${TWO}"`;
const SHOWN = '“cafe\\u0301”';
const INVENTS = { 'visible-text': 'holds', 'exact-text': 'violated' };
const HIDES = { 'visible-text': 'violated', 'exact-text': 'holds' };
const SEQUENTIAL = { consistency: 'sequential' };
const REGISTER = { model: 'register' };
const GOOD = write(1) + read(1);
const OWN = own('register', ['write', { value: ONE }], ['read', {}, { value: TWO }]);

const onKeys = (last) => stamp(GOOD + read('nil'), ':key', `${A} ${A} ${A} ${A} ${last} ${last}`);
const append = (text) => call('append', `"${text}"`);
const get = (text) => call('get', 'nil', `"${text}"`);
const toJson = (f, value) =>
  ['invoke', 'ok'].map((type) => `${JSON.stringify({ process: 0, type, f, value })}\n`).join('');

/** Returns a write, a read of it, and a read of nothing. Only the last has the second fields. */
function missWrite(first, second) {
  const events = [
    [first, { operation: 'write', args: { value: 1 } }, null],
    [first, { operation: 'read' }, 1],
    [second, { operation: 'read' }, null],
  ].flatMap(([fields, invocation, value]) => [
    { process: 'A', ...fields, type: 'invoke', ...invocation },
    { process: 'A', ...fields, type: 'ok', value },
  ]);
  return JSON.stringify([{ model: 'register' }, ...events]);
}

describeDoubts([
  ['a value', write(A) + read(B), `“caf\\u00e9” on line 1, and ${SHOWN} on line 4`, INVENTS],
  ['escapes', write('"caf\\u00e9"') + read('"cafe\\u0301"'), SHOWN, INVENTS],
  ['a keyword in a line', toLines(write(`:${ONE}`) + read(`:${TWO}`)), SHOWN, INVENTS],
  ['Jepsen’s JSON', toJson('write', ONE) + toJson('read', TWO), SHOWN, INVENTS],
  ['our format', OWN, `${SHOWN} in event 3`, INVENTS],
  ['a zero-width space', write('"ab"') + read('"a\u200bb"'), 'a\\u200bb', INVENTS],
  [
    'a word of our format',
    own('register', ['write', { value: 'ok\u200b' }], ['read', {}, { value: 'ok' }]),
    'ok\\u200b',
    INVENTS,
  ],
  ['the name of a field', write(`{${A} 1}`) + read(`{${B} 1}`), SHOWN, INVENTS, REGISTER],
  [
    'the order of a set',
    write(`#{${A} "caff" 1}`) + read(`#{${B} "caff" 1}`),
    SHOWN,
    INVENTS,
    REGISTER,
  ],
  ['a key', onKeys(B), SHOWN, HIDES],
  ['a key in our format', missWrite({ key: ONE }, { key: TWO }), SHOWN, HIDES],
  [
    'a process',
    (GOOD + read('nil', 2)).replaceAll('process 1', `process ${A}`).replaceAll('ss 2', `ss ${B}`),
    SHOWN,
    HIDES,
    SEQUENTIAL,
  ],
  [
    'a process in our format',
    missWrite({ process: ONE }, { process: TWO }),
    SHOWN,
    HIDES,
    SEQUENTIAL,
  ],
  ['an initial value', read(A) + GOOD, 'in the initial value', INVENTS, { initial: TWO }],
  ['a part of a text', append('x') + append(TWO) + get(`x${ONE}`), SHOWN, INVENTS],
  ['an appended accent', append('cafe') + append('\u0301') + get(ONE), '\\u0301', INVENTS],
  ['an element of a set', add(A) + final(`[${B}]`), SHOWN, INVENTS],
  [
    'a key of a transaction',
    txn(`[[:append ${A} 1]]`) + txn(`[[:r ${A} [1]]]`, 1) + txn(`[[:r ${B} []]]`, 1),
    SHOWN,
    HIDES,
  ],
]);

it.each([
  ['one spelling', write(B) + read(B), 'holds'],
  ['one spelling of a key', onKeys(A), 'violated'],
  ['another accent', write(A) + read('"cafe\u0300"'), 'violated'],
  ['two spellings that are each read', write(A) + read(A) + write(B) + read(B), 'holds'],
  ['a joined text', append('cafe') + append('\u0301') + append(ONE) + get(TWO + ONE), 'holds'],
  ['a cut after a stale read', `${write(A) + write(B) + write(1) + read(A)}{:pro`, 'violated'],
  [
    'processes that overlap',
    entry(A, 'invoke', 'write', 1) + read(1, B) + entry(A, 'ok', 'write', 1),
    'holds',
  ],
])('%s keeps its verdict', (_, text, outcome) => {
  expect(judge(text).outcome).toBe(outcome);
  expect(convert(text).recording.verdicts[0].outcome).toBe(outcome);
});

it('a violation in both readings is not blamed on the spelling', () => {
  expect(judge(write(A) + read(B) + write(1) + read('nil')).failures).toMatchObject([{ line: 8 }]);
});

it('the command and the library doubt our format too', () => {
  const check = (options) => judgeInput(readOwnHistory(OWN, options).value, options).outcome;
  expect([{}, { assume: ['visible-text'] }, { assume: ['exact-text'] }].map(check)).toEqual([
    'unknown',
    'holds',
    'violated',
  ]);
});

it.each([write(A) + read(B), OWN])('an EDN export keeps both spellings', (text) => {
  const exported = exportRecording(convert(text, { assume: ['visible-text'] }), 'edn').value.text;
  expect(exported).toContain('--assume visible-text');
  expect(judge(exported).outcome).toBe('unknown');
});
