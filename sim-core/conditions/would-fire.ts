/**
 * Dry run of a typed condition against a run's messages, as the table's only event. Reports when it
 * would have fired and with which messages, or what is wrong with it and how the original reacts.
 */
import { ok, wrong, type Result } from '../base/result.ts';
import { unitsOf, type Condition, type EventWritten, type TableError } from './condition.ts';
import {
  ask,
  emptyTable,
  needOf,
  push,
  register,
  type Peers,
  type Rules,
  type Sent,
} from './register-table.ts';
import { eventIn } from './typed.ts';

export interface WouldFire<Message extends Sent> {
  readonly batches: readonly Firing<Message>[];
  /** The reason why an accepted condition does nothing or fails, or '' if it works. */
  readonly warning: string;
}

interface Firing<Message extends Sent> {
  /** Index of the message that triggered the batch. */
  readonly at: number;
  readonly messages: readonly Message[];
}

/**
 * @param text as typed
 * @param messages in the order of pushing; the table is polled after each
 * @returns an error message if the original rejects the condition
 */
export function wouldFire<Message extends Sent>(
  text: string,
  messages: readonly Message[],
  peers: Peers,
  rules: Rules,
): Result<WouldFire<Message>> {
  const event = eventIn(text);
  if (!event.ok) return wrong(`${event.error} Python would raise SyntaxError.`);
  return replayed(event.value, messages, emptyTable<Message>(peers, rules));
}

function replayed<Message extends Sent>(
  event: EventWritten,
  messages: readonly Message[],
  empty: ReturnType<typeof emptyTable<Message>>,
): Result<WouldFire<Message>> {
  const registered = register(empty, 'typed', event);
  if (!registered.ok) return wrong(refusalWords(registered.error));
  let table = registered.value;
  const batches: Firing<Message>[] = [];
  for (const [at, message] of messages.entries()) {
    const asked = ask(push(table, message));
    if (asked.error) return ok({ batches, warning: failureWords(asked.error) });
    table = asked.table;
    for (const batch of asked.batches) batches.push({ at, messages: batch.messages });
  }
  const condition = table.events[0]?.condition;
  if (!condition) return ok({ batches, warning: '' });
  return ok({ batches, warning: zeroWords(condition, empty) || tagWords(condition, messages) });
}

/** Example: "“2/3” is neither a whole number nor a percentage. MARO rejects it: ..." */
function refusalWords({ error, code, about, why }: TableError): string {
  const how = code === undefined ? `fails with ${error}` : `rejects it: ${error}, ${code}`;
  return `“${about}” ${why}. MARO ${how}.`;
}

function failureWords({ error, code, about, why }: TableError): string {
  const coded = code === undefined ? error : `${error}, ${code}`;
  const blank = about === about.trim() ? '' : ' Spaces matter.';
  return `“${about}” ${why}.${blank} MARO accepts it but fails on the first message: ${coded}.`;
}

/** Explains a unit that needs 0 messages. Such a unit is always ready and never fires. */
function zeroWords(
  condition: Condition,
  table: { readonly peers: Peers; readonly rules: Rules },
): string {
  const empty = unitsOf(condition).find((unit) => {
    const need = needOf(table, unit);
    return need.ok && need.value === 0;
  });
  if (!empty) return '';
  const more = 'unit' in condition ? 'never fires by itself' : 'hides everything after it in an OR';
  return `“${empty.unit}” requires 0 messages: it is always ready, and ${more}.`;
}

/** Explains a tag that no message has. Tags must match exactly, including spaces. */
function tagWords(condition: Condition, messages: readonly Sent[]): string {
  const tags = new Set(messages.map(({ tag }) => String(tag)));
  const missed = unitsOf(condition).find(({ tag }) => tag !== '*' && !tags.has(tag));
  if (!missed || tags.size === 0) return '';
  const named = [...tags].map((tag) => `“${tag}”`).join(', ');
  return `No message here has the tag “${missed.tag}”, only ${named}.`;
}
