/** Generic captions of what nodes report: their roles, notes and messages, and the causes. */
import { getFields, isObject } from '../../../base/text/fields.ts';
import { formatShortData } from '../../../conventions/packed.ts';
import { displayTimer } from '../../../trace/display-message.ts';
import { readDrawing } from '../../../trace/drawings.ts';
import type { EventKind, TraceEvent } from '../../../trace/event.ts';
import type { Guide } from '../../../trace/guide.ts';
import { findTimedActor, SLEEP_TIMER } from '../../../trace/user-events.ts';
import { getActor, phraseFact } from '../../../trace/words/facts.ts';
import { nameMessage } from '../../../trace/words/messages.ts';
import { getTermName } from '../../../trace/words/term.ts';
import { formatWords } from '../../../trace/words/values.ts';
import type { Draft, Scene } from './narrator.ts';
import { nameNode, nameNodes } from './node-words.ts';
import type { Telling } from './telling.ts';

const MAX_NOTE_LENGTH = 100;
/** The caption of an input already names what the node acts on. */
const INPUTS: readonly EventKind[] = ['deliver', 'timerFired', 'step', 'take'];
const TRIGGERS: readonly EventKind[] = ['deliver', 'timerFired', 'start', 'restart', 'command'];

export function tellFact(event: TraceEvent, guide: Guide): Draft | null {
  const { index, node, type, data } = event;
  const fields = getFields(data);
  const nameTerm = (): string => `${getTermName(guide, node)} ${formatWords(fields['term'])}`;
  const tell = (kind: Draft['kind'], phrase: string): Draft => {
    return { kind, text: `${nameNode(node)} ${phrase}.`, reason: '', topic: `${type} ${node}` };
  };
  switch (type) {
    case 'stands':
      return tell('progress', `became a candidate in ${nameTerm()}`);
    case 'leads': {
      const mark = { event: index, label: 'leads' };
      const { leadsAcrossTerms, ownTerms = {} } = guide.words ?? {};
      const verb =
        leadsAcrossTerms && !Object.hasOwn(ownTerms, node) ? 'started' : 'became the leader in';
      return { ...tell('result', `${verb} ${nameTerm()}`), mark };
    }
    case 'resigns':
      return tell('result', `stepped down as the leader of ${nameTerm()}`);
    default: {
      const phrase = describeReport(event, guide);
      return phrase === null ? null : { ...tell('progress', phrase), topic: `${node} ${phrase}` };
    }
  }
}

/** Other facts are too frequent, or read badly without their guide's phrase. */
function describeReport(event: TraceEvent, guide: Guide): string | null {
  const drawing = readDrawing(event);
  if (drawing?.shape === 'flag') {
    const { action, byGuide } = phraseFact(event, guide);
    return byGuide === 'named' ? action : byGuide ? null : `reports “${drawing.text}”`;
  }
  if (!['marked', 'believes', 'noticed'].includes(event.type)) return null;
  const { action, byGuide } = phraseFact(event, guide);
  const { label, data = null } = getFields(event.data);
  const details = formatWords(data);
  const record = ` with ${formatShortData(data)}`;
  if (byGuide === 'named') return isObject(data) ? action.replace(record, ` (${details})`) : action;
  if (byGuide === 'omitted' || event.type !== 'marked') return null;
  return `recorded “${formatWords(label)}”${details && ` (${details})`}`;
}

export function tellSend(send: TraceEvent, telling: Telling): Draft {
  return { kind: 'progress', text: describeSend(send, telling), reason: '' };
}

/** Says what a new call sent, or else what made the node act. */
export function explainEvent(event: TraceEvent, telling: Telling): string {
  const { scene, guide } = telling;
  const sent = ['command', 'begin'].includes(event.kind) && scene.findCall(event)?.sent;
  if (sent) return describeSend(sent, telling);
  const trigger = findTrigger(event, scene);
  if (!trigger || INPUTS.includes(event.kind)) return '';
  const { kind, type, peer } = trigger;
  const source = guide.unfolds ? telling.openTrace().event(trigger.index) : trigger;
  const node = nameNode(getActor(source));
  if (kind === 'deliver' && peer === event.node && guide.unfolds) return '';
  const hasSlept = kind === 'timerFired' && type === SLEEP_TIMER && guide.words?.isLiteral;
  if (hasSlept || (event.kind === 'begin' && kind !== 'deliver'))
    return `It is the next step of ${node}’s program.`;
  const actor = findTimedActor(event.node, type, trigger.peerPart);
  if (actor !== null) return `${node}’s “${actor}” had ended.`;
  if (kind === 'timerFired') return `${node}’s ${nameTimer(type, guide)} had fired.`;
  if (kind === 'command') return `You had given ${node} a command.`;
  if (kind !== 'deliver') return trigger.at === event.at ? `${node} had just started.` : '';
  return `${node} had received ${quoteMessage(trigger.cause, telling)} from ${nameNode(peer)}.`;
}

/** Returns the node's input that led to the event. */
export function findTrigger(event: TraceEvent, scene: Scene): TraceEvent | null {
  let cause = scene.findEvent(event.cause);
  while (cause?.node === event.node && !TRIGGERS.includes(cause.kind))
    cause = scene.findEvent(cause.cause);
  return cause?.node === event.node ? cause : null;
}

export function nameTimer(type: string, { words }: Guide): string {
  const name = displayTimer(type, words);
  const timer = words?.isLiteral ? name : name.replace(/\BTimeout$/, ' timeout');
  return /time(r|out)$/i.test(timer) ? timer : `“${timer}” timer`;
}

export function quoteMessage(send: number, telling: Telling): string {
  const trace = telling.openTrace();
  const event = trace.event(send);
  const name = nameMessage(trace, event);
  // The fields of a user's message can be long.
  return name.startsWith('“') || !event.said?.isLiteral ? name : `“${event.type}”`;
}

function describeSend(send: TraceEvent, telling: Telling): string {
  const { scene, guide } = telling;
  const copies = scene.listAfter(send).filter(({ kind, type, cause, text }) => {
    return kind === 'send' && type === send.type && cause === send.cause && text === send.text;
  });
  const call = scene.findCall(send);
  const receivers =
    call?.sent === send ? call.receivers : [send, ...copies].map(({ peer }) => peer);
  const message = quoteMessage(send.index, telling);
  const threads = guide.unfolds && telling.openTrace().event(send.index).threads;
  const to = threads?.other || nameNodes([...new Set(receivers)]);
  return `${threads?.own ?? nameNode(send.node)} sent ${message} to ${to}.`;
}

export function tellNote({ node, why, data }: TraceEvent): Draft | null {
  if (why !== '') return null;
  const note = formatWords(data, MAX_NOTE_LENGTH);
  const namesNode = note.startsWith(`${node} `) || note.startsWith(`The ${node} `);
  const text = `${namesNode ? '' : `${node}: `}${note}${/[.!?…]$/.test(note) ? '' : '.'}`;
  return { kind: 'progress', text, reason: '', topic: text };
}
