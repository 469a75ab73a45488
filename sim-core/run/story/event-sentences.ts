/** Generated sentences for single events. Each states only what its event records. */
import { getFields, isObject } from '../../base/fields.ts';
import { capitalise } from '../../base/format.ts';
import type { Json } from '../../base/json.ts';
import { shorten } from '../../base/packed.ts';
import { formatTime } from '../../base/time.ts';
import { displayTimer, formatBriefly } from '../../trace/display-message.ts';
import type { DisplayEvent, Trace } from '../../trace/trace.ts';
import { describeCause, findGuidePhrase, formatValue } from '../describe-steps.ts';
import { getActor, getMessageName } from '../describe-steps.ts';
import { fitsLabel, toWording, type Wording } from './beat.ts';
import { describeFact, nameClient } from './fact-sentences.ts';
import { describeFaultEvent } from './fault-sentences.ts';
import { describeCall, describeResult } from './operations.ts';

/** Returns null for an event that means nothing to a reader by itself. */
export function describeEvent(trace: Trace, index: number): Wording | null {
  const event = trace.event(index);
  const { kind, cause } = event;
  const actor = getActor(event);
  switch (kind) {
    case 'fact':
      return wordFact(trace, event, nameClient(trace, event));
    case 'begin':
      return describeCall(trace, index);
    case 'end':
      return describeResult(trace, index);
    case 'send':
    case 'deliver':
      return describeTransfer(trace, event);
    case 'lose':
    case 'delay':
    case 'duplicate': {
      const name = nameMessage(cause >= 0 ? trace.event(cause) : event);
      const sentence = `${event.peer}’s ${name} to ${event.node} is ${describeFate(event)}`;
      return { sentence, label: `${name} is ${nameFate(event)}` };
    }
    case 'timerFired':
      return { sentence: describeCause(trace, event), label: `“${nameTimer(trace, event)}” fires` };
    case 'timerSet':
      return toWording(actor, `sets its “${nameTimer(trace, event)}” timer${getLength(event)}`);
    case 'start':
    case 'synced':
    case 'linkUp': {
      const sentence = describeCause(trace, event);
      return { sentence, label: sentence };
    }
    case 'persist':
      return toWording(actor, 'writes to disk');
    case 'note':
      return toWording(actor, `notes “${shorten(String(event.data), 100)}”`);
    case 'step':
    case 'take':
      return cause >= 0 && trace.lane(cause) === trace.lane(index) && trace.at(cause) === event.at
        ? describeEvent(trace, cause)
        : null;
    default:
      return describeFaultEvent(trace, event);
  }
}

/** @param ending is not part of a milestone's identity, so a comparison of runs leaves it out */
export function wordFact(trace: Trace, event: DisplayEvent, ending = ''): Wording | null {
  const phrase = describeFact(trace, event);
  if (!phrase) return null;
  const action = `${phrase.action}${ending}`;
  const wording = toWording(phrase.actor, action);
  // The lane does not name a job or a watcher.
  const label = `${phrase.party ?? phrase.actor} ${action}`;
  if (phrase.actor !== getActor(event) && fitsLabel(label)) return { ...wording, label };
  return { ...wording, label: phrase.label ?? wording.label };
}

/** A qualified type such as `kvs.setroot` adds nothing to its summary. */
export function nameMessage(event: DisplayEvent): string {
  const { type = '', short = '' } = event.said ?? {};
  // A summary gives only the keys of an object, which would read as its values.
  const isKeys = (value: Json): boolean =>
    isObject(value) && !('op' in value) && short.endsWith(` ${formatBriefly(value)}`);
  if (Object.values(getFields(event.data)).some(isKeys)) return type;
  return type.includes('.') && short !== '' ? short : getMessageName(event);
}

function describeTransfer(trace: Trace, event: DisplayEvent): Wording {
  const { sends, gets } = trace.data.guide?.steps ?? {};
  const [actor, isSend] = [getActor(event), event.kind === 'send'];
  const phrase = findGuidePhrase(isSend ? sends : gets, event);
  if (phrase !== null) return toWording(actor, phrase);
  const message = `${event.copy > 0 ? 'a duplicate ' : ''}${nameMessage(event)}`;
  const action = `${isSend ? 'sends' : 'receives'} ${message}`;
  const peer = event.threads?.other || event.peer;
  const route = peer === actor ? '' : ` ${isSend ? 'to' : 'from'} ${peer}`;
  return { sentence: `${actor} ${action}${listValues(event)}${route}`, label: capitalise(action) };
}

const MAX_VALUES = 2;

/** Returns the first plain fields of a message whose name does not show its content. */
function listValues({ said, data }: DisplayEvent): string {
  if (said?.isLiteral || said?.short !== undefined) return '';
  const values = Object.entries(getFields(said?.data ?? data))
    .filter(([, value]) => !isObject(value) && formatValue(value) !== '')
    .map(([field, value]) => `${field === 'value' ? '' : `${field}: `}${formatValue(value)}`);
  return values.length === 0 ? '' : ` (${values.slice(0, MAX_VALUES).join(', ')})`;
}

const REASONS: Readonly<Record<string, string>> = {
  partition: ' by the partition',
  clog: ' on a clogged link',
  retransmission: ' by a retransmission',
  reset: ' because their connection is broken',
  down: ' because the recipient is down',
  closed: ' because the recipient is closed',
  full: ' because the link is full',
};

/** "dropped by the partition" */
export function describeFate(event: DisplayEvent): string {
  const reason = event.kind === 'duplicate' ? '' : (REASONS[event.why] ?? '');
  return `${nameFate(event)}${reason}`;
}

function nameFate({ kind, why }: DisplayEvent): string {
  if (kind === 'duplicate') return 'duplicated';
  if (kind === 'delay') return 'delayed';
  return why === 'partition' ? 'dropped' : 'lost';
}

function nameTimer(trace: Trace, { type }: DisplayEvent): string {
  return displayTimer(type, trace.data.guide?.words);
}

function getLength({ data }: DisplayEvent): string {
  const { length } = getFields(data);
  return typeof length === 'number' ? ` for ${formatTime(length)}` : '';
}
