/** Generated sentences for single events. Each states only what its event records. */
import { getFields } from '../../base/text/fields.ts';
import { capitalise } from '../../base/text/format.ts';
import { shorten } from '../../conventions/packed.ts';
import { formatRoundedTime } from '../../base/time.ts';
import { displayTimer } from '../../trace/display-message.ts';
import type { Names } from '../../trace/guide.ts';
import { isHeldInput } from '../../trace/held-inputs.ts';
import type { DisplayEvent, Trace } from '../../trace/trace.ts';
import { describeCause, findGuidePhrase } from '../steps/describe-steps.ts';
import { fitsLabel, toWording, type Wording } from './beat.ts';
import { describeFaultEvent } from './fault-sentences.ts';
import { describeCall, describeResult } from './operations.ts';
import { getActor, phraseFact, type FactPhrase } from '../../trace/words/facts.ts';
import { describeWait, nameMessage } from '../../trace/words/messages.ts';
import { readDrawing } from '../../trace/drawings.ts';
import { isHoldReason, type FactName } from '../../trace/event.ts';
import { findTimedActor } from '../../trace/user-events.ts';

/** Returns null for an event that means nothing to a reader by itself. */
export function describeEvent(trace: Trace, index: number): Wording | null {
  const event = trace.event(index);
  const { kind, cause } = event;
  const actor = getActor(event);
  switch (kind) {
    case 'fact':
      return wordFact(trace, event);
    case 'begin':
      return describeCall(trace, index);
    case 'end':
      return describeResult(trace, index);
    case 'send':
    case 'deliver':
      return isHeldInput(trace, index) ? wordFate(trace, event) : describeTransfer(trace, event);
    case 'lose':
    case 'delay':
    case 'duplicate':
      return wordFate(trace, event);
    case 'timerFired': {
      const ended = findTimedActor(event.node, event.type, event.peerPart);
      const label = ended === null ? `“${nameTimer(trace, event)}” fires` : `“${ended}” ends`;
      return { sentence: describeCause(trace, event), label };
    }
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

/** Facts that only checkers need. */
const UNTOLD: readonly string[] = ['became', 'watches', 'bookmarked'] satisfies FactName[];

/** Returns null for a fact that stories leave out. */
export function phraseToldFact(trace: Trace, event: DisplayEvent): FactPhrase | null {
  const phrase = phraseFact(event, trace.data.guide);
  return phrase.byGuide === 'omitted' || UNTOLD.includes(event.type) ? null : phrase;
}

function wordFact(trace: Trace, event: DisplayEvent): Wording | null {
  const phrase = phraseToldFact(trace, event);
  if (!phrase) return null;
  const { sentence, label } = toWording(phrase.actor, `${phrase.action}${nameClient(event)}`);
  const drawing = readDrawing(event);
  if (drawing?.shape === 'quorum')
    return { sentence, label: `Quorum “${drawing.name}”: ${drawing.nodes.join(', ')}` };
  // The lane does not name a job or a watcher.
  return {
    sentence,
    label: phrase.actor !== getActor(event) && fitsLabel(sentence) ? sentence : label,
  };
}

/** Says whose read or write it is. */
function nameClient(event: DisplayEvent): string {
  const { node, type, request, data } = event;
  if (type !== 'committed' && type !== 'read') return '';
  const [, client = node] = /^(.+)#\d+$/.exec(String(getFields(data)['for'] ?? request)) ?? [];
  return client === node || client === getActor(event) ? '' : ` for ${client}`;
}

/** "A’s “get car” to server" */
export function describeRoute(trace: Trace, event: DisplayEvent): string {
  const [from, to] = event.kind === 'send' ? [event.node, event.peer] : [event.peer, event.node];
  const name = nameMessage(trace, event);
  // A label such as “C’s request” has its sender already.
  return `${name.startsWith(`“${from}’s `) ? '' : `${from}’s `}${name} to ${to}`;
}

function describeTransfer(trace: Trace, event: DisplayEvent): Wording {
  const { sends, gets } = trace.data.guide?.steps ?? {};
  const actor = getActor(event);
  const isSend = event.kind === 'send';
  const phrase = findGuidePhrase(isSend ? sends : gets, event);
  if (phrase !== null) return toWording(actor, phrase);
  const message = `${event.copy > 0 ? 'a duplicate ' : ''}${nameMessage(trace, event)}`;
  const action = `${isSend ? 'sends' : 'receives'} ${message}`;
  const peer = event.threads?.other || event.peer;
  const route = peer === actor ? '' : ` ${isSend ? 'to' : 'from'} ${peer}`;
  return {
    sentence: `${actor} ${action}${route}`,
    label: capitalise(action),
    repeatsArrow: !isSend,
  };
}

function wordFate(trace: Trace, event: DisplayEvent): Wording {
  const sentence = `${describeRoute(trace, event)} ${describeFate(event)}`;
  return { sentence, label: `${nameMessage(trace, event)} ${nameFate(event)}` };
}

/** "is dropped by the partition". A delivery must be one that waits. */
export function describeFate(event: DisplayEvent): string {
  const { kind, node, why } = event;
  if (kind === 'deliver') return describeWait(node);
  const reasons: Names = {
    partition: ' by the partition',
    clog: ' on the clogged link',
    retransmission: ' by a retransmission',
    reset: ' because their connection is broken',
    down: ` because ${node} is down`,
    closed: ' because the recipient is closed',
    full: ' because the link is full',
  };
  return `${nameFate(event)}${kind === 'duplicate' ? '' : (reasons[why] ?? '')}`;
}

function nameFate({ kind, why }: DisplayEvent): string {
  if (kind === 'deliver') return 'waits';
  if (kind === 'duplicate') return 'is duplicated';
  if (kind === 'delay') return isHoldReason(why) ? 'is held' : 'is delayed';
  return why === 'partition' ? 'is dropped' : 'is lost';
}

function nameTimer(trace: Trace, { type }: DisplayEvent): string {
  return displayTimer(type, trace.data.guide?.words);
}

function getLength({ data }: DisplayEvent): string {
  const { length } = getFields(data);
  return typeof length === 'number' ? ` for ${formatRoundedTime(length)}` : '';
}
