/**
 * Circular information flow (G1c) between Kafka's transactions: each polls a message of the one
 * before it, so one of them read a message that had not been committed.
 */
import { toIdentity } from '../../models/model.ts';
import { getItem } from '../../../base/checked.ts';
import { sortGraph } from '../../histories/sort-graph.ts';
import type { LogHistory, LogViolations } from './logs.ts';

export function checkCycles({ logs, batches, sends }: LogHistory, violations: LogViolations): void {
  // Only a transaction that both sends and polls can lie on a cycle.
  const both = [...new Set(sends.map(({ operation }) => operation))].filter((one) =>
    batches.has(one),
  );
  const numbers = new Map(both.map((operation, number) => [operation, number]));
  const sources = both.map((poll) =>
    (batches.get(poll) ?? []).flatMap(({ key, messages }) =>
      messages.flatMap(([, value]) => {
        const { sender, sends: times } = logs.get(key)?.contents.get(toIdentity(value)) ?? {};
        return sender && sender !== poll && times === 1 ? (numbers.get(sender) ?? []) : [];
      }),
    ),
  );
  const sorted = sortGraph(sources);
  if (!('cycle' in sorted)) return;
  const cycle = sorted.cycle.map((number) => getItem(both, number));
  violations.add('G1c', () => ({
    title: 'G1c (circular information flow)',
    sentence:
      `${cycle.length} transactions polled each other’s messages in a cycle, so one of them ` +
      'polled a message that had not been committed.',
    culprit: getItem(cycle, 0),
    others: cycle,
  }));
}
