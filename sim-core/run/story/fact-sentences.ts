/** Sentences for the facts that protocols report, in the present tense and with display names. */
import { getFields, getOwn, type Fields } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import { formatShortData } from '../../base/packed.ts';
import { displayValues } from '../../trace/display-message.ts';
import { readDrawing } from '../../trace/drawings.ts';
import type { DisplayEvent, Trace } from '../../trace/trace.ts';
import { describeUserFact } from '../../trace/user-events.ts';
import { describeEntry, formatValue, getActor, nameParty } from '../describe-steps.ts';
import { findTrigger, formatWords } from './beat.ts';

export interface FactPhrase {
  readonly actor: string;
  /** The actor without its node, if `actor` names both. */
  readonly party?: string;
  readonly action: string;
  /** A caption, if the action is too long for one. */
  readonly label?: string;
  /** True if the phrase is from the guide. */
  readonly isNamed?: boolean;
}

/** Returns null for a fact that only checkers need. */
export function describeFact(trace: Trace, event: DisplayEvent): FactPhrase | null {
  const { type, data } = event;
  const words = trace.data.guide?.words;
  const fields = getFields(displayValues(data, words));
  const named = findPhrase(trace, event, fields);
  if (named === '') return null;
  if (named !== undefined) return { actor: event.node, action: named, isNamed: true };
  if (type === 'marked' || type === 'drawn' || type === 'failed') {
    const drawing = readDrawing(event);
    const label =
      drawing?.shape === 'quorum' && `Quorum “${drawing.name}”: ${drawing.nodes.join(', ')}`;
    return { actor: event.node, action: describeUserFact(type, data), ...(label && { label }) };
  }
  // A model reports its own state to its claims as a belief about itself.
  if (type === 'believes' && fields['about'] === event.node) {
    const state = formatShortData(fields['value'] ?? null);
    return { actor: event.node, action: `reports its state: ${state}` };
  }
  const action = getOwn(ACTIONS, type)?.(fields);
  if (action === undefined) return null;
  const { by: party, watcher } = fields;
  if (typeof watcher === 'string') return { actor: watcher, action };
  if (typeof party === 'string') return { ...nameSubject(event, party), action };
  return { actor: getActor(event), action };
}

/** Returns the guide's most specific phrase for a fact. */
function findPhrase(
  trace: Trace,
  { type, node }: DisplayEvent,
  fields: Fields,
): string | undefined {
  const phrases = trace.data.guide?.steps?.facts;
  if (!phrases) return undefined;
  const name = formatValue(fields['about'] ?? fields['label'] ?? fields['name']);
  const value = show(fields['value']);
  const names = name === node ? [name, 'itself'] : [name];
  const keys = [...names.flatMap((one) => [`${type} ${one} ${value}`, `${type} ${one}`]), type];
  const phrase = keys.map((key) => getOwn(phrases, key)).find((one) => one !== undefined);
  if (!phrase) return phrase;
  const { data = null } = fields;
  const filled = phrase.replace(/\{(name|value)\}/g, (_, key) => (key === 'name' ? name : value));
  return data === null ? filled : `${filled} with ${formatShortData(data)}`;
}

/** Says whose read or write it is: the request's client, or else the sender of the input. */
export function nameClient(trace: Trace, event: DisplayEvent): string {
  const { index, node, type, request, data } = event;
  if (type !== 'committed' && type !== 'read') return '';
  const client = /^(.+)#\d+$/.exec(String(getFields(data)['for'] ?? request))?.[1];
  if (client !== undefined)
    return client === node || client === getActor(event) ? '' : ` for ${client}`;
  const { kind, peer } = trace.event(findTrigger(trace, index));
  const isOwnInput = kind === 'deliver' && peer !== node && !('for' in getFields(data));
  return isOwnInput ? ` (on a message from ${peer})` : '';
}

/** A fact may be about a thread, a session or a job, which the reader knows only by its node. */
function nameSubject(
  { node, threads }: DisplayEvent,
  id: string,
): Pick<FactPhrase, 'actor' | 'party'> {
  if (threads || id === node) return { actor: id };
  const party = nameParty(id, node);
  return { actor: `At ${node}, ${party}`, party };
}

const ACTIONS: Readonly<Record<string, (fact: Fields) => string>> = {
  stands: ({ term }) => `becomes a candidate in term ${show(term)}`,
  leads: ({ term }) => `becomes leader in term ${show(term)}`,
  resigns: ({ term }) => `stops leading term ${show(term)}`,
  committed: ({ key, value = null }) =>
    value === null ? `removes ${show(key)}` : `stores ${show(key)} = ${show(value)}`,
  read: ({ key, version }) => `reads version ${show(version)} of ${show(key)}`,
  adopted: ({ version }) => `adopts version ${show(version)}`,
  executed: ({ request }) => `executes ${show(request)}`,
  recalled: ({ request }) => `answers ${show(request)} from its cache`,
  appended: (entry) => `appends ${nameEntry(entry)}`,
  applied: (entry) => `applies ${nameEntry(entry)}`,
  truncated: ({ index }) => `truncates its log from entry ${show(index)}`,
  installed: ({ index }) => `installs a snapshot up to entry ${show(index)}`,
  dropped: ({ to, why }) => `drops a message${to === '' ? '' : ` for ${show(to)}`} (${show(why)})`,
  wants: (access) => `requests ${nameResource(access)}`,
  holds: (access) => `acquires ${nameResource(access)}`,
  releases: ({ resource }) => `gives up “${show(resource)}”`,
  awaits: ({ of }) => `waits for ${show(of)}`,
  resumes: () => 'stops waiting',
  observed: ({ key, value = null }) =>
    `is notified that ${show(key)} is ${value === null ? 'gone' : show(value)}`,
  believes: ({ about, value = null }) => `believes that ${show(about)} ${toPredicate(value)}`,
  noticed: ({ about, value = null }) =>
    value === null
      ? `notices that it was wrong about “${show(about)}”`
      : `notices ${show(about)}: ${show(value)}`,
};

/** A belief's value is a value, or a phrase such as "has stopped". */
function toPredicate(value: Json): string {
  const words = value === null ? 'gone' : show(value);
  return /^(?:is|has) /.test(words) ? words : `is ${words}`;
}

function nameEntry(entry: Fields): string {
  return entry['command'] ? describeEntry(entry) : `entry ${show(entry['index'])}`;
}

function nameResource({ resource, mode }: Fields): string {
  return `${mode === 'shared' ? 'shared access to ' : ''}“${show(resource)}”`;
}

function show(value: Json | undefined): string {
  return formatWords(value) || 'nothing';
}
