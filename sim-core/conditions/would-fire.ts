/**
 * What a typed condition would have done in a run, had it stood there alone: when it would have
 * fired, and with what; or what is wrong with it, and what the original makes of that.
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
  /** It is accepted, and does nothing, or fails: why. '' if all is well. */
  readonly trouble: string;
}

interface Firing<Message extends Sent> {
  /** At which of the messages, from 0 on. */
  readonly at: number;
  readonly messages: readonly Message[];
}

/**
 * @param text as typed
 * @param messages as they were pushed, in this order; the table was asked after each
 * @returns a sentence where the original refuses it
 */
export function wouldFire<Message extends Sent>(
  text: string,
  messages: readonly Message[],
  peers: Peers,
  rules: Rules,
): Result<WouldFire<Message>> {
  const event = eventIn(text);
  if (!event.ok) return wrong(`${event.error} Python would say SyntaxError.`);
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
    if (asked.error) return ok({ batches, trouble: failureWords(asked.error) });
    table = asked.table;
    for (const batch of asked.batches) batches.push({ at, messages: batch.messages });
  }
  const condition = table.events[0]?.condition;
  if (!condition) return ok({ batches, trouble: '' });
  return ok({ batches, trouble: zeroWords(condition, empty) || tagWords(condition, messages) });
}

/** "“2/3” is neither a whole number nor a percentage. MARO refuses it: ..." */
function refusalWords({ error, code, about, why }: TableError): string {
  const how = code === undefined ? `fails with ${error}` : `refuses it: ${error}, ${code}`;
  return `“${about}” ${why}. MARO ${how}.`;
}

function failureWords({ error, code, about, why }: TableError): string {
  const coded = code === undefined ? error : `${error}, ${code}`;
  const blank = about === about.trim() ? '' : ' The blank counts.';
  return `“${about}” ${why}.${blank} MARO accepts it, and fails at the first message: ${coded}.`;
}

/** A need of none is met at once, with nothing, and fires nothing. */
function zeroWords(
  condition: Condition,
  table: { readonly peers: Peers; readonly rules: Rules },
): string {
  const empty = unitsOf(condition).find((unit) => {
    const need = needOf(table, unit);
    return need.ok && need.value === 0;
  });
  if (!empty) return '';
  const more =
    'unit' in condition ? 'never fires by itself' : 'hides what stands after it in an OR';
  return `“${empty.unit}” asks for 0 messages: it is always ready, and ${more}.`;
}

/** A tag is compared letter by letter, blanks as well. */
function tagWords(condition: Condition, messages: readonly Sent[]): string {
  const tags = new Set(messages.map(({ tag }) => String(tag)));
  const missed = unitsOf(condition).find(({ tag }) => tag !== '*' && !tags.has(tag));
  if (!missed || tags.size === 0) return '';
  const named = [...tags].map((tag) => `“${tag}”`).join(', ');
  return `No message here has the tag “${missed.tag}”: there is ${named}.`;
}
