/** The log of each key, as successful sends and polls show it, and the contradictions within it. */
import { toIdentity } from '../../models/model.ts';
import { getFields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { bisect } from '../../../base/lists.ts';
import { formatValue } from '../../models/format-value.ts';
import { formatJson, isOk, type Violations } from '../results.ts';
import type { WorkloadOperation } from '../workload.ts';
import {
  getKind,
  hasNumberedKey,
  hasPoll,
  hasUnrecordedPoll,
  listBatches,
  listSends,
  type Batch,
  type Message,
  type Send,
} from './steps.ts';

export const LOG_TYPES = [
  'offset-conflict',
  'duplicate',
  'unexpected-message',
  'failed-send',
  'uncommitted-read',
  'G1c',
  'lost-write',
  'poll-skip',
  'nonmonotonic-poll',
  'nonmonotonic-send',
  'skip-after-assign',
  'unseen-message',
  'uncommitted-offset',
  'stale-offset',
] as const;

export type LogViolations = Violations<(typeof LOG_TYPES)[number]>;

export interface Entry {
  readonly offset: number;
  readonly value: Json;
  /** The acknowledged send with this offset, or else the first poll. */
  readonly shownBy: WorkloadOperation;
  /** The first poll that returned this offset. */
  polledBy: WorkloadOperation | null;
}

/** Everything that is known of one value of a key. */
interface Content {
  /** The first send that may have taken effect, or else a failed one. */
  sender: WorkloadOperation | null;
  /** The number of sends that did not fail. */
  sends: number;
  /** The first entry with this value, and the number of such entries. */
  entry: Entry | null;
  entries: number;
  isPolled: boolean;
}

export interface Commit {
  readonly operation: WorkloadOperation;
  readonly offset: number;
}

export interface Log {
  readonly key: string;
  readonly byOffset: Map<number, Entry>;
  readonly contents: Map<Json, Content>;
  /** Sorted by offset. */
  entries: readonly Entry[];
  /** The calls of `commit_offsets` that did not fail, in order of invocation. */
  readonly commits: Commit[];
}

export interface LogHistory {
  readonly operations: readonly WorkloadOperation[];
  readonly logs: ReadonlyMap<string, Log>;
  readonly sends: readonly Send[];
  /** What each successful operation polled, in order of invocation. */
  readonly batches: ReadonlyMap<WorkloadOperation, readonly Batch[]>;
  /** Polls that may have consumed messages which the history does not show. */
  readonly blindPolls: readonly WorkloadOperation[];
  readonly hasNumberedKeys: boolean;
  /** False if commits are not operations. A client then commits what it polls. */
  readonly hasCommits: boolean;
}

export function readLogs(
  operations: readonly WorkloadOperation[],
  violations: LogViolations,
): LogHistory {
  const logs = new Map<string, Log>();
  const transactions = operations.filter((operation) => getKind(operation) === 'steps');
  const sends = transactions.flatMap(listSends);
  for (const { operation, key, value } of sends) {
    const content = openContent(openLog(logs, key), value);
    if (content.sender === null || content.sender.outcome === 'fail') content.sender = operation;
    if (operation.outcome !== 'fail') content.sends++;
  }
  for (const { operation, key, value, offset } of sends)
    if (offset !== null) place(openLog(logs, key), [offset, value], operation, violations);

  const polls = transactions.filter(hasPoll);
  const batches = new Map(polls.filter(isOk).map((poll) => [poll, listBatches(poll)]));
  for (const [poll, polled] of batches)
    for (const { key, messages } of polled) {
      const log = openLog(logs, key);
      for (const message of messages) {
        place(log, message, poll, violations).polledBy ??= poll;
        checkSource(log, message[1], poll, violations);
      }
    }
  for (const operation of operations)
    if (getKind(operation) === 'commit' && operation.outcome !== 'fail')
      for (const [key, offset] of Object.entries(getFields(operation.input)))
        openLog(logs, key).commits.push({ operation, offset: Number(offset) });
  for (const log of logs.values())
    log.entries = [...log.byOffset.values()].sort((a, b) => a.offset - b.offset);

  const blindPolls = polls.filter((poll) => !isOk(poll) || hasUnrecordedPoll(poll));
  const hasNumberedKeys = transactions.some(hasNumberedKey);
  const hasCommits = operations.some((operation) => getKind(operation) === 'commit');
  return { operations, logs, sends, batches, blindPolls, hasNumberedKeys, hasCommits };
}

function openLog(logs: Map<string, Log>, key: string): Log {
  let log = logs.get(key);
  if (log === undefined) {
    log = { key, byOffset: new Map(), contents: new Map(), entries: [], commits: [] };
    logs.set(key, log);
  }
  return log;
}

function openContent({ contents }: Log, value: Json): Content {
  const key = toIdentity(value);
  let content = contents.get(key);
  if (content === undefined) {
    content = { sender: null, sends: 0, entry: null, entries: 0, isPolled: false };
    contents.set(key, content);
  }
  return content;
}

/** Records that an operation saw a message, and returns the entry at its offset. */
function place(
  log: Log,
  [offset, value]: Message,
  operation: WorkloadOperation,
  violations: LogViolations,
): Entry {
  const known = log.byOffset.get(offset);
  if (known !== undefined) {
    if (known.value !== value && toIdentity(known.value) !== toIdentity(value))
      violations.add('offset-conflict', () => ({
        title: `Offset ${offset} has two messages`,
        sentence:
          `${known.shownBy.lane} saw ${formatJson(known.value)} at ${formatPlace(log, offset)}, ` +
          `but ${operation.lane} ${known.shownBy.lane === operation.lane ? 'also ' : ''}saw ` +
          `${formatJson(value)} there.`,
        culprit: operation,
        others: [known.shownBy],
      }));
    return known;
  }
  const entry = { offset, value, shownBy: operation, polledBy: null };
  log.byOffset.set(offset, entry);
  const content = openContent(log, value);
  const first = (content.entry ??= entry);
  if (++content.entries > Math.max(1, content.sends))
    violations.add('duplicate', () => ({
      title: `Message ${formatJson(value)} is duplicated`,
      sentence:
        `${first.shownBy.lane} saw ${formatJson(value)} at ${formatPlace(log, first.offset)}, ` +
        `and ${operation.lane} saw it at offset ${offset}. It is in the log more often than it ` +
        'was sent.',
      culprit: operation,
      others: [first.shownBy],
    }));
  return entry;
}

/** Checks that a polled value comes from a send that could have taken effect. */
function checkSource(
  log: Log,
  value: Json,
  poll: WorkloadOperation,
  violations: LogViolations,
): void {
  const content = openContent(log, value);
  const { sender } = content;
  content.isPolled = true;
  const start = (): string =>
    `${poll.lane} polled ${formatJson(value)} from key ${formatValue(log.key)}`;
  if (sender?.outcome === 'fail')
    violations.add('failed-send', () => ({
      title: 'A failed send is visible',
      sentence: `${start()}, although ${sender.lane}'s send of it failed.`,
      culprit: poll,
      others: [sender],
    }));
  else if (sender === null || sender.begun > poll.ended)
    violations.add('unexpected-message', () => ({
      title: `Message ${formatJson(value)} is unexpected`,
      sentence: `${start()}, although no send of it had begun.`,
      culprit: poll,
      others: [sender],
    }));
  else if (sender === poll && content.sends === 1)
    violations.add('uncommitted-read', () => ({
      title: 'A transaction polls its own message',
      sentence: `${start()} in the transaction that sent it, before that transaction committed.`,
      culprit: poll,
    }));
}

/** Returns the index of the first entry whose offset is higher. */
export function findEntryAfter({ entries }: Log, offset: number): number {
  return bisect(entries.length, (index) => entries[index]!.offset <= offset);
}

export function formatPlace({ key }: Pick<Log, 'key'>, offset: number): string {
  return `offset ${offset} of key ${formatValue(key)}`;
}
