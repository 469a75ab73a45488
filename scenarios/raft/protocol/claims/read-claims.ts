/** Claim about stale reads: a read must reflect every write acknowledged before it began. */
import { count } from '../../../../sim-core/base/text/format.ts';
import { historyClaim } from '../../../../sim-core/checkers/histories/history-claim.ts';
import {
  holds,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import type { HistoryOperation } from '../../../../sim-core/checkers/histories/history.ts';
import { formatValue } from '../../../../sim-core/checkers/models/format-value.ts';
import { READ_OLDER_THAN_ACKNOWLEDGED } from './claim-words.ts';

/**
 * Checks a single register that clients `write` and `read`, whether or not reads go through the
 * log.
 */
export function readOlderThanAcknowledged(): Claim {
  const { monitor } = historyClaim(READ_OLDER_THAN_ACKNOWLEDGED, judgeAttempts);
  return historyClaim(READ_OLDER_THAN_ACKNOWLEDGED, judge, {
    eventKinds: ['begin', 'end'],
    monitor,
  });
}

/**
 * Judges a history for model checking, which tries every way in which a read can end. Any read sent
 * after a write therefore exercises the claim, even if a deposed leader can never reply to it.
 */
function judgeAttempts(operations: readonly HistoryOperation[]): Judgement {
  const writes = operations.filter(({ name }) => name === 'write');
  const attempts = operations.filter((one) => one.name === 'read' && findNewestWrite(one, writes));
  return { ...judge(operations), premises: attempts.length };
}

function judge(operations: readonly HistoryOperation[], onBreach?: BreachListener): Judgement {
  const writes = operations.filter(({ name }) => name === 'write');
  const reads = operations.filter(({ name, outcome }) => name === 'read' && outcome === 'ok');
  const pairs = reads.flatMap((read) => {
    const newest = findNewestWrite(read, writes);
    return newest ? [{ read, newest }] : [];
  });
  const stale = pairs.filter(({ read, newest }) => isStale(read, newest, writes));
  const first = reportFirst(stale, onBreach, ({ read, newest }) => {
    const sentence =
      `${newest.node}’s write of ${formatValue(newest.args['value'] ?? null)} was acknowledged. ` +
      `Then ${read.node} read ${formatValue(read.value)}.`;
    const witness = [newest.begun, newest.ended, read.begun, read.ended];
    return violated(sentence, witness, pairs.length);
  });
  return first ?? holds(`${count(pairs.length, 'read')} after a write, none stale.`, pairs.length);
}

/** Returns the latest-starting write among those acknowledged before this read began. */
function findNewestWrite(
  read: HistoryOperation,
  writes: readonly HistoryOperation[],
): HistoryOperation | undefined {
  return writes.filter(({ ended }) => ended < read.begun).at(-1);
}

/** True if the read is stale: every write of its value ended before the newest write began. */
function isStale(
  { value }: HistoryOperation,
  newest: HistoryOperation,
  writes: readonly HistoryOperation[],
): boolean {
  const sources = writes.filter(({ args }) => args['value'] === value);
  return sources.every(({ ended }) => ended < newest.begun);
}
