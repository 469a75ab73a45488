import { expect, it } from 'vitest';
import { createCrossedReads } from '../../testing/histories/any-transactions.ts';
import { checkIsolation } from './isolation.ts';
import { LEVELS } from './levels.ts';
import { mergeUntested } from './untested.ts';
import { createTransactionWorkload } from './workload.ts';

/**
 * One transaction per text: `x+1` appends, `x=1` writes, and `x?1` or `x?[1,2]` reads. A final `!`
 * aborts, and a final `~` has an unknown outcome. All overlap, except that `|` waits for the rest.
 * `@1` names the node.
 */
function parse(...texts) {
  let round = 0;
  return texts.map((text, index) => {
    if (text.startsWith('|')) round++;
    const value = [...text.matchAll(/(\w)([+=?])(\S*)/g)].map(([, key, sign, item]) => {
      return [{ '+': 'append', '=': 'w', '?': 'r' }[sign], key, JSON.parse(item || 'null')];
    });
    const outcome = { '!': 'fail', '~': 'info' }[text.at(-1)] ?? 'ok';
    const begun = 2 * texts.length * round + index;
    const result = outcome === 'ok' ? value : null;
    const server = /@\d/.exec(text)?.[0];
    return { server, outcome, input: value, value: result, begun, ended: begun + texts.length };
  });
}

function check(texts, level = 'strict-serializable', options = {}) {
  return createTransactionWorkload(level, options.budget).check(parse(...texts), options);
}

it.each([
  ['G0', 0, ['x+1 y+1', 'x+2 y+2', 'x?[1,2] y?[2,1]']],
  ['G0', 0, ['x+1 x+3', 'x+2', 'x?[1,2,3]']],
  ['G0', 0, ['x=1 y?2 y=1', 'y=2 x?1 x=2']],
  ['G0', 1, ['x+1 y+1 ~', 'x+2 y+2', 'x?[1,2] y?[2,1]']],
  ['garbage-read', 0, ['x+1', 'x?[1,9]']],
  ['garbage-read', 0, ['x=1', 'x?9']],
  ['duplicate-elements', 0, ['x+1', 'x?[1,1]']],
  ['internal', 0, ['x+1 x?[]']],
  ['internal', 0, ['x=1 x?2', 'x=2']],
  ['internal', 0, ['x?1 x=1']],
  ['G1a', 1, ['x+1 !', 'x?[1]']],
  ['G1a', 1, ['x=1 !', 'x?1']],
  ['G1b', 1, ['x+1 x+2', 'x?[1]']],
  ['G1b', 1, ['x=1 x=2', 'x?1']],
  ['G1c', 1, ['x=1 y?1', 'y=1 x?1']],
  ['incompatible-order', 1, ['x+1', 'x+2', 'x?[1,2]', 'x?[2,1]']],
  ['incompatible-order', 1, ['x+1 x+2', 'x?[2]']],
  ['internal', 2, ['x? x?1', 'x=1']],
  ['lost-update', 2, ['x? x=1', 'x? x=2']],
  ['lost-update', 2, ['x?[] x+1', 'x?[] x+2', 'x?[1,2]']],
  ['G-single', 2, ['x+1 y+1', 'x?[] y?[1]']],
  ['G-single', 2, ['x=1 y=1', 'x=2 y=2', 'x?1 y?2']],
  ['G-single', 2, ['x?[] y+1 z+1', 'y?[] x+1 z+2']],
  ['G-nonadjacent', 2, ['x=1', 'y=1', 'x?1 y?', 'x? y?1']],
  ['G2-item', 3, ['x? y=1', 'y? x=1']],
  ['G-single-realtime', 4, ['x+1', '| x?[]']],
  ['G-single-realtime', 4, ['x=1', '| x=2', '| x?1']],
  ['G0-realtime', 4, ['x+1', '| x+2', 'x?[2,1]']],
  ['no-real-time-order', 4, ['x=1', '| x=1', '| x=2', '| x?1']],
])('%s is forbidden from level %i on: %j', (type, from, texts) => {
  const rulesOut = LEVELS.slice(from);
  const { findings, figures } = check(texts);
  expect(findings).toContainEqual(expect.objectContaining({ type, rulesOut }));
  expect(figures.satisfies).toBe(LEVELS[from - 1] ?? null);
  const outcomes = LEVELS.map((level) => check(texts, level).outcome);
  expect(outcomes).toEqual(LEVELS.map((one) => (rulesOut.includes(one) ? 'violated' : 'holds')));
});

it.each([
  ['an unknown outcome that was read', ['x+1 ~', '| x?[]', '| x?[1]']],
  ['an unknown outcome that was not', ['x=1 y=1 ~', 'z=1', '| x? y? z?1']],
  ['a retry with the same values', ['x+1 !', '| x+1', '| x?[1]']],
  ['repeated values', ['x=1', '| x=2', '| x=1', '| x?1']],
])('accepts %s', (_, texts) => {
  expect(check(texts)).toMatchObject({ outcome: 'holds', warnings: [] });
});

it('starts with the shortest cycle, and explains each edge', () => {
  const long = ['a+1 b?[1]', 'b+1 c?[1]', 'c+1 d?[1]', 'd+1 a?[1]'];
  const short = ['p+1 q+1', 'q+2 r+1', 'p?[] r?[1]', 'q?[1,2]'];
  const medium = ['e+1', 'e?[1] f+1', 'f?[1] g+1', 'g?[1] e?[]'];
  const [first, second] = check([...long, ...medium, ...short]).findings;
  expect([first.type, second.type]).toEqual(['G-single', 'G1c']);
  expect(first.cycle.map(({ label, sentence }) => `${label}: ${sentence}`)).toEqual([
    'rw p: T11 must precede T9, because T11 read p = [], which lacks T9’s append of 1.',
    'ww q: T9 must precede T10, because T9’s append of 1 comes before T10’s append of 2 in q.',
    'wr r: T10 must precede T11, because T11 read r = [1], which ends with T10’s append of 1.',
  ]);
});

it('counts a cycle through real time among the shortest', () => {
  const { findings } = check(['x=1', 'y=1', '| x?1 y?', 'x? y?1']);
  expect(findings.map(({ type }) => type)).toEqual(['G-single-realtime', 'G-nonadjacent']);
});

it('names a write skew beside more severe anomalies', () => {
  const { findings } = check(['x? x=1', 'x? x=2', 'a=1 b=1', 'a? b?1', 'p? q=1', 'q? p=1']);
  expect(findings.map(({ type }) => type)).toEqual(['lost-update', 'G-single', 'G2-item']);
});

it('finds a cycle among many reads that miss many writes', () => {
  const many = Array.from({ length: 6 }, (_, n) => [`x+${n}`, 'x?[]']).flat();
  expect(check([...many, 'x?[] x+9'], 'serializable').outcome).toBe('holds');
  const [{ type, cycle }] = check([...many, 'x+9 y+1', 'x?[] y?[1]']).findings;
  expect([type, ...cycle.map(({ name }) => name)]).toEqual(['G-single', 'T14', 'T13']);
  expect(cycle[0].sentence).toContain('lacks T13’s append of 9');
});

it('says why it cannot decide', () => {
  expect(check(['x+1', 'x+1', 'x?[1]'], 'serializable', { budget: 1 })).toMatchObject({
    outcome: 'unknown',
    sentence: expect.stringContaining('Several writes could explain T3’s read of x'),
  });
  expect(check(['x=1', 'x=2', 'x?1'], 'serializable', { budget: 1 })).toMatchObject({
    outcome: 'unknown',
    sentence: expect.stringContaining('budget'),
  });
});

it('takes initial values', () => {
  const texts = ['x?5 y?[7,8]', 'y+8'];
  expect(check(texts, 'serializable', { initial: { x: 5, y: [7] } }).outcome).toBe('holds');
});

it('finds a serial order that takes many guesses', () => {
  for (let seed = 0; seed < 40; seed++) {
    const { outcome } = checkIsolation(createCrossedReads(seed, 80, 0), 'serializable');
    expect(outcome, `seed ${seed}`).toBe('holds');
  }
});

it.each([
  ['untested-transactions', ['x=1 x?1', '| x?']],
  ['untested-transactions', ['x+1', '| x+2 x?[2]', '| x?[]']],
  ['untested-transactions', ['x=1', '| x=1 x?1']],
  ['untested-transactions', ['x=1', '| y?']],
  ['untested-nodes', ['@0 x=1', '@1 x=2', '| @0 x?1', '@1 x?2']],
  ['untested-nodes', ['@0 x+1', '@1 y+2', '| @0 x?[1] y?[]', '@1 y?[2]']],
  [undefined, ['@0 x+1', '| @1 x+2 x?[1,2]']],
  [undefined, ['@0 x=[1] ~', '@1 y=1', '| @1 x?[1]']],
  [undefined, ['@0 x=1', '| @0 x?1', '@1 x=2 !']],
  [undefined, ['x=1', '| x?1']],
  [undefined, ['x=1 x?']],
])('gives the warning %s for %j', (kind, texts) => {
  const { warnings } = check(texts, 'read-committed');
  expect(warnings.map((one) => one.kind)).toEqual(kind ? [kind] : []);
});

it('says that nothing was tested only if that is true of every run', () => {
  const [none, local] = [['x?'], ['@0 x=1', '@0 x?1', '@1 x?']].map((one) => check(one).warnings);
  expect(mergeUntested([none, none])).toEqual(none);
  expect(mergeUntested([none, local])).toEqual(local);
  expect(mergeUntested([none, [], local])).toEqual([]);
});

it.each(['null', 'nil', '4', 'true', '[]'])('quotes the text %s', (text) => {
  const [register, list] = [`x?"${text}"`, `x?["${text}"]`].map((one) => check([one]).findings[0]);
  expect(register.sentence).toContain(`read x = "${text}", but`);
  expect(register.labels[0].text).toBe(`read x = "${text}"`);
  expect(list.sentence).toContain(`appended "${text}" to`);
});
