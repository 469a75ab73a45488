/**
 * Kafka-style logs, by the definitions of `jepsen.tests.kafka`. Sends and polls together show which
 * message each offset of a key has. Every process must send and poll in that order, and no poll may
 * pass over a message.
 *
 *     p0 |- send a at 0 -| |- send b at 1 -| |- send c at 2 -|
 *     p1                                       |- poll a at 0, c at 2 -|     b is skipped and lost
 *
 * The cost is O(n log n) in the number of sent and polled messages.
 */
import { isList, toIdentity } from '../../models/model.ts';
import { countLarge } from '../../../base/text/format.ts';
import { canonical } from '../../../base/json.ts';
import { formatValue } from '../../models/format-value.ts';
import { conclude, formatJson, isOk, UNCOVERED, Violations } from '../results.ts';
import type { Warning, Workload, WorkloadOperation, WorkloadResult } from '../workload.ts';
import { checkCommits } from './commits.ts';
import { checkConsumers, type Consumption } from './consumers.ts';
import { checkCycles } from './cycles.ts';
import {
  formatPlace,
  LOG_TYPES,
  readLogs,
  type Entry,
  type Log,
  type LogHistory,
  type LogViolations,
} from './logs.ts';
import {
  getKind,
  hasAlteredSend,
  hasUnrecordedPoll,
  isLogOperation,
  listKeys,
  type Send,
} from './steps.ts';

export const kafka: Workload = {
  name: 'kafka',
  noun: 'Kafka-style logs',
  property: 'Each offset has one message, and polls return the messages in order without gaps.',
  source: 'Maelstrom, doc/workloads.md, Kafka',
  fits: isLogOperation,
  isRecognised: (operations) => operations.some(isDistinctive),
  check: checkLogs,
};

function isDistinctive(operation: WorkloadOperation): boolean {
  const kind = getKind(operation);
  const { input } = operation;
  return kind === 'commit' || (kind === 'steps' && isList(input) && input.length > 0);
}

function checkLogs(operations: readonly WorkloadOperation[]): WorkloadResult {
  const violations: LogViolations = new Violations(LOG_TYPES);
  const history = readLogs(operations, violations);
  const acknowledged = history.sends.filter(({ operation }) => isOk(operation));
  checkSendOrder(acknowledged, violations);
  checkCycles(history, violations);
  const consumption = checkConsumers(history, violations);
  const unpolled = checkDelivery(history, consumption, violations);
  const listed = checkCommits(history, violations);

  const batches = [...history.batches.values()].flat();
  const polled = batches.reduce((total, { messages }) => total + messages.length, 0);
  const findings = violations.list();
  const counts =
    `${countLarge(acknowledged.length, 'acknowledged send')}, ` +
    `${countLarge(polled, 'polled message')}` +
    (listed > 0 ? `, ${countLarge(listed, 'listed offset')}` : '');
  return conclude(findings, {
    sentence:
      `Sends and polls agree on the logs of ${countLarge(history.logs.size, 'key')}, and no ` +
      `message is known to be lost (${counts}).`,
    premises: Math.max(findings.length, Math.max(0, acknowledged.length - 1) + polled + listed),
    witness: batches.slice(-1).map(({ operation }) => operation),
    warnings: [
      ...(findings.length > 0 ? [] : listWarnings(history, consumption, unpolled)),
      ...(operations.some(hasAlteredSend) ? [CHANGED_SEND] : []),
    ],
    figures: {
      keys: history.logs.size,
      sent: acknowledged.length,
      polled,
      unpolled,
      violations: violations.countEach(),
    },
  });
}

function checkSendOrder(acknowledged: readonly Send[], violations: LogViolations): void {
  const lastSends = new Map<string, { operation: WorkloadOperation; offset: number }>();
  for (const { operation, key, value, offset } of acknowledged) {
    if (offset === null) continue;
    const producer = canonical([operation.process, key]);
    const last = lastSends.get(producer);
    lastSends.set(producer, { operation, offset });
    if (last === undefined || last.offset < offset) continue;
    violations.add('nonmonotonic-send', () => ({
      title: 'The offsets of sends do not increase',
      sentence:
        `${operation.lane} sent a message at ${formatPlace({ key }, last.offset)}, and then ` +
        `${formatJson(value)} at offset ${offset}.`,
      culprit: operation,
      others: [last.operation],
    }));
  }
}

/** Checks the acknowledged messages that nobody polled, and returns their number. */
function checkDelivery(
  history: LogHistory,
  { emptyFinalPolls }: Consumption,
  violations: LogViolations,
): number {
  const consumed = findHiddenConsumption(history);
  const lastPolled = new Map<string, Entry | undefined>();
  for (const { key, entries } of history.logs.values())
    lastPolled.set(
      key,
      entries.findLast(({ polledBy }) => polledBy !== null),
    );
  let unpolled = 0;
  for (const send of history.sends) {
    const { operation, key, value, offset } = send;
    if (!isOk(operation) || isPolled(history.logs.get(key), send)) continue;
    unpolled++;
    const hidden = consumed.get(key);
    if (hidden !== undefined && (offset === null || offset <= hidden)) continue;
    const last = lastPolled.get(key);
    const finalPoll = emptyFinalPolls.get(key);
    const place = (): string =>
      offset === null ? `key ${formatValue(key)}` : formatPlace(send, offset);
    const start = (): string =>
      `${operation.lane}'s send of ${formatJson(value)} to ${place()} was acknowledged, but ` +
      'nobody polled it';
    const reader = last?.polledBy;
    if (reader && offset !== null && offset < last.offset)
      violations.add('lost-write', () => ({
        title: `Message ${formatJson(value)} is lost`,
        sentence: `${start()}, although ${reader.lane} polled offset ${last.offset}.`,
        culprit: reader,
        others: [operation],
        lost: value,
      }));
    else if (finalPoll !== undefined)
      violations.add('unseen-message', () => ({
        title: `Message ${formatJson(value)} is never delivered`,
        sentence: `${start()}, and ${finalPoll.lane}'s final poll found no more messages.`,
        culprit: finalPoll,
        others: [operation],
        lost: value,
      }));
  }
  return unpolled;
}

/** A value that was sent several times is identified by its offset. */
function isPolled(log: Log | undefined, { value, offset }: Send): boolean {
  const content = log?.contents.get(toIdentity(value));
  if (content?.isPolled && (offset === null || content.sends === 1)) return true;
  return offset !== null && Boolean(log?.byOffset.get(offset)?.polledBy);
}

/**
 * Returns, by key, the highest offset that clients may have consumed without a trace in the polls.
 * A consumer that rewinds the key must see those messages again, unless its own polls are blind.
 */
function findHiddenConsumption({ operations, logs, blindPolls }: LogHistory): Map<string, number> {
  const lastBlindPolls = new Map(blindPolls.map(({ process, begun }) => [process, begun]));
  const isUnrecorded = blindPolls.some(hasUnrecordedPoll);
  const rewound = new Set<string>();
  for (const assign of operations) {
    if (getKind(assign) !== 'assign' || assign.details['seek-to-beginning?'] !== true) continue;
    if (isOk(assign) && !isUnrecorded && assign.begun > (lastBlindPolls.get(assign.process) ?? -1))
      for (const key of listKeys(assign)) rewound.add(key);
  }
  const consumed = new Map<string, number>();
  for (const { key, commits } of logs.values()) {
    if (rewound.has(key)) continue;
    if (blindPolls.length > 0) consumed.set(key, Infinity);
    else if (commits.length > 0)
      consumed.set(
        key,
        commits.reduce((highest, { offset }) => Math.max(highest, offset), -1),
      );
  }
  return consumed;
}

const CHANGED_SEND: Warning = {
  kind: 'changed-send',
  sentence: 'A send completes with another key or value. The check follows its invocation.',
  undermines: 'both',
  settledBy: ['invoked-values'],
};

function listWarnings(history: LogHistory, { excused }: Consumption, unpolled: number): Warning[] {
  const unrecorded = history.blindPolls.filter(hasUnrecordedPoll).length;
  const warnings: Warning[] = [];
  if (unrecorded > 0)
    warnings.push({
      kind: 'unrecorded-polls',
      sentence: `The history lacks the result of ${countLarge(unrecorded, 'successful poll')}.`,
      ...UNCOVERED,
    });
  if (unpolled > 0)
    warnings.push({
      kind: 'unpolled-messages',
      sentence:
        `No recorded poll returned ${countLarge(unpolled, 'acknowledged message')}, and no ` +
        'final poll shows whether that is a loss or a delay.',
      ...UNCOVERED,
    });
  if (excused.blindPoll > 0)
    warnings.push({
      kind: 'blind-poll',
      sentence:
        `The check accepts ${countLarge(excused.blindPoll, 'skip')} after a poll without a ` +
        'result, which may have consumed the messages. Jepsen rejects such a skip.',
    });
  if (excused.rebalance > 0)
    warnings.push({
      kind: 'rebalance',
      sentence:
        `The check accepts ${countLarge(excused.rebalance, 'jump')} between a subscriber's ` +
        'polls, which a rebalance may explain.',
    });
  if (excused.rewind > 0)
    warnings.push({
      kind: 'rewind',
      sentence:
        `The check accepts ${countLarge(excused.rewind, 'repeated poll')} after an assign, ` +
        'because log lines do not show whether it rewinds. Use history.edn.',
      ...UNCOVERED,
    });
  if (excused.latestOffset > 0)
    warnings.push({
      kind: 'latest-offset',
      sentence:
        `In ${countLarge(excused.latestOffset, 'poll')}, a new consumer passed over a message ` +
        'that nobody had polled. Kafka allows that if consumers start at the latest offset.',
      undermines: 'holds',
      settledBy: ['latest-offset'],
    });
  return warnings;
}
