/** Files that are empty, in another encoding or past a limit, in each format of history. */
import { gzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { toInputFile } from '../imports/given.ts';
import { refuseLongText } from '../imports/history/count-entries.ts';
import { readForJudging, readOwnHistory } from './judge-files.ts';
import { openFiles } from './open.ts';
import { findCandidate } from '../../sketches/files/candidate.ts';

/** Each gives the start of a file, and one entry. */
const FORMATS = {
  csv: ['process,type,f,value\n', (type, value) => `0,${type},write,${value}\n`],
  edn: ['', (type, value) => `{:type :${type} :f :write :process 0 :value ${value}}\n`],
  json: ['', (type, value) => `{"type":"${type}","f":"write","process":0,"value":${value}}\n`],
  lines: ['', (type, value) => `0\t:${type}\t:write\t${value}\n`],
};

const toFiles = (bytes) => [toInputFile('input', bytes)];
const refuse = (bytes) => readForJudging(toFiles(bytes), {}).error;

describe.each(Object.keys(FORMATS))('a history in %s', (syntax) => {
  const [head, entry] = FORMATS[syntax];
  const write = (value) => head + entry('invoke', value) + entry('ok', value);
  const nest = (depth) => Buffer.from(write(`${'['.repeat(depth)}${']'.repeat(depth)}`));

  it('is UTF-8, or UTF-16 with a byte order mark', () => {
    const text = write('"crème"');
    expect(refuse(Buffer.from(text))).toBeUndefined();
    expect(refuse(Buffer.from(`\ufeff${text}`, 'utf16le').swap16())).toBeUndefined();
    expect(refuse(Buffer.from(text, 'latin1'))).toContain('Save it as UTF-8');
    expect(refuse(gzipSync(Buffer.from(text, 'latin1')))).toContain('Save it as UTF-8');
    expect(refuse(Buffer.from(write(1), 'utf16le'))).toContain('Save it as UTF-8');
  });

  it('names the limit on nesting', () => {
    expect(refuse(nest(60))).toBeUndefined();
    expect(refuse(nest(5000))).toMatch(/nested .* 64 deep/);
    expect(refuse(nest(65).subarray(0, -1))).toMatch(/nested .* 64 deep/);
  });
});

it.each([
  ['csv', '0,ok\n', '# a note\n'],
  ['edn', '{}', '; {}\n"{}"'],
  ['json', '{"a":{}}', '\n'],
  ['lines', '0 :ok :f\n', 'a note\n'],
])('the entries of %s are counted before they are parsed', (syntax, entry, other) => {
  const longest = other + entry.repeat(1_000_000);
  expect(refuseLongText(longest, syntax)).toBeNull();
  expect(refuseLongText(longest + entry, syntax).error).toContain('has 1,000,001 entries');
});

it.each(['# Crème\nP: a>m\nQ: b<m', 'Zoë: |--W(x)1--|', 'Zoë: 1 1\nS2: 1'])(
  'the sketch %j is refused in Windows-1252',
  (text) => {
    const files = toFiles(Buffer.from(text, 'latin1'));
    expect(findCandidate(files, {})).toBeNull();
    expect(openFiles(files).error).toContain('Save it as UTF-8');
    expect(findCandidate(toFiles(Buffer.from(text)), {}).text).toBe(text);
  },
);

it.each([
  [
    'spans',
    JSON.stringify([
      {
        traceId: '1',
        id: '2',
        timestamp: 1,
        duration: 1,
        name: 'café',
        localEndpoint: { serviceName: 'café' },
      },
    ]),
  ],
  ['a ShiViz log', 'a {"a":1}\ncafé\nb {"b":1}\nthé\n'],
])('%s in Windows-1252 is refused', (_, text) => {
  expect(openFiles(toFiles(Buffer.from(text))).error).toBeUndefined();
  expect(openFiles(toFiles(Buffer.from(text, 'latin1'))).error).toContain('Save it as UTF-8');
});

it.each(['[]', '\ufeff[\r\n]\n'])('%j is an empty list', (text) => {
  expect(refuse(Buffer.from(text))).toContain('only an empty list');
  expect(openFiles(toFiles(Buffer.from(text))).error).toContain('only an empty list');
});

it('a list is a history if its items are events', () => {
  const check = (list) => readOwnHistory(JSON.stringify(list), { model: 'register' }).error;
  expect(check([{ process: 0, type: 'invoke', operation: 'read' }])).toBeUndefined();
  expect(check([3])).toMatch(/^Event 0.*an event must be an object, not 3/);
});

it.each([[''], [' \r\n\t\u3000'], ['\ufeff'], ['\ufeff\n', 'utf16le']])(
  '%j is empty',
  (...text) => {
    expect(refuse(Buffer.from(...text))).toBe('This file is empty.');
  },
);
