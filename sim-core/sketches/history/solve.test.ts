import { describe, expect, test } from 'vitest';
import { listCells } from '../notation/answer-key.ts';
import { listAnswers, solveText } from './testing/read-text.ts';

const listReasons = (...rows: string[]) => listCells(solveText(...rows)).map((one) => one.reason);

const OPPOSITE_ORDERS = ['A: Wx1', 'B: Wx2', 'C: Rx1 Rx2', 'D: Rx2 Rx1'];

describe('answers', () => {
  test.each([
    ['A: |-Wx1-|\nB:      |-Rx0-|', 'yes yes yes'],
    ['A: |-Wx1-|\nB:       |-Rx0-|', 'no yes yes'],
    ['A: Wx1 Ry0\nB: Wy1 Rx0', 'no no yes'],
    ['A: Wx1\nB: Wx2\nC: Rx1 Rx2 Rx1', 'no no no'],
    ['A: Wx1 Wx2 Wx1\nB:     Rx1 Rx2 Rx1', 'yes yes yes'],
    ['A: W(x)007 R(x)7', 'no no no'],
    ['A: W(x,"1") R(X)1', 'yes yes yes'],
    ['A: R(x)nil\ninitial: 5', 'yes yes yes'],
    ['A: W(x)0 R(x)nil', 'no no no'],
    ['A: W(x)1 W(x)nil R(x)null', 'yes yes yes'],
    ['A: |-Wx1--\nB:   Rx0 Rx1 Rx0', 'no no no'],
    ['A: enq(a)        deq()=b\nB:        enq(b)', 'no yes'],
    ['A: cas(x,0,1)\nB: cas(x,0,2)', 'no no'],
    ['A: cas(x,nil,1) cas(x,nil,2)=false', 'yes yes'],
    ['A: lock()        unlock()\nB:        lock()', 'no yes'],
    ['A: add(1)\nB:        contains(1)=false', 'no yes'],
    ['A: Wx1 Ry0\nB: Wy1 Rx0\nask: causal consistency, Linearisability', 'no yes'],
  ])('%j: %s', (text, answers) => expect(listAnswers(text).join(' ')).toBe(answers));

  test.each([
    ['A: Wx1 Wx2\nB:     Rx?', '1, 2', '0, 1, 2'],
    ['A: append(x,a)\nB: append(x,b) Get(x)=?', 'ab, ba', 'b, ab, ba'],
    ['A: append(x,1)=?\nB: append(x,2)=?', '(2, ""), ("", 1)', '(2, ""), ("", 1)'],
    ['A: enq(a)\nB:        deq()=?', 'a', 'a, empty'],
    ['A: cas(x,0,1)\nB:            cas(x,0,2)=?', 'false', 'false'],
    ['A: inc(c,2) inc(c)=?\nB:          inc(c,4)', '3, 7', '3, 7'],
    ['A: Rx?a Wx(a+1)\nB:              Rx?a Wx(a*5) Rx?', '(0, 1, 5)', null],
    ['A: Rx?1 Wx1 Rx?2 W(y,?2+1) Ry?3', '(0, 1, 2)', '(0, 1, 2)'],
    ['A: Wx3 Rx?a Wy(a-1) Ry?b W(z)a+b Rz?', '(3, 2, 5)', '(3, 2, 5)'],
  ])('the blanks of %j can be %s', (text, linearizable, sequential) => {
    const [first, second] = listAnswers(text);
    expect(first).toBe(linearizable);
    if (sequential !== null) expect(second).toBe(sequential);
  });

  test('two increments by read and write may lose an update, and invent no value', () => {
    const [cell] = listCells(solveText('A: Rx?v Wx(v+1)\nB: Rx?v Wx(v+1)\nC:              Rx?'));
    expect(cell?.answer).toMatchObject({ value: ['(0, 0, 1)'] });
    expect(listAnswers('A: Rx?v W(y)v', 'B: Ry?v W(x)v')[2]).toBe('(0, 0)');
  });

  test('the options are the candidates of a blank’s own key', () => {
    const [cell] = listCells(solveText('A: Wx10 Wx9 Wy3 Rx?'));
    expect(cell).toMatchObject({
      id: 'values linearizable',
      answer: { is: 'set', value: ['9'], options: ['0', '9', '10'] },
      focus: { on: 'order', filling: ['9'], labels: ['W(x)10', 'W(x)9', 'W(y)3', 'R(x)9'] },
    });
  });

  test('too many combinations give no answer', () => {
    const writes = 'A: Wx1 Wx2 Wx3 Wx4';
    expect(listAnswers(writes, 'B: Rx? Rx? Rx? Rx?')).toEqual(['unknown', 'unknown', 'unknown']);
    expect(listReasons(writes, 'B: Rx? Rx? Rx? Rx?')[0]).toMatch(/Fill in one/);
  });

  test('a search that runs out of steps gives no answer', () => {
    const rows = Array.from({ length: 12 }, (_, row) => `P${row}: enq(${row}) enq(${row})`);
    expect(listAnswers(...rows.slice(1), 'Q: deq()=1 deq()=1 deq()=1')[1]).toBe('unknown');
  });

  test('a history of 120 calls is solved', () => {
    const rows = Array.from({ length: 4 }, (_, row) => {
      return `P${row}: ${Array.from({ length: 15 }, () => `Wx${row} Rx${row}`).join(' ')}`;
    });
    expect(listAnswers(...rows)).toEqual(['no', 'yes', 'yes']);
  });
});

describe('reasons', () => {
  test('a stale read names the write that it missed', () => {
    const [cell] = listCells(solveText('A: Wx1 Wx2', 'B:         Rx1'));
    expect(cell?.reason).toBe(
      'R(x)1 cannot return 1, because W(x)2 must come between W(x)1 and that read: ' +
        'W(x)1 ends before W(x)2 starts, and W(x)2 ends before R(x)1 starts.',
    );
    expect(cell?.focus).toMatchObject({ on: 'violation', chain: [0, 1, 2], stuck: 2 });
  });

  test('opposite orders are a conflict, but each process has a causal view', () => {
    expect(listReasons(...OPPOSITE_ORDERS).slice(1)).toEqual([
      'W(x)1 must precede W(x)2, because C reads 1 and then 2. ' +
        'W(x)2 must precede W(x)1, because D reads 2 and then 1. No order satisfies both.',
      'Each process can see the writes in an order that respects causality. ' +
        'C sees W(x)1, R(x)1, W(x)2, R(x)2. D sees W(x)2, R(x)2, W(x)1, R(x)1.',
    ]);
  });

  test('a read may be too early, or have no write', () => {
    expect(listReasons('A: Rx1', 'B:     Wx1')[0]).toBe(
      'R(x)1 returns the value of W(x)1, but must precede that write: ' +
        'R(x)1 ends before W(x)1 starts.',
    );
    expect(listReasons('A: Wy1 Rx1')[2]).toBe('R(x)1 returns a value that no call writes to x.');
  });

  test.each([
    ['A: deq()=a\nB:         enq(a)', /that call: deq\(\)=a ends before enq\(a\) starts\.$/],
    ['A: deq()=a enq(a)\nask: sequential', /that call: A calls deq\(\)=a before enq\(a\)\.$/],
    ['A: p.enq(a) q.deq(a)', /no call enqueues in q\.$/],
    ['A: enq(a) deq()=b deq()=a\nB:        enq(b)', /a is ahead .*: enq\(a\) ends before enq\(b\)/],
    ['A: enq(a)\nB:        deq()=empty', /because it holds a: enq\(a\) ends before/],
    // In the rest, the first dequeue is not to blame.
    ['A: enq(a) enq(b) deq()=b deq()=b\nB: |-deq()--', /^Every order that respects real time/],
    ['A: enq(a) enq(b) deq()=b deq()=b\nB:               deq()=a', /^Every order/],
    ['A: enq(b) enq(a) enq(b) deq()=b deq()=c', /^deq\(\)=c returns/],
  ])('the queue of %j fails with %s', (text, reason) => {
    expect(listReasons(text)[0]).toMatch(reason);
  });

  test('other objects show where the longest order gets stuck, and what it respects', () => {
    const [cell] = listCells(solveText('A: lock()          unlock()', 'B:         lock()'));
    expect(cell?.reason).toMatch(
      /^Every order that respects real time .* after A’s lock\(\) ends, and ends before unlock/,
    );
    expect(cell?.focus).toMatchObject({ on: 'dead-end', order: [0], stuck: 1 });
    expect(listReasons('A: contains(1)=true add(1)')).toEqual([
      'No order that respects real time gives the result of contains(1)=true.',
      'No order that respects each process’s own order gives the result of contains(1)=true.',
    ]);
  });

  test('a blank’s examples are the values on which the models differ', () => {
    const [linearizable, sequential] = listReasons('A: Wx1 Wx2', 'B: Rx1     Rx?');
    expect(linearizable).toMatch(/^The value 2 is possible\. .* The value 1 is not possible\./);
    expect(sequential).toMatch(/^The value 1 is possible\. .* The value 0 is not possible\./);
  });
});

describe('givens and notes', () => {
  test('a note says how the causal definitions differ', () => {
    expect(solveText(...OPPOSITE_ORDERS).notes.join()).toMatch(/convergence .* forbids it/);
    expect(solveText('A: Wx1', 'B: Wx2', 'C: Rx1 Rx2 Rx1').notes.join()).toMatch(
      /memory, which the answer uses, forbids it\. Weak .* allows it/,
    );
    expect(solveText('A: Wx1 Ry0', 'B: Wy1 Rx0').notes).toEqual([]);
  });

  test('the givens do not reveal whether the definitions differ', () => {
    const { givens } = solveText(...OPPOSITE_ORDERS);
    expect(givens).toEqual([
      'Initially, x = 0.',
      expect.stringContaining('without bars'),
      expect.stringContaining('causal memory'),
    ]);
    expect(solveText(...OPPOSITE_ORDERS.with(3, 'D: Rx1 Rx2')).givens).toEqual(givens);
    expect(solveText('A: |-Wx1-| Wy2', 'initial: y=3').givens).toEqual([
      'Initially, x = 0 and y = 3.',
    ]);
  });

  test('the givens say how columns are read, if linearizability is asked', () => {
    const rows = ['A: Wx1', 'B:   Rx1'];
    expect(solveText(...rows).givens.join()).toMatch(/without bars.* ends in the column/);
    expect(solveText(...rows, 'ask: sequential').givens).toEqual(['Initially, x = 0.']);
  });

  test('a note says why a queue has no causal row', () => {
    expect(solveText('A: enq(a)').notes.join()).toMatch(/enq\(a\) is neither/);
    expect(solveText('A: enq(a)', 'ask: sequential').notes).toEqual([]);
  });
});
