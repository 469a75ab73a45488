/** Sentences for the facts that protocols report, in the present tense and with display names. */
import { getFields, getOwn, type Fields } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import { formatShortData } from '../../base/packed.ts';
import { displayValues } from '../../trace/display-message.ts';
import type { DisplayEvent, Trace } from '../../trace/trace.ts';
import { describeUserFact } from '../../trace/user-events.ts';
import { describeEntry, formatValue, getActor, nameParty } from '../describe-steps.ts';

export interface FactPhrase {
  readonly actor: string;
  readonly action: string;
}

/** Returns null for a fact that only checkers need. */
export function describeFact(trace: Trace, event: DisplayEvent): FactPhrase | null {
  const { type, data } = event;
  if (type === 'marked' || type === 'drawn' || type === 'failed') {
    return { actor: event.node, action: describeUserFact(type, data) };
  }
  const words = trace.data.guide?.words;
  const fields = getFields(displayValues(data, words));
  // A model reports its own state to its claims as a belief about itself.
  if (type === 'believes' && fields['about'] === event.node) {
    const state = formatShortData(fields['value'] ?? null);
    return { actor: event.node, action: `reports its state: ${state}` };
  }
  const action = getOwn(ACTIONS, type)?.(fields, words?.term ?? 'term');
  if (action === undefined) return null;
  const { by: party, watcher } = fields;
  if (typeof watcher === 'string') return { actor: watcher, action };
  return { actor: typeof party === 'string' ? nameSubject(event, party) : getActor(event), action };
}

/** A fact may be about a thread, a session or a job, which the reader knows only by its node. */
function nameSubject({ node, threads }: DisplayEvent, party: string): string {
  return threads || party === node ? party : `At ${node}, ${nameParty(party, node)}`;
}

const ACTIONS: Readonly<Record<string, (fact: Fields, term: string) => string>> = {
  stands: (fact, term) => `becomes a candidate in ${term} ${show(fact['term'])}`,
  leads: (fact, term) => `becomes leader in ${term} ${show(fact['term'])}`,
  resigns: (fact, term) => `stops leading ${term} ${show(fact['term'])}`,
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
  return formatValue(value) || 'nothing';
}
