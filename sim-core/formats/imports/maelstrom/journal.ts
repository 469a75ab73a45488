/**
 * Maelstrom's network journal. Each thread writes one file of structs
 * `ev(id, time, type, msg(id, src, dest, body))`. Early versions wrote `ev(type, time, msg)`.
 */
import { isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { toText } from '../edn/atoms.ts';
import type { BinaryFile, ReportProgress } from '../source.ts';
import { readFressian } from './fressian.ts';

export interface Message {
  readonly src: string;
  readonly dest: string;
  readonly type: string;
  /** The other fields of the body. */
  readonly body: Fields;
  /** Microseconds on the journal's clock. Null if the journal has no such event. */
  sent: number | null;
  received: number | null;
  /** The client's request, if a server passed it on and kept the client as `src`. */
  forwards: Message | null;
}

interface JournalEvent {
  readonly id: number;
  readonly at: number;
  readonly isSend: boolean;
  readonly message: Message;
}

export interface Journal {
  /** In the order of time. */
  readonly events: readonly JournalEvent[];
  /** False if events are missing, so that a message without a receipt may have arrived. */
  readonly isComplete: boolean;
  readonly notices: readonly string[];
}

const CLIENT = /^c\d+$/;

export function readJournal(files: readonly BinaryFile[], report: ReportProgress): Result<Journal> {
  const events: JournalEvent[] = [];
  const messages = new Map<number, Message>();
  const cutFiles: string[] = [];
  for (const [index, { name, bytes }] of files.entries()) {
    report('Reading the journal', index / files.length);
    const read = readFressian(bytes, (value) => addEvent(value, events, messages));
    if (!read.ok) {
      return err(`${name}, ${read.error}. Open the run without this file, or run the test again.`);
    }
    if (read.value.isCut) cutFiles.push(name);
  }
  // Maelstrom numbers the events of all threads from 0.
  const hasGaps = events.some(({ id }) => id >= events.length);
  events.sort((a, b) => a.at - b.at || a.id - b.id);
  findForwards(events);
  const isComplete = cutFiles.length === 0 && !hasGaps;
  const others = cutFiles.length > 1 ? `, like ${cutFiles.length - 1} more of its files` : '';
  const defect = cutFiles[0] ? `${cutFiles[0]} is cut off${others}` : 'some events are missing';
  const notice =
    `The journal is incomplete: ${defect}. All whole events are shown. ` +
    'A message without a receipt is shown as lost only if a partition blocked it.';
  return ok({ events, isComplete, notices: isComplete ? [] : [notice] });
}

export function isClient(node: string): boolean {
  return CLIENT.test(node);
}

/** True if a client itself sent the message. */
export function isClientRequest({ src, forwards }: Message): boolean {
  return !forwards && isClient(src);
}

export function isSetUp({ type }: Message): boolean {
  return type === 'init' || type === 'topology';
}

/** Returns a request's name, or '' without an id. A server may use one id for several receivers. */
export function nameRequest(src: string, dest: string, id: Json | undefined): string {
  if (id === undefined || id === null) return '';
  return isClient(src) ? `${src} #${toText(id)}` : `${src} to ${dest} #${toText(id)}`;
}

/** Returns the items of a list. Any other value has none. */
export function toList(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? value : [];
}

/** Returns a problem, or null. */
function addEvent(
  value: Json,
  events: JournalEvent[],
  messages: Map<number, Message>,
): string | null {
  const fields = toList(value);
  const [id, time, type, content] =
    fields.length === 3 ? [events.length, fields[1], fields[0], fields[2]] : fields;
  const [messageId, src, dest, body] = toList(content);
  const at = Math.floor(Number(typeof time === 'object' ? NaN : time) / 1000);
  const isEvent = typeof id === 'number' && Number.isSafeInteger(at);
  const isMessage =
    typeof messageId === 'number' && typeof src === 'string' && typeof dest === 'string';
  if (!isEvent || !isMessage || !isObject(body) || (type !== 'send' && type !== 'recv')) {
    return 'this value is not an event of a Maelstrom journal';
  }
  let message = messages.get(messageId);
  if (!message) {
    const { type: name = 'message', ...others } = body;
    message = {
      src,
      dest,
      type: toText(name),
      body: others,
      sent: null,
      received: null,
      forwards: null,
    };
    messages.set(messageId, message);
  }
  const moment = type === 'send' ? 'sent' : 'received';
  if (message[moment] !== null) return `message ${messageId} is ${moment} for the second time`;
  message[moment] = at;
  events.push({ id, at, isSend: type === 'send', message });
  return null;
}

/** A client never repeats a `msg_id`, so a repetition comes from the server that last had it. */
function findForwards(events: readonly JournalEvent[]): void {
  const received = new Map<string, Message>();
  for (const { isSend, message } of events) {
    const { src, dest, body } = message;
    const request = isClient(src) && nameRequest(src, dest, body['msg_id']);
    if (!request) continue;
    if (isSend) message.forwards = received.get(request) ?? null;
    else received.set(request, message);
  }
}
