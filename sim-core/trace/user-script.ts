/** The state of a waiting script, in words. `authoring/runtime/script.ts` defines that state. */
import { getFields, type Fields } from '../base/fields.ts';
import { count, formatList } from '../base/format.ts';
import type { Json } from '../base/json.ts';

const MAX_NAMED_MESSAGES = 3;

/**
 * Returns "waiting for vote; mailbox: ack from B", or '' if the node has no waiting script.
 * @param place says where the script waits, such as " in line 5"
 */
export function describeScript(runtime: Json = null, place = ''): string {
  const { waiting } = getScript(runtime);
  if (waiting === undefined) return '';
  const { types, received, hasCondition } = getFields(waiting);
  const awaited = Array.isArray(types) ? types.join(' or ') : '';
  const senders = Object.keys(getFields(received ?? null));
  const soFar = senders.length === 0 ? '' : ` (so far from ${formatList(senders)})`;
  const activity =
    awaited || hasCondition
      ? `waiting${place} for ${awaited || 'its condition'}${soFar}`
      : 'sleeping';
  const mailbox = listMailbox(runtime).map(({ type, from }) => `${type} from ${from}`);
  if (mailbox.length === 0) return activity;
  const named = mailbox.slice(0, MAX_NAMED_MESSAGES);
  const rest = mailbox.length - named.length;
  return `${activity}; mailbox: ${formatList(rest > 0 ? [...named, count(rest, 'other')] : named)}`;
}

/** Returns how far a script has come in its round, and what it waits for. */
export function describeProgress(runtime: Json): Json {
  const { journal, waiting = null } = getScript(runtime);
  const { types = null, received = null } = getFields(waiting);
  // A search would compare a number only by its rank.
  const steps = Array.isArray(journal) ? '.'.repeat(journal.length) : null;
  return [steps, types, Object.keys(getFields(received))];
}

/** Returns the id of the call whose replies the script awaits. */
export function getAwaitedCall(runtime: Json = null): string | undefined {
  const { callId } = getFields(getScript(runtime)['waiting'] ?? null);
  return typeof callId === 'string' ? callId : undefined;
}

/** Returns the messages that no handler and no wait has taken. */
export function listMailbox(runtime: Json = null): Fields[] {
  const { mailbox } = getScript(runtime);
  return Array.isArray(mailbox) ? mailbox.map(getFields) : [];
}

export function getScript(runtime: Json): Fields {
  return getFields(getFields(runtime)['script'] ?? null);
}
