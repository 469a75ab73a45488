/** Sentences for the facts that protocols report, one for each fact in `kernel/facts.ts`. */
import type { Json } from '../../sim-core/base/json.ts';
import {
  changeName,
  commandWords,
  fieldsOf,
  fieldWords,
  valueWords,
  type DataFields,
} from './words.ts';

/** Returns a sentence without a full stop: "server stores car = sedan (version 2)". */
export function factSentence(node: string, fact: string, data: Json): string {
  const words = Object.hasOwn(SENTENCES, fact) ? SENTENCES[fact] : undefined;
  return words ? words(node, fieldsOf(data)) : `${node} reports ${fact}: ${fieldWords(data)}`;
}

type Sentence = (node: string, fact: DataFields) => string;

const SENTENCES: Readonly<Record<string, Sentence>> = {
  committed: (node, { key, value, version }) =>
    value === null
      ? `${node} removed ${said(key)} (version ${said(version)})`
      : `${node} stores ${said(key)} = ${said(value)} (version ${said(version)})`,
  read: (node, { key, version }) => `${node} read ${said(key)} at version ${said(version)}`,
  adopted: (node, { store, version }) =>
    `${node} adopts version ${said(version)} of ${said(store)}`,
  executed: (node, { request }) => `${node} executed request ${said(request)}`,
  recalled: (node, { request }) => `${node} sent a cached reply to request ${said(request)}`,
  believes: (node, { about, value }) => `${node} believes that ${said(about)} is ${now(value)}`,
  // A rejection without the current value shows only that the node's copy is stale.
  noticed: (node, { about, value }) =>
    value === null
      ? `${node} notices that it was wrong about ${said(about)}`
      : `${node} notices that ${said(about)} is ${said(value)}`,
  watches: (_node, { watcher, keys, after }) =>
    `${said(watcher)} watches ${keysIn(keys)} from version ${said(after)}`,
  observed: (_node, { watcher, key, value, version }) =>
    `${said(watcher)} is notified that ${said(key)} is ${now(value)} (version ${said(version)})`,
  bookmarked: (_node, { watcher, version }) =>
    `${said(watcher)} is notified that it has seen everything up to version ${said(version)}`,
  awaits: (node, { by, of }) => `${said(by ?? node)} is blocked until ${said(of)} replies`,
  resumes: (node, { by }) => `${said(by ?? node)} gets its reply and resumes`,
  dropped: (node, { to, why }) => `${node} drops a message${dropWords(said(to), said(why))}`,
  wants: (node, { by, resource }) => `${said(by ?? node)} requests ${said(resource)}`,
  holds: (node, { by, resource }) => `${said(by ?? node)} acquires ${said(resource)}`,
  releases: (node, { by, resource }) => `${said(by ?? node)} releases ${said(resource)}`,
  stands: (node, { term }) => `${node} becomes a candidate in term ${said(term)}`,
  leads: (node, { term }) => `${node} becomes leader in term ${said(term)}`,
  resigns: (node, { term }) => `${node} steps down in term ${said(term)}`,
  appended: (node, fact) => `${node} appends ${entryAt(fact)}`,
  truncated: (node, { index }) => `${node} truncates its log from index ${said(index)}`,
  applied: (node, fact) => `${node} applied ${entryAt(fact)}`,
  became: (node, { index, state }) => `${node}’s state is ${now(state)} after index ${said(index)}`,
  installed: (node, { index }) => `${node} has a snapshot up to index ${said(index)}`,
};

function said(given: Json | undefined): string {
  return valueWords(given ?? '');
}

function dropWords(to: string, why: string): string {
  if (why === 'no condition') return ': no condition will ever match it';
  if (why === 'no call') return ' into its cache: no call will ever read it';
  if (to === '') return ': it has no subscriber';
  return why === 'full' ? ` for ${to}: the queue is full` : ` for ${to}, which is gone`;
}

function now(value: Json | undefined): string {
  return value === null ? 'gone' : said(value);
}

/** Describes a single key or a key prefix. */
function keysIn(keys: Json | undefined): string {
  const { key, prefix } = fieldsOf(keys ?? null);
  return key === undefined ? `all keys with prefix ${said(prefix)}` : said(key);
}

/** "write 3 (A#2) at index 4, term 1" */
function entryAt(fact: DataFields): string {
  const { index, term, command = null } = fact;
  const entry = changeName(fact) ?? (command ? commandWords(command) : 'a no-op');
  return `${entry} at index ${said(index)}, term ${said(term)}`;
}
