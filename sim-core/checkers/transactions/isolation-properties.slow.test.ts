import { expect, it } from 'vitest';
import {
  applyStep,
  createCrossedReads,
  createTransactions,
} from '../../testing/histories/any-transactions.ts';
import { describeEdge, describeWrongRead } from './explain-anomaly.ts';
import { checkIsolation } from './isolation.ts';
import { LEVELS } from './levels.ts';

const SEEDS = 300;
const FIRST_SEED = SEEDS * Number(process.env['LIGHTCONE_SEED'] ?? 0);

// The references run the transactions in every order. They build no dependency graph.

it.each([
  { writes: 'append' },
  { writes: 'write' },
  { writes: 'write', repeats: true },
  { writes: 'append', repeats: true },
])('agrees with brute force on histories like %j', (style) => {
  const strongest = new Set();
  const undecided = new Set();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
    const history = createTransactions(seed, {
      ...style,
      size: 3 + (seed % (style.repeats ? 3 : 4)),
    });
    const levels = LEVELS.slice(1).filter((level) => hasOrder(history, level));
    strongest.add(levels.at(-1));
    for (const level of LEVELS.slice(1)) {
      const { outcome, anomalies, satisfies } = checkIsolation(history, level);
      const where = `${level}, seed ${seed}`;
      if (outcome === 'unknown') undecided.add(seed);
      else expect(outcome, where).toBe(levels.includes(level) ? 'holds' : 'violated');
      expect([...levels, 'read-uncommitted', null], where).toContain(satisfies);
      for (const anomaly of anomalies) {
        expect(levels, where).not.toContain(anomaly.level);
        expectExplained(anomaly);
      }
    }
  }
  // Many equal elements in one list can have more sources than the budget allows.
  const isHard = style.repeats && style.writes === 'append';
  expect(undecided.size).toBeLessThanOrEqual(isHard ? SEEDS / 100 : 0);
  expect(strongest).toEqual(new Set([undefined, ...LEVELS.slice(1)]));
});

it.each(['append', 'write'])('finds G0 exactly if no order fits the writes: %s', (writes) => {
  const found = new Set();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
    const history = shuffleReads(createTransactions(seed, { writes, size: 3 }), seed);
    const { outcome, anomalies } = checkIsolation(history, 'read-uncommitted');
    const types = anomalies.map(({ type }) => type);
    if (types.some((type) => /own|future|incompatible|reordered/.test(type))) continue;
    const committed = history.filter((one) => one.outcome === 'ok');
    const fits = [...permute(committed)].some(fitsWrites);
    expect(outcome, `seed ${seed}`).toBe(fits ? 'holds' : 'violated');
    found.add(outcome);
  }
  expect(found.size).toBe(2);
});

it('agrees with brute force where the order of the writes has to be guessed', () => {
  const found = new Set();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
    const history = createCrossedReads(seed, 6 + (seed % 3));
    for (const level of ['snapshot-isolation', 'serializable']) {
      const { outcome, anomalies } = checkIsolation(history, level);
      const expected = hasOrder(history, level) ? 'holds' : 'violated';
      expect(outcome, `${level}, seed ${seed}`).toBe(expected);
      anomalies.forEach(expectExplained);
      found.add(level + outcome);
    }
  }
  expect(found.size).toBe(4);
});

it.each([{ writes: 'append' }, { writes: 'write' }, { writes: 'write', repeats: true }])(
  'agrees with brute force on sessions like %j',
  (style) => {
    const types = new Set();
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      const history = addProcesses(createTransactions(seed, { ...style, size: 3 + (seed % 3) }));
      const processes = history.map(({ process }) => process);
      for (const level of ['snapshot-isolation', 'serializable']) {
        const { outcome, anomalies } = checkIsolation(history, level, { processes });
        const expected = hasOrder(history, level) ? 'holds' : 'violated';
        expect(outcome, `${level}, seed ${seed}`).toBe(expected);
        anomalies.forEach(expectExplained);
        for (const { type } of anomalies) types.add(type);
      }
    }
    expect(types).toContain('G-single-process');
  },
);

/** Gives each transaction the first idle process, and notes the one that ran there before. */
function addProcesses(history) {
  const latest = [];
  return history.map((one) => {
    const idle = latest.findIndex(({ ended }) => ended < one.begun);
    const process = idle < 0 ? latest.length : idle;
    return (latest[process] = { ...one, process: `${process}`, previous: latest[process] });
  });
}

function expectExplained(anomaly) {
  const { cycle } = anomaly;
  const text = cycle ? cycle.map(describeEdge).join(' ') : describeWrongRead(anomaly);
  expect(text).not.toMatch(/undefined/);
  const [starts, ends] = ['from', 'to'].map((end) => (cycle ?? []).map((edge) => edge[end].by.id));
  expect(ends).toEqual([...starts.slice(1), ...starts.slice(0, 1)]);
  expect(new Set(starts).size).toBe(starts.length);
}

/** Extends an order of commits until it has every acknowledged transaction. */
function hasOrder(history, level, order = [], states = [new Map()]) {
  const rest = history.filter((one) => one.outcome !== 'fail' && !order.includes(one));
  if (rest.every(({ outcome }) => outcome === 'info')) return true;
  return rest.some((next) => {
    const isEarly = level === 'strict-serializable' && rest.some((one) => one.ended < next.begun);
    if (isEarly || !canCommit(next, level, order, states)) return false;
    const after = next.steps.reduce(applyStep, states.at(-1));
    return hasOrder(history, level, [...order, next], [...states, after]);
  });
}

function canCommit({ steps, previous }, level, order, states) {
  const isRight = (index, rows) => {
    const { is, key, value } = steps[index];
    const expected = steps.slice(0, index).reduce(applyStep, rows).get(key) ?? null;
    return is !== 'read' || String(value) === String(expected);
  };
  const writes = (some, key) => some.some((step) => step.is !== 'read' && step.key === key);
  if (level === 'read-committed') {
    return steps.every(({ key }, index) => {
      const sources = writes(steps.slice(0, index), key) ? states.slice(-1) : states;
      return sources.some((rows) => isRight(index, rows));
    });
  }
  return states.some((rows, time) => {
    if (previous && !order.slice(0, time).includes(previous)) return false;
    const conflicts = (other) =>
      steps.some(({ key }) => writes(steps, key) && writes(other.steps, key));
    const concurrent = order.slice(time);
    const isAllowed =
      level === 'snapshot-isolation' ? !concurrent.some(conflicts) : concurrent.length === 0;
    return isAllowed && steps.every((_, index) => isRight(index, rows));
  });
}

/** Lists show the writes in this order, and a register is overwritten after it was read. */
function fitsWrites(order) {
  const listWrites = (some, key) =>
    some.flatMap(({ steps }) => steps.filter((one) => one.is !== 'read' && one.key === key));
  return order.every((reader, position) =>
    reader.steps.every(({ is, key, value }) => {
      if (is !== 'read') return true;
      if (Array.isArray(value)) {
        const all = listWrites(order, key).map((step) => step.value);
        return value.filter((one) => all.includes(one)).every((one, index) => one === all[index]);
      }
      const isSource = (one) => listWrites([one], key).at(-1)?.value === value;
      return listWrites([reader], key).length === 0 || !order.slice(position + 1).some(isSource);
    }),
  );
}

/** Gives each key its own order of writes, and lets each reader see the others' writes. */
function shuffleReads(history, seed) {
  const orders = [...permute(history)];
  const readFirst = (step) => (step.is === 'write' ? [{ ...step, is: 'read' }, step] : step);
  return history.map((one) => {
    const all = one.outcome === 'ok' ? one.steps.flatMap(readFirst) : one.steps;
    const steps = all.map((step, index) => {
      if (step.is !== 'read') return step;
      const order = orders[((seed * step.key.charCodeAt(0)) % 7) % orders.length];
      const isWriter = one.steps.some(({ is, key }) => is !== 'read' && key === step.key);
      const earlier = isWriter ? order.slice(0, order.indexOf(one)) : order;
      const seen = [...earlier.flatMap((other) => other.steps), ...all.slice(0, index)];
      return { ...step, value: seen.reduce(applyStep, new Map()).get(step.key) ?? null };
    });
    return { ...one, steps };
  });
}

function* permute(items) {
  if (items.length === 0) yield [];
  for (const item of items) {
    for (const rest of permute(items.filter((other) => other !== item))) yield [item, ...rest];
  }
}
