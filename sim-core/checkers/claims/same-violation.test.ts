import { expect, it } from 'vitest';
import { violated } from './claim.ts';
import { identifyViolation } from './same-violation.ts';

const EVENTS = ['A end get', 'B end get', 'A end put', 'A end get', 'A begin get', 'B crash'].map(
  (text) => {
    const [node, kind, type] = text.split(' ');
    return { node, kind, type };
  },
);

function identify(witness, details = {}, length = EVENTS.length) {
  const run = { length, event: (index) => EVENTS[index] };
  return identifyViolation({ ...violated('Wrong.', witness), ...details }, run).similar;
}

it('ignores the sentence, and the positions of the events', () => {
  expect(identify([0, 1])).toBe(identify([1, 3], { sentence: 'Other words.' }));
});

it('tells apart other nodes, other events and other codes', () => {
  const keys = [[0], [1], [2], [4], [0, 1]].map((witness) => identify(witness));
  expect(new Set([...keys, identify([0], { code: 'stuck' })]).size).toBe(6);
});

it.each([
  [{ why: 'reset' }, false],
  [{ request: 'A#2' }, false],
  [{ data: { job: 2 } }, false],
  [{ at: 5 }, true],
])('takes a fact with %j as exactly the same: %s', (change, isSame) => {
  const fact = { node: 'A', kind: 'fact', type: 'executed', data: { job: 1 } };
  const [a, b] = [fact, { ...fact, ...change }].map((event) => {
    return identifyViolation(violated('Wrong.', [0]), { length: 2, event: () => event });
  });
  expect(a.exact === b.exact).toBe(isSame);
  expect(a.similar).toBe(b.similar);
});

it('ignores the event with which a run happens to end', () => {
  expect(identify([5])).toBe(identify([2], {}, 3));
});

it('prefers the subjects, in any order, to the witness', () => {
  expect(identify([0], { subjects: ['A', 'B'] })).toBe(identify([1], { subjects: ['B', 'A'] }));
  expect(identify([0], { subjects: ['A'] })).not.toBe(identify([0], { subjects: ['B'] }));
});
