import { expect, test } from 'vitest';
import { createDice } from '../notation/dice.ts';
import { readSketch } from '../read.ts';
import { splitRows } from '../notation/rows.ts';
import { MAX_ENTRIES, MAX_SERVERS } from '../notation/logs.ts';
import { isLogs, readLogs } from './read.ts';
import { solveLogs } from './solve.ts';
import { toLogs } from './testing/examples.ts';

function summarise(text: string): string {
  const rows = toLogs(text).servers.map(({ name, log, commands }) => {
    return `${name}=${log.map((term, offset) => `${term}${commands[offset]}`).join(',')}`;
  });
  return rows.join(' ');
}

function toRows(text: string) {
  const split = splitRows(text.replaceAll(' / ', '\n'));
  return split.ok ? split.value.rows : [];
}

test.each([
  ['S1: 1 1 3 / S2: 1', 'S1=1,1,3 S2=1'],
  ['(a) 1 1 / b) 1 / c. 2', 'a=1,1 b=1 c=2'],
  ['S1 1 1 / S2\t1\t\t2 / S3', 'S1=1,1 S2=1,2 S3='],
  ['Server 1  1 2 / Server 2: 1', 'Server 1=1,2 Server 2=1'],
  ['1 1 2 / 1 1', 'S1=1,1,2 S2=1,1'],
  ['1: 1 2 / 2: 1', '1=1,2 2=1'],
  ['S1: [1, 1, 2] / S2 = [1] / S3: [] / S4: (1,1)', 'S1=1,1,2 S2=1 S3= S4=1,1'],
  ['S1: [1][1][2] / S2: [1][ ][2]', 'S1=1,1,2 S2=1,0,2'],
  ['S1: 1 / S2: / S3: empty / S4: (empty) / S5: –', 'S1=1 S2= S3= S4= S5='],
  ['S1: 1 _ 2 / S2: 1 - 2 - -', 'S1=1,0,2 S2=1,0,2'],
  ['S1: t1 t1 T2 / S2: t1', 'S1=1,1,2 S2=1'],
  ['S1: 1:x 2:y / S2: 1x 2(y)', 'S1=1x,2y S2=1x,2y'],
  ['S1 1:x 2:y / S2 1:x', 'S1=1x,2y S2=1x'],
  ['S1: 1:x<-3 1:y←1 2:put(k,1)', 'S1=1x<-3,1y←1,2put(k,1)'],
  ['S1: (1,x) (2, y) / S2: (1,x) / S3: [(x,1), (y,2)]', 'S1=1x,2y S2=1x S3=1x,2y'],
  ['S1: 1.1 2.1 3.4 / S2: 1.1', 'S1=1,1,4 S2=1'],
  ['S1: 1.1 1.2 4.3 / S2: 1.1', 'S1=1,1,4 S2=1'],
  ['S1: <1,2> <2,2> / S2: <1,2>', 'S1=2,2 S2=2'],
  ['S1: ⟨2,1,add⟩ ⟨2,2,mov⟩', 'S1=2add,2mov'],
  ['    1 2 3 / S1: 1 1 2 / S2: 1', 'S1=1,1,2 S2=1'],
  ['log index 1 2 / S1 1 1', 'S1=1,1'],
  [
    '|    | 1 | 2 | 3 | / |----|---|---|---| / | S1 | 1 |   | 2 | / | S2 | 1 | | |',
    'S1=1,0,2 S2=1',
  ],
  ['| Server | 1 | 2 | / | S1 | 1 | 1 |', 'S1=1,1'],
  ['S1|1|2| / S2|1|', 'S1=1,2 S2=1'],
  ['S1: 1 2. / S2: 1.1 2.2.', 'S1=1,2 S2=1,2'],
  ['S1: 1 2 # 2 entries / S2: 1. // slow; S3: 1 / S4: ← new', 'S1=1,2 S2=1 S4='],
  ['    4 5  <- entry # / S1: 1 2 <-- longest', 'S1=1,2'],
  ['index # 1 2 / S1: (1, x <- on) (2; y=1)', 'S1=1x <- on,2y=1'],
  ['S1 (leader, term 2): 1 2; S2: 1; Node 3: 1 1; S4 (down):.', 'S1=1,2 S2=1 Node 3=1,1 S4='],
  ['(a) 1 2; (b) 1; c 1; down: a; b', 'a=1,2 b=1 c=1'],
  ['S1: 1; 1; 2 / S2: t1:x; t1:y', 'S1=1,1,2 S2=1x,1y'],
])('reads %j', (text, expected) => {
  expect(summarise(text)).toBe(expected);
});

test.each([
  ['S1: 1 / S2: 1', { firstIndex: 1, leader: null, term: null }],
  ['     10 11 / S1: 3 / S2: 3 4', { firstIndex: 10 }],
  ['S1: 10.3 11.3 / S2: 10.3', { firstIndex: 10 }],
  ['S1: 1 / S2: 1 / Leader: s2 / term: 4', { leader: 1, term: 4 }],
  ['a: 1 / leader: 1 1', { leader: 1 }],
  ['1: 1 / 2: 1 / leader: 2', { leader: 1, servers: [{}, {}] }],
  ['Leader for term 8: 1 / a: 1', { leader: 0, term: 8 }],
  ['leader for term 8  1 1 / (a) 1', { leader: 0, term: 8, servers: [{ log: [1, 1] }, {}] }],
  ['L: 1 / a: 1', { leader: 0 }],
  ['K: 1 / L: 1', { leader: null }],
  ['S1: 1 / S2 (leader, term 3): 1', { leader: 1, term: 3 }],
  ['S1 (crashed): 1 / S2: 1', { servers: [{ isDown: true }, { isDown: false }] }],
  ['(a) 1 / Node 2: 1 / down: (a), Node 2', { servers: [{ isDown: true }, { isDown: true }] }],
  ['S1: 1 / current_term: 2', { term: 2, servers: [{}] }],
  ['S1: 1 / currentTerm = 2', { term: 2, servers: [{}] }],
  ['S1: 1 / ask: safe, Votes', { asked: ['votes', 'safe'] }],
])('reads the settings of %j', (text, expected) => {
  expect(toLogs(text)).toMatchObject(expected);
});

test.each([
  ['S1: 1 x', 1, 7, '“x” is not a log entry'],
  ['S1: 1 / S2: 0 1', 2, 5, 'from 1 to 999'],
  ['S1: 1 1000', 1, 7, 'from 1 to 999'],
  ['S1: (1,2,3) (1,2,3)', 1, 6, 'is not a log entry'],
  ['S1: 1.1 2.1 4.1', 1, 13, 'must be its index, 3'],
  ['S1: 1 / S1: 2', 2, 1, 'also named'],
  ['index: 1 2 4 / S1: 1', 1, 12, 'The next index is 3'],
  ['index: 0 1 / S1: 1', 1, 8, 'Indices go from 1'],
  ['1 1 2 / S2: 1', 1, 3, 'start it with a name'],
  ['S1: 1 / down: S1 S9', 2, 10, 'No server is named “S9”. Type S1.'],
  ['S1: 1 / S2: 1 / leader: S1 S2', 3, 12, 'second leader'],
  ['S1: 1 / term: 3 4', 2, 9, 'Type one number'],
  ['S1 (slow): 1', 1, 5, 'Type “(leader)” or “(down)”'],
  ['S1: 1 / ask: vector', 2, 6, '“votes”, “safe”, “possible” or “each”'],
  ['S1: 1; S2: 1 x', 1, 14, '“x” is not a log entry'],
  ['1 1 2; 1 1; 1', 1, 6, 'each server on its own row'],
  ['S1: 1 2 ...', 1, 9, 'is not a log entry'],
  ['S1: 1:x <- 3 2:y', 1, 9, 'is not a log entry'],
  ['down: S1', 1, 1, 'Add a log'],
  [`S1:${' 1'.repeat(MAX_ENTRIES + 1)}`, 1, 5 + 2 * MAX_ENTRIES, `${MAX_ENTRIES} entries`],
  ['1\n'.repeat(MAX_SERVERS + 1), MAX_SERVERS + 1, 1, `${MAX_SERVERS} logs`],
])('locates the mistake in %j', (text, line, column, message) => {
  const error = expect.stringContaining(message);
  expect(readSketch(text.replaceAll(' / ', '\n'))).toMatchObject({ line, column, error });
});

test.each([
  ['commitIndex: 1', 'which entries are safe'],
  ['commit = 1', 'which entries are safe'],
  ['S1 last_applied: 1', 'which entries are safe'],
  ['majority: 3', 'decides the majority'],
  ['servers: 5', 'decides the majority'],
  ['votedFor: S1', 'a new term'],
  ['nextIndex: 3 2 2', 'only on the logs'],
  ['match index: 1', 'only on the logs'],
  ['initial: 0', '“index: 10 11”'],
])('%j is not taken for a server', (row, advice) => {
  const error = expect.stringContaining(advice);
  expect(readSketch(`S1: 1 1\nS2: 1\n${row}`)).toMatchObject({ line: 3, error });
  expect(readSketch(`${row}\nS1: 1 1\nS2: 1`)).toMatchObject({ line: 1, error });
});

test.each([
  ['S1: 1 / S2: 1 / S3: 1 / timeout: 3', ['timeout']],
  ['n: 3 / S1: 1 / S2: 1', ['n']],
  ['a: 1 / round: 1', ['round']],
  ['S1: 1 <- leader / S2: 1 # behind', ['(leader)']],
  ['Leader: 1 / a: 1 / b: 1', []],
  ['L: 1 / F1: 1 / F2: 1', []],
  ['Node A: 1 / Node B: 1', []],
  ['Athens: 1 / Cyrene: 1 / Delphi: 1', []],
])('%j has a warning for %j', (text, names) => {
  expect(toLogs(text).warnings.map((warning) => /“(.*)”/.exec(warning)?.[1])).toEqual(names);
});

test.each([
  ['S1: 1 / S2:', true],
  ['S1: [1, / S', true],
  ['S1: 1 2 / S2: x', true],
  ['P:', false],
  ['P: a b', false],
  ['P: a>m1 / Q: b<m1', false],
  ['P: 1>m 2 / Q: 3<m', false],
  ['P: t1 t2', false],
  ['P: e1 e2 / Q: e3 / cut: 1 1', false],
  ['A: W(x)1 / B: R(x)1', false],
  ['C1: |--Wx1--|', false],
])('%j is taken for logs: %s', (text, expected) => {
  expect(isLogs(toRows(text))).toBe(expected);
});

test('a line of very many rows is refused', () => {
  const error = expect.stringContaining(`${MAX_SERVERS} logs`);
  expect(readSketch('a 1;'.repeat(500))).toMatchObject({ error });
});

test('any text gives a key or a mistake within its rows', () => {
  const pieces = [
    ...'1112349 _-|,:.()[]<>x;#',
    ' 1',
    ' 2',
    '\nS1: ',
    '\nb ',
    '\ndown: ',
    '\nterm: ',
  ];
  const dice = createDice(1, 'text');
  for (let attempt = 0; attempt < 600; attempt += 1) {
    const text = `L: ${Array.from({ length: dice.below(14) }, () => dice.pick(pieces)).join('')}`;
    const logs = readLogs(toRows(text));
    if (logs.ok) expect(JSON.stringify(solveLogs(logs.value)), text).not.toMatch(/undefined|NaN/);
    else expect(logs.column, text).toBeLessThanOrEqual(text.split('\n')[logs.line - 1].length);
  }
});
