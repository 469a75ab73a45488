/**
 * Dry run of a condition that the user typed. Replays a run's messages through a register table
 * that has only this condition. Reports when the condition would have fired and with which
 * messages, or what is wrong with it and how MARO reacts.
 */
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import { listUnits, type Condition, type EventExpression, type TableError } from './condition.ts';
import {
  poll,
  emptyTable,
  computeNeed,
  push,
  register,
  type Peers,
  type Rules,
  type TableMessage,
} from './register-table.ts';
import { parseEvent } from './parse-event.ts';

export interface DryRun<Message extends TableMessage> {
  readonly batches: readonly Firing<Message>[];
  /** The reason why an accepted condition does nothing or fails, or '' if it works. */
  readonly warning: string;
}

interface Firing<Message extends TableMessage> {
  /** Index of the message that triggered the batch. */
  readonly at: number;
  readonly messages: readonly Message[];
}

/**
 * @param text as typed
 * @param messages in the order of pushing; the table is polled after each
 * @returns an error message if the original rejects the condition
 */
export function dryRun<Message extends TableMessage>(
  text: string,
  messages: readonly Message[],
  peers: Peers,
  rules: Rules,
): Result<DryRun<Message>> {
  const event = parseEvent(text);
  if (!event.ok) return err(`${event.error} Python would raise SyntaxError.`);
  return replay(event.value, messages, emptyTable<Message>(peers, rules));
}

function replay<Message extends TableMessage>(
  event: EventExpression,
  messages: readonly Message[],
  empty: ReturnType<typeof emptyTable<Message>>,
): Result<DryRun<Message>> {
  const registered = register(empty, 'typed', event);
  if (!registered.ok) return err(describeRejection(registered.error));
  let table = registered.value;
  const batches: Firing<Message>[] = [];
  for (const [at, message] of messages.entries()) {
    const polled = poll(push(table, message));
    if (polled.error) return ok({ batches, warning: describeFailure(polled.error) });
    table = polled.table;
    for (const batch of polled.batches) batches.push({ at, messages: batch.messages });
  }
  const condition = table.events[0]?.condition;
  if (!condition) return ok({ batches, warning: '' });
  return ok({
    batches,
    warning: describeZeroNeed(condition, empty) || describeUnusedTag(condition, messages),
  });
}

/** Example: "“2/3” is neither a whole number nor a percentage. MARO rejects it: ..." */
function describeRejection({ error, code, about, why }: TableError): string {
  const reaction = code === undefined ? `fails with ${error}` : `rejects it: ${error}, ${code}`;
  return `“${about}” ${why}. MARO ${reaction}.`;
}

function describeFailure({ error, code, about, why }: TableError): string {
  const coded = code === undefined ? error : `${error}, ${code}`;
  const spaceHint = about === about.trim() ? '' : ' Spaces matter.';
  return `“${about}” ${why}.${spaceHint} MARO accepts it but fails on the first message: ${coded}.`;
}

/** Explains a unit that needs 0 messages. Such a unit is always ready and never fires. */
function describeZeroNeed(
  condition: Condition,
  table: { readonly peers: Peers; readonly rules: Rules },
): string {
  const empty = listUnits(condition).find((unit) => {
    const need = computeNeed(table, unit);
    return need.ok && need.value === 0;
  });
  if (!empty) return '';
  const more = 'unit' in condition ? 'never fires by itself' : 'hides everything after it in an OR';
  return `“${empty.unit}” requires 0 messages: it is always ready, and ${more}.`;
}

/** Explains a tag that no message has. Tags must match exactly, including spaces. */
function describeUnusedTag(condition: Condition, messages: readonly TableMessage[]): string {
  const tags = new Set(messages.map(({ tag }) => String(tag)));
  const missed = listUnits(condition).find(({ tag }) => tag !== '*' && !tags.has(tag));
  if (!missed || tags.size === 0) return '';
  const named = [...tags].map((tag) => `“${tag}”`).join(', ');
  return `No message here has the tag “${missed.tag}”, only ${named}.`;
}
