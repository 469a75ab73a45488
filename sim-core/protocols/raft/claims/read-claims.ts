/** Claims about what clients read: whether a write that was answered is in it. */
import { count } from '../../../base/numbers-in-words.ts';
import { aboutHistory } from '../../../checkers/about-history.ts';
import { holds, violated, type Claim, type Judgement } from '../../../checkers/claim.ts';
import type { HistoryOperation } from '../../../checkers/history.ts';
import { shown } from '../../../checkers/models/shown.ts';
import { READ_OLDER_THAN_ACKNOWLEDGED } from './claim-words.ts';

/** Of one register: clients `write` values and `read` them, by the log or beside it. */
export function readOlderThanAcknowledged(): Claim {
  const { monitor } = aboutHistory(READ_OLDER_THAN_ACKNOWLEDGED, judgeAttempts);
  return aboutHistory(READ_OLDER_THAN_ACKNOWLEDGED, judge, { looksAt: ['begin', 'end'], monitor });
}

/**
 * A search tries every way in which a read can end. A read that was sent after a write therefore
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
    return holds(`${count(pairs.length, 'read')} after a write, none older.`, pairs.length);
  const { read, newest } = broken;
  const sentence =
    `${newest.node} had been told that it wrote ${shown(newest.args['value'] ?? null)}. ` +
    `Then ${read.node} asked, and was told ${shown(read.value)}.`;
  const witness = [newest.begun, newest.ended, read.begun, read.ended];
  return violated(sentence, witness, pairs.length);
}

/** Of the writes that had been answered when this read began, the one that began last. */
function newestBefore(
  read: HistoryOperation,
  writes: readonly HistoryOperation[],
): HistoryOperation | undefined {
  return writes.filter(({ ended }) => ended < read.begun).at(-1);
}

/** All that ever wrote what was read were over before that write began. */
function isOlder(
  { value }: HistoryOperation,
  newest: HistoryOperation,
  writes: readonly HistoryOperation[],
): boolean {
  const sources = writes.filter(({ args }) => args['value'] === value);
  return sources.every(({ ended }) => ended < newest.begun);
}
