/**
 * Step descriptions for a user's protocol. Nobody has chosen which of its events matter, so a step
 * shows its message's body, its choices, its changes of state and its outputs.
 *
 *     P1 receives decision (outcome: commit) from coordinator: P1 sets outcome = "commit"
 */
import { getFields, isObject, type Fields } from '../../base/text/fields.ts';
import { formatList } from '../../base/text/format.ts';
import { canonical, type Json } from '../../base/json.ts';
import { formatData } from '../../conventions/packed.ts';
import {
  CLASS,
  formatKey,
  isAtomic,
  listOwnFields,
  MAP,
  SET,
  shorten,
} from '../../conventions/packed.ts';
import { wordCrash } from '../../trace/faults/descriptors.ts';
import type { DisplayEvent, PartSnapshot, Trace } from '../../trace/trace.ts';
import { describeSkipped, findTimedActor, formatUserCall } from '../../trace/user-events.ts';
import { listMailbox, listRequests } from '../../trace/words/user-script.ts';
import { formatMachineState } from '../../trace/value-intervals.ts';
import { phraseFact } from '../../trace/words/facts.ts';
import { describeUserMessage } from '../../trace/words/messages.ts';

const MAX_CHANGES = 5;
const MAX_ACTIONS = 8;
/** A longer value is described by the parts of it that changed. */
const MAX_WHOLE_VALUE_LENGTH = 40;

/**
 * Returns what a node does in a step, such as `P1 sets outcome = "commit"`, or ''.
 * @param own the node's events after the step's first event
 */
export function describeUserActions(
  trace: Trace,
  first: DisplayEvent,
  own: readonly DisplayEvent[],
): string {
  const crash = own.find(({ kind }) => kind === 'crash');
  const events = own.filter(({ index }) => index < (crash?.index ?? Infinity));
  const all = events.flatMap((event) => describeAction(trace, event, first, events));
  const actions = all.length > MAX_ACTIONS ? [...all.slice(0, MAX_ACTIONS - 1), 'more'] : all;
  const hasCrashed = crash !== undefined && !('exit' in getFields(crash.data));
  const ending = hasCrashed ? [`${wordCrash(crash.data)}${describeSkipped(crash.data)}`] : [];
  const clauses = [...(actions.length > 0 ? [formatList(actions)] : []), ...ending];
  if (clauses.length > 0) return `${first.node} ${clauses.join(', then ')}`;
  const isHandled = events.some(({ kind }) => kind === 'step');
  return first.kind === 'deliver' && !isHandled ? `it waits in ${first.node}’s inbox` : '';
}

function describeAction(
  trace: Trace,
  event: DisplayEvent,
  first: DisplayEvent,
  events: readonly DisplayEvent[],
): string[] {
  const { kind, type, data, cause } = event;
  const siblings = events.filter((one) => one.cause === cause);
  switch (kind) {
    case 'step': {
      const input = cause > first.index || cause < 0 ? null : trace.event(cause);
      const wasQueued = input?.kind === 'deliver' && cause !== first.index;
      const isResult = findTimedActor(first.node, first.type, first.peerPart) !== null;
      const choices = events.filter((one) => one.cause === event.index && isChoice(one));
      return [
        ...(wasQueued ? [`handles ${describeUserMessage(trace, input)} from ${input.peer}`] : []),
        ...choices.map((one, n) => `${isResult && n === 0 ? 'learns that ' : ''}${getNote(one)}`),
        ...describeChanges(trace, event),
      ];
    }
    case 'send': {
      const text = describeUserMessage(trace, event);
      const same = siblings.filter(
        (one) => one.kind === kind && describeUserMessage(trace, one) === text,
      );
      if (same[0] !== event) return [];
      return [`sends ${text} to ${formatList(same.map(({ peer }) => peer))}`];
    }
    case 'persist':
      return [describeWrite(trace, event, events)];
    case 'begin':
      return [`calls ${formatUserCall(type, data)}`];
    case 'end':
      return [describeEnd(event)];
    case 'fact':
      return isDecoration(event) ? [] : [phraseFact(event, trace.data.guide).action];
    case 'note':
      if (isChoice(event)) return [];
      return [event.why === 'discard' ? 'discards it' : `notes “${getNote(event)}”`];
    default:
      return [];
  }
}

/** True for a drawing, except for a traitor or a lie: those explain what the node sends. */
function isDecoration({ type, data }: DisplayEvent): boolean {
  const { shape } = getFields(data);
  return type === 'drawn' && shape !== 'traitor' && shape !== 'lie';
}

function getNote({ data }: DisplayEvent): string {
  return shorten(String(data), 100);
}

function isChoice({ kind, why }: DisplayEvent): boolean {
  return kind === 'note' && why === 'choice';
}

function describeEnd({ type, why, data }: DisplayEvent): string {
  const { value, error = null } = getFields(data);
  if (why === 'fail') return `fails its ${type} (${String(error)})`;
  if (why !== 'ok') return `abandons its ${type}`;
  return `completes its ${type}${value === undefined ? '' : ` with ${shorten(formatData(value))}`}`;
}

/** A crash erases the step's other changes, so the write then names its fields. */
function describeWrite(trace: Trace, write: DisplayEvent, events: readonly DisplayEvent[]): string {
  const last = events.at(-1)?.index ?? write.index;
  const isCut = trace.kind(last + 1) === 'crash' && trace.cause(last + 1) === write.cause;
  const [before, after] = [write.cause - 1, isCut ? last + 1 : last].map(
    (event) => getPart(trace, trace.lane(write.index), event)?.durable ?? null,
  );
  const changes = formatChanges(getFields(before ?? null), getFields(after ?? null));
  if (isCut && changes !== '') return `writes ${changes} to disk`;
  return !isCut && last === write.index && changes === ''
    ? 'starts a disk write'
    : 'writes to disk';
}

function getPart(trace: Trace, lane: number, event: number): PartSnapshot | undefined {
  return trace.stateAt(lane, event)?.parts[0];
}

/** A restart is compared with the state before the crash, which shows what the node has lost. */
function describeChanges(trace: Trace, { index, type }: DisplayEvent): string[] {
  const lane = trace.lane(index);
  if (trace.stateAt(lane, index)?.step !== index) return [];
  let previous = index - 1;
  const isStart = type === 'start' && trace.kind(trace.cause(index)) !== 'deliver';
  const isCrash = (event: number) => trace.kind(event) === 'crash' && trace.lane(event) === lane;
  if (isStart) while (previous >= 0 && !isCrash(previous + 1)) previous--;
  const before = getPart(trace, lane, previous);
  const after = getPart(trace, lane, index);
  if (!after) return [];
  const changes = formatChanges(before?.context ?? {}, omitBookkeeping(trace, lane, after.context));
  const state = formatMachineState(after.value, after.runtime);
  const hasMoved = state !== '' && state !== formatMachineState(before?.value, before?.runtime);
  const isKept = listMailbox(after.runtime).length > listMailbox(before?.runtime).length;
  const requests = new Map(listRequests(after.runtime));
  const resumed = listRequests(isStart ? null : before?.runtime)
    .filter(([name, request]) => canonical(request) !== canonical(requests.get(name) ?? null))
    .map(([name]) => `“${name}”`);
  return [
    ...(resumed.length > 0 ? [`resumes ${formatList(resumed)}`] : []),
    ...(hasMoved ? [`enters ${state}`] : []),
    ...(changes === '' ? [] : [`${isStart ? 'now has' : 'sets'} ${changes}`]),
    ...(isKept ? ['keeps it in its mailbox'] : []),
  ];
}

function omitBookkeeping({ data }: Trace, lane: number, fields: Fields): Fields {
  const roles = new Map(Object.entries(data.guide?.bookkeeping ?? {}));
  const omitted = roles.get(data.nodes[lane]?.group ?? '');
  if (!omitted) return fields;
  return Object.fromEntries(Object.entries(fields).filter(([field]) => !omitted.includes(field)));
}

function formatChanges(before: Fields, after: Fields): string {
  const changes = Object.entries(after).flatMap(([field, value]) =>
    listChanges(formatKey(field), before[field], value),
  );
  return [...changes.slice(0, MAX_CHANGES), ...(changes.length > MAX_CHANGES ? ['…'] : [])].join(
    ', ',
  );
}

/** Returns assignments such as `log[3] = "x"`. */
function listChanges(path: string, before: Json | undefined, after: Json): string[] {
  if (before !== undefined && canonical(before) === canonical(after)) return [];
  const text = formatData(after);
  const whole = [`${path} = ${shorten(text)}`];
  if (before === undefined || text.length <= MAX_WHOLE_VALUE_LENGTH) return whole;
  const old = listItems(before);
  const now = listItems(after);
  if (getFields(before)[CLASS] !== getFields(after)[CLASS]) return whole;
  if (old.size === 0 || [...old.keys()].some((key) => !now.has(key))) return whole;
  if (!(SET in getFields(after))) {
    return [...now].flatMap(([key, item]) => listChanges(`${path}${key}`, old.get(key), item));
  }
  const added = [...now].filter(([key]) => !old.has(key)).map(([, item]) => item);
  return [`${path} = ${path} ∪ ${shorten(formatData({ [SET]: added }))}`];
}

/** Returns the items of a list, set, map or object, by the suffix of their paths. */
function listItems(value: Json): Map<string, Json> {
  const fields: Fields = getFields(value);
  if (isObject(value) && !isAtomic(value))
    return new Map(listOwnFields(value).map(([key, item]) => [`.${key}`, item]));
  const list = CLASS in fields ? null : (fields[SET] ?? fields[MAP] ?? value);
  if (!Array.isArray(list)) return new Map();
  return new Map(
    list.map((item, index): [string, Json] => {
      if (MAP in fields) return [`[${formatData(item[0])}]`, item[1]];
      return [`[${SET in fields ? formatData(item) : index}]`, item];
    }),
  );
}
