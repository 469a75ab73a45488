import { describe, expect, test } from 'vitest';
import { formatAnswer, listCells } from '../notation/answer-key.ts';
import { readSketch } from '../read.ts';
import { solveSketch } from '../solve.ts';

function solve(text) {
  const read = readSketch(text);
  if (!read.ok) throw new Error(read.error);
  const cells = listCells(solveSketch(read.value));
  expect(new Set(cells.map(({ id }) => id)).size).toBe(cells.length);
  return Object.fromEntries(cells.map(({ id, answer }) => [id, formatAnswer(answer)]));
}

const explain = (text, id) =>
  listCells(solveSketch(readSketch(text).value)).find((cell) => cell.id === id).reason;

const THREE =
  'P: a>m1 b | c<m3\nQ: d e<m1 | f>m2\nR: g>m3 h<m2 | i\nask: vector, cut, concurrent e';

describe('the key of a diagram', () => {
  test('has the stamps, the concurrent events and the cut', () => {
    expect(solve(THREE)).toEqual({
      cut: 'no',
      'in flight': 'm3',
      'concurrent e': 'b, c, g',
      'vector a': '[1,0,0]',
      'vector b': '[2,0,0]',
      'vector c': '[3,0,1]',
      'vector d': '[0,1,0]',
      'vector e': '[1,2,0]',
      'vector f': '[1,3,0]',
      'vector g': '[0,0,1]',
      'vector h': '[1,3,2]',
      'vector i': '[1,3,3]',
    });
  });

  test('gives each answer a reason', () => {
    expect(explain(THREE, 'cut')).toBe('m2 is received before the cut, but sent after it.');
    expect(explain('P: a b>m\nQ: c d<m', 'lamport d')).toBe(
      'Q has 1 after c, and m carries 2. Q takes the maximum and adds 1, which gives 3.',
    );
    expect(explain(THREE, 'concurrent e')).toContain(
      'a and d happen before e. e happens before f, h and i.',
    );
  });

  test('names the events and the copies of a message that the text does not', () => {
    const key = solve('P: >m | *\nQ: | <m\nR: <m>n |\nask: lamport cut');
    expect(key).toEqual({
      cut: 'yes',
      'in flight': 'm to Q, n',
      'lamport send m': '1',
      'lamport event 2 at P': '2',
      'lamport receive m': '2',
      'lamport receive m and send n': '2',
    });
  });

  test('takes several cuts, as bars or as their last events', () => {
    const bars = solve('P: |1 a>m |2 b\nQ: c<m |2 |1 d\nask: cuts');
    expect(bars).toMatchObject({ 'cut 1': 'no', 'cut 2': 'yes' });
    expect(solve('P: a>m b\nQ: c<m d\ncut 1: c\ncut 2: {a, c}\nask: cuts')).toEqual(bars);
    expect(solve('P: | a>m | b\nQ: c<m | | d\nask: cuts')).toEqual(bars);
  });

  test('says whether one event happens before another', () => {
    const text = 'P: a >m\nQ: c d<m\nask: a->d, d → a, c -> send m, concurrent send(m)';
    expect(solve(text)).toEqual({
      'concurrent send m': 'c',
      'a before d': 'yes',
      'd before a': 'no',
      'c before send m': 'no',
    });
    expect(explain(text, 'c before send m')).toContain('They are concurrent');
  });

  test('does not pair s1 and r1 if they are named after their rows, or have other messages', () => {
    expect(solve('R: r1 r2\nS: s1 s2')['lamport r2']).toBe('2');
    expect(readSketch('P: s1 a\nQ: r1\na->r1').value.messages).toHaveLength(1);
  });

  test('warns of missing messages and receipts', () => {
    expect(readSketch('P: a\nQ: b').value.warnings.join()).toContain('has no messages');
    expect(readSketch('P: a>m1').value.warnings).toEqual(['No event receives m1.']);
  });
});

describe('the notation of a diagram', () => {
  const stamps = (text) => Object.values(solve(`${text}\nask: lamport vector`));
  test.each([
    'P: a b->d\nQ: c d',
    'P: a b\nQ: c d<-b',
    'P: a b>d\nQ: c d<b',
    'P: a, b\nQ: c, d\nb → d',
    'P: a b\nQ: c d\nMessages: b -> d',
    'P: a b > m\nQ: c d < M',
    'P a s1.\nQ c r1 # a remark',
    'P: a, send m to Q\nQ: c, receive m from P',
    'P: a s(m)\nQ: c r(m)',
    'P: a b\nQ: c d\nm1: b->d',
    'P: * >m\nQ: • <m',
    'P: a send(m)\nQ: c Receive(m)',
    '\ufeff\r\n# Two rows\r\nP₁:\t—a——b>m—\r\n\r\nNode 2:\u00a0c\td<m\r\n',
  ])('accepts %j', (text) => {
    expect(stamps(text)).toEqual(['1', '[1,0]', '2', '[2,0]', '1', '[0,1]', '3', '[2,2]']);
  });

  const many = (count, write) => Array.from({ length: count }, (_, n) => write(n));
  test.each([
    ['P: a b<m1', 1, 8, 'No event sends “m1”'],
    ['P: a>m b>m\nQ: c<m', 1, 10, '“m” is sent twice'],
    ['P: a\n\nQ: b a', 3, 6, 'Two events are named “a”'],
    ['P: a\nP: b', 2, 1, 'Row 1 is also named “P”'],
    ['P: a\n b c', 2, 2, 'Start the row with a name'],
    ['P: a>', 1, 6, 'Type a message’s name'],
    ['P: a · Q: b', 1, 9, 'on a row of its own'],
    ['P: a>m\ninitial: 5', 2, 1, 'start at 0'],
    ['P: a\nask: a', 2, 6, 'Say what to ask'],
    ['P: a\nask: a->z', 2, 7, 'an event on each side'],
    ['P: a $', 1, 6, '“$” has no meaning'],
    ['R: z<k\nP: a<n b>m y>k\nQ: c<m d>n', 2, 6, '“n” would arrive before it is sent'],
    ['P: a | b\nQ: c d', 2, 7, 'does not cross Q'],
    ['P: a\nQ: b\na->z', 3, 4, 'No event is named “z”'],
    ['P: a\ncut: z', 2, 6, 'No event is named “z”'],
    ['P: a\nask: cut', 2, 6, 'has no cut'],
    ['P: a\nask: concurrent z', 2, 17, '“z” is no question or event'],
    [`P: ${'a'.repeat(25)}`, 1, 4, 'A name can have 24 characters'],
    [many(11, (n) => `P${n}: e${n}`).join('\n'), 11, 1, 'can have 10 processes'],
    [`P: ${many(301, () => '*').join(' ')}`, 1, 604, 'can have 300 events'],
    ['P: a | | | | | | |', 1, 18, 'can have 6 cuts'],
    [`P: a\n${' '.repeat(8000)}`, 2, 7996, 'can have 8,000 characters'],
  ])('locates mistake %#', (text, line, column, message) => {
    const read = readSketch(text);
    expect(read).toMatchObject({ ok: false, line, column });
    expect(read.error).toContain(`Row ${line}, column ${column}: `);
    expect(read.error).toContain(message);
  });
});
