/** Converts the events that a lesson names, such as `{ mark: 'applied', nth: 2 }`, to patterns. */
import type { Fields } from '../../../base/text/fields.ts';
import { formatList } from '../../../base/text/format.ts';
import type { Pattern } from '../../../kernel/events/pattern.ts';
import { suggestName, UsageError } from '../../program/errors.ts';
import { MAX_EVENT_DEPTH, type EventDeclaration } from '../../program/lesson.ts';
import { toPayload } from '../../program/payload.ts';
import { isRecord, toInteger, toList, toOptions, toTitle, type Options } from '../arguments.ts';
import { show } from '../environment/show.ts';

const KINDS: Readonly<Record<string, Pattern>> = {
  send: { kind: 'send' },
  receive: { kind: 'deliver' },
  lose: { kind: 'lose' },
  timer: { kind: 'timerFired' },
  mark: { kind: 'fact', type: 'marked', data: {} },
  flag: { kind: 'fact', type: 'drawn', data: { shape: 'flag' } },
  draw: { kind: 'fact', type: 'drawn', data: {} },
  invoke: { kind: 'begin' },
  ok: { kind: 'end', why: 'ok' },
  crash: { kind: 'crash' },
  restart: { kind: 'restart' },
};

/** The field of a fact's data that holds its name. */
const NAME_FIELDS: Readonly<Record<string, string>> = {
  mark: 'label',
  flag: 'text',
  draw: 'shape',
};

const SHAPES = 'value,flag,span start,span end,cut,clock,quorum,traitor,lie,vertex,edge'.split(',');
const FILTERS = ['node', 'peer', 'data', 'nth', 'after'];

export const EVENT_OPTIONS: readonly string[] = [...Object.keys(KINDS), 'violated', ...FILTERS];

/** @param options may have other options besides the event's */
export function readEvent(options: Options, what: string, depth = 1): EventDeclaration {
  const isGiven = (name: string): boolean => options[name] !== undefined;
  const keys = [...Object.keys(KINDS), 'violated'].filter(isGiven);
  const [key = ''] = keys;
  if (keys.length !== 1) {
    const found = keys.length === 0 ? 'none' : formatList(keys.map(show));
    const examples = `{ send: 'ping' }, { mark: 'done' } or { violated: 'a claim' }`;
    throw new UsageError(`${what} should name one event, as in ${examples}, not ${found}.`);
  }
  const base = KINDS[key];
  if (!base) {
    const filter = FILTERS.find(isGiven);
    if (filter) throw new UsageError(`“${filter}” does not apply to “violated”.`);
    return { violated: toTitle(options[key], 'The name of a claim') };
  }
  const { node, peer, data, nth, after } = options;
  const named = addName(base, key, options[key]);
  const fields = data === undefined ? named.data : { ...named.data, ...toFields(key, data) };
  return {
    ...named,
    ...(node !== undefined && { node: toNode(node) }),
    ...(peer !== undefined && { peer: toNode(peer) }),
    ...(fields && { data: fields }),
    ...(nth !== undefined && { nth: toInteger(nth, '“nth”', 1) }),
    ...(after !== undefined && { after: toPattern(after, '“after”', depth + 1) }),
  };
}

export function toEvent(given: unknown, what: string, depth = 1): EventDeclaration {
  if (depth > MAX_EVENT_DEPTH) {
    throw new UsageError(`A chain of “after” can have at most ${MAX_EVENT_DEPTH} events.`);
  }
  return readEvent(toOptions(given, what, EVENT_OPTIONS), what, depth);
}

/** Like `toEvent`, but a violation is known only after the run, so it is refused. */
export function toPattern(given: unknown, what: string, depth = 1): Pattern {
  const event = toEvent(given, what, depth);
  if ('violated' in event) throw new UsageError(`${what} cannot be a violation. Name an event.`);
  return event;
}

function addName(base: Pattern, key: string, given: unknown): Pattern {
  if (given === true) return base;
  if (key === 'crash' || key === 'restart') return { ...base, node: toNode(given) };
  const name = toTitle(given, `“${key}”`);
  const field = NAME_FIELDS[key];
  if (key === 'draw' && !SHAPES.includes(name)) {
    throw new UsageError(`There is no drawing “${name}”. ${suggestName(name, SHAPES)}`);
  }
  return field ? { ...base, data: { ...base.data, [field]: name } } : { ...base, type: name };
}

/** Another variant may have the node, so the scenario checks that it exists. */
function toNode(given: unknown): string {
  const names = isRecord(given) && 'names' in given ? toList(given.names) : [given];
  if (names.length === 1) return toTitle(names[0], 'The name of a node');
  throw new UsageError(`An event occurs at one node, but the role has ${names.length}. Name one.`);
}

function toFields(key: string, data: unknown): Fields {
  if (key === 'mark') return { data: toValue(data, 'The data of a mark') };
  if (!isRecord(data)) {
    throw new UsageError(`“data” should be an object such as { id: 1 }, not ${show(data)}.`);
  }
  const entries = Object.entries(data).map(([name, value]) => [name, toValue(value, `“${name}”`)]);
  const fields: Fields = Object.fromEntries(entries);
  return ['send', 'receive', 'lose'].includes(key) ? toPayload(fields) : fields;
}

function toValue(value: unknown, what: string): string | number | boolean | null {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number' && Number.isFinite(value)) return value;
  const expected = 'a string, a number, a boolean or null';
  throw new UsageError(`${what} can be matched only with ${expected}, not with ${show(value)}.`);
}
