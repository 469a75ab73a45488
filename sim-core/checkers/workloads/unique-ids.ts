/**
 * Unique ids: no two successful calls of `generate` return equal values. One pass over a hash map.
 *
 *     p0 |- generate 7 -|
 *     p1                  |- generate 7 -|     a duplicate
 */
import type { Json } from '../../base/json.ts';
import { toIdentity } from '../models/model.ts';
import { countLarge } from '../../base/text/format.ts';
import { conclude, formatJson, isOk, Violations } from './results.ts';
import type { Workload, WorkloadOperation, WorkloadResult } from './workload.ts';

export const uniqueIds: Workload = {
  name: 'unique-ids',
  noun: 'a generator of unique ids',
  property: 'No id is returned twice.',
  source: 'Jepsen, jepsen.checker/unique-ids',
  fits: ({ name }) => name === 'generate',
  isRecognised: (operations) => operations.length > 0,
  check: checkIds,
};

function checkIds(operations: readonly WorkloadOperation[]): WorkloadResult {
  const violations = new Violations(['duplicate-id']);
  const calls = operations.filter(isOk);
  const firstCalls = new Map<Json, WorkloadOperation>();
  const duplicated = new Set<Json>();
  for (const call of calls) {
    const key = toIdentity(call.value);
    const first = firstCalls.get(key);
    if (first === undefined) {
      firstCalls.set(key, call);
      continue;
    }
    duplicated.add(key);
    violations.add('duplicate-id', () => {
      const id = formatJson(call.value);
      const sentence =
        first.lane === call.lane
          ? `${call.lane} received the id ${id} twice.`
          : `${first.lane} and ${call.lane} both received the id ${id}.`;
      return { title: `Id ${id} is not unique`, sentence, culprit: call, others: [first] };
    });
  }
  const returned = countLarge(calls.length, 'successful call');
  return conclude(violations.list(), {
    sentence: `No id is repeated in ${returned}.`,
    extent: `${returned} returned ${countLarge(firstCalls.size, 'distinct id')}.`,
    premises: Math.max(0, calls.length - 1),
    witness: calls.slice(-2),
    warnings: [],
    figures: { ids: calls.length, duplicated: duplicated.size },
  });
}
