/** Random histories of transactions, from databases that are right or wrong in several ways. */
import type { Json } from '../../base/json.ts';
import { keyedRng } from '../../base/random/rng.ts';
import type { Step, Transaction } from '../../checkers/transactions/transaction.ts';

export type Rows = ReadonlyMap<string, Json>;

export function applyStep(rows: Rows, { is, key, value }: Step): Rows {
  if (is === 'read') return rows;
  const list = (rows.get(key) ?? []) as readonly Json[];
  return new Map(rows).set(key, is === 'append' ? [...list, value] : value);
}

export interface TransactionStyle {
  readonly writes: 'append' | 'write';
  readonly size: number;
  /** True if different transactions may write the same value. */
  readonly repeats?: boolean;
}

/**
 * The transactions commit in the order in which they are made. Their reads come from the latest
 * state, from one earlier snapshot, from several, or from the states between steps.
 */
export function createTransactions(seed: number, style: TransactionStyle): Transaction[] {
  const rng = keyedRng(seed);
  let draws = 0;
  const pick = (count: number): number => rng.u32('test', 'transactions', draws++) % count;
  const keys = 2 + pick(2);
  const disorder = pick(6);
  const overlap = 1 + pick(8);
  const committed: Rows[] = [new Map()];
  const dirty: Rows[] = [new Map()];
  let written = 0;
  const made = Array.from({ length: style.size }, (_, turn) => {
    const outcome: Transaction['outcome'] = (['fail', 'info', 'info'] as const)[pick(12)] ?? 'ok';
    const snapshot = committed.at(disorder > 0 ? pick(committed.length) : -1)!;
    const steps: Step[] = [];
    for (let left = 1 + pick(4); left > 0; left--) {
      const key = 'xyz'.charAt(pick(keys));
      if (pick(2) === 0) {
        steps.push({ is: style.writes, key, value: style.repeats ? pick(2) : ++written });
        dirty.push(applyStep(dirty.at(-1)!, steps.at(-1)!));
        continue;
      }
      const sources = disorder < 3 ? [snapshot] : disorder < 5 ? committed : dirty;
      const own = disorder === 5 && pick(4) === 0 ? [] : steps;
      const rows = own.reduce(applyStep, sources[pick(sources.length)]!);
      steps.push({ is: 'read', key, value: rows.get(key) ?? null });
    }
    if (outcome === 'ok' || (outcome === 'info' && pick(2) === 0)) {
      committed.push(steps.reduce(applyStep, committed.at(-1)!));
    }
    const time = turn + (pick(8) === 0 ? pick(7) - 3 : 0) + style.size + 10;
    const begun = 100 * (time - pick(overlap)) + 2 * turn;
    const ended = outcome === 'ok' ? 100 * (time + pick(overlap)) + 2 * turn + 1 : Infinity;
    const known = steps.filter(({ is }) => outcome === 'ok' || is !== 'read');
    return { outcome, steps: known, begun, ended };
  });
  // For a cycle without antidependencies, the first transaction reads what the last one wrote.
  const first = made[0]!;
  const last = made.at(-1)!;
  if (disorder === 4) {
    const index = first.steps.findIndex(({ is }) => is === 'read');
    const key = first.steps[index]?.key ?? '';
    const rows = [...last.steps, ...first.steps.slice(0, index)].reduce(applyStep, new Map());
    if (index >= 0) first.steps[index] = { is: 'read', key, value: rows.get(key) ?? null };
  }
  return made.sort((a, b) => a.begun - b.begun).map((one, id) => ({ ...one, id }));
}

/**
 * Transactions that read some registers and write others, so that no read shows an order of
 * writes. They ran one at a time, in an order that their times hide. With `lag`, a read may return
 * an older value.
 */
export function createCrossedReads(seed: number, size: number, lag = 2): Transaction[] {
  const rng = keyedRng(seed);
  let draws = 0;
  const pick = (count: number): number => rng.u32('test', 'crossed', draws++) % count;
  const keys = Array.from({ length: 2 + Math.floor(size / 4) }, (_, key) => `k${key}`);
  const states: Rows[] = [new Map()];
  const made = Array.from({ length: size }, (_, turn) => {
    const rows = states[Math.max(0, turn - pick(lag + 1))]!;
    const steps = keys.flatMap((key): Step | [] => {
      const choice = pick(keys.length);
      const value = rows.get(key);
      if (choice === 0) return { is: 'write', key, value: turn };
      return choice === 1 && value !== undefined ? { is: 'read', key, value } : [];
    });
    states.push(steps.reduce(applyStep, states.at(-1)!));
    return { steps, rank: pick(1_000_000) };
  });
  return made
    .sort((a, b) => a.rank - b.rank)
    .map(({ steps }, id) => ({ id, outcome: 'ok', steps, begun: 2 * id, ended: 2 * id + 1 }));
}
