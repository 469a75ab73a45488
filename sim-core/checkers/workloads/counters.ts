/**
 * Counters that need not be linearizable. In Maelstrom's `pn-counter`, a final read returns the sum
 * of the acknowledged adds and of any adds with unknown outcomes. Other reads may be stale, but
 * return the sum of some adds that have begun.
 *
 *     p0 |- add 2 -| |- add 3, unknown -|
 *     p1             |- read 0 -|          |- final read 3 -|     only 2 and 5 are possible
 *
 * In Jepsen's `counter`, every read lies between the adds that were acknowledged before it and
 * those that began before its end. Both checks sort the operations and make one pass.
 */
import { countLarge, formatNumber } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import { bisect, sum } from '../../base/lists.ts';
import { advise } from '../claims/remedies.ts';
import {
  conclude,
  inferFinalReads,
  isMarkedFinal,
  isOk,
  UNCOVERED,
  Violations,
  warnOfFinalReads,
  warnOfInitial,
  warnOfUnmarkedRead,
} from './results.ts';
import { SubsetSums } from './sums.ts';
import type { Warning, Workload, WorkloadOperation, WorkloadResult } from './workload.ts';

export const pnCounter: Workload = {
  name: 'pn-counter',
  noun: 'an eventually consistent counter',
  property: 'Final reads return the sum of all adds, and other reads the sum of some adds.',
  source: 'Maelstrom, doc/workloads.md, Pn-counter',
  fits: isCounterOperation,
  isRecognised: (operations) => operations.some(({ name }) => name === 'add'),
  takesInitial: true,
  check: (operations, { initial }) => checkConvergence(readCounter(operations, initial ?? 0)),
};

export const boundedCounter: Workload = {
  name: 'bounded-counter',
  noun: 'a counter with bounded reads',
  property: 'Every read includes the adds acknowledged before it, and no add that began after it.',
  source: 'Jepsen, jepsen.checker/counter',
  fits: isCounterOperation,
  isRecognised: () => false,
  takesInitial: true,
  check: (operations, { initial }) => checkBounds(readCounter(operations, initial ?? 0)),
};

interface CounterHistory {
  readonly initial: number;
  /** The adds that did not fail, in order of invocation. */
  readonly adds: readonly WorkloadOperation[];
  /** In order of completion. */
  readonly acknowledged: readonly WorkloadOperation[];
  /** Reads with any outcome, in order of invocation. */
  readonly reads: readonly WorkloadOperation[];
  readonly warnings: readonly Warning[];
}

type CounterViolations = Violations<'wrong-final-read' | 'impossible-read'>;

function isCounterOperation({ name, input, value }: WorkloadOperation): boolean {
  if (name === 'add') return Number.isSafeInteger(input);
  return name === 'read' && (value === null || typeof value === 'number');
}

function readCounter(operations: readonly WorkloadOperation[], initial: Json): CounterHistory {
  const adds = operations.filter(({ name, outcome }) => name === 'add' && outcome !== 'fail');
  return {
    initial: typeof initial === 'number' ? initial : 0,
    adds,
    acknowledged: adds.filter(isOk).sort((a, b) => a.ended - b.ended),
    reads: operations.filter(({ name }) => name === 'read'),
    warnings: typeof initial === 'number' ? [] : [warnOfInitial(initial, 'a number')],
  };
}

function getDelta(add: WorkloadOperation): number {
  return Number(add.input);
}

/** A read of null found no counter, which counts as 0. */
function getResult(read: WorkloadOperation): number {
  return Number(read.value);
}

function checkConvergence(history: CounterHistory): WorkloadResult {
  const violations: CounterViolations = new Violations(['wrong-final-read', 'impossible-read']);
  const reads = history.reads.filter(isOk);
  const isMarked = history.reads.some(isMarkedFinal);
  const finalReads = isMarked
    ? listMarkedReads(history)
    : inferFinalReads(history.reads, history.adds);
  const { lowest, highest, isExact, wrongReads } = checkFinalReads(history, finalReads, violations);
  const areAllExact = checkSums(history, violations) && isExact;
  const findings = violations.list();
  const wrong = violations.count('wrong-final-read');

  const warnings = [...history.warnings];
  const isGuessed = !isMarked && findings.length === 1 && wrongReads.at(-1) !== reads.at(-1);
  if (isGuessed && wrongReads[0]) warnings.push(warnOfUnmarkedRead(wrongReads[0]));
  if (findings.length === 0 && (reads.length > 0 || history.acknowledged.length > 0))
    warnings.push(...warnOfPass(history, finalReads, areAllExact));
  const finals = countLarge(finalReads.length, 'final read');
  const total =
    finalReads.length === 0
      ? ''
      : ` ${finals} returned the total, which is ${describeRange(lowest, highest)}.`;
  return conclude(findings, {
    sentence:
      `Every read is a possible sum (${countLarge(reads.length, 'read')}, ` +
      `${countLarge(history.adds.length, 'add')}).${total}`,
    extent: wrong > 0 ? `${wrong} of ${finals} ${wrong === 1 ? 'is' : 'are'} wrong.` : '',
    premises: countPremises(history),
    witness: finalReads.slice(-5),
    warnings,
    figures: {
      reads: reads.length,
      finalReads: finalReads.length,
      wrongFinalReads: wrong,
      impossibleReads: violations.count('impossible-read'),
      lowestTotal: lowest,
      highestTotal: highest,
    },
  });
}

/** A node that always returns the initial value is right until a read follows a successful add. */
function countPremises({ initial, acknowledged, reads }: CounterHistory): number {
  const first = acknowledged.find((add) => getDelta(add) !== 0)?.ended ?? Infinity;
  const results = reads.filter(isOk);
  const isTested = results.some((read) => read.begun > first || getResult(read) !== initial);
  return isTested ? results.length : 0;
}

function warnOfPass(
  history: CounterHistory,
  finalReads: readonly WorkloadOperation[],
  isExact: boolean,
): Warning[] {
  const warnings = warnOfFinalReads(history.reads, finalReads);
  if (finalReads.length === 0)
    warnings.push({
      kind: 'no-final-read',
      sentence:
        'No final read succeeded after the last add, so a lost add would be missed. ' +
        'End the test with a read.',
      ...UNCOVERED,
    });
  if (!isExact)
    warnings.push({
      kind: 'only-bounds',
      sentence: 'The adds have too many sums, so some reads were only compared with bounds.',
      ...UNCOVERED,
    });
  const stale = history.reads.some(isMarkedFinal) ? 0 : findOutliers(history).length;
  if (stale > 0)
    warnings.push({
      kind: 'stale-reads',
      sentence:
        `Jepsen's counter checker would reject ${countLarge(stale, 'stale read')}. ` +
        `${advise('boundCounter')} if reads must be up to date.`,
      undermines: 'holds',
      settledBy: ['stale-reads'],
    });
  return warnings;
}

function listMarkedReads({ reads, adds, acknowledged }: CounterHistory): WorkloadOperation[] {
  const settled = Math.max(adds.at(-1)?.begun ?? -1, acknowledged.at(-1)?.ended ?? -1);
  return reads.filter((read) => isMarkedFinal(read) && isOk(read) && read.begun > settled);
}

function checkFinalReads(
  { initial, adds, acknowledged }: CounterHistory,
  finalReads: readonly WorkloadOperation[],
  violations: CounterViolations,
) {
  const certain = initial + sum(acknowledged.map(getDelta));
  // Small numbers come first, because they leave fewer gaps.
  const unknown = adds.filter((add) => !isOk(add)).map(getDelta);
  const sums = new SubsetSums(unknown.sort((a, b) => Math.abs(a) - Math.abs(b)));
  for (const delta of unknown) sums.include(delta);
  const lowest = certain + sums.lowest;
  const highest = certain + sums.highest;
  const wrongReads = finalReads.filter((read) => !sums.has(getResult(read) - certain));
  for (const read of wrongReads) {
    const result = getResult(read);
    const reason =
      result < lowest || result > highest
        ? `the total of the adds is ${describeRange(lowest, highest)}`
        : `the acknowledged adds give ${formatNumber(certain)}, and no choice of the ` +
          `${countLarge(unknown.length, 'add')} with an unknown outcome gives the difference`;
    violations.add('wrong-final-read', () => ({
      title: `The final read of ${formatNumber(result)} is wrong`,
      sentence: `${read.lane}'s final read returned ${formatNumber(result)}, but ${reason}.`,
      culprit: read,
      others: [acknowledged.at(-1), finalReads.find((other) => getResult(other) !== result)],
    }));
  }
  return { lowest, highest, isExact: sums.isExact, wrongReads };
}

/** Reports reads that are no sum of adds begun so far. Returns false if some were only bounded. */
function checkSums(
  { initial, adds, reads }: CounterHistory,
  violations: CounterViolations,
): boolean {
  const sums = new SubsetSums(adds.map(getDelta));
  let begun = 0;
  for (const read of reads.filter(isOk).sort((a, b) => a.ended - b.ended)) {
    for (let add = adds[begun]; add && add.begun < read.ended; add = adds[++begun])
      sums.include(getDelta(add));
    const result = getResult(read);
    if (sums.has(result - initial)) continue;
    violations.add('impossible-read', () => ({
      title: `The read of ${formatNumber(result)} is impossible`,
      sentence:
        `${read.lane} read ${formatNumber(result)}, but ` +
        (begun === 0
          ? `the counter starts at ${formatNumber(initial)} and no add could have changed it.`
          : `no choice of the ${countLarge(begun, 'add')} so far gives that value.`),
      culprit: read,
      others: [adds[begun - 1]],
    }));
  }
  return sums.isExact;
}

interface Outlier {
  readonly read: WorkloadOperation;
  readonly lowest: number;
  readonly highest: number;
  /** The last add that moved the violated bound. */
  readonly add: WorkloadOperation | undefined;
}

/** A decrement lowers the lower bound when it begins, and the upper bound when it completes. */
function findOutliers({ initial, adds, acknowledged, reads }: CounterHistory): Outlier[] {
  const mayRise = accumulate(adds, Math.max);
  const mayFall = accumulate(adds, Math.min);
  const rose = accumulate(acknowledged, Math.max);
  const fell = accumulate(acknowledged, Math.min);
  const outliers: Outlier[] = [];
  for (const read of reads.filter(isOk)) {
    const begun = bisect(adds.length, (index) => adds[index]!.begun < read.ended);
    const ended = bisect(acknowledged.length, (index) => acknowledged[index]!.ended < read.begun);
    const lowest = initial + rose[ended]! + mayFall[begun]!;
    const highest = initial + mayRise[begun]! + fell[ended]!;
    const result = getResult(read);
    if (result >= lowest && result <= highest) continue;
    const add = result < lowest ? acknowledged[ended - 1] : adds[begun - 1];
    outliers.push({ read, lowest, highest, add });
  }
  return outliers;
}

/** Returns the prefix sums of the increments (`Math.max`) or of the decrements (`Math.min`). */
function accumulate(
  adds: readonly WorkloadOperation[],
  clamp: (delta: number, zero: number) => number,
): number[] {
  let total = 0;
  return [0, ...adds.map((add) => (total += clamp(getDelta(add), 0)))];
}

function checkBounds(history: CounterHistory): WorkloadResult {
  const violations = new Violations(['read-out-of-bounds']);
  const reads = history.reads.filter(isOk);
  const outliers = findOutliers(history);
  for (const { read, lowest, highest, add } of outliers) {
    const result = getResult(read);
    violations.add('read-out-of-bounds', () => ({
      title: `The read of ${formatNumber(result)} is too ${result < lowest ? 'low' : 'high'}`,
      sentence:
        `${read.lane} read ${formatNumber(result)}, but the counter was ` +
        `${describeRange(lowest, highest)} during that read.`,
      culprit: read,
      others: [add],
    }));
  }
  const all = countLarge(reads.length, 'read');
  const verb = outliers.length === 1 ? 'is' : 'are';
  return conclude(violations.list(), {
    sentence: `Every read lies between the acknowledged and the attempted adds (${all}).`,
    extent: `${formatNumber(outliers.length)} of ${all} ${verb} out of bounds.`,
    premises: countPremises(history),
    witness: reads.slice(-1),
    warnings: history.warnings,
    figures: { reads: reads.length, outOfBounds: outliers.length },
  });
}

function describeRange(lowest: number, highest: number): string {
  if (lowest === highest) return formatNumber(lowest);
  return `between ${formatNumber(lowest)} and ${formatNumber(highest)}`;
}
