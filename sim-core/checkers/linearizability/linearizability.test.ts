import { describe, expect, it } from 'vitest';
import type { Json } from '../../base/json.ts';
import { parseDrawing } from '../../testing/histories/drawing.ts';
import { checkLinearizability } from './linearizability.ts';
import { toAnyModel, type AnyModel } from '../models/all.ts';
import { counter } from '../models/counter.ts';
import { entryStore } from '../models/entry-store.ts';
import { keyValue } from '../models/key-value.ts';
import { mutex } from '../models/mutex.ts';
import { queue } from '../models/queue.ts';
import { casRegister, register } from '../models/register.ts';
import { set } from '../models/set.ts';

const YES = 'linearizable';
const NO = 'not linearizable';

describe('for a register that starts at 0, the checker accepts', () => {
  it('reads that overlap a write and see either value', () => {
    check(REGISTER).accepts(`
      A  |--------- w1 ---------|
      B    |- r0 -|    |- r1 -|
    `);
  });

  it('two reads that agree on the order of two concurrent writes', () => {
    check(REGISTER).accepts(`
      A  |----- w1 -----|
      B  |----- w2 -----|
      C                    |- r1 -|
      D                    |- r1 -|
    `);
  });

  it('a write that takes effect long before it returns', () => {
    check(REGISTER).accepts(`
      A  |-------------- w1 --------------|
      B       |- r1 -|  |- w2 -|  |- r2 -|
    `);
  });

  it('touching intervals in either order', () => {
    check(REGISTER).accepts(`
      A  |- w1 -|
      B         |- r0 -|
    `);
  });

  it('a value that reappears because it was written again', () => {
    check(REGISTER).accepts(`
      A  |- w1 -|  |- w0 -|
      B    |- r0 -|  |- r1 -|  |- r0 -|
    `);
  });

  it('an empty history', () => check(REGISTER).accepts(''));
});

describe('for a register that starts at 0, the checker rejects', () => {
  it('a read of a value that was overwritten before the read began', () => {
    check(REGISTER).refuses(`
      A  |- w1 -|
      B           |- r0 -|
    `);
  });

  it('a read of the new value followed by a read of the old value', () => {
    check(REGISTER).refuses(`
      A  |---------- w1 ----------|
      B     |- r1 -|
      C               |- r0 -|
    `);
  });

  it('two readers that see two writes in opposite orders', () => {
    check(REGISTER).refuses(`
      A  |-- w1 --|
      B  |-- w2 --|
      C             |- r1 -|  |- r2 -|
      D             |- r2 -|  |- r1 -|
    `);
  });

  it('a value that was never written', () => {
    check(REGISTER).refuses(`
      A  |- w1 -|
      B    |- r2 -|
    `);
  });

  it('a value from a write that began later', () => {
    check(REGISTER).refuses(`
      A            |- w1 -|
      B  |- r1 -|
    `);
  });

  it('a value from a write that failed', () => {
    check(REGISTER).refuses(`
      A  |- w1* -|
      B             |- r1 -|
    `);
  });

  it('a violation on one key, even if the others are valid', () => {
    const drawing = `
      A  |- y:w1 -|  |- w1 -|
      B                        |- y:r1 -|  |- r0 -|
    `;
    check(REGISTER).refuses(drawing);
    check(REGISTER).accepts(drawing.replace('r0', 'r1'));
  });
});

describe('a call with an unknown outcome', () => {
  it('may have taken effect', () => {
    check(REGISTER).accepts(`
      A  |- w1? -|
      B             |- r1 -|
    `);
  });

  it('may have had no effect', () => {
    check(REGISTER).accepts(`
      A  |- w1? -|
      B             |- r0 -|
    `);
  });

  it('may take effect much later', () => {
    check(REGISTER).accepts(`
      A  |- w1? -|
      B             |- r0 -|  |- r1 -|
    `);
  });

  it('is left out if it cannot have taken effect', () => {
    check(QUEUE).accepts(`
      A  |- d? -|
      B           |- e2 -|  |- d2 -|
    `);
  });

  it('cannot take effect before it began, or twice', () => {
    check(REGISTER).refuses(`
      A            |- w1? -|
      B  |- r1 -|
    `);
    check(REGISTER).refuses(`
      A  |- w1? -|
      B            |- r1 -|  |- w2 -|  |- r1 -|
    `);
  });

  it('cannot take effect if its precondition never holds', () => {
    check(CAS).refuses(`
      A  |- c2>3? -|
      B               |- r3 -|
    `);
  });
});

// The queue histories of Herlihy and Wing's Figure 1 are in published.test.ts.
describe('for a queue, the checker', () => {
  it('accepts concurrent enqueues in either order', () => {
    check(QUEUE).accepts(`
      A  |-- e1 --|         |- d2 -|
      B     |-- e2 --|                |- d1 -|
    `);
  });

  it('rejects sequential enqueues that are dequeued in reverse', () => {
    check(QUEUE).refuses(`
      A  |- e1 -|            |- d2 -|
      B           |- e2 -|
    `);
  });

  it('accepts an item that is dequeued before its enqueue returns', () => {
    check(QUEUE).accepts(`
      A  |------- e1 -------|
      B      |- d1 -|
    `);
  });

  it('rejects an item that is dequeued twice', () => {
    check(QUEUE).refuses(`
      A  |-- e1 --|   |- d2 -|
      B  |-- e2 --|   |- d2 -|
    `);
  });

  it('rejects an empty result while the queue holds an item', () => {
    const drawing = `
      A  |- e1 -|              |- d1 -|
      B            |- d- -|
    `;
    check(QUEUE).refuses(drawing);
    check(QUEUE).accepts(drawing.replace('d1', 'd9').replace('d-', 'd1').replace('d9', 'd-'));
  });
});

describe('in a compare-and-swap register that starts at 0', () => {
  it('one of two swaps from the same value fails', () => {
    const drawing = `
      A  |-- c0>1 --|
      B    |-- c0>2! --|   |- r1 -|
    `;
    check(CAS).accepts(drawing);
    check(CAS).refuses(drawing.replace('0>2!', '0>2 '));
    check(CAS).refuses(drawing.replace('r1', 'r2'));
  });

  it('a swap that failed for another reason reveals nothing about the value', () => {
    check(CAS).accepts('A  |- c0>1* -|  |- r0 -|');
    check(CAS).refuses('A  |- c0>1! -|  |- r0 -|');
  });
});

describe('in a set', () => {
  it('concurrent updates apply in either order, and later reads agree', () => {
    const drawing = `
      A  |---- a1 ----|
      B  |---- x1 ----|
      C                  |- s1+ -|  |- m1 -|
    `;
    check(SET).accepts(drawing);
    check(SET).accepts(drawing.replace('s1+', 's1 ').replace('m1', 'm '));
    check(SET).refuses(drawing.replace('s1+', 's1 '));
  });

  it('a read returns all elements in any order', () => {
    check(SET).accepts('A  |- a1 -|  |- a2 -|  |- m2,1 -|  |- m1,2 -|');
    check(SET).refuses('A  |- a1 -|  |- a2 -|  |- m1 -|');
  });
});

describe('a mutex', () => {
  it('has one holder at a time', () => {
    check(MUTEX).accepts(`
      A  |- L -|        |- Z -|
      B     |---- L ------|
    `);
    check(MUTEX).refuses(`
      A  |- L -|              |- Z -|
      B     |---- L ----|
    `);
  });

  it('rejects an acquire only while it is held', () => {
    check(MUTEX).accepts('A  |- L -|  |- L! -|  |- Z -|  |- Z! -|');
    check(MUTEX).refuses('A  |- L! -|  |- L -|');
  });

  it('can be released only by its named owner', () => {
    check(MUTEX).accepts('A  |- Lme -|  |- Zyou! -|  |- Zme -|');
    check(MUTEX).refuses('A  |- Lme -|  |- Zyou -|');
  });
});

describe('in a counter', () => {
  it('concurrent additions return different sums', () => {
    const drawing = `
      A  |-- +1=1 --|
      B    |-- +1=2 --|
      C                  |- =2 -|
    `;
    check(COUNTER).accepts(drawing);
    check(COUNTER).refuses(drawing.replace('+1=2', '+1=1'));
    check(COUNTER).refuses(drawing.replace('|- =2', '|- =1'));
  });

  it('a read sees the sum of some of the concurrent additions', () => {
    const drawing = `
      A  |----- +1 -----|
      B  |----- +5 -----|
      C     |- =5 -|       |- =6 -|
    `;
    check(COUNTER).accepts(drawing);
    check(COUNTER).refuses(drawing.replace('=5', '=3'));
  });
});

describe('in a string value', () => {
  it('concurrent appends apply in either order, which then stays fixed', () => {
    const drawing = `
      A  |-- t1 --|
      B  |-- t2 --|
      C              |- g21 -|  |- g21 -|
    `;
    check(TEXT).accepts(drawing);
    check(TEXT).refuses(drawing.replace('g21', 'g12'));
    check(TEXT).refuses(drawing.replaceAll('g21', 'g2'));
  });

  it('a put overwrites an earlier append', () => {
    check(TEXT).accepts('A  |- t1 -|  |- p2 -|  |- t3 -|  |- g23 -|');
  });
});

describe('in an entry store', () => {
  it('one of two concurrent puts finds that the entry exists', () => {
    const drawing = `
      A  |-- P1 --|
      B    |-- P2! --|   |- G1 -|
    `;
    check(ENTRY).accepts(drawing);
    check(ENTRY).refuses(drawing.replace('P2!', 'P2 '));
  });

  it('a removed entry is not found', () => {
    check(ENTRY).accepts('A  |- P1 -|  |- X -|  |- G! -|  |- X! -|  |- U2 -|  |- G2 -|');
    check(ENTRY).refuses('A  |- P1 -|  |- X -|  |- G1 -|');
  });
});

describe('the result', () => {
  it('contains a linearization of a valid history', () => {
    const drawing = `
      A  |------- w1 -------|
      B     |- r0 -|  |- r1 -|
    `;
    expect(runChecker(REGISTER, drawing)).toMatchObject({
      answer: YES,
      keys: [{ key: 'x', order: [{ value: '0' }, { name: 'write' }, { value: '1' }] }],
    });
  });

  it('contains partial orders, the culprit and the states of an invalid history', () => {
    const drawing = `
      A  |- w1 -|   |---- w2 ----|
      B                |- r0 -|
    `;
    const bad = runChecker(REGISTER, drawing);
    expect(bad).toMatchObject({ answer: NO, key: 'x', culprit: { name: 'read', value: '0' } });
    if (bad.answer !== NO) return;
    expect(bad.states.toSorted()).toEqual(['holds 1', 'holds 2']);
    const [{ order, state } = { order: [], state: '' }] = bad.longest;
    expect(order.map(({ args }) => args)).toEqual([{ value: '1' }, { value: '2' }]);
    expect(state).toBe('holds 2');
  });

  it('names the first non-linearizable key and stops there', () => {
    const drawing = `
      A  |- a:w1 -|  |- b:w1 -|  |- c:w1 -|
      B                                      |- c:r2 -|  |- b:r2 -|
    `;
    expect(runChecker(REGISTER, drawing)).toMatchObject({ answer: NO, key: 'b' });
  });
});

interface TestObject {
  readonly model: AnyModel;
  readonly initial?: Json;
}

const REGISTER: TestObject = { model: toAnyModel(register), initial: '0' };
const CAS: TestObject = { model: toAnyModel(casRegister), initial: '0' };
const QUEUE: TestObject = { model: toAnyModel(queue) };
const SET: TestObject = { model: toAnyModel(set) };
const MUTEX: TestObject = { model: toAnyModel(mutex) };
const COUNTER: TestObject = { model: toAnyModel(counter) };
const TEXT: TestObject = { model: toAnyModel(keyValue) };
const ENTRY: TestObject = { model: toAnyModel(entryStore) };

function check(object: TestObject) {
  const answer = (drawing: string) => expect(runChecker(object, drawing).answer, drawing);
  return {
    accepts: (drawing: string) => answer(drawing).toBe(YES),
    refuses: (drawing: string) => answer(drawing).toBe(NO),
  };
}

function runChecker({ model, initial: begins }: TestObject, drawing: string) {
  const initial = begins === undefined ? {} : { x: begins };
  return checkLinearizability(model, parseDrawing(drawing), { initial });
}
