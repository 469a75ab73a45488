/** Small histories from papers and from other checkers' tests, with their published results. */
import { describe, expect, it } from 'vitest';
import type { Json } from '../../base/json.ts';
import { parseDrawing } from '../../testing/histories/drawing.ts';
import { checkLinearizability } from './linearizability.ts';
import { MODELS, type AnyModel } from '../models/all.ts';
import { checkSequential } from '../sequential/sequential.ts';

// Herlihy and Wing, "Linearizability: A Correctness Condition for Concurrent Objects" (1990).
describe('Herlihy and Wing', () => {
  it('H1: concurrent enqueues are dequeued in a valid order, with one pending', () => {
    expectLinearizable(
      'queue',
      `
      A  |--- e1 ---|               |- d2 -|  |- e3? -|
      B     |- e2 -|  |- d1 -|
    `,
    );
  });

  it('H2: the second value is dequeued while the first is still queued', () => {
    expectNotLinearizable(
      'queue',
      `
      A  |- e1 -|      |-- d2 --|
      B            |- e2 -|
    `,
    );
  });

  it('H3: the dequeued value comes from a pending enqueue', () => {
    expectLinearizable(
      'queue',
      `
      A  |- e1? -|
      B      |- d1 -|
    `,
    );
  });

  it('H4: one value is dequeued twice', () => {
    expectNotLinearizable(
      'queue',
      `
      A  |- e1 -|    |-- d2 --|
      B    |- e2 -|
      C                |-- d2 --|
    `,
    );
  });

  it('section 3.3: two queues are sequentially consistent only separately', () => {
    const drawing = `
      A  |- p:e1 -|            |- q:e1 -|            |- p:d2 -|
      B            |- q:e2 -|            |- p:e2 -|            |- q:d1 -|
    `;
    const history = parseDrawing(drawing);
    const only = (key: string) => history.filter((operation) => operation.key === key);
    const model = findModel('queue');
    expect(checkSequential(model, only('p')).answer).toBe('sequentially consistent');
    expect(checkSequential(model, only('q')).answer).toBe('sequentially consistent');
    expect(checkSequential(model, history).answer).toBe('not sequentially consistent');
    // Linearizability is local, so one of the two queues already violates it.
    expectNotLinearizable('queue', drawing);
  });
});

// Wing and Gong, "Testing and Verifying Concurrent Objects" (1993): backtracking search.
describe('Wing and Gong', () => {
  it('the operation that returned first need not come first', () => {
    expectLinearizable(
      'queue',
      `
      A  |------ e1 ------|
      B     |- e2 -|
      C               |-- d1 --|  |- d2 -|
    `,
    );
  });
});

// Lowe, "Testing for linearizability" (2017): memoization by set of operations and state.
describe('Lowe', () => {
  it('11 concurrent writes have 39,916,800 orders but only thousands of configurations', () => {
    const writers = 'ABCDEFGHIJK'.split('').map((name) => `${name}  |------ w1 ------|`);
    const history = parseDrawing([...writers, 'L                         |- r2 -|'].join('\n'));
    const found = checkLinearizability(findModel('register'), history);
    expect(found.answer).toBe('not linearizable');
  });
});

// Gibbons and Korach, "Testing Shared Memories" (1997). The zone of a value spans from the earliest
// return of its operations to the latest invocation. It is forward if the return comes first.
describe('Gibbons and Korach', () => {
  it('two forward zones may not overlap', () => {
    expectNotLinearizable(
      'register',
      `
      A  |- w1 -|
      B    |- w2 -|
      C              |- r1 -|
      D                |- r2 -|
    `,
    );
  });

  it('two forward zones may follow each other', () => {
    expectLinearizable(
      'register',
      `
      A  |- w1 -|              |- r2 -|
      B             |- w2 -|
      C          |- r1 -|
    `,
    );
  });

  it('a backward zone may not lie within a forward one', () => {
    const drawing = `
      A  |- w1 -|              |- r1 -|
      B           |-- w2 --|
    `;
    expectNotLinearizable('register', drawing);
    expectLinearizable('register', drawing.replace('         |-- w2', '|-- w2 ---------'));
    expectLinearizable('register', drawing.replace('w2 --|', 'w2 ---------|'));
  });
});

// Lamport, "How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs"
// (1979). Each of two processes sets its flag, and enters if the other's flag is clear.
describe('Lamport', () => {
  const both = `
    A  |- a:w1 -|   |- b:r -|
    B  |- b:w1 -|   |- a:r -|
  `;

  it('it is not sequentially consistent for both to find the other’s flag clear', () => {
    expect(checkSequentially('register', both)).toBe('not sequentially consistent');
  });

  it('it is sequentially consistent for only one to find it clear', () => {
    expect(checkSequentially('register', both.replace('b:r ', 'b:r1'))).toBe(
      'sequentially consistent',
    );
  });
});

// Attiya and Welch, "Sequential Consistency versus Linearizability" (1994). A read may be served
// from the local copy before a completed write has reached it.
describe('Attiya and Welch', () => {
  it('a stale local read is sequentially consistent but not linearizable', () => {
    const drawing = `
      A  |- w1 -|
      B            |- r -|  |- r1 -|
    `;
    expect(checkSequentially('register', drawing)).toBe('sequentially consistent');
    expectNotLinearizable('register', drawing);
  });

  it('stale local reads of each other’s writes are not sequentially consistent', () => {
    const drawing = `
      A  |- x:w1 -|  |- y:r -|   |- y:r1 -|
      B  |- y:w1 -|  |- x:r -|   |- x:r1 -|
    `;
    expect(checkSequentially('register', drawing)).toBe('not sequentially consistent');
  });
});

// Porcupine's register and set tests, which come from an MIT 6.824 quiz (2017).
describe('Porcupine', () => {
  it('two reads during a write, of which the shorter returns the old value', () => {
    const drawing = `
      A  |------------ w100 -----------|
      B          |--- r100 ---|
      C            |- r0 -|
    `;
    expectLinearizable('register', drawing, '0');
  });

  it('a read of the new value, then one of the old one', () => {
    const drawing = `
      A  |------------ w200 ------------|
      B    |- r200 -|
      C                |---- r0 ----|
    `;
    expectNotLinearizable('register', drawing, '0');
  });

  it('a set is read while it grows, and never contains an element twice', () => {
    const drawing = `
      A  |------- a100 -------|
      B    |----- a110 -----|
      C      |- m100,110 -|
    `;
    expectLinearizable('set', drawing);
    expectLinearizable('set', drawing.replace('m100,110 -', 'm100 -----'));
    expectNotLinearizable('set', drawing.replace('m100,110 -', 'm100,100,110'));
  });
});

// Knossos' tests of its cas-register.
describe('Knossos', () => {
  it('rethink-fail-minimal: the culprit is the read of 3, not the valid read after it', () => {
    const found = expectNotLinearizable(
      'cas-register',
      `
      A  |- w0 -|
      B           |-- r3 --|
      C             |-- w4 --|
      D                        |- r4 -|
    `,
    );
    expect(found).toMatchObject({ culprit: { node: 'B', value: '3' } });
  });

  it('cas-failure: only the write of 2 can follow the last valid read of 0', () => {
    const found = expectNotLinearizable(
      'cas-register',
      `
      A  |--- w2 ---|
      B   |- r0 -|     |- r0 -|
      C |- c1>1? -|
    `,
      '0',
    );
    expect(found).toMatchObject({ culprit: { begun: 6, value: '0' }, states: ['holds 2'] });
  });

  it('immediate-failure: a read returns the value of a failed write', () => {
    expectNotLinearizable(
      'cas-register',
      `
      A  |------ r3 ------|
      B     |- w3* -|
    `,
    );
  });

  it('crash: a write never completes', () => {
    expectLinearizable('register', 'A |- w1? -|', '0');
  });
});

// Kingsbury, "Jepsen: etcd and Consul" (2014). Any node that believed it was the leader served
// reads.
describe('Jepsen', () => {
  it('etcd: a read returns a value that a completed swap had replaced', () => {
    const drawing = `
      A  |- w1 -|  |- c1>2 -|
      B                        |- r1 -|
    `;
    const found = expectNotLinearizable('cas-register', drawing);
    expect(found).toMatchObject({ culprit: { node: 'B' }, states: ['holds 2'] });
    // Program order is preserved, so the read is merely stale.
    expect(checkSequentially('cas-register', drawing)).toBe('sequentially consistent');
  });
});

function findModel(name: string): AnyModel {
  return MODELS.find((model) => model.name === name)!;
}

function expectLinearizable(name: string, drawing: string, initial?: Json): void {
  expect(check(name, drawing, initial).answer, drawing).toBe('linearizable');
  expect(checkSequentially(name, drawing, initial), drawing).toBe('sequentially consistent');
}

function expectNotLinearizable(name: string, drawing: string, initial?: Json) {
  const found = check(name, drawing, initial);
  expect(found.answer, drawing).toBe('not linearizable');
  return found;
}

function check(name: string, drawing: string, initial?: Json) {
  return checkLinearizability(findModel(name), parseDrawing(drawing), toOptions(initial));
}

function checkSequentially(name: string, drawing: string, initial?: Json): string {
  return checkSequential(findModel(name), parseDrawing(drawing), toOptions(initial)).answer;
}

function toOptions(initial?: Json) {
  return { initial: initial === undefined ? {} : { x: initial } };
}
