import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { byDepth } from '../../testing/depth.ts';
import { createOperation, parseDrawing } from '../../testing/histories/drawing.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { register } from '../models/register.ts';
import { decideCausalDefinitions, type CausalDefinitions } from './definitions.ts';
import { describeDifference, listInvolved } from './explain.ts';
import type { ReadsFrom } from './sources.ts';

const CROSSED = 'A |- w1 -| |- r2 -|\nB |- w2 -| |- r1 -|';
const WAVERING = 'A |- w1 -|\nB |- w2 -| |- r1 -| |- r2 -|';
const LATE = 'A |-z:w1-| |-w1-| |-y:w1-|\nB |-w2-| |-z:r-| |-y:r1-| |-r2-|';
/** B's last read forces one order of writes, and only that order makes its first read stale. */
const INDIRECT = `
  A |-y:w1-| |-y:w2-| |-w1-| |-z:w1-|
  B |-w2-| |-y:r1-| |-z:r1-| |-r2-|`;
/** B's reads force two orders of writes, and those force a third that contradicts one. */
const TWO_ROUNDS = `
  A |-y:w1-| |-w1-| |-z:w1-|
  B |-w2-| |-y:r2-| |-z:r1-| |-r2-| |-y:r1-|
  C |-y:w2-|`;

it.each([
  [CROSSED, 'yes yes no'],
  [WAVERING, 'yes no no'],
  [LATE, 'yes no yes'],
  [INDIRECT, 'yes no yes'],
  [TWO_ROUNDS, 'yes no yes'],
  [`${WAVERING}\nC |- w2 -|`, 'yes yes yes'],
  ['A |- w1 -| |- w2 -|\nB |- r2 -| |- r1 -|', 'no no no'],
  ['A |- w1 -|\nB |--- r1 ---|\nB    |- r -|', 'yes unknown yes'],
  ['', 'yes yes yes'],
])('decides CC, causal memory and causal convergence for %j', (drawing, answers) => {
  expect(listAnswers(decide(drawing)).join(' ')).toBe(answers);
});

it('answers unknown when the choices of writes use up the budget', () => {
  const history = parseDrawing(`${WAVERING} |- r1 -| |- r2 -|\nC |- w2 -|`);
  const found = decideCausalDefinitions(register, history, { budget: 100 });
  expect(listAnswers(found).slice(0, 2)).toEqual(['yes', 'unknown']);
});

it('says how the definitions differ, and only if they do', () => {
  expect(describeDifference(register, decide(CROSSED))).toBe(
    'The definitions of causal consistency differ on this history. It satisfies weak causal ' +
      'consistency (CC) and causal memory, but not causal convergence. No single order of the ' +
      "writes explains every read: A's read of 2 at x puts A's write of 1 at x before B's write " +
      "of 2 at x; but B's read of 1 at x puts B's write of 2 at x before A's write of 1 at x.",
  );
  expect(describeDifference(register, decide(LATE))).toMatch(
    /not causal memory\. No order .* reads of B: B's read of nothing at z must precede A's write/,
  );
  expect(describeDifference(register, decide('A |- w1 -| |- r1 -|'))).toBeNull();
  expect(describeDifference(register, decide('A |- w1 -| |- r2 -|'))).toBeNull();
});

it('names the operations that rule out causal memory', () => {
  const { memory } = decide(`${WAVERING}\nC |- y:w1 -|`);
  const involved = memory.answer === 'no' ? listInvolved(memory.anomaly) : [];
  expect(involved.map(({ node }) => node).toSorted()).toEqual(['A', 'B', 'B', 'B']);
});

it('explains a read that only another read makes stale', () => {
  expect(describeDifference(register, decide(INDIRECT))).toContain("B's read of 2 at x puts");
});

it('agrees with the definitions, and returns orders that satisfy them', async () => {
  const call = fc.record({
    node: fc.constantFrom('A', 'B', 'B', 'C'),
    key: fc.constantFrom('x', 'x', 'x', 'y'),
    isRead: fc.boolean(),
    choice: fc.nat(11),
  });
  const seen = new Set<string>();
  const property = fc.property(fc.array(call, { minLength: 6, maxLength: 7 }), (calls) => {
    const history = calls.map(({ node, key, isRead, choice }, index) => {
      const written = calls.filter((one) => !one.isRead && one.key === key);
      const readable = [null, ...[...written, ...written].map((one) => one.choice % 4 || null)];
      const value = isRead ? (readable[choice % readable.length] ?? null) : choice % 4 || null;
      const name = isRead ? 'read' : 'write';
      const begun = 2 * index;
      return createOperation({ node, key, name, args: { value }, value, begun, ended: begun + 1 });
    });
    const found = decideCausalDefinitions(register, history);
    const pasts = listMatchings(history).flatMap((one) => closeOrder(history, one) ?? []);
    const expected = [isWeak, isMemory, isConvergent].map((is) => (pasts.some(is) ? 'yes' : 'no'));
    expect(listAnswers(found)).toEqual(expected);
    expectValidOrders(history, found);
    seen.add(expected.join(' '));
  });
  await fc.assert(property, { numRuns: byDepth(400, 30_000), seed: 1 });
  expect([...seen]).toEqual(expect.arrayContaining(['yes yes yes', 'yes no no', 'no no no']));
}, 600_000);

function decide(drawing: string): CausalDefinitions {
  return decideCausalDefinitions(register, parseDrawing(drawing));
}

function listAnswers({ weak, memory, convergence }: CausalDefinitions): string[] {
  return [weak.answer, memory.answer, convergence.answer];
}

type Order = readonly HistoryOperation[];

interface Execution {
  readonly history: Order;
  readonly readsFrom: ReadsFrom;
  precedes(a: HistoryOperation, b: HistoryOperation): boolean;
}

function expectValidOrders(history: Order, { memory, convergence }: CausalDefinitions): void {
  if (memory.answer === 'yes') {
    const execution = closeOrder(history, memory.readsFrom)!;
    for (const { node } of history) {
      const order = memory.orders.get(node)!;
      expect(listOrders(execution, selectVisible(history, node))).toContainEqual(order);
      expect(isLegal(execution, order)).toBe(true);
    }
  }
  if (convergence.answer === 'yes') {
    const execution = closeOrder(history, convergence.readsFrom)!;
    const writes = convergence.order.filter(isWrite);
    expect(listOrders(execution, history.filter(isWrite))).toContainEqual(writes);
    expect(isArbitration(execution, writes)).toBe(true);
  }
}

function isWrite({ name }: HistoryOperation): boolean {
  return name === 'write';
}

function listMatchings(history: Order): ReadsFrom[] {
  let matchings: ReadsFrom[] = [new Map()];
  for (const read of history.filter((one) => !isWrite(one))) {
    const writes = [null, ...history.filter((one) => isWrite(one) && one.key === read.key)];
    const equal = writes.filter((write) => (write?.value ?? null) === read.value);
    matchings = matchings.flatMap((known) => equal.map((one) => new Map(known).set(read, one)));
  }
  return matchings;
}

/** Returns the transitive closure of program order and reads-from, or null if it has a cycle. */
function closeOrder(history: Order, readsFrom: ReadsFrom): Execution | null {
  const pasts = new Map(
    history.map((b) => {
      const own = history.filter((a) => a.node === b.node && a.ended < b.begun);
      return [b, new Set([...own, ...history.filter((a) => readsFrom.get(b) === a)])];
    }),
  );
  for (const past of pasts.values()) {
    for (const one of past) for (const earlier of pasts.get(one)!) past.add(earlier);
  }
  const precedes: Execution['precedes'] = (a, b) => pasts.get(b)!.has(a);
  return history.some((one) => precedes(one, one)) ? null : { history, readsFrom, precedes };
}

/** Returns every permutation that respects the causal order. */
function listOrders(execution: Execution, operations: Order): Order[] {
  if (operations.length === 0) return [[]];
  const ready = operations.filter((b) => !operations.some((a) => execution.precedes(a, b)));
  return ready.flatMap((first) => {
    const others = operations.filter((one) => one !== first);
    return listOrders(execution, others).map((rest) => [first, ...rest]);
  });
}

function findLastWrite(order: Order, { key }: HistoryOperation): HistoryOperation | null {
  return order.findLast((one) => isWrite(one) && one.key === key) ?? null;
}

function selectVisible(history: Order, client: string): Order {
  return history.filter((one) => isWrite(one) || one.node === client);
}

function isLegal({ readsFrom }: Execution, order: Order): boolean {
  return order.every(
    (one, place) =>
      isWrite(one) || findLastWrite(order.slice(0, place), one) === readsFrom.get(one),
  );
}

function isArbitration({ readsFrom, precedes }: Execution, writes: Order): boolean {
  return [...readsFrom].every(([read, source]) => {
    const past = writes.filter((write) => precedes(write, read));
    return findLastWrite(past, read) === source;
  });
}

function isWeak(execution: Execution): boolean {
  return [...execution.readsFrom].every(([read, source]) => {
    const past = execution.history.filter((one) => isWrite(one) && execution.precedes(one, read));
    return listOrders(execution, past).some((order) => findLastWrite(order, read) === source);
  });
}

function isMemory(execution: Execution): boolean {
  return ['A', 'B', 'C'].every((client) => {
    const orders = listOrders(execution, selectVisible(execution.history, client));
    return orders.some((order) => isLegal(execution, order));
  });
}

function isConvergent(execution: Execution): boolean {
  const orders = listOrders(execution, execution.history.filter(isWrite));
  return orders.some((order) => isArbitration(execution, order));
}
