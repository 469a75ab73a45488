/** A journal's entries as the events of a draft, at the same indices. */
import { getFields, getOwn, isObject, type Fields } from '../../sim-core/base/text/fields.ts';
import type { Json } from '../../sim-core/base/json.ts';
import { shorten } from '../../sim-core/conventions/packed.ts';
import type { DraftEvent } from '../../sim-core/formats/imports/draft.ts';
import { format, labelOperation } from '../../sim-core/formats/imports/history/labels.ts';
import { nameRequest } from '../../sim-core/formats/imports/maelstrom/journal.ts';
import { ERRORS, type ClientOperation } from '../run/client.ts';
import { abridge, type Journal, type JournalEntry } from '../run/journal.ts';
import { isClient, STALE_NOTE } from '../run/run-state.ts';
import type { Message } from '../run/wire.ts';
import type { Body } from '../workloads/workload.ts';

const MAX_RESULT_ITEMS = 50;
const MAX_VALUE = 8;
const MAX_LABEL = 30;

export function listEvents(
  { entries, operationEvents }: Journal,
  operations: readonly ClientOperation[],
  isRealTime: boolean,
): DraftEvent[] {
  const events: DraftEvent[] = [];
  for (const entry of entries) {
    const event = toEvent(entry, events[entry.cause]);
    const isStale = event.kind === 'send' && events.at(-1)?.data === STALE_NOTE;
    events.push(isStale ? { ...event, label: labelStaleReply(event) } : event);
  }
  for (const operation of operations) {
    const begun = operationEvents[operation.begun] ?? -1;
    const ended = operationEvents[operation.ended] ?? -1;
    const begin = events[begun];
    const end = events[ended];
    const next = events[begun + 1];
    const reply = end && events[events[ended - 1]?.cause ?? -1];
    const value = abridge(findResult(operation, reply), MAX_RESULT_ITEMS);
    const request = next?.cause === begun ? (next.request ?? '') : '';
    if (begin) events[begun] = { ...begin, ...toBegin(operation, value), request };
    if (end) events[ended] = { ...end, ...toEnd(operation, value), cause: begun, request };
  }
  return isRealTime ? guessCauses(events) : events;
}

/** The history has lost the order in which a node listed a set. */
function findResult({ name, value }: ClientOperation, reply: DraftEvent | undefined): Json {
  const [list, other] = Object.values(getFields(reply?.data ?? null)).filter(Array.isArray);
  const isSet = name === 'read' && Array.isArray(value) && list?.length === value.length && !other;
  return isSet ? list : value;
}

function labelStaleReply({ type, data = null }: DraftEvent): string {
  const { value, code } = getFields(data);
  return `stale ${value !== undefined ? show(value) : code === 20 ? 'absent' : type}`;
}

function show(value: Json | undefined): string {
  return shorten(format(value ?? null), MAX_VALUE);
}

function toEvent(entry: JournalEntry, cause: DraftEvent | undefined): DraftEvent {
  const { message, log, ...fields } = entry;
  const { kind, data } = entry;
  if (log !== null) return { ...fields, details: { log } };
  if (message) return { ...fields, ...describeMessage(message) };
  if (kind === 'deliver' || kind === 'duplicate') {
    // These inherit the body of their send.
    const { data: _, ...others } = fields;
    return { ...others, type: cause?.type ?? '', request: cause?.request ?? '' };
  }
  if (kind === 'timerFired') return { ...fields, type: 'timer' };
  if (kind === 'crash') return { ...fields, data: null };
  return kind === 'weather' ? { ...fields, data: summariseWeather(data) } : fields;
}

/** The ids go into the details, so that a label has room for the values. */
function describeMessage({ src, dest, body }: Message): Partial<DraftEvent> {
  const { type, msg_id: id, in_reply_to: answered, ...data } = body;
  const request = nameRequest(dest, src, answered) || nameRequest(src, dest, id);
  const details: Fields = {
    ...(id !== undefined && { msg_id: id }),
    ...(answered !== undefined && { in_reply_to: answered }),
  };
  return {
    type: typeof type === 'string' && type !== '' ? type : 'message',
    data,
    request,
    details,
    label: labelMessage(body),
  };
}

/** The page's own labels omit the values of these messages. Others get ''. */
function labelMessage(body: Body): string {
  const { type, key, value, from, to, code } = body;
  const namesake = getOwn(body, String(type).replace(/_ok$/, ''));
  if (namesake !== undefined) return shorten(`${String(type)} ${format(namesake)}`, MAX_LABEL);
  if (type === 'error' && typeof code === 'number') return `error ${ERRORS.get(code)?.[0] ?? code}`;
  if (key === undefined) return '';
  if (type === 'write' && value !== undefined) return `write ${show(key)}=${show(value)}`;
  return type === 'cas' && to !== undefined ? `cas ${show(key)} ${show(from)}→${show(to)}` : '';
}

/** The run has one rule for each pair of nodes. */
function summariseWeather(data: Json): Json {
  const { rules } = getFields(data);
  const general = (Array.isArray(rules) ? rules : []).map((rule: Json) => {
    const { type = '', chance = null } = getFields(rule);
    return [type, { type, chance }] as const;
  });
  return { rules: [...new Map(general).values()] };
}

function toBegin(operation: ClientOperation, value: Json): Partial<DraftEvent> {
  const { name, key, input, request, outcome } = operation;
  const { type: _, key: _key, ...args } = request ?? { value: input };
  const hasResult =
    outcome === 'ok' &&
    (input === null || JSON.stringify(value ?? input) !== JSON.stringify(input));
  const label =
    hasResult && isObject(input)
      ? shorten(`${name} ${format(input)}→${format(value)}`, 2 * MAX_LABEL)
      : labelOperation({ name, input, value }, hasResult);
  return { type: name, key, args, label, data: null };
}

function toEnd(operation: ClientOperation, value: Json): Partial<DraftEvent> {
  const { outcome, input, error, errorText } = operation;
  const result = value === null && input !== null ? {} : { value };
  if (outcome === 'ok') return { outcome, ...result, why: '', data: null };
  return {
    outcome,
    error,
    why: '',
    data: null,
    ...(errorText && { details: { error: errorText } }),
  };
}

/**
 * A process in real time does not say which input caused its output. A reply belongs to its
 * request, and anything else is attributed to the node's latest input.
 */
function guessCauses(events: readonly DraftEvent[]): DraftEvent[] {
  const received = new Map<string, number>();
  return events.map((event, index) => {
    const { kind, node = '', request = '', cause = -1 } = event;
    if (kind === 'deliver') received.set(node, index).set(`${node} ${request}`, index);
    if (kind === 'restart') received.delete(node);
    if (cause >= 0 || isClient(node) || (kind !== 'send' && kind !== 'note')) return event;
    const known = request === '' ? undefined : received.get(`${node} ${request}`);
    const latest = received.get(node);
    if (known !== undefined) return { ...event, cause: known };
    return latest === undefined ? event : { ...event, cause: latest, guessed: true };
  });
}
