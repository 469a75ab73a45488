/** Claim about stale reads: a read must reflect every write acknowledged before it began. */
import { count } from '../../../base/numbers-in-words.ts';
import { aboutHistory } from '../../../checkers/about-history.ts';
import { holds, violated, type Claim, type Judgement } from '../../../checkers/claim.ts';
import type { HistoryOperation } from '../../../checkers/history.ts';
import { shown } from '../../../checkers/models/shown.ts';
import { READ_OLDER_THAN_ACKNOWLEDGED } from './claim-words.ts';

/**
 * Checks a single register that clients `write` and `read`, whether or not reads go through the
 * log.
 */
export function readOlderThanAcknowledged(): Claim {
  const { monitor } = aboutHistory(READ_OLDER_THAN_ACKNOWLEDGED, judgeAttempts);
  return aboutHistory(READ_OLDER_THAN_ACKNOWLEDGED, judge, {
    eventKinds: ['begin', 'end'],
    monitor,
  });
}

/**
 * Model checking tries every way in which a read can end. A read sent after a write therefore
 * exercises the claim, even if a deposed leader can never reply to it.
 */
function judgeAttempts(operations: readonly HistoryOperation[]): Judgement {
  const writes = operations.filter(({ name }) => name === 'write');
  const attempts = operations.filter((one) => one.name === 'read' && newestBefore(one, writes));
  return { ...judge(operations), premises: attempts.length };
}

function judge(operations: readonly HistoryOperation[]): Judgement {
  const writes = operations.filter(({ name }) => name === 'write');
  const reads = operations.filter(({ name, outcome }) => name === 'read' && outcome === 'ok');
  const pairs = reads.flatMap((read) => {
    const newest = newestBefore(read, writes);
    return newest ? [{ read, newest }] : [];
  });
  const broken = pairs.find(({ read, newest }) => isOlder(read, newest, writes));
  if (!broken)
    return holds(`${count(pairs.length, 'read')} after a write, none stale.`, pairs.length);
  const { read, newest } = broken;
  const sentence =
    `${newest.node}’s write of ${shown(newest.args['value'] ?? null)} was acknowledged. Then ` +
    `${read.node} read ${shown(read.value)}.`;
  const witness = [newest.begun, newest.ended, read.begun, read.ended];
  return violated(sentence, witness, pairs.length);
}

/** Returns the latest-starting write among those acknowledged before this read began. */
function newestBefore(
  read: HistoryOperation,
  writes: readonly HistoryOperation[],
): HistoryOperation | undefined {
  return writes.filter(({ ended }) => ended < read.begun).at(-1);
}

/** True if every write of the value that was read ended before the newest write began. */
function isOlder(
  { value }: HistoryOperation,
  newest: HistoryOperation,
  writes: readonly HistoryOperation[],
): boolean {
  const sources = writes.filter(({ args }) => args['value'] === value);
  return sources.every(({ ended }) => ended < newest.begun);
}
