/**
 * What a node of a user's protocol waits for, as data and in words. `authoring/runtime/script.ts`
 * defines the state of a script, and `authoring/runtime/server.ts` that of the served requests.
 */
import { getFields, type Fields } from '../../base/text/fields.ts';
import { count, formatList } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';

const MAX_NAMED = 3;

/**
 * Returns "waiting for vote; mailbox: ack from B" or "serving book from A (waiting for row)", or ''
 * if nothing on the node waits.
 * @param findPlace says where the script ('') or a named request waits, such as " in line 5"
 */
export function describeScript(
  runtime: Json = null,
  findPlace: (name: string) => string = () => '',
): string {
  const script = getScript(runtime);
  const requests = listRequests(runtime).map(
    ([name, state]) => `${name} (${describeWait(state, findPlace(name))})`,
  );
  const actors = listInvocations(runtime).map(([, { actor }]) => String(actor));
  const activities = [
    ...('waiting' in script ? [describeWait(script, findPlace(''))] : []),
    ...(requests.length > 0 ? [`serving ${formatFirst(requests)}`] : []),
    ...(actors.length > 0 ? [`waiting for ${formatFirst([...new Set(actors)])}`] : []),
  ];
  const activity = activities.join(', and ');
  const mailbox = listMailbox(runtime).map(({ type, from }) => `${type} from ${from}`);
  if (mailbox.length === 0) return activity;
  return `${activity || 'idle'}; mailbox: ${formatFirst(mailbox)}`;
}

/** Returns how far a script has come in its round, and what it waits for. So for each request. */
export function describeProgress(runtime: Json): Json {
  const describe = ({ journal, waiting = null }: Fields): Json[] => {
    const { types = null, received = null } = getFields(waiting);
    // A search would compare a number only by its rank.
    const steps = Array.isArray(journal) ? '.'.repeat(journal.length) : null;
    return [steps, types, Object.keys(getFields(received))];
  };
  return [
    ...describe(getScript(runtime)),
    ...listRequests(runtime).map(([name, state]) => [name, ...describe(state)]),
    ...listInvocations(runtime).map(([ref]) => ref),
  ];
}

/**
 * Lists the calls whose replies a node awaits. Each has a distinct name for what awaits it: '' for
 * the script, the name of a served request, or the reference of a machine's invocation.
 */
export function listAwaitedCalls(runtime: Json = null): (readonly [name: string, id: string])[] {
  return [...listWaits(runtime), ...listInvocations(runtime)].flatMap(([name, { callId }]) =>
    typeof callId === 'string' ? [[name, callId] as const] : [],
  );
}

/** Lists the wait of the script, whose name is '', and that of each served request. */
export function listWaits(runtime: Json = null): Entry[] {
  return [['', getScript(runtime)] as const, ...listRequests(runtime)].flatMap(
    ([name, { waiting }]) => (waiting === undefined ? [] : [[name, getFields(waiting)] as const]),
  );
}

/** Lists the requests that a node is serving, by name, such as `book from A`. */
export function listRequests(runtime: Json = null): Entry[] {
  return listEntries(getFields(runtime)['requests']);
}

/** Lists the running child machines of a node, each with its `actor`, `value` and `context`. */
export function listChildMachines(runtime: Json = null): Entry[] {
  return listEntries(getFields(runtime)['invoked']).filter(([, one]) => 'value' in one);
}

/** Returns the messages that no handler and no wait has taken. */
export function listMailbox(runtime: Json = null): Fields[] {
  const mailbox = getFields(runtime)['mailbox'] ?? getScript(runtime)['mailbox'];
  return Array.isArray(mailbox) ? mailbox.map(getFields) : [];
}

export function getScript(runtime: Json): Fields {
  return getFields(getFields(runtime)['script'] ?? null);
}

type Entry = readonly [name: string, fields: Fields];

/** A child machine has a state `value`. It runs on the node, so it is no wait. */
function listInvocations(runtime: Json): Entry[] {
  return listEntries(getFields(runtime)['invoked']).filter(([, one]) => !('value' in one));
}

/** Equal states may have their keys in different orders. */
function listEntries(object: Json = null): Entry[] {
  const fields = getFields(object);
  return Object.keys(fields)
    .sort()
    .map((name) => [name, getFields(fields[name] ?? null)]);
}

function describeWait({ waiting = null }: Fields, place: string): string {
  const { types, received, hasCondition } = getFields(waiting);
  const awaited = Array.isArray(types) ? types.join(' or ') : '';
  const senders = Object.keys(getFields(received ?? null));
  const soFar = senders.length === 0 ? '' : ` (so far from ${formatList(senders)})`;
  if (!awaited && !hasCondition) return 'sleeping';
  return `waiting${place} for ${awaited || 'its condition'}${soFar}`;
}

function formatFirst(items: readonly string[]): string {
  const rest = items.length - MAX_NAMED;
  return formatList(rest > 0 ? [...items.slice(0, MAX_NAMED), count(rest, 'other')] : items);
}
