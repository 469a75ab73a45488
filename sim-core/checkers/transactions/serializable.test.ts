import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { HistoryOperation } from '../histories/history.ts';
import type { Dependency } from './dependencies.ts';
import { listAccesses } from '../models/database.ts';
import { checkSerializable, judgeSerializable } from './serializable.ts';

const initial = { x: 0, y: 0 };

it.each([
  ['write skew', ['rx0 wy1', 'ry0 wx1'], 'A → B (rw on x), B → A (rw on y)'],
  ['a lost update', ['rx0 wx1', 'rx0 wx2'], 'A → B (ww on x), B → A (rw on x)'],
  ['read skew', ['wx1 wy1', 'rx0 ry1'], 'A → B (wr on y), B → A (rw on x)'],
  ['an aborted read', ['wx1 !', 'rx1'], 'B read x = 1, but no other transaction committed'],
  ['an intermediate read', ['wx1 wx2', 'rx1'], 'B read x = 1, but no other transaction committed'],
  ['a missed own write', ['wx1 rx0'], 'it had written another value'],
])('explains %s', (_, transactions, sentence) => {
  expect(judgeSerializable(parse(transactions), { initial })).toMatchObject({
    outcome: 'violated',
    sentence: expect.stringContaining(sentence),
  });
});

it.each([
  ['a stale read', ['wx1', 'rx0']],
  ['write skew with an abort', ['rx0 wy1', 'ry0 wx1 !']],
  ['write skew with an unknown outcome', ['rx0 wy1', 'ry0 wx1 ?']],
  ['a read from a transaction with an unknown outcome', ['wx1 ?', 'rx1']],
])('allows %s', (_, transactions) => {
  expect(judgeSerializable(parse(transactions), { initial }).outcome).toBe('holds');
});

it('answers unknown when its budget is used up', () => {
  const history = parse(['wx1', 'wx2', 'wx3', 'wx4', 'wx5', 'wx6', 'rx1 ry1']);
  expect(checkSerializable(history, { initial, budget: 3 }).answer).toBe('unknown');
});

it('agrees with running every serial order', async () => {
  const transaction = fc.stringMatching(/^([rw][xy][01] ){1,3}[.,;?!]$/);
  const seen = new Set<string>();
  const property = fc.property(fc.array(transaction, { minLength: 3, maxLength: 5 }), (texts) => {
    const found = checkSerializable(parse(texts), { initial });
    const expected = hasSerialOrder(
      texts.filter((text) => !text.endsWith('!')),
      initial,
    );
    expect(found.answer).toBe(expected ? 'serializable' : 'not serializable');
    const anomaly = 'anomaly' in found ? found.anomaly : null;
    seen.add(anomaly === null ? 'order' : 'cycle' in anomaly ? 'cycle' : 'read');
    if (anomaly && 'cycle' in anomaly) expectCycle(anomaly.cycle);
  });
  await fc.assert(property, { numRuns: 600 });
  expect(seen.size).toBe(3);
});

function expectCycle(cycle: readonly Dependency[]): void {
  expect(cycle.length).toBeGreaterThan(1);
  cycle.forEach(({ from, to, kind, key }, index) => {
    expect(to).toBe(cycle[(index + 1) % cycle.length]!.from);
    [from, to].forEach((end, side) => {
      expect(listAccesses(end).some((one) => one.key === key && one.is[0] === kind[side])).toBe(
        true,
      );
    });
  });
}

function hasSerialOrder(texts: readonly string[], rows: Record<string, number>): boolean {
  if (texts.every((text) => text.endsWith('?'))) return true;
  return texts.some((text, index) => {
    const next = { ...rows };
    for (const [, is, key, value] of text.matchAll(/([rw])(.)(\d)/g)) {
      if (is === 'w') next[key!] = Number(value);
      else if (next[key!] !== Number(value)) return false;
    }
    return hasSerialOrder(texts.toSpliced(index, 1), next);
  });
}

/** `rx0 wy1` reads 0 from x and writes 1 to y. `!` aborts, and `?` has an unknown outcome. */
function parse(texts: readonly string[]): HistoryOperation[] {
  return texts.map((text, index) => {
    const steps = [...text.matchAll(/([rw])(.)(\d)/g)].map(([, is, key, value]) => ({
      [is === 'r' ? 'read' : 'write']: key!,
      value: Number(value),
    }));
    const outcome = text.endsWith('?') ? 'info' : text.endsWith('!') ? 'fail' : 'ok';
    const begun = 2 * index;
    const ended = outcome === 'info' ? Infinity : 2 * index + 1;
    const rest = { process: 0, key: '', request: '', value: null, error: '', point: -1 };
    return {
      node: 'ABCDEFG'[index]!,
      name: 'commit',
      args: { steps },
      begun,
      ended,
      outcome,
      ...rest,
    };
  });
}
