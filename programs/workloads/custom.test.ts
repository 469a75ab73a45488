import { expect, it } from 'vitest';
import type { CustomOperation, CustomWorkload } from './custom-workload.ts';
import { adaptWorkload } from './custom.ts';
import { drawRequests, drive } from './testing/drive.ts';

const DOUBLE: CustomWorkload = {
  claim: 'numbers-double',
  generate: (_, n) => ({ type: 'double', key: 7, n }),
  check: () => ({ outcome: 'holds', sentence: 'Every number doubles.' }),
};

function run(changes: object) {
  const workload = adaptWorkload({ ...DOUBLE, ...changes });
  if (!workload.ok) throw new Error(workload.error);
  const cluster = () => ({ type: 'double_ok', in_reply_to: 1, n: 2 });
  return workload.value.check(drive(workload.value, cluster, drawRequests(workload.value, 2)));
}

it('gives the history to the check, and takes operations and numbers as a witness', () => {
  let seen: readonly CustomOperation[] = [];
  const { verdicts } = run({
    final: { type: 'read' },
    check(history: readonly CustomOperation[]) {
      if (seen.length === 0) seen = history;
      return { outcome: 'violated', sentence: '2 is not doubled.', witness: [history[1], 0] };
    },
  });
  expect(seen.slice(1, 3)).toMatchObject([
    { name: 'double', key: '7', args: { n: 2 }, client: 'c2', server: 'n1', isFinal: false },
    { name: 'read', key: '', outcome: 'ok', isFinal: true },
  ]);
  expect(seen[0]?.value).toEqual({ n: 2 });
  expect(verdicts).toMatchObject([
    { claim: DOUBLE.claim, outcome: 'violated', witness: [0, 2, 3] },
  ]);
});

it.each([
  [{ claim: '' }, 'claim must be a short name'],
  [{ check: undefined }, 'check must be a function'],
  [{ finally: {} }, 'Did you mean final'],
  [{ final: {} }, 'final must be a JSON object'],
  [{ timeout: 0 }, 'timeout must be a positive number'],
  [{ generate: () => ({ type: 'add', n: NaN }) }, 'generate must return a JSON object'],
  [{ generate: (draw: (count: number) => number) => draw(0) }, 'called draw(0)'],
  [{ result: () => undefined }, 'result function rejects it'],
  [{ result: () => new Set() }, 'result must return JSON'],
  [{ check: () => true }, 'check must return { outcome, sentence }'],
  [{ check: () => ({ outcome: 'holds', sentence: 'Yes.', witness: [99] }) }, 'The witness'],
])('explains the mistake in %o', (changes, message) => {
  expect(() => run(changes)).toThrow(message);
});
