/** The known answers about snapshot isolation. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { HistoryOperation } from '../../../../sim-core/checkers/histories/history.ts';
import { checkSerializable } from '../../../../sim-core/checkers/transactions/serializable.ts';
import { getVerdict, loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';

const file = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');
const source = file.replace('#lightcone', 'lightcone');

it('both doctors go home exactly if two antidependencies form a cycle', () => {
  const outcomes = loadSource(source, 'snapshot-isolation')
    .runSeeds(100)
    .map((run) => {
      const { outcome, sentence } = getVerdict(run, 'serializable');
      expect(getVerdict(run, 'a-doctor-is-on-call').outcome).toBe(outcome);
      expect(sentence.match(/\(rw on/g) ?? []).toHaveLength(outcome === 'violated' ? 2 : 0);
      return outcome;
    });
  expect(new Set(outcomes)).toEqual(new Set(['holds', 'violated']));
});

it('every cycle under snapshot isolation has two adjacent antidependencies', async () => {
  const key = fc.constantFrom('x', 'y', 'z');
  const transaction = fc.record({ read: key, write: key, age: fc.nat(3) });
  let cycles = 0;
  const property = fc.property(fc.array(transaction, { minLength: 4, maxLength: 6 }), (all) => {
    const found = checkSerializable(runWithSnapshots(all));
    if (found.answer !== 'not serializable') return;
    const kinds = 'cycle' in found.anomaly ? found.anomaly.cycle.map(({ kind }) => kind) : [];
    expect([...kinds, kinds[0]].join()).toContain('rw,rw');
    cycles++;
  });
  await fc.assert(property, { numRuns: 300 });
  expect(cycles).toBeGreaterThan(0);
});

/** A transaction's snapshot misses the last `age` commits. The first committer wins. */
function runWithSnapshots(
  transactions: readonly { read: string; write: string; age: number }[],
): HistoryOperation[] {
  const written: string[] = [];
  return transactions.flatMap(({ read, write, age }) => {
    const snapshot = Math.max(0, written.length - age);
    if (written.includes(write, snapshot)) return [];
    const version = written.slice(0, snapshot).lastIndexOf(read) + 1;
    const id = written.push(write);
    const steps = [
      { read, value: version === 0 ? null : version },
      { write, value: id },
    ];
    const call = {
      node: `T${id}`,
      name: 'commit',
      args: { steps },
      begun: 2 * id,
      ended: 2 * id + 1,
    };
    const rest = { process: 0, key: '', request: '', value: null, error: '', point: -1 };
    return [{ ...call, ...rest, outcome: 'ok' as const }];
  });
}
