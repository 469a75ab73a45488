import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { sum } from '../../base/lists.ts';
import { boundedCounter, pnCounter } from './counters.ts';
import { SubsetSums } from './sums.ts';
import {
  anyCall,
  check,
  compareVerdicts,
  FAILED,
  FINAL,
  listSubsets,
  listTypes,
  select,
  UNKNOWN,
  type Call,
} from './testing/histories.ts';
import type { WorkloadOperation } from './workload.ts';

const add = (input: number, more = {}): Call => ({ name: 'add', input, ...more });
const read = (value: number, more = {}): Call => ({ name: 'read', lane: 'p1', value, ...more });

it.each<[string, Call[], string[]]>([
  ['stale reads', [add(2), add(-5), read(-5), read(0), read(-3, FINAL)], []],
  ['unknown adds either way', [add(2), add(3, UNKNOWN), read(2, FINAL), read(5, FINAL)], []],
  ['a lost add', [add(2), add(3, UNKNOWN), read(3, FINAL)], ['wrong-final-read']],
  ['a failed add that is read', [add(2, FAILED), read(2), read(0, FINAL)], ['impossible-read']],
  ['a read from the future', [read(1), add(1), read(1, FINAL)], ['impossible-read']],
  ['a fraction', [add(1), read(0.5), read(1, FINAL)], ['impossible-read']],
])('judges %s', (_, calls, types) => {
  const result = check(pnCounter, calls);
  expect([listTypes(result), result.warnings]).toEqual([types, []]);
});

it('explains a wrong final read', () => {
  expect(check(pnCounter, [add(2), add(3), read(15, FINAL), read(12, FINAL)], 10).sentence).toBe(
    "1 of 2 final reads is wrong. p1's final read returned 12, but the total of the adds is 15.",
  );
});

it.each<[Call[], string, RegExp]>([
  [[add(1), read(0), read(1)], 'holds', /reject 1 stale read\. Use --model bounded-counter/],
  [[add(1), read(1), add(1)], 'holds', /No final read/],
  [[add(1), read(0), read(0, { ...FINAL, ...UNKNOWN })], 'holds', /No final read/],
  [[add(1), read(0, { lane: 'p2' }), read(1)], 'violated', /no read is marked as final/],
])('warns about %j', (calls, outcome, warning) => {
  const warnings = [{ sentence: expect.stringMatching(warning) }];
  expect(check(pnCounter, calls)).toMatchObject({ outcome, warnings });
});

it('has nothing to reject without reads', () => {
  expect(check(pnCounter, [add(1)])).toMatchObject({ outcome: 'holds', premises: 0 });
});

it('falls back to bounds if there are too many sums', () => {
  const adds = Array.from({ length: 15 }, (_, index) => add(1 << (2 * index), UNKNOWN));
  expect(check(pnCounter, [...adds, read(2, FINAL)]).warnings).toMatchObject([
    { sentence: expect.stringContaining('too many sums') },
  ]);
  expect(check(pnCounter, [...adds, read(-1, FINAL)]).outcome).toBe('violated');
});

it('keeps thousands of even sums exact', () => {
  const numbers = Array.from({ length: 3000 }, (_, index) => (index % 2 === 0 ? 4 : -6));
  const sums = new SubsetSums(numbers);
  for (const number of numbers) sums.include(number);
  const found = [2, 3, 6000, 5998, -9000].map((total) => sums.has(total));
  expect([sums.isExact, ...found]).toEqual([true, true, false, true, false, true]);
});

it('rejects a stale read if reads are bounded', () => {
  expect(check(boundedCounter, [add(1), add(2, UNKNOWN), read(0)]).sentence).toBe(
    '1 of 1 read is out of bounds. ' +
      'p1 read 0, but the counter was between 1 and 3 during that read.',
  );
});

function anyCalls(mark: object): fc.Arbitrary<Call[]> {
  const anyAdd = fc.constantFrom(1, 1, 2, 3, -1).map((delta) => add(delta));
  const anyRead = fc.tuple(fc.constantFrom(0, 1, 1, 2, 3), fc.constantFrom({}, mark));
  return fc.array(
    anyCall(
      fc.oneof(
        anyAdd,
        anyAdd,
        anyRead.map((one) => read(...one)),
      ),
    ),
    {
      maxLength: 8,
    },
  );
}

/** Returns the sums of the adds that may precede the read, with all the required ones. */
function listSums(
  history: readonly WorkloadOperation[],
  before: WorkloadOperation,
  isRequired: (add: WorkloadOperation) => boolean,
): number[] {
  const adds = select(history, 'add', 'ok', 'info');
  return listSubsets(adds.filter(({ begun }) => begun < before.ended))
    .filter((applied) => adds.every((one) => !isRequired(one) || applied.includes(one)))
    .map((applied) => sum(applied.map(({ input }) => Number(input))));
}

it.each([FINAL, {}])('agrees with trying every subset of the adds, with marks %j', async (mark) => {
  await compareVerdicts(pnCounter, anyCalls(mark), (history) => {
    const isMarked = history.some(({ details }) => details['final?']);
    const awaited = select(history, 'add', 'ok', 'info');
    const isFinal = (one: WorkloadOperation): boolean =>
      awaited.every((a) => (isMarked && a.outcome === 'info' ? a.begun : a.ended) < one.begun) &&
      (isMarked
        ? one.details['final?'] === true
        : history.findLast(({ name, lane }) => name === 'read' && lane === one.lane) === one);
    return select(history, 'read', 'ok').every((one) =>
      listSums(history, one, ({ outcome }) => outcome === 'ok' && isFinal(one)).includes(
        Number(one.value),
      ),
    );
  });
});

it('bounds a read by the least and the greatest possible sum', async () => {
  await compareVerdicts(boundedCounter, anyCalls({}), (history) =>
    select(history, 'read', 'ok').every((one) => {
      const sums = listSums(
        history,
        one,
        ({ outcome, ended }) => outcome === 'ok' && ended < one.begun,
      );
      return Math.min(...sums) <= Number(one.value) && Number(one.value) <= Math.max(...sums);
    }),
  );
});
