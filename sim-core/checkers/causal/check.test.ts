import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseDrawing } from '../../testing/histories/drawing.ts';
import type { HistoryOperation } from '../histories/history.ts';
import { register } from '../models/register.ts';
import { checkCausal } from './check.ts';
import { judgeCausal } from './judge.ts';

const YES = 'causally consistent';

it.each([
  ['clients miss each other’s writes', 'A |- x:w1 -| |- y:r -|\nB |- y:w1 -| |- x:r -|'],
  ['clients order concurrent writes differently', 'A |- w1 -| |- r2 -|\nB |- w2 -| |- r1 -|'],
  ['a repeated value has a second source', 'A |- w1 -| |- w2 -| |- r1 -|\nB |- w1 -|'],
  ['a write with an unknown outcome has no effect', 'A |- w1 -| |- w2? -| |- r1 -|'],
])('holds if %s', (_, drawing) => {
  expect(checkCausal(register, parseDrawing(drawing)).answer).toBe(YES);
});

it.each([
  ['A |- x:w1 -| |- y:w1 -|\nB |- y:r1 -| |- x:r -|', /write of 1 at x .* the initial value/, 2],
  ['A |- w1 -| |- w2? -|\nB |- r2 -| |- r1 -|', /write of 2 .* replaces A's write of 1 at x\.$/, 3],
  ['A |- x:r1 -| |- y:w1 -|\nB |- y:r1 -| |- x:w1 -|', /has a cycle/, 4],
  ['A |- w1 -| |- r2 -|', /no call wrote that value/, 1],
  ['A |- w1 -| |- w1 -| |- w2 -| |- r1 -|', /every other way/, 3],
])('explains the violation in %j', (drawing, sentence, events) => {
  const judged = judgeCausal(register, parseDrawing(drawing));
  expect(judged).toMatchObject({ outcome: 'violated', sentence: expect.stringMatching(sentence) });
  expect(judged.witness).toHaveLength(events);
});

it('answers unknown when its budget is used up', () => {
  const history = parseDrawing('A |- w1 -| |- w1 -| |- w2 -| |- r1 -|');
  expect(checkCausal(register, history, { budget: 8 }).answer).toBe('unknown');
});

it('agrees with a search over all partial orders', async () => {
  const call = fc.record({
    node: fc.constantFrom('A', 'B'),
    key: fc.constantFrom('x', 'x', 'y'),
    value: fc.constantFrom(null, 1, 2),
    kind: fc.constantFrom('read', 'read', 'write', 'write', 'lost write'),
    length: fc.constantFrom(1, 1, 1, 5),
  });
  const answers = new Set<boolean>();
  const property = fc.property(fc.array(call, { minLength: 4, maxLength: 5 }), (calls) => {
    const history = calls.map(({ node, key, value, kind, length }, index): HistoryOperation => {
      const isLost = kind === 'lost write';
      const begun = 4 * index;
      const name = kind === 'read' ? 'read' : 'write';
      const [ended, outcome] = isLost
        ? [Infinity, 'info' as const]
        : [begun + length, 'ok' as const];
      const rest = { process: 0, request: '', error: '', point: -1 };
      return { node, key, name, args: { value }, value, begun, ended, outcome, ...rest };
    });
    const expected = hasCausalOrder(history, new Map());
    answers.add(expected);
    expect(checkCausal(register, history).answer).toBe(expected ? YES : `not ${YES}`);
  });
  await fc.assert(property, { numRuns: 500 });
  expect(answers.size).toBe(2);
});

type Pasts = ReadonlyMap<HistoryOperation, readonly HistoryOperation[]>;

/** The definition: adds one operation at a time, with every possible causal past. */
function hasCausalOrder(remaining: readonly HistoryOperation[], pasts: Pasts): boolean {
  if (remaining.every(({ outcome }) => outcome === 'info')) return true;
  const placed = [...pasts.keys()];
  const subsets = Array.from({ length: 2 ** placed.length }, (_, bits) =>
    placed.filter((_one, index) => (bits >> index) & 1),
  );
  return remaining.some((next) => {
    const others = remaining.filter((one) => one !== next);
    const required = [...placed, ...others].filter(
      ({ node, ended }) => node === next.node && ended < next.begun,
    );
    return subsets.some((past) => {
      const implied = [...required, ...past.flatMap((one) => pasts.get(one)!)];
      if (!implied.every((one) => past.includes(one))) return false;
      const writes = past.filter(({ name, key }) => name === 'write' && key === next.key);
      const last = writes.filter((one) => !writes.some((later) => pasts.get(later)!.includes(one)));
      const visible = last.length === 0 ? [null] : last.map(({ value }) => value);
      if (next.name === 'read' && !visible.includes(next.value)) return false;
      return hasCausalOrder(others, new Map([...pasts, [next, past]]));
    });
  });
}
