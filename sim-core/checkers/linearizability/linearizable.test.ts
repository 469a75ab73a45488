import { describe, expect, it } from 'vitest';
import { parseDrawing } from '../../testing/histories/drawing.ts';
import { judgeHistory } from './linearizable.ts';
import type { LinearizabilityOptions } from './linearizability.ts';
import { MODELS, type AnyModel } from '../models/all.ts';

describe('a violation is described with the operation that it conflicts with', () => {
  it.each([
    [
      'an overwritten value',
      'register',
      `A |- w1 -| |- w2 -|
       B                    |- r1 -|`,
      "B read 1 after A's write of 2 had returned, but x holds 2 in every valid order up to " +
        'that point.',
    ],
    [
      'a value that was overwritten twice',
      'register',
      `A |- w1 -| |- w2 -| |- w3 -|
       B                             |- r1 -|`,
      "B read 1 after A's write of 3 had returned, but x holds 3 in every valid order up to " +
        'that point.',
    ],
    [
      'an old value that reappears',
      'register',
      `A |---------- w1 ----------|
       B    |- r1 -|
       C              |- r -|`,
      "C read nothing after B's read of 1 had returned, but x holds 1 in every valid order up " +
        'to that point.',
    ],
    [
      'a value that the reader itself overwrote',
      'register',
      `A |- w1 -|
       B           |- w2 -| |- r1 -|`,
      'B read 1 after its own write of 2 had returned, but x holds 2 in every valid order up ' +
        'to that point.',
    ],
    [
      'a value that was never written',
      'register',
      `A |- w1 -|
       B           |- r7 -|`,
      'B read 7, but x holds 1 in every valid order up to that point.',
    ],
    [
      'a value that was not first in the queue',
      'queue',
      `A |- e1 -| |- e2 -|
       B                   |- d2 -|`,
      "B dequeued 2 after A's enqueue of 1 had returned, but x holds 1, 2 in every valid " +
        'order up to that point.',
    ],
    [
      'a value that another client dequeued',
      'queue',
      `A |- e1 -|
       B          |- d1 -|
       C                   |- d1 -|`,
      "C dequeued 1 after B's dequeue of 1 had returned, but x is empty in every valid order " +
        'up to that point.',
    ],
    [
      'a lock that is held',
      'mutex',
      `A |- LA -|
       B           |- LB -|`,
      "B acquired the lock after A's acquire of the lock had returned, but x is held by A in " +
        'every valid order up to that point.',
    ],
    [
      'two appends seen in both orders',
      'text',
      `A |- ta -|
       B |- tb -|
       C           |- gab -|
       D                     |- gba -|`,
      "D got “ba” after C's get of “ab” had returned, but x holds “ab” in every valid order " +
        'up to that point.',
    ],
  ])('%s', (_, name, drawing, sentence) => {
    expect(check(name, drawing).sentence).toBe(sentence);
  });
});

describe('a judgement', () => {
  it('describes a failed cas by a numbered process on an object without a key', () => {
    const calls = parseDrawing('A |- w1 -| |- c1>2! -|');
    const history = calls.map((call) => ({ ...call, node: '1', key: '' }));
    expect(judgeHistory(findModel('cas-register'), history).sentence).toMatch(
      /^process 1's cas\(1 → 2\) failed \(mismatch\).*, but the register holds 1 /,
    );
  });
  it('lists a short order, and gives only the length of a long one', () => {
    const few = check('register', 'A |- w1 -| |- r1 -|');
    const order = "A's write of 1, A's read of 1";
    expect(few.sentence).toBe(`One order of the calls explains every response: ${order}.`);
    const many = check('register', `A ${'|- w1 -| '.repeat(20)}`);
    expect(many.sentence).toBe('One order of the 20 calls explains every response.');
    expect(check('register', '').sentence).toBe(
      'No call got a response, so there is nothing to check.',
    );
  });

  it('reports how far the search got if the outcome is unknown', () => {
    const crowd = 'ABCDEFGH'
      .split('')
      .map((name, i) => `${name} |- w${i % 3} --------------------|`);
    const { outcome, sentence, witness } = check(
      'register',
      [...crowd, 'R  |- r1 -||- r2 -||- r1 -|'].join('\n'),
      { budget: 40 },
    );
    expect(outcome).toBe('unknown');
    expect(sentence).toMatch(
      /^The checker could not decide whether the 11 calls on x are linearizable\. /,
    );
    expect(sentence).toMatch(/\d+ search steps ordered \d+ of them, with up to 9 open at once\. /);
    expect(sentence).toMatch(
      / What could help: more steps, or a unique value for each write, or a shorter .* of x\.$/,
    );

    expect(witness.length).toBe(1);
  });

  it('includes each partial order and the operation that cannot come next', () => {
    const { evidence } = check(
      'register',
      `A |- w1 -|
       B |- w2 -|
       C           |- r3 -|`,
    );
    expect(evidence?.orders.map(({ steps, stuck }) => [steps.at(-1)?.leaves, stuck])).toEqual([
      ['x holds 2', { begun: 4, words: "C's read of 3", because: 'x holds 2' }],
      ['x holds 1', { begun: 4, words: "C's read of 3", because: 'x holds 1' }],
    ]);
  });

  it('includes execution points only for the store’s own order', () => {
    const history = parseDrawing('A |- w1 -| |- r1 -|');
    const points = history.map((one) => ({ ...one, point: one.begun + 1 }));
    const getPoints = (operations: typeof history) =>
      judgeHistory(findModel('register'), operations).evidence?.orders.map(({ steps }) =>
        steps.map(({ point }) => point),
      );
    expect(getPoints(points)).toEqual([points.map(({ point }) => point)]);
    expect(getPoints(history)).toEqual([[undefined, undefined]]);
  });

  it('omits orders that are too long to draw', () => {
    const [first] = parseDrawing('A |- w1 -|');
    const long = Array.from({ length: 6000 }, (_, n) => ({
      ...first!,
      begun: 2 * n,
      ended: 2 * n + 1,
    }));
    const judgement = judgeHistory(findModel('register'), long);
    expect(judgement.outcome).toBe('holds');
    expect(judgement.evidence).toBeUndefined();
  });
});

function check(name: string, drawing: string, options: LinearizabilityOptions = {}) {
  return judgeHistory(findModel(name), parseDrawing(drawing), options);
}

function findModel(name: string): AnyModel {
  return MODELS.find((model) => model.name === (name === 'text' ? 'key-value' : name))!;
}
