/**
 * The wording of facts, for stories, steps, transcripts and the page. The table has one entry for
 * each fact in `kernel/parts/facts.ts`, in the present tense. A family's guide can replace an
 * entry.
 */
import { getFields, getOwn, type Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { formatShortData } from '../../conventions/packed.ts';
import { displayValues } from '../display-message.ts';
import { describeDrawing } from './drawings.ts';
import type { Fact, FactName } from '../event.ts';
import type { Guide } from '../guide.ts';
import type { DisplayEvent } from '../trace.ts';
import { nameError } from './errors.ts';
import { formatWords } from './values.ts';
import { getTermName } from './term.ts';

export interface FactPhrase {
  /** A node, or one of its threads, jobs, sessions or watchers. */
  readonly actor: string;
  /** Starts with its verb: "stores car = sedan". */
  readonly action: string;
  /** Continues the action where exactness matters: " (version 2)". */
  readonly detail: string;
  /** Set if the guide words the fact, or leaves it out of stories. */
  readonly byGuide?: 'named' | 'omitted';
}

/** "server stores car = sedan (version 2)". No value is cut. */
export function describeFact(event: DisplayEvent, guide?: Guide): string {
  const { actor, action, detail } = phraseFact(event, guide, Infinity);
  return `${actor} ${action}${detail}`;
}

/** @param limit the greatest length of a value */
export function phraseFact(event: DisplayEvent, guide: Guide = {}, limit?: number): FactPhrase {
  const { type, node } = event;
  const fields = getFields(displayValues(event.data, guide.words));
  const named = findGuidePhrase(event, fields, guide);
  if (named) return { actor: node, action: named, detail: '', byGuide: 'named' };
  const show: Context['show'] = (value) => formatWords(value, limit) || 'nothing';
  // The kernel or a recording's reader has checked the fields of a known fact.
  const word = getOwn(PHRASES, type) as ((fact: unknown, context: Context) => Phrase) | undefined;
  const phrase = word?.(fields, { show, node, term: getTermName(guide, node) });
  const [action = `reports ${type}: ${show(fields)}`, detail = ''] = [phrase].flat();
  const party = word ? formatWords(fields['watcher'] ?? fields['by']) : '';
  // A job or a session may be named after its node, as in "A: Q".
  const actor = party.startsWith(`${node}: `) ? party.slice(node.length + 2) : party;
  return {
    actor: actor || getActor(event),
    action,
    detail,
    ...(named === '' && { byGuide: 'omitted' }),
  };
}

/** Returns the event's thread if threads have separate lanes, and otherwise its node. */
export function getActor({ node, threads }: DisplayEvent): string {
  return threads?.own ?? node;
}

type Phrase = string | readonly [action: string, detail: string];
type FactNamed<Name extends FactName> = Extract<Fact, { readonly fact: Name }>;

interface Context {
  readonly node: string;
  /** The protocol's word for a leader's term. */
  readonly term: string;
  readonly show: (value: Json | undefined) => string;
}

const PHRASES: {
  readonly [Name in FactName]: (fact: FactNamed<Name>, context: Context) => Phrase;
} = {
  committed: ({ key, value, version }, { show }) => [
    value === null ? `removes ${key}` : `stores ${key} = ${value === '' ? '“”' : show(value)}`,
    ` (version ${version})`,
  ],
  read: ({ key, version }) => `reads version ${version} of ${key}`,
  adopted: ({ store, version }) => [`adopts version ${version}`, ` of ${store}`],
  executed: ({ request }) => `executes ${nameRequest(request)}`,
  recalled: ({ request }) => `answers ${nameRequest(request)} from its cache`,
  stands: (fact, { term }) => `becomes a candidate in ${term} ${fact.term}`,
  leads: (fact, { term }) => `becomes leader in ${term} ${fact.term}`,
  resigns: (fact, { term }) => `steps down as leader of ${term} ${fact.term}`,
  appended: (entry, context) => phraseEntry('appends', entry, context),
  applied: (entry, context) => phraseEntry('applies', entry, context),
  truncated: ({ index }) => `truncates its log from index ${index}`,
  installed: ({ index, term }) => [`installs a snapshot up to index ${index}`, ` (term ${term})`],
  became: ({ index, state }, { show }) => `holds ${show(state)} after index ${index}`,
  // A guide may have replaced the reason with its own words.
  // A numbered socket, such as `C/req 1`, would read as a request.
  dropped: ({ to, why }) => {
    const receiver = to.replace(/(.*)\/.* \d+$/, 'a socket of $1');
    return `drops a message${to && ` for ${receiver}`} (${getOwn(DROPS, why) ?? why})`;
  },
  wants: (access) => `requests ${nameAccess(access)}`,
  holds: (access) => `acquires ${nameAccess(access)}`,
  // The party may only be withdrawing its request.
  releases: (access) => `gives up ${nameAccess(access)}`,
  awaits: ({ of }) => `waits for ${of}`,
  resumes: () => 'stops waiting',
  watches: ({ keys, after }, { show }) => {
    const { key, prefix } = getFields(keys);
    const watched = key === undefined ? `all keys with prefix ${show(prefix)}` : show(key);
    return [`watches ${watched}`, ` after version ${after}`];
  },
  observed: ({ key, value, version }, { show }) => [
    `is notified that ${key} is ${show(value ?? 'gone')}`,
    ` (version ${version})`,
  ],
  bookmarked: ({ version }) => `is notified that it has seen everything up to version ${version}`,
  marked: ({ label, data }) => `marks “${label}”${formatMarkData(data)}`,
  drawn: describeDrawing,
  failed: ({ error }) => `fails (${String(error).replace(/\.$/, '')})`,
  believes: ({ about, value }, { show, node }) => {
    // A model reports its own state to its claims as a belief about itself.
    if (about === node) return `reports its state: ${formatShortData(value)}`;
    const words = show(value ?? 'gone');
    // The value may be a phrase, such as "has stopped".
    return `believes that ${about} ${/^(?:is|has) /.test(words) ? words : `is ${words}`}`;
  },
  // If a rejection lacks the current value, the node learns only that its copy is stale.
  noticed: ({ about, value }, { show }) =>
    value === null
      ? `notices that it was wrong about ${about}`
      : `notices ${about}: ${nameError(show(value))}`,
};

const DROPS: Readonly<Record<FactNamed<'dropped'>['why'], string>> = {
  full: 'the queue is full',
  'no peer': 'no such peer is connected',
  'no subscriber': 'it has no subscriber',
  'peer left': 'the peer has left',
  'no condition': 'no condition will ever match it',
  'no call': 'no call will ever read it',
};

/** A client's request has an id such as `A#2`. Jobs and queries have names. */
function nameRequest(request: string): string {
  return /#\d+$/.test(request) ? `request ${request}` : request;
}

function nameAccess({ resource, mode }: FactNamed<'wants' | 'holds' | 'releases'>): string {
  return `${mode === 'shared' ? 'shared access to ' : ''}${resource}`;
}

function phraseEntry(
  verb: string,
  entry: FactNamed<'appended' | 'applied'>,
  { show }: Context,
): Phrase {
  const { index, term, configuration } = entry;
  const { command = entry.command, clientId, sequenceNum = null } = getFields(entry.command);
  const blank = 'isGiven' in entry ? 'given entry' : 'no-op';
  const name = command === null ? `a ${configuration ? 'configuration' : blank}` : show(command);
  const details = [
    `term ${term}`,
    clientId && sequenceNum !== null ? `request ${show(clientId)}#${show(sequenceNum)}` : '',
    configuration ? show(configuration) : '',
  ];
  return [`${verb} ${name} at index ${index}`, ` (${details.filter(Boolean).join(', ')})`];
}

/** A list of names needs no brackets, but a vector of numbers keeps them. */
function formatMarkValue(data: Json): string {
  const isNames = Array.isArray(data) && typeof data[0] === 'string';
  return isNames ? data.join(', ') : formatShortData(data);
}

function formatMarkData(data: Json = null): string {
  return data === null ? '' : ` with ${formatShortData(data)}`;
}

/** Returns the guide's most specific phrase for a fact. */
function findGuidePhrase(
  { type, node }: DisplayEvent,
  fields: Fields,
  { steps }: Guide,
): string | undefined {
  const phrases = steps?.facts;
  if (!phrases) return undefined;
  const { about, label, text, data = null } = fields;
  const name = formatWords(about ?? label ?? fields['name'] ?? text ?? fields['key']);
  const value = data === null ? formatWords(fields['value']) || 'nothing' : formatMarkValue(data);
  const names = name === node ? [name, 'itself'] : [name];
  const keys = [...names.flatMap((one) => [`${type} ${one} ${value}`, `${type} ${one}`]), type];
  const phrase = keys.map((key) => getOwn(phrases, key)).find((one) => one !== undefined);
  if (!phrase) return phrase;
  const filled = phrase.replace(/\{(name|value)\}/g, (_, key) => (key === 'name' ? name : value));
  return phrase.includes('{value}') ? filled : `${filled}${formatMarkData(data)}`;
}
