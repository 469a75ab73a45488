import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  anyHistory,
  LARGE,
  SMALL,
  type GeneratedHistory,
} from '../../testing/histories/any-history.ts';
import {
  isLegal,
  isSequentiallyConsistent,
  respectsProgramOrder,
  mayHaveHappened,
  type ModelSetup,
} from '../../testing/histories/brute-force.ts';
import { parseDrawing } from '../../testing/histories/drawing.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { MODELS, type AnyModel } from '../models/all.ts';
import { checkSequential, type SequentialResult } from './sequential.ts';

const YES = 'sequentially consistent';
const NO = 'not sequentially consistent';

describe('under sequential consistency', () => {
  it('a read may return a value that another client has overwritten', () => {
    check(
      'register',
      `
      A  |- w1 -|
      B            |- r -|
    `,
    ).toBe(YES);
  });

  it('a read may not return a value that its own client has overwritten', () => {
    check('register', 'A  |- w1 -|  |- r -|').toBe(NO);
  });

  it('a read may not return a value older than one that its client has seen', () => {
    check(
      'register',
      `
      A  |- w1 -|
      B            |- r1 -|  |- r -|
    `,
    ).toBe(NO);
  });

  it('a value may be read before it is written in real time', () => {
    check(
      'register',
      `
      A             |- w1 -|
      B  |- r1 -|
    `,
    ).toBe(YES);
  });

  it('all clients see the same order of writes', () => {
    const drawing = `
      A  |- w1 -|
      B  |- w2 -|
      C            |- r1 -|  |- r2 -|
      D            |- r2 -|  |- r1 -|
    `;
    check('register', drawing).toBe(NO);
    check('register', drawing.replace('D            |- r2 -|', 'D                    ')).toBe(YES);
  });

  it('a call with an unknown outcome may come last, or never take effect', () => {
    check('register', 'A  |- w1 -|  |- w2? -|  |- r1 -|').toBe(YES);
    check('register', 'A  |- w1 -|  |- w2? -|  |- r2 -|  |- r1 -|').toBe(NO);
  });

  it('all objects must share one order', () => {
    const drawing = `
      A  |- x:w1 -|  |- y:r -|
      B  |- y:w1 -|  |- x:r -|
    `;
    check('register', drawing).toBe(NO);
    check('register', drawing.replace('y:r ', 'y:r1')).toBe(YES);
  });
});

const models = MODELS.map((model) => [model.name, model] as const);

// Depending on the model, 10% to 40% of these histories are not sequentially consistent.
describe.each(models)('agrees with brute force on small histories of a %s', (_, model) => {
  const six = { min: 6, max: 6 };
  it.each([
    ['one key', SMALL, 60],
    ['two keys', { ...SMALL, keys: 2, clients: 2, operations: six }, 60],
    ['unique values', { ...SMALL, values: 'unique' }, 40],
    ['wrong execution points', { ...SMALL, points: 'wrong' }, 30],
  ] as const)('with %s', async (_name, style, numRuns) => {
    let violated = 0;
    const property = fc.property(anyHistory(model, style), (generated) => {
      const { history, initial } = generated;
      const found = checkSequential(model, history, { initial });
      const isValid = isSequentiallyConsistent({ model, initial }, history);
      expect(found.answer).toBe(isValid ? YES : NO);
      expectEvidence({ model, initial }, generated, found);
      if (!isValid) violated++;
    });
    await fc.assert(property, { numRuns });
    expect(violated).toBeGreaterThan(0);
    expect(violated).toBeLessThan(numRuns);
  });
});

it.each(models)(
  'finds an order for 200 executed operations on three keys of a %s',
  async (_, model) => {
    const style = { ...LARGE, keys: 3, clients: 3 };
    const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
      const found = checkSequential(model, history, { initial });
      expect(found.answer).toBe(YES);
      if (found.answer === YES) expectOrder({ model, initial }, history, found.order);
    });
    await fc.assert(property, { numRuns: 2, endOnFailure: true });
  },
);

describe('for a client with concurrent calls', () => {
  it('those calls are unordered', () => {
    const [late, early] = parseDrawing(`
      A  |---- w1 ----|
      B     |- r -|
    `);
    const one = [late!, { ...early!, node: 'A' }];
    expect(checkSequential(findModel('register'), one).answer).toBe(YES);
  });

  it('a call with an unknown outcome precedes nothing', () => {
    const history = parseDrawing(`
      A            |- y:w2? -|
      B  |- w1 -|
      C                |- y:r -|  |- r -|
    `).map((one) => (one.node === 'C' ? { ...one, node: 'A' } : one));
    expect(checkSequential(findModel('register'), history).answer).toBe(YES);
  });

  it('the result agrees with brute force', async () => {
    const [, model] = models[0]!;
    const style = { ...SMALL, keys: 2, operations: { min: 5, max: 6 } };
    const property = fc.property(anyHistory(model, style), ({ history, initial }) => {
      const two = history.map((one) => (one.node === 'B' ? { ...one, node: 'A' } : one));
      const isValid = isSequentiallyConsistent({ model, initial }, two);
      expect(checkSequential(model, two, { initial }).answer).toBe(isValid ? YES : NO);
    });
    await fc.assert(property, { numRuns: 150 });
  });
});

it('gives up deterministically when its budget is used up', () => {
  const writers = 'ABCDEFGHIJ'.split('').map((name, i) => `${name} |- w${i} -| |- w${i} -|`);
  const reads = '01234567890123456789012'.split('').map((value) => `|- r${value} -|`);
  const history = parseDrawing([...writers, `K ${reads.join(' ')}`].join('\n'));
  const ask = () => checkSequential(findModel('register'), history, { budget: 50 });
  expect(ask()).toMatchObject({ answer: 'unknown', operations: 43 });
  expect(ask()).toEqual(ask());
});

function check(name: string, drawing: string) {
  return expect(checkSequential(findModel(name), parseDrawing(drawing)).answer, drawing);
}

function findModel(name: string): AnyModel {
  return MODELS.find((model) => model.name === name)!;
}

/** Checks the evidence as well as the outcome. */
function expectEvidence(
  objects: ModelSetup,
  { history }: GeneratedHistory,
  found: SequentialResult,
): void {
  if (found.answer === YES) return expectOrder(objects, history, found.order);
  const happened = history.filter((one) => mayHaveHappened(objects, one));
  expect(found.longest.length).toBeGreaterThan(0);
  for (const { order, next } of found.longest) {
    expect(respectsProgramOrder(order) && isLegal(objects, order)).toBe(true);
    // Each client with remaining operations has a next one, which is impossible.
    const remaining = happened.filter((one) => one.outcome !== 'info' && !order.includes(one));
    expect(remaining.length).toBeGreaterThan(0);
    const due = next.filter(({ outcome }) => outcome !== 'info');
    expect(new Set(due.map(getClient))).toEqual(new Set(remaining.map(getClient)));
    for (const one of due) {
      expect(remaining.filter((other) => other.node === one.node)[0]).toBe(one);
      expect(isLegal(objects, [...order, one])).toBe(false);
    }
  }
}

function expectOrder(
  objects: ModelSetup,
  history: readonly HistoryOperation[],
  order: readonly HistoryOperation[],
): void {
  const happened = history.filter((one) => mayHaveHappened(objects, one));
  const known = happened.filter(({ outcome }) => outcome !== 'info');
  expect(known.every((one) => order.includes(one))).toBe(true);
  expect(order.every((one) => happened.includes(one))).toBe(true);
  expect(new Set(order).size).toBe(order.length);
  expect(respectsProgramOrder(order)).toBe(true);
  expect(isLegal(objects, order)).toBe(true);
}

function getClient({ node }: HistoryOperation): string {
  return node;
}
