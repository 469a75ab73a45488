/** Sentences for the facts that protocols report, one for each fact in `kernel/facts.ts`. */
import { getOwn } from '../../../sim-core/base/fields.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { describeDrawing } from '../../../sim-core/trace/drawings.ts';
import {
  formatMembershipChange,
  formatClientCommand,
  getFields,
  formatFields,
  formatValue,
  type DataFields,
} from './format-data.ts';

/** Returns a sentence without a full stop: "server stores car = sedan (version 2)". */
export function describeFact(node: string, fact: string, data: Json): string {
  if (fact === 'drawn') return `${node} ${describeDrawing(data)}`;
  const words = getOwn(SENTENCES, fact);
  return words ? words(node, getFields(data)) : `${node} reports ${fact}: ${formatFields(data)}`;
}

type Sentence = (node: string, fact: DataFields) => string;

const SENTENCES: Readonly<Record<string, Sentence>> = {
  committed: (node, { key, value, version }) =>
    value === null
      ? `${node} removed ${format(key)} (version ${format(version)})`
      : `${node} stores ${format(key)} = ${format(value)} (version ${format(version)})`,
  read: (node, { key, version }) => `${node} read ${format(key)} at version ${format(version)}`,
  adopted: (node, { store, version }) =>
    `${node} adopts version ${format(version)} of ${format(store)}`,
  executed: (node, { request }) => `${node} executed request ${format(request)}`,
  recalled: (node, { request }) => `${node} sent a cached reply to request ${format(request)}`,
  believes: (node, { about, value }) =>
    `${node} believes that ${format(about)} is ${formatOrGone(value)}`,
  // If a rejection lacks the current value, the node learns only that its copy is stale.
  noticed: (node, { about, value }) =>
    value === null
      ? `${node} notices that it was wrong about ${format(about)}`
      : `${node} notices that ${format(about)} is ${format(value)}`,
  watches: (_node, { watcher, keys, after }) =>
    `${format(watcher)} watches ${describeKeys(keys)} from version ${format(after)}`,
  observed: (_node, { watcher, key, value, version }) =>
    `${format(watcher)} is notified that ${format(key)} is ${formatOrGone(value)} (version ` +
    `${format(version)})`,
  bookmarked: (_node, { watcher, version }) =>
    `${format(watcher)} is notified that it has seen everything up to version ${format(version)}`,
  awaits: (node, { by, of }) => `${format(by ?? node)} is blocked until ${format(of)} replies`,
  resumes: (node, { by }) => `${format(by ?? node)} gets its reply and resumes`,
  dropped: (node, { to, why }) => `${node} drops a message${describeDrop(format(to), format(why))}`,
  wants: (node, { by, resource }) => `${format(by ?? node)} requests ${format(resource)}`,
  holds: (node, { by, resource }) => `${format(by ?? node)} acquires ${format(resource)}`,
  releases: (node, { by, resource }) => `${format(by ?? node)} releases ${format(resource)}`,
  stands: (node, { term }) => `${node} becomes a candidate in term ${format(term)}`,
  leads: (node, { term }) => `${node} becomes leader in term ${format(term)}`,
  resigns: (node, { term }) => `${node} steps down in term ${format(term)}`,
  appended: (node, fact) => `${node} appends ${describeEntry(fact)}`,
  truncated: (node, { index }) => `${node} truncates its log from index ${format(index)}`,
  applied: (node, fact) => `${node} applied ${describeEntry(fact)}`,
  became: (node, { index, state }) =>
    `${node}’s state is ${formatOrGone(state)} after index ${format(index)}`,
  installed: (node, { index }) => `${node} has a snapshot up to index ${format(index)}`,
};

function format(given: Json | undefined): string {
  return formatValue(given ?? '');
}

function describeDrop(to: string, why: string): string {
  if (why === 'no condition') return ': no condition will ever match it';
  if (why === 'no call') return ' into its cache: no call will ever read it';
  if (to === '') return ': it has no subscriber';
  return why === 'full' ? ` for ${to}: the queue is full` : ` for ${to}, which is gone`;
}

function formatOrGone(value: Json | undefined): string {
  return value === null ? 'gone' : format(value);
}

/** Describes a single key or a key prefix. */
function describeKeys(keys: Json | undefined): string {
  const { key, prefix } = getFields(keys ?? null);
  return key === undefined ? `all keys with prefix ${format(prefix)}` : format(key);
}

/** "write 3 (A#2) at index 4, term 1" */
function describeEntry(fact: DataFields): string {
  const { index, term, command = null } = fact;
  const entry =
    formatMembershipChange(fact) ?? (command ? formatClientCommand(command) : 'a no-op');
  return `${entry} at index ${format(index)}, term ${format(term)}`;
}
