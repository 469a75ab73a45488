import * as fc from 'fast-check';
import { isList } from '../models/model.ts';
import { expect, it } from 'vitest';
import type { Json } from '../../base/json.ts';
import { broadcast, growOnlySet } from './sets.ts';
import {
  anyCall,
  buildHistory,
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

const add = (input: Json, more = {}): Call => ({ name: 'add', input, ...more });
const send = (input: Json): Call => ({ name: 'broadcast', input });
const read = (value: Json, more = {}): Call => ({ name: 'read', lane: 'p1', value, ...more });

it.each<[string, Call[], string[]]>([
  ['stale reads and repeated items', [add(1), read([1]), read(null), read([1, 1])], []],
  ['unknown adds either way', [add(1, UNKNOWN), add(2, UNKNOWN), read([2])], []],
  ['a retry of a failed add', [add(1, FAILED), add(1), read([1])], []],
  ['a lost add', [add(1), add(2), read([1, 2]), read([2])], ['lost-value']],
  ['a value that was read and then lost', [add(1, UNKNOWN), read([1]), read([])], ['lost-value']],
  ['a value of another type', [add(1), read([1, '1'])], ['unexpected-value']],
  ['a value from the future', [read([1]), add(1), read([1])], ['unexpected-value']],
  ['a failed add that is read', [add(1, FAILED), read([1])], ['failed-value']],
])('judges %s', (_, calls, types) => {
  const result = check(growOnlySet, calls);
  expect(listTypes(result)).toEqual(types);
  expect(result.outcome).toBe(types.length === 0 ? 'holds' : 'violated');
});

it('shows a lost value that was acknowledged, with the read that lacks it', () => {
  const calls = [add(1, UNKNOWN), add(2), add(3), read([1, 2], FINAL), read([3], FINAL)];
  const { sentence, findings, warnings } = check(growOnlySet, calls);
  expect(sentence).toBe(
    '3 of 3 values are lost. ' +
      "p0's add of 2 was acknowledged, but p1's final read began later and lacks it.",
  );
  expect(findings).toMatchObject([{ lost: 2, witness: [{ input: 2 }, { value: [3] }] }]);
  expect(warnings).toEqual([]);
});

it.each<[Call[], string, RegExp]>([
  [[add(1), read([], { lane: 'p2' }), read([1])], 'holds', /^p2's last read misses/],
  [[add(1), read([1]), add(2)], 'holds', /^1 value \(2\) could not be checked/],
  [[add(1, { overlaps: 1 }), read([])], 'unknown', /could not be checked/],
  [[add(1), read([]), read(null, { ...FINAL, ...UNKNOWN })], 'unknown', /No final read succeeded/],
  [[add(1), read([]), add(2, UNKNOWN)], 'violated', /no read is marked as final/],
])('warns about %j', (calls, outcome, warning) => {
  const warnings = [{ sentence: expect.stringMatching(warning) }];
  expect(check(growOnlySet, calls)).toMatchObject({ outcome, warnings });
});

it('expects the initial values', () => {
  expect(check(growOnlySet, [add(1), read([1, 7])], [7]).outcome).toBe('holds');
  expect(check(growOnlySet, [add(1), read([1])], [7]).findings).toMatchObject([{ lost: 7 }]);
});

it('measures a latency until the start of the last read that lacks the value', () => {
  const calls = [send(1), send(2), read([1]), read([]), read([1]), send(3), read([1, 2, 3])];
  const { sentence, figures } = check(broadcast, calls);
  expect(figures['stableLatenciesMs']).toEqual({ median: 2999, p95: 2999, p99: 2999, max: 2999 });
  expect(sentence).toContain('median 2,999 ms');
  const quick = check(broadcast, [send(1), send(2), send(3), read([1, 2]), read([1, 2, 3])]);
  expect(quick.figures['stableLatenciesMs']).toMatchObject({ median: 0, max: 999 });
  const untimed = calls.map((call) => ({ ...call, begunAt: null, endedAt: null }));
  expect(check(broadcast, untimed).figures).not.toHaveProperty('stableLatenciesMs');
});

const anyCalls = fc.array(
  anyCall(
    fc.oneof(
      fc.nat(1).map(add),
      fc.subarray([0, 1]).map((value) => read(value, FINAL)),
    ),
  ),
  { maxLength: 7 },
);

function has({ input, value }: WorkloadOperation, item: Json): boolean {
  return isList(value) ? value.includes(item) : input === item;
}

/** Returns the values that a read lacks, although they were added and shown before it began. */
function listLacking(history: readonly WorkloadOperation[], last: WorkloadOperation): number[] {
  const adds = select(history, 'add', 'ok', 'info');
  const earlier = history.filter(({ outcome, ended }) => outcome === 'ok' && ended < last.begun);
  const isShown = (item: number): boolean =>
    earlier.some((one) => has(one, item) && adds.some((a) => has(a, item) && a.begun < one.ended));
  return [0, 1].filter((item) => isShown(item) && !has(last, item));
}

it('agrees with trying every outcome of the unknown adds', async () => {
  await compareVerdicts(growOnlySet, anyCalls, (history) => {
    const reads = select(history, 'read', 'ok');
    const isExplained = listSubsets(select(history, 'add', 'info')).some((applied) => {
      const adds = [...applied, ...select(history, 'add', 'ok')];
      const isAdded = (item: number, by: number): boolean =>
        adds.some(({ input, begun }) => input === item && begun < by);
      return reads.every((one) =>
        [0, 1].every((item) => !has(one, item) || isAdded(item, one.ended)),
      );
    });
    return isExplained && reads.every((last) => listLacking(history, last).length === 0);
  });
});

it('counts the values that any final read lacks', async () => {
  await fc.assert(
    fc.property(anyCalls, (calls) => {
      const history = buildHistory(calls);
      const lacking = select(history, 'read', 'ok').flatMap((one) => listLacking(history, one));
      return check(growOnlySet, calls).figures['missingFromFinalReads'] === new Set(lacking).size;
    }),
  );
});
